// SPDX-License-Identifier: GPL-2.0-only
// A majority is lost for good, and an operator begins another cluster.
#include "helper/world.h"
#include "model/fault/fault-checks.h"
#include "test/system/runs.h"
#include "test/thrown.h"

#include <gtest/gtest.h>

namespace etcdlab
{

namespace
{

using namespace std::chrono_literals;

/// e1, the leader, and e2 are lost 10 s after the first request. e3 is left, 10 ms away; e4 and e5 may join. A client puts
/// a hundred times a second.
Scenario
LostMajority(const std::string& then, std::vector<std::string> more = {})
{
    more.insert(more.begin(),
                {R"(topology.joining=["e4","e5"])",
                 "leader=e1",
                 R"(default_link={"rtt":"10ms"})",
                 "workload.concurrency=1",
                 "workload.rate=100/s",
                 "workload.count=4000",
                 "workload.warmup=0",
                 "client.timeout=1s",
                 R"(faults=[{"type":"crash","target":"e2","at":"10s"},
                            {"type":"crash","target":"e1","at":"10s"},)" +
                     then + "]"});
    return ReadScenarioFile(ETCDLAB_SOURCE_DIR "/scenarios/reference-lan.json", more);
}

const Outcomes&
OutcomesOf(const FinishedRun& run)
{
    return *run.summary.facts.outcomes;
}

std::vector<std::string>
NamesOfMembers(const World& world, std::size_t of)
{
    std::vector<std::string> names;
    for (const auto& member : world.GetMembers().at(of)->GetMembers().Members())
    {
        names.push_back(member.name);
    }
    std::sort(names.begin(), names.end());
    return names;
}

using Names = std::vector<std::string>;

TEST(Recovery, AMemberThatBeginsAnewIsAloneAndServes)
{
    const auto scenario = LostMajority(R"({"type":"force-new-cluster","target":"e3","at":"20s"},
                                          {"type":"restart","target":"e1","at":"30s"})");
    World world(scenario);
    world.Run();
    EXPECT_EQ(NamesOfMembers(world, 2), Names{"e3"});
    const auto& log = world.GetFaultLog();
    EXPECT_EQ(log.at(2).result, "ok");
    // Its first election comes 100 ms to 1 s after the start.
    EXPECT_GE(*log[2].end - log[2].start, 50ms);
    EXPECT_LE(*log[2].end - log[2].start, 2500ms);
    // The old leader comes back, and learns that it has been removed.
    EXPECT_TRUE(world.GetMembers()[0]->IsRemoved());
    EXPECT_FALSE(world.GetMembers()[0]->IsRunning());
    EXPECT_EQ(world.GetClusters().size(), 2U);
}

TEST(Recovery, NothingIsLostButWhatTheLastMemberDidNotHave)
{
    const auto run =
        RunChecked(LostMajority(R"({"type":"force-new-cluster","target":"e3","at":"20s"})"));
    EXPECT_EQ(OutcomesOf(run).verdict, "ok");
    // The last acknowledged writes: e3 learns that one is committed with the next message, 5 ms later.
    EXPECT_LE(OutcomesOf(run).lost, 2U);
    EXPECT_GT(OutcomesOf(run).acknowledged, 2500U);
    ASSERT_EQ(OutcomesOf(run).writes.windows.size(), 1U);
    EXPECT_GT(OutcomesOf(run).writes.windows[0].Length(), 10s);
    EXPECT_LT(OutcomesOf(run).writes.windows[0].Length(), 14s);
}

TEST(Recovery, AFlagThatStaysRemovesTheNewMembersAtTheNextStart)
{
    const std::string then = R"({"type":"add-member","target":"e4","at":"25s"},
                                {"type":"restart","target":"e3","at":"32s"})";
    const auto run = [&](const std::string& keep) {
        const auto scenario =
            LostMajority(R"({"type":"force-new-cluster","target":"e3","at":"20s","keep_flag":)" +
                         keep + "}," + then);
        World world(scenario);
        world.Run();
        return std::pair(NamesOfMembers(world, 2), world.GetMembers().at(3)->IsRunning());
    };
    EXPECT_EQ(run("false"), std::pair(Names({"e3", "e4"}), true));
    EXPECT_EQ(run("true"), std::pair(Names({"e3"}), false)) << "e4 learns that it has been removed";
}

