// SPDX-License-Identifier: GPL-2.0-only
// Both transports carry the same requests over the same links, drawn from seeds.
#include "model/transport/message/message-network.h"
#include "test/transport/transport-fixture.h"

#include <algorithm>
#include <cmath>
#include <limits>
#include <numeric>
#include <ostream>
#include <random>

namespace etcdlab
{
namespace
{

struct TwoNodeWorld
{
    LinkConfig link;
    Duration interval; //!< between requests; 0: each waits for the answer to the one before
    std::uint32_t request;
    std::uint32_t answer;
    std::size_t count;

    double RoundTrip() const
    {
        return 2 * ToSeconds(link.delay + link.jitter);
    }

    std::uint32_t Segments() const
    {
        return (request + 1447) / 1448 + (answer + 1447) / 1448;
    }

    /// Seconds that the link needs for a number of bytes.
    double Sending(double bytes) const
    {
        return bytes * 8 / static_cast<double>(link.rate.bitsPerSecond);
    }

    /// The chance that a request or its answer loses a segment.
    double Risk() const
    {
        return 1 - std::pow(1 - link.loss.value, Segments());
    }

    /// Seconds until a lost last segment is sent again: a round trip and the least timeout.
    double Repair() const
    {
        return 0.2 + RoundTrip();
    }
};

void
PrintTo(const TwoNodeWorld& world, std::ostream* out)
{
    *out << "delay " << Milliseconds(world.link.delay) << " ms, jitter "
         << Milliseconds(world.link.jitter) << " ms, " << Format(world.link.rate) << ", loss "
         << world.link.loss.value << ", " << world.request << " B and " << world.answer
         << " B back every " << Milliseconds(world.interval) << " ms, " << world.count << " times";
}

/// Sends a world's requests over one transport.
template <class Wan, class Network>
class Exchange : public TransportFixture<Wan, Network>
{
  public:
    explicit Exchange(const TwoNodeWorld& world)
        : m_world(world)
    {
    }

