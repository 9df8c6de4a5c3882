// SPDX-License-Identifier: GPL-2.0-only
// The policies in scenarios/template/examples. They are linked only into this test program.
#include "analysis/closed-form/scenario-form.h"
#include "analysis/metric/metric.h"
#include "model/proxy/target-policy/target-policy.h"
#include "model/transport/balancer/balancer.h"
#include "model/workload/workload.h"
#include "test/system/runs.h"

#include <gtest/gtest.h>

namespace etcdlab
{

TEST(Preferred, TakesAnotherOneOnlyWhileItsOwnIsAway)
{
    constexpr auto UP = SubConnState::READY;
    constexpr auto DOWN = SubConnState::FAILED;
    const auto balancer = BalancerRegistry::Make({"preferred", {{"preferred_endpoint", "e2"}}},
                                                 {{"e1", "e2", "e3"}, {}});
    EXPECT_EQ(balancer->Pick(), std::nullopt);
    balancer->OnChange({UP, UP, UP});
    EXPECT_EQ(balancer->Pick(), 1U);
    balancer->OnChange({DOWN, DOWN, UP});
    EXPECT_EQ(balancer->Pick(), 2U);
    balancer->OnChange({UP, UP, UP});
    EXPECT_EQ(balancer->Pick(), 1U);
}

TEST(FirstPolicy, PassesOverTargetsThatFailed)
{
    const auto policy = TargetPolicyRegistry::Make("first");
    ProxyView view{{"e1", "e2", "e3"}, ""};
    EXPECT_EQ(policy->Pick(view), 0U);
    view.failed = {true, false, false};
    EXPECT_EQ(policy->Pick(view), 1U);
    view.failed = {true, true, true};
    EXPECT_EQ(policy->Pick(view), 2U) << "the connection is given up";
}

TEST(Witness, LatenciesAreThoseOfTheClosedForm)
{
    const auto scenario = ReadScenarioFile("stacked", {"topology.type=witness"});
    EXPECT_EQ(scenario.ClientNodes(), (std::vector<std::string>{"e1", "e2"}));
    // Through e2, the leader, 160 ms to and from e3; through e1 150 there and 150 back as well.
    EXPECT_DOUBLE_EQ(MakeScenarioForm(scenario).MeanMilliseconds("put"), (160 + 460) / 2.0);
    EXPECT_NEAR(RunChecked(scenario).Mean("put"), (160 + 460) / 2.0, 0.3);
}

TEST(ReadBack, ReadsTheKeyThatItHasJustWritten)
{
    WorkloadContext context;
    context.config.keys = 2;
    const auto workload = WorkloadRegistry::Make("read-back", context);
    for (const char* key : {"/0", "/1", "/0"})
    {
        const auto put = workload->Next();
        EXPECT_EQ(put.name, "put");
        EXPECT_EQ(std::get<PutRequest>(put.request).key, key);
        const auto read = workload->Next();
        EXPECT_EQ(read.name, "linearizable_range");
        EXPECT_EQ(std::get<RangeRequest>(read.request).key, key);
    }
}

TEST(PowerCut, StopsEverythingAndLosesNothing)
{
    const auto run =
        RunShipped("leader-crash",
                   {R"(faults=[{"type":"power-cut","at":"5s","for":"3s"}])", "client.timeout=1s"});
    const auto& outcomes = run.result.facts.outcomes.value();
    EXPECT_EQ(outcomes.verdict, "ok");
    EXPECT_EQ(outcomes.lost, 0U);
    ASSERT_EQ(outcomes.writes.windows.size(), 1U);
    const auto& outage = outcomes.writes.windows[0];
    // 3 s in the dark; then an election, on average 1.5 s after a start, that may have to be repeated.
    EXPECT_GT(outage.end - outage.start, std::chrono::seconds(3));
    EXPECT_LT(outage.end - outage.start, std::chrono::seconds(10));
}

TEST(ServiceLevel, IsTheShareAnsweredInTime)
{
    using namespace std::chrono_literals;
    const auto metric = MetricRegistry::Make("service-level", {});
    RequestRecord request;
    request.start = 1000ms;
    for (const auto end : {1500ms, 1501ms, 1200ms})
    {
        request.end = end;
        metric->OnRequest(request);
    }
    request.outcome = "unavailable";
    metric->OnRequest(request);
    request.warmup = true;
    metric->OnRequest(request);
    EXPECT_EQ(metric->Finish(1s), (MetricValues{{"requests", 0.5}}));
}

TEST(ClosestPolicy, MeasuresRttsAndFollowsAChange)
{
    // From the API server, e2 is 50 ms away and e3 110 ms, until the link to e2 gets 400 ms.
    const auto requests =
        RunShipped(
            "optimised",
            {"transport=message",
             "proxy.target_policy=closest",
             "workload.duration=15s",
             R"(faults=[{"type": "link-change", "link": "api-e2", "delay": "200ms", "at": "5s"}])"})
            .result.requests;
    EXPECT_EQ(requests.front().member, "e2");
    EXPECT_EQ(requests.back().member, "e3");
}

} // namespace etcdlab
