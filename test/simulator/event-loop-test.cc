// SPDX-License-Identifier: GPL-2.0-only
#include "model/simulator/clock.h"
#include "model/simulator/event-loop.h"

#include <ns3/simulator.h>

#include <gtest/gtest.h>

#include <random>
#include <tuple>
#include <vector>

namespace etcdlab
{

namespace
{

/// Events that schedule and cancel others at random, and what they saw.
class Chaos
{
  public:
    using Seen = std::tuple<int, std::int64_t, std::uint32_t, std::int64_t, bool>;

    explicit Chaos(unsigned seed)
        : m_random(seed)
    {
    }

    std::vector<Seen> Run()
    {
        Schedule();
        ns3::Simulator::ScheduleDestroy(&Chaos::Note, this, -1, ns3::EventId());
        const auto never = ns3::Simulator::ScheduleDestroy(&Chaos::Note, this, -2, ns3::EventId());
        ns3::Simulator::Cancel(never);
        ns3::Simulator::Stop(ns3::NanoSeconds(3000));
        ns3::Simulator::Run();
        Note(-3, {});
        ns3::Simulator::Run(); // the rest
        Note(-4, {});
        ns3::Simulator::Destroy();
        return m_seen;
    }

  private:
    void Schedule()
    {
        // Up to 200 are pending, many at the same time.
        for (auto more = m_random() % 4; more > 0 && m_made < 5000; --more)
        {
            const auto delay = ns3::NanoSeconds(m_random() % 8 == 0 ? 0 : m_random() % 100);
            if (m_random() % 4 == 0) // an event of the model, sometimes hours later
            {
                RunAfter(ToDuration(delay) * (m_random() % 8 == 0 ? 1LL << m_random() % 40 : 1),
                         [this, number = m_made++] { Event(number); });
                continue;
            }
            if (m_random() % 3 == 0)
            {
                ns3::Simulator::ScheduleWithContext(
                    m_random() % 5, delay, &Chaos::Event, this, m_made++);
                continue;
            }
            m_events.push_back(ns3::Simulator::Schedule(delay, &Chaos::Event, this, m_made++));
        }
        if (m_made < 5000 && m_made % 7 == 0)
        {
            ns3::Simulator::ScheduleNow(&Chaos::Event, this, m_made++);
            ns3::Simulator::ScheduleNow(&Chaos::Event, this, m_made++);
        }
    }

    void Event(int number)
    {
        const auto other =
            m_events.empty() ? ns3::EventId() : m_events[m_random() % m_events.size()];
        Note(number, other);
        m_random() % 2 == 0 ? ns3::Simulator::Cancel(other) : ns3::Simulator::Remove(other);
        EXPECT_TRUE(other.IsExpired());
        Schedule();
        if (m_made < 5000 && m_random() % 2 == 0)
        {
            ns3::Simulator::Schedule(ns3::NanoSeconds(1), &Chaos::Event, this, m_made++);
        }
    }

    void Note(int number, const ns3::EventId& other)
    {
        m_seen.emplace_back(number,
                            ns3::Simulator::Now().GetNanoSeconds(),
                            ns3::Simulator::GetContext(),
                            ns3::Simulator::GetDelayLeft(other).GetNanoSeconds(),
                            ns3::Simulator::IsExpired(other));
        EXPECT_EQ(Now().count(), ns3::Simulator::Now().GetNanoSeconds());
    }

    std::mt19937 m_random;
    std::vector<ns3::EventId> m_events;
    std::vector<Seen> m_seen;
    int m_made = 0;
};

TEST(EventLoop, DoesWhatNs3sSimulatorDoes)
{
    for (unsigned seed = 1; seed <= 20; ++seed)
    {
        ns3::Simulator::Destroy();
        const auto theirs = Chaos(seed).Run();
        EventLoop::Install();
        ASSERT_NE(EventLoop::Installed(), nullptr);
        const auto ours = Chaos(seed).Run();
        ASSERT_EQ(EventLoop::Installed(), nullptr) << "it ends with Destroy";
        ASSERT_EQ(ours, theirs) << "seed " << seed;
    }
}

TEST(EventLoop, NeverTurnsItsClockBack)
{
    EventLoop::Install();
    Duration seen{0};
    RunAfter(Duration(10), [&seen] { RunAfter(Duration(-3), [&seen] { seen = Now(); }); });
    ns3::Simulator::Run();
    ns3::Simulator::Destroy();
    EXPECT_EQ(seen, Duration(10));
}

TEST(EventLoop, ForgetsWhatIsLeftAtTheEnd)
{
    EventLoop::Install();
    const auto watched = std::make_shared<int>(1);
    for (int i = 0; i < 100; ++i)
    {
        ns3::Simulator::Schedule(ns3::NanoSeconds(i), [watched] {});
        RunAfter(Duration(i), [watched] {});
    }
    EXPECT_EQ(watched.use_count(), 201);
    ns3::Simulator::Destroy();
    EXPECT_EQ(watched.use_count(), 1);
}

} // namespace

} // namespace etcdlab
