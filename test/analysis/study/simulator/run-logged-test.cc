// SPDX-License-Identifier: GPL-2.0-only
// Whole runs, of which it is known what each request waits for.
#include "analysis/output/ladder/request-path.h"
#include "analysis/study/simulator/run-logged.h"
#include "helper/scenario/read-scenario.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <numeric>

namespace etcdlab::study
{
namespace
{

LoggedRun
RunOf(const std::string& scenario, const std::vector<std::string>& settings)
{
    return RunLogged(
        ReadScenarioFile(ETCDLAB_SOURCE_DIR "/scenarios/" + scenario + ".json", settings));
}

/// Each request's hops add up to its latency; what its way has to have depends on who answers and what is asked for.
/// @return the share of requests that followers answered
double
ExpectWholeWays(const LoggedRun& run)
{
    const auto& leader = run.result.facts.leader;
    std::size_t forwarded = 0;
    for (const auto& request : run.result.requests)
    {
        const auto path = output::MessagesFor(request, run.messages);
        const auto hops = output::TimeOf(request, path, run.syncs);
        const auto total =
            std::accumulate(hops.begin(), hops.end(), Duration{0}, [](auto sum, const Hop& hop) {
                return sum + hop.duration;
            });
        EXPECT_EQ(total, request.end - request.start) << request.number;
        const auto has = [&hops](const std::string& name) {
            return std::any_of(
                hops.begin(), hops.end(), [&name](const Hop& hop) { return hop.name == name; });
        };
        const bool read = request.method == "/etcdserverpb.KV/Range";
        const bool write =
            !read && request.operation != "Status"; // which the member answers itself
        const bool follower = request.member != leader;
        const bool relayed = has("proxy to member") && has("member to proxy");
        EXPECT_TRUE(relayed || (has("client link") && has("client link back"))) << request.number;
        EXPECT_EQ(has("quorum"), write) << request.number << " " << request.operation;
        EXPECT_EQ(has("leadership quorum"), read) << request.number << " " << request.operation;
        EXPECT_EQ(has("forward"), follower && write) << request.number;
        EXPECT_EQ(has("read index request"), follower && read) << request.number;
        forwarded += follower ? 1 : 0;
    }
    return static_cast<double>(forwarded) / static_cast<double>(run.result.requests.size());
}

TEST(RunLadder, FollowsEveryRequestOfABusyCluster)
{
    ExpectWholeWays(
        RunOf("lan", {"workload.count=200", "workload.txn=1", "workload.linearizable_range=1"}));
}

TEST(RunLadder, FollowsRequestsThroughAProxy)
{
    EXPECT_EQ(
        ExpectWholeWays(RunOf(
            "optimised",
            {"workload.concurrency=8", "workload.count=60", "workload.linearizable_range=1"})),
        0)
        << "it leads to the leader";
}

TEST(RunLadder, FollowsTheRequestsOfAnApiServer)
{
    EXPECT_NEAR(ExpectWholeWays(RunOf("idle-cluster", {})), 2. / 3, 0.1) << "round robin";
}

TEST(RunLadder, NamesTheCommitOfTheStoreThatALargePutWaitsFor)
{
    // The next put comes as soon as the last one is applied, and a commit of 1 MB is then under way: the
    // leader cannot apply the new one before it ends.
    const auto run = RunOf("lan",
                           {"transport=message",
                            "default_link.rate=10Gbps",
                            "member.disk=ssd",
                            "client.balancer=pinned",
                            "client.pinned_endpoint=e1",
                            "leader=e1",
                            "workload.value_size=1000000B",
                            "workload.concurrency=1",
                            "workload.warmup=0",
                            "workload.count=40"});
    const auto slowest = ChooseRequest(run.result.requests, "slowest");
    Duration committing{0};
    for (const auto& hop : output::TimeOf(slowest, output::MessagesFor(slowest, run.messages), run.syncs))
    {
        committing += hop.name == output::BACKEND_COMMIT ? hop.duration : Duration{0};
    }
    EXPECT_GT(2 * committing, slowest.end - slowest.start) << "most of its time";
}

} // namespace
} // namespace etcdlab::study
