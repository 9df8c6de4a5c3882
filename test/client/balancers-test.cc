// SPDX-License-Identifier: GPL-2.0-only
// What leader-aware clients do to whole clusters when members pause and leaders move.
#include "test/system/runs.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <utility>

namespace etcdlab
{

namespace
{

using namespace std::chrono_literals;

/// One client puts at a rate. e1 leads, links take 10 ms there and back, and nothing else takes time.
std::vector<RequestRecord>
PutsOf(const std::string& balancer, std::vector<std::string> settings)
{
    settings.insert(settings.begin(),
                    {R"(default_link={"rtt":"10ms"})",
                     "member.disk=ideal",
                     "member.backend.batch_interval=1h", // its commits would wait for the disk, too
                     R"(member.cpu={"request":"0ms","message":"0ms","apply":"0ms"})",
                     "client.balancer=" + balancer,
                     "workload.concurrency=1"});
    auto puts = RunShipped("reference-lan", settings).result.requests;
    std::erase_if(puts, [](const auto& put) { return put.warmup; });
    std::sort(puts.begin(), puts.end(), [](const auto& one, const auto& other) {
        return one.start < other.start;
    });
    return puts;
}

/// When the last put began that failed, in seconds after the first one.
double
LastFailure(const std::vector<RequestRecord>& puts)
{
    const auto last = std::find_if(
        puts.rbegin(), puts.rend(), [](const auto& put) { return put.outcome != "ok"; });
    return Milliseconds(last->start - puts.front().start) / 1000;
}

TEST(Balancers, APausedFollowerFailsAThirdOfThePutsUnlessTheyGoToTheLeader)
{
    // As measured for etcd's pull request 22328: 101 puts, one each 50 ms, with a deadline of 750 ms.
    // Every third goes to e3 and fails: 101 - 34 = 67. The warm-up leaves time to find the leader.
    for (const auto& [balancer, expected] : std::vector<std::pair<std::string, int>>{
             {"round-robin", 67}, {"leader-aware", 101}, {"leader-aware-responses", 101}})
    {
        const auto puts = PutsOf(balancer,
                                 {"workload.rate=20/s",
                                  "workload.warmup=70",
                                  "workload.count=101",
                                  "client.timeout=750ms",
                                  R"(faults=[{"type":"pause","target":"e3","at":"0s"}])"});
        const auto ok = std::count_if(
            puts.begin(), puts.end(), [](const auto& put) { return put.outcome == "ok"; });
        EXPECT_NEAR(static_cast<double>(ok), expected, 1) << balancer;
    }
}

TEST(Balancers, BytesBetweenMembersAreThosePublished)
{
    // Per put of 64 KiB, on one host and on AWS (etcd's issue 22268). The leader sends it to two
    // followers, 2 * 65.8 kB. Round robin adds the copy that two of three puts take to the leader.
    struct Published
    {
        std::string balancer;
        std::vector<double> bytes;
    };

    for (const auto& [balancer, published] :
         {Published{R"({"balancer":"round-robin"})", {175'203, 175'467}},
          Published{R"({"balancer":"leader-aware","leader_delay":"0s"})", {131'575, 131'590}}})
    {
        const auto run = RunShipped("reference-lan",
                                    {"client=" + balancer,
                                     "workload.concurrency=1",
                                     "workload.count=100",
                                     "workload.key_size=40B",
                                     "workload.value_size=64KiB"});
        double bytes = 0;
        for (const auto& peer : run.result.facts.peers)
        {
            bytes += static_cast<double>(peer.protobufBytes);
        }
        for (const double expected : published)
        {
            EXPECT_NEAR(
                bytes / static_cast<double>(run.result.requests.size()), expected, 0.005 * expected)
                << balancer;
        }
    }
}

TEST(Balancers, AfterAMovePutsTakeTheDetourUntilTheNextLook)
{
    // The first look ends just before the first put, and the next one comes 27 to 33 s later.
    const auto puts = PutsOf("leader-aware",
                             {"client.leader_delay=0s",
                              "workload.rate=2/s",
                              "workload.warmup=0",
                              "workload.count=70",
                              R"(faults=[{"type":"move-leader","target":"e3","at":"1.2s"}])"});
    const auto direct =
        std::find_if(puts.begin(), puts.end(), [](const auto& put) { return put.member == "e3"; });
    ASSERT_NE(direct, puts.end());
    const auto detour = Milliseconds(direct->start - puts.front().start) / 1000;
    EXPECT_GE(detour, 27);
    EXPECT_LE(detour, 33.5);
    for (auto put = puts.begin(); put != puts.end(); ++put)
    {
        // To the leader 10 ms, and 10 ms for a majority; from e1 another 10 ms to the new leader.
        const bool late = put->start > puts.front().start + 1200ms && put < direct;
        EXPECT_NEAR(Milliseconds(put->end - put->start), late ? 30 : 20, 0.1);
        EXPECT_EQ(put->member, put < direct ? "e1" : "e3");
    }
}

TEST(Balancers, AfterAMoveOneAnswerEndsTheDetourIfAnswersNameTheLeader)
{
    const auto puts = PutsOf("leader-aware-responses",
                             {"workload.rate=10/s",
                              "workload.warmup=0",
                              "workload.count=20",
                              R"(faults=[{"type":"move-leader","target":"e3","at":"1.05s"}])"});
    // The first put goes to e1 by turn. The one at 1.1 s hears from e1 that it does not lead; the next
    // by turn is e2, then e3.
    std::string members;
    for (const auto& put : puts)
    {
        members += put.member.Text().back();
    }
    EXPECT_EQ(members, std::string(12, '1') + "2" + std::string(7, '3'));
}

TEST(Balancers, APausedLeaderIsForgottenWithItsFirstTimeout)
{
    // The pause begins at 1.01 s, so the put of 1.05 s fails at 1.8 s and ends the hint. The followers
    // elect another leader 1 to 2 s after the pause began, and until then every put fails.
    const std::vector<std::string> settings = {
        "workload.rate=20/s",
        "workload.warmup=70",
        "workload.count=300",
        "client.timeout=750ms",
        R"(faults=[{"type":"pause","target":"e1","at":"1.01s","for":"10s"}])"};
    // Three puts by turn find the new leader.
    EXPECT_NEAR(LastFailure(PutsOf("leader-aware-responses", settings)), 2.6, 0.6);
    // Within 3 s of 1.8 s it asks all, and waits 5 s for e1. Until then every third put fails.
    const auto puts = PutsOf("leader-aware", settings);
    EXPECT_NEAR(LastFailure(puts), 8.3, 1.6);
    const auto failed = std::count_if(puts.begin() + 80, puts.begin() + 130, [](const auto& put) {
        return put.outcome != "ok";
    }); // from 4 to 6.5 s
    EXPECT_NEAR(static_cast<double>(failed), 50.0 / 3, 1);
    // Round robin goes on to the end of the pause, at 11.01 s: e1 takes its last puts for a leader's.
    EXPECT_NEAR(LastFailure(PutsOf("round-robin", settings)), 10.95, 0.1);
}

TEST(Balancers, ATimeoutDoesNotDivertThePutThatIsDueAtTheSameInstant)
{
    // The puts that a follower forwards to the paused leader time out, one every 100 ms. After each,
    // `nearest` avoids the follower on its own node for one local RTT, 0.1 ms. No put is due in that
    // time, whether or not the timeout is a multiple of 100 ms.
    for (const std::string timeout : {"1990ms", "2s", "2010ms"})
    {
        const auto run = RunShipped("three-regions",
                                    {"client.balancer=nearest",
                                     "client.timeout=" + timeout,
                                     R"(workload={"rate":"10/s","duration":"6s"})",
                                     R"(faults=[{"type":"pause","target":"e1","at":"1s"}])"});
        int failed = 0;
        for (const auto& put : run.result.requests)
        {
            if (put.client == "api2" && !put.warmup)
            {
                EXPECT_EQ(put.member, "e2") << timeout << ", at " << Milliseconds(put.start);
                failed += put.outcome != "ok" ? 1 : 0;
            }
        }
        EXPECT_GE(failed, 9) << "e2 forwards puts for at least an election timeout of 1 s";
    }
}

TEST(Balancers, LatenciesFollowFromWhereCallsGo)
{
    // A put costs 50 + 160 ms through e2, the leader and nearest. Reads go to all members, 250, 50 and
    // 110 ms away, or to the nearest.
    for (const auto& [balancer, read] : std::vector<std::pair<std::string, double>>{
             {"leader-aware", 410.0 / 3}, {"leader-aware-responses", 410.0 / 3}, {"nearest", 50}})
    {
        const auto run = RunShipped(
            "baseline",
            {"client.balancer=" + balancer, "workload.serializable_range=1", "workload.count=300"});
        EXPECT_NEAR(run.Mean("put"), 210, 0.3) << balancer;
        EXPECT_NEAR(run.Mean("serializable_range"), read, 1.5) << balancer;
    }
}

} // namespace

} // namespace etcdlab
