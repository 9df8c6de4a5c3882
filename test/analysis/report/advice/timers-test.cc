// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/advice/timers-report.h"
#include "test/analysis/printed.h"

#include <gtest/gtest.h>

#include <vector>

namespace etcdlab::study
{

namespace
{

using namespace std::chrono_literals;

TimerChoice
Tried(Duration election, double leaderless, double spuriousElections)
{
    return {100ms, election, {leaderless, leaderless}, {spuriousElections / 2, spuriousElections}};
}

TEST(TimersAdvice, TakesTheSoonestNewLeaderThatIsRarelyReplacedForNothing)
{
    const std::vector<TimerChoice> choices = {
        Tried(500ms, 0.9, 300), Tried(1s, 1.5, 2), Tried(2s, 3, 0.5), Tried(3s, 4, 0.01)};
    EXPECT_EQ(BestTimers(choices, {}).election, 2s);
    EXPECT_EQ(BestTimers(choices, {.spuriousElections = 5}).election, 1s);
    EXPECT_EQ(BestTimers(choices, {.spuriousElections = 0.001}).election, 3s) << "the fewest";

    const auto text = Printed(report::TimersDocument(choices, {1, 100ms, 1s, "three cities"}));
    EXPECT_EQ(
        text.substr(0, text.find("\n\n")),
        "--heartbeat-interval 100 --election-timeout 2000 is best for three cities: failover "
        "takes 3.0 s on average, and the forecast of spurious elections per month is 0.25 (at "
        "most 0.5).\n"
        "With the scenario's current values, 100 and 1000 ms, failover takes 1.5 s on average, "
        "and the forecast of spurious elections per month is 1 (at most 2).");
}

TEST(TimersAdvice, SaysHowLongAMemberMayBeAway)
{
    const std::vector<TimerChoice> choices = {Tried(1s, 1.5, 0)};
    const auto lastLines = [&](const TimerQuestion& question) {
        const auto text = Printed(report::TimersDocument(choices, question));
        const auto begin = text.find("writes/s.\n") + 10;
        return text.substr(begin, text.find("\nTo set these values") - begin);
    };
    EXPECT_EQ(
        lastLines({.writes = 50, .writeBytes = 1000}),
        "At 50 writes/s, a member that was down for up to 100 s catches up from the Raft log. "
        "After that, the leader sends it a snapshot of the whole database. "
        "--snapshot-catchup-entries 180000 (etcd 3.6) covers an hour and uses 180 MB of memory on "
        "each member.\n");
    EXPECT_EQ(
        lastLines({.writes = 0.5}),
        "At 0.5 writes/s, a member that was down for up to 2.8 h catches up from the Raft log. "
        "After that, the leader sends it a snapshot of the whole database.\n");
    EXPECT_EQ(report::TimersAdviceJson(choices, {.writes = 50})["log_reaches_back_s"], 100);
    EXPECT_TRUE(report::TimersAdviceJson(choices, {})["log_reaches_back_s"].is_null());
    EXPECT_EQ(lastLines({.writes = 0}), "") << "nothing is missed";
}

TEST(TimersAdvice, IsTheTuningGuideIfNothingSilencesALeader)
{
    const std::vector<TimerChoice> choices = {
        Tried(500ms, 0.9, 0), Tried(1s, 1.5, 0), Tried(3s, 4, 0)};
    const TimerQuestion question{.name = "x", .guideHeartbeat = 100ms, .guideElection = 1s};
    EXPECT_EQ(BestTimers(choices, question).election, 1s);
    EXPECT_TRUE(
        Printed(report::TimersDocument(choices, question))
            .starts_with(
                "Use --heartbeat-interval 100 --election-timeout 1000 for x, following etcd's "
                "defaults"));
}

TEST(TimersAdvice, SaysWhatWasCountedAndWhatWasNot)
{
    const std::vector<TimerChoice> choices = {Tried(500ms, 0.9, 0), Tried(1s, 1.5, 0)};
    TimerQuestion question{.name = "x", .guideHeartbeat = 100ms, .guideElection = 1s, .writes = 20};
    const auto all = Printed(report::TimersDocument(choices, question));
    EXPECT_NE(all.find("The forecast covers packet loss and jitter, slow fsyncs and CPU "
                       "contention, at 20 writes/s.\n"),
              std::string::npos)
        << all;
    EXPECT_EQ(all.find("does not cover"), std::string::npos);
    question.counted = {.links = false, .disks = false};
    const auto some = Printed(report::TimersDocument(choices, question));
    EXPECT_NE(some.find("The forecast does not cover packet loss and jitter (--set "
                        "default_link.loss=0.1%) and slow fsyncs (--set member.disk=ssd).\n"),
              std::string::npos)
        << some;
}

TEST(TimersAdvice, IsNotBelowTheGuideIfNothingIsKnownOfLinks)
{
    const std::vector<TimerChoice> choices = {
        Tried(500ms, 0.9, 0.2), Tried(1s, 1.5, 0.1), Tried(3s, 4, 0.1)};
    TimerQuestion question{.guideHeartbeat = 100ms, .guideElection = 1s};
    EXPECT_EQ(BestTimers(choices, question).election, 500ms);
    question.counted.links = false;
    EXPECT_EQ(BestTimers(choices, question).election, 1s);
}

} // namespace

} // namespace etcdlab::study