TEST(Recovery, ARestoredSnapshotLosesWhatCameAfterIt)
{
    const auto run = RunChecked(LostMajority(
        R"({"type":"save-snapshot","target":"e3","at":"5s"},
           {"type":"restore-snapshot","members":["e3","e4","e5"],"at":"20s"})"));
    const auto& outcomes = OutcomesOf(run);
    EXPECT_EQ(outcomes.verdict, "ok");
    // 5 s of a hundred writes a second, and what e3 had not applied when the snapshot was saved.
    EXPECT_NEAR(static_cast<double>(outcomes.lost), 500, 5);
    ASSERT_EQ(outcomes.memberChanges.size(), 1U);
    EXPECT_EQ(outcomes.memberChanges[0].result, "ok");
    EXPECT_EQ(run.summary.facts.members.size(), 5U);
    EXPECT_EQ(ParseSummary(SummaryText(run.summary), "x"), run.summary);
}

TEST(Recovery, ASnapshotOfTheLastMemberNeedsNoLeader)
{
    const auto run = RunChecked(LostMajority(
        R"({"type":"save-snapshot","target":"e3","at":"19s"},
           {"type":"restore-snapshot","members":["e4","e5"],"at":"20s"})"));
    EXPECT_LE(OutcomesOf(run).lost, 2U);
    EXPECT_EQ(OutcomesOf(run).verdict, "ok");
}

TEST(Recovery, WatchesMissChangesUnlessTheRevisionIsRaised)
{
    const auto run = [](const std::string& raise) {
        return RunChecked(LostMajority(R"({"type":"save-snapshot","target":"e3","at":"5s"},
                            {"type":"restore-snapshot","members":["e1","e2","e3"],"at":"20s")" +
                                           raise + "}",
                                       {"workload.watchers=1"}));
    };
    // Those up to the revision that the watch had seen: as many as were lost.
    const auto back = run("");
    EXPECT_EQ(OutcomesOf(back).verdict, "ok");
    EXPECT_EQ(OutcomesOf(back).memberChanges.at(0).result,
              "ok; watches missed " + std::to_string(OutcomesOf(back).lost) +
                  " changes, because the revision went backwards");
    const auto raised = run(R"(,"bump_revision":1000000)");
    EXPECT_EQ(OutcomesOf(raised).verdict, "ok");
    EXPECT_EQ(OutcomesOf(raised).memberChanges.at(0).result, "ok");
}

TEST(RecoveryInAScenario, IsRefusedWithTheCause)
{
    const auto refusal = [](const std::string& then) {
        return WhatIsThrown([&] { LostMajority(then); });
    };
    EXPECT_NE(refusal(R"({"type":"restore-snapshot","members":["e3"],"at":"20s"})")
                  .find("there is no snapshot to restore at this time"),
              std::string::npos);
    EXPECT_NE(refusal(R"({"type":"force-new-cluster","target":"e4","at":"20s"})")
                  .find("e4 is not a voting member at this time: expected one of e1, e2, e3"),
              std::string::npos);
    EXPECT_NE(refusal(R"({"type":"force-new-cluster","target":"leader","at":"20s"})")
                  .find("without a quorum there is no leader"),
              std::string::npos);
    EXPECT_NE(refusal(R"({"type":"save-snapshot","target":"e3","at":"5s"},
                         {"type":"restore-snapshot","members":["e3","e9"],"at":"20s"})")
                  .find("e9"),
              std::string::npos);
    EXPECT_NE(refusal(R"({"type":"force-new-cluster","target":"e3","at":"20s"},
                         {"type":"add-member","target":"e1","at":"25s"})")
                  .find("e1"),
              std::string::npos);
}

} // namespace

} // namespace etcdlab
