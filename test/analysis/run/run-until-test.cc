// SPDX-License-Identifier: GPL-2.0-only
// Runs that end when they know enough.
#include "analysis/results/length/ending-early.h"
#include "analysis/results/summary.h"
#include "analysis/run/run-scenario.h"
#include "helper/scenario/read-scenario.h"

#include <gtest/gtest.h>

#include <string>
#include <utility>
#include <vector>

namespace etcdlab
{
namespace
{

Scenario
ShippedOverMessage(const std::string& name, std::vector<std::string> settings = {})
{
    settings.emplace_back("transport=message");
    return ReadScenarioFile(ETCDLAB_SOURCE_DIR "/scenarios/" + name + ".json", settings);
}

TEST(RunUntil, FiveRequestsThroughEachMemberTellTheMainComparison)
{
    const auto summary =
        MakeSummary(RunScenario(ShippedOverMessage("baseline", {"until.within=1%"})));
    EXPECT_EQ(summary.facts.until, (UntilFacts{"mean", 0.01, true, 15}));
    EXPECT_EQ(summary.warmup, 6U);
    EXPECT_NEAR(summary.latency.at("put").at(ALL_MEMBERS).mean, (710 + 210 + 430) / 3.0, 0.05);
}

TEST(RunUntil, TheRunIsTheOneWithThatCount)
{
    const std::vector<std::pair<std::string, std::string>> cases = {
        {"baseline", "workload.rate=10/s"},
        {"baseline", "workload.concurrency=4"},
        {"optimised", "member.disk=hdd"},
        {"three-regions", "workload.rate=20/s"},
        {"three-regions", "client.balancer=nearest"},
        {"lan", "workload.linearizable_range=1"}};
    for (const auto& [name, setting] : cases)
    {
        auto scenario =
            ShippedOverMessage(name, {setting, "workload.count=9000", "until.within=5%"});
        auto early = MakeSummary(RunScenario(scenario));
        const auto until = std::exchange(early.facts.until, {}).value_or(UntilFacts());
        ASSERT_TRUE(until.met) << setting;
        EXPECT_LT(until.requests, 9000U) << setting;
        scenario.until.reset();
        scenario.automatic.reset();
        scenario.workload.warmup = early.warmup / scenario.ClientNodes().size();
        scenario.workload.count = until.requests;
        EXPECT_EQ(SummaryText(early), SummaryText(MakeSummary(RunScenario(scenario)))) << setting;
    }
}

// Most runs of 60 requests meet no loss, and then all their rounds are alike.
TEST(RunUntil, RareLossesAreWaitedFor)
{
    const auto result =
        RunScenario(ShippedOverMessage("baseline", {"links.api-e2.loss=0.1%", "until.within=1%"}));
    EXPECT_EQ(result.facts.until, (UntilFacts{"mean", 0.01, false, 300}));
}

TEST(RunUntil, FaultsAndClustersAreRefused)
{
    EXPECT_THROW(ShippedOverMessage("leader-crash", {"until.within=1%"}), InputError);
    EXPECT_THROW(ShippedOverMessage("idle-cluster", {"until.within=1%"}), InputError);
}

TEST(RunUntil, OnlyScenariosThatHaveItNameIt)
{
    EXPECT_EQ(EffectiveScenario(ShippedOverMessage("baseline")).find("until"), std::string::npos);
    const auto scenario = ShippedOverMessage("baseline", {"until.metric=p99", "workload.warmup=9"});
    EXPECT_EQ(scenario.workload.warmup, 9U);
    EXPECT_EQ(ReadScenarioText(EffectiveScenario(scenario), "baseline"), scenario);
}

TEST(RunUntil, StudiesUseItOnlyWhereMeansAreTheSame)
{
    EXPECT_TRUE(EndingEarly(ShippedOverMessage("baseline")).until);
    for (const char* setting :
         {"workload.count=100", "member.disk=ssd", "links.e1-e2.jitter=1ms", "workload.txn=1"})
    {
        EXPECT_FALSE(EndingEarly(ShippedOverMessage("baseline", {setting})).until) << setting;
    }
}

} // namespace
} // namespace etcdlab
