// SPDX-License-Identifier: GPL-2.0-only
// Each connection of a client draws its own random numbers, also beyond the 100 streams that a helper leaves to a client.
#include "helper/kv-client-helper.h"
#include "helper/random-streams.h"
#include "model/simulator/clock.h"
#include "test/transport/transport-fixture.h"

#include <gtest/gtest.h>

#include <cmath>
#include <set>

namespace etcdlab
{

namespace
{

/// Refuses each connection at once.
class RefusingNetwork : public Network
{
  public:
    void Listen(ns3::Ptr<ns3::Node>, std::uint16_t, StreamOptions, AcceptHandler) override {}

    void StopListening(ns3::Ptr<ns3::Node>, std::uint16_t) override {}

    void Connect(ns3::Ptr<ns3::Node>,
                 ns3::Ptr<ns3::Node>,
                 std::uint16_t,
                 StreamOptions,
                 ConnectHandler connected) override
    {
        attempts.push_back(Now());
        ns3::Simulator::ScheduleNow([connected] { connected(nullptr); });
    }

    std::vector<Duration> attempts;
};

using ClientStreams = TransportTest;

// gRPC repeats an attempt after 1 s, and then after 1.6 s ± 20 %. So the time of a connection's third attempt shows the first
// number of its stream, with a resolution of 1 in 640 million. No fourth attempt comes before 1 + 0.8 * (1.6 + 2.56) s.
TEST_F(ClientStreams, OfAThousandConnectionsAreDistinct)
{
    constexpr std::size_t CONNECTIONS = 1000;
    const std::vector<std::string> clients = {"a", "b"};
    wan.AddNode("e1");
    for (const auto& name : clients)
    {
        wan.AddNode(name);
        wan.AddLink(name, "e1", Link(Ms(1)));
    }
    wan.Install();
    RefusingNetwork refusing;
    WorkloadConfig workload;
    workload.connections = CONNECTIONS;
    KvClientHelper helper(refusing, {}, workload);
    for (const auto& name : clients)
    {
        helper.Install(wan, name, {{"e1", wan.GetNode("e1"), 2379}});
    }
    RunUntil(Ms(4000));

    ASSERT_EQ(refusing.attempts.size(), 3 * clients.size() * CONNECTIONS);
    std::set<Duration> third(refusing.attempts.begin(), refusing.attempts.end());
    third.erase(third.begin(), third.upper_bound(Ms(1000)));
    EXPECT_EQ(third.size(), clients.size() * CONNECTIONS);

    const auto isOfAConnection = [&third](std::int64_t number) {
        RandomStream stream;
        stream.SetStream(number);
        const Duration time(std::llround(1e9 + 1.6e9 * (1 + stream.GetValue(-0.2, 0.2))));
        return third.lower_bound(time - Duration(2)) != third.upper_bound(time + Duration(2));
    };
    for (const auto first : {CLIENT_STREAMS, CLIENT_STREAMS + STREAM_STRIDE})
    {
        EXPECT_FALSE(isOfAConnection(first)) << "the workload's";
        EXPECT_TRUE(isOfAConnection(first + 1)) << "the first connection's";
        EXPECT_FALSE(isOfAConnection(first + 2)) << "that of the retries";
    }
    EXPECT_FALSE(isOfAConnection(CLIENT_STREAMS + 2 * STREAM_STRIDE)) << "a third client's";
    ns3::Simulator::Destroy(); // while the clients' network exists
}

} // namespace

} // namespace etcdlab