    /// In seconds, ascending.
    std::vector<double> Latencies()
    {
        auto link = m_world.link;
        link.loss = {}; // until the connection stands
        this->JoinTwo(link);
        this->Open("a", "b");
        for (const std::size_t direction : {0, 1})
        {
            this->wan.GetLink("a", "b").SetLoss(direction, m_world.link.loss.value);
        }
        this->server->OnReceive([this](Chunk chunk) {
            for (auto& mark : chunk.marks)
            {
                this->server->Send(Chunk(m_world.answer, std::move(mark.message)));
            }
        });
        this->client->OnReceive([this](Chunk chunk) {
            for (const auto& mark : chunk.marks)
            {
                const auto sent = m_sent.at(static_cast<std::size_t>(NumberOf(mark.message)));
                m_latencies.push_back(ToSeconds(this->Now() - sent));
                if (m_world.interval == Duration(0))
                {
                    Request();
                }
            }
        });
        Request();
        while (m_latencies.size() < m_world.count)
        {
            this->RunFor(Ms(10'000));
        }
        std::sort(m_latencies.begin(), m_latencies.end());
        return m_latencies;
    }

  private:
    void TestBody() override {}

    void Request()
    {
        if (m_sent.size() == m_world.count)
        {
            return;
        }
        this->client->Send(Chunk(m_world.request, Number(static_cast<int>(m_sent.size()))));
        m_sent.push_back(this->Now());
        if (m_world.interval > Duration(0))
        {
            this->At(m_world.interval, [this] { Request(); });
        }
    }

    TwoNodeWorld m_world;
    std::vector<Duration> m_sent;
    std::vector<double> m_latencies;
};

double
Mean(const std::vector<double>& values)
{
    return std::accumulate(values.begin(), values.end(), 0.0) / static_cast<double>(values.size());
}

double
Deviation(const std::vector<double>& values)
{
    const double mean = Mean(values);
    double sum = 0;
    for (const double value : values)
    {
        sum += (value - mean) * (value - mean);
    }
    return std::sqrt(sum / static_cast<double>(values.size()));
}

/// @param share outside of 0 to 1, nothing is known: the answer bounds nothing
double
Quantile(const std::vector<double>& sorted, double share)
{
    if (share < 0 || share > 1)
    {
        return share < 0 ? 0 : std::numeric_limits<double>::infinity();
    }
    return sorted[static_cast<std::size_t>(
        std::round(share * static_cast<double>(sorted.size() - 1)))];
}

/**
 * How far chance may set two runs of a world apart, for a quantity whose deviation is 1: four
 * standard errors of a difference. One comparison in 16000 is further off.
 *
 * The runs lose different packets. What a loss does to several requests, these have in common:
 * those sent until it is repaired and, if messages are longer than the first congestion window,
 * those up to the next loss. So fewer of the requests are independent.
 */
double
Chance(const TwoNodeWorld& world)
{
    if (world.Risk() == 0 && world.link.jitter == Duration(0))
    {
        return 0;
    }
    double together = 1;
    if (world.interval > Duration(0))
    {
        together += world.Risk() * world.Repair() / ToSeconds(world.interval);
    }
    if (world.Segments() > 10 && world.Risk() > 0)
    {
        together = std::max(together, 1 / world.Risk());
    }
    return 4 * std::sqrt(2 * together / static_cast<double>(world.count));
}

/// In each round trip of a long message, the next part of the window may leave later than TCP's, by
/// the time that a burst of four segments takes (message-stream.cc: LEAST_BURST). Seconds.
double
Late(const TwoNodeWorld& world)
{
    const double roundTrips = std::log2(1 + world.Segments() / 10);
    return roundTrips * world.Sending(4 * 1502);
}

void
ExpectAgreement(const TwoNodeWorld& world)
{
    const auto tcp = Exchange<WanBuilder, TcpNetwork>(world).Latencies();
    const auto message = Exchange<MessageWan, MessageNetwork>(world).Latencies();
    const double chance = Chance(world);
    const auto near = [&world](double value) { return 0.01 * value + Late(world); };
    EXPECT_NEAR(Mean(message),
                Mean(tcp),
                near(Mean(tcp)) + chance * std::max(Deviation(tcp), Deviation(message)));
    for (const double share : {0.5, 0.99})
    {
        const double around = chance * std::sqrt(share * (1 - share));
        const double low = Quantile(tcp, share - around);
        const double high = Quantile(tcp, share + around);
        EXPECT_GE(Quantile(message, share), low - near(low)) << share;
        EXPECT_LE(Quantile(message, share), high + near(high)) << share;
    }
}

class RandomTwoNodeWorlds : public testing::TestWithParam<int>
{
  protected:
    /// Log-uniform.
    double Between(double low, double high)
    {
        return low * std::pow(high / low, Unit());
    }

    double Unit()
    {
        return static_cast<double>(m_random() >> 11) * 0x1p-53;
    }

    /// A link of 10 Mbps to 10 Gbps, half of them with loss, half with jitter.
    TwoNodeWorld Draw(double smallest, double largest)
    {
        TwoNodeWorld world{};
        world.link.delay = Seconds(Between(50e-6, 0.1));
        world.link.rate = {static_cast<std::uint64_t>(Between(10e6, 10e9))};
        world.link.loss = {Unit() < 0.5 ? 0 : Between(1e-4, 0.02)};
        world.link.jitter =
            Unit() < 0.5 ? Duration(0) : Seconds(Unit() * ToSeconds(world.link.delay));
        world.request = static_cast<std::uint32_t>(Between(smallest, largest));
        world.answer = static_cast<std::uint32_t>(Between(50, 1400));
        if (Unit() < 0.5)
        {
            std::swap(world.request, world.answer);
        }
        return world;
    }

    static Duration Seconds(double time)
    {
        return Duration(static_cast<std::int64_t>(time * 1e9));
    }

    std::mt19937_64 m_random{static_cast<std::uint64_t>(GetParam())};
};

TEST_P(RandomTwoNodeWorlds, SmallRequestsTakeTheSameTime)
{
    auto world = Draw(50, 1400);
    world.count = 4000;
    // From one a minute to a link that is nine tenths full, or on which losses hold up a quarter.
    // What is under way at a time fits into the first congestion window.
    const auto larger = std::max(world.request, world.answer);
    const double shortest = std::max({world.Sending(larger + 54) / 0.9,
                                      4 * world.Risk() * world.Repair(),
                                      world.RoundTrip() * larger / (10 * 1448)});
    world.interval = Seconds(Between(shortest, 60));
    SCOPED_TRACE(testing::PrintToString(world));
    ExpectAgreement(world);
}

// A loss often comes soon after another one was repaired.
TEST_P(RandomTwoNodeWorlds, SmallRequestsOneAfterTheOtherTakeTheSameTime)
{
    auto world = Draw(50, 1400);
    world.count = 4000;
    world.link.loss = {Between(0.005, 0.05)};
    SCOPED_TRACE(testing::PrintToString(world));
    ExpectAgreement(world);
}

TEST_P(RandomTwoNodeWorlds, LargeValuesOneAfterTheOtherTakeTheSameTime)
{
    auto world = Draw(1500, 100e3);
    world.count = 300;
    // At most every second message loses a segment: docs/explanation/network-model.md tells what happens beyond.
    world.link.loss.value = std::min(world.link.loss.value, 0.5 / world.Segments());
    SCOPED_TRACE(testing::PrintToString(world));
    ExpectAgreement(world);
}

INSTANTIATE_TEST_SUITE_P(Seeds, RandomTwoNodeWorlds, testing::Range(0, 8));

// Reno's mean window is 1.22 / sqrt(loss) segments (Mathis et al. 1997): 27 here, or 9.9 MB/s. CUBIC's
// own curve gives 1.05 * (RTT / loss)^0.75, which is 2 segments (RFC 9438 section 5.1).
TEST(LossyShortPath, CarriesAsMuchAsWithReno)
{
    TwoNodeWorld world{.link = {}, .interval = {}, .request = 30'000'000, .answer = 50, .count = 1};
    world.link.delay = Ms(2);
    world.link.loss = {0.002};
    EXPECT_NEAR((Exchange<WanBuilder, TcpNetwork>(world).Latencies().front()), 3.0, 0.9);
    EXPECT_NEAR((Exchange<MessageWan, MessageNetwork>(world).Latencies().front()), 3.0, 0.9);
}

} // namespace
} // namespace etcdlab
