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
        "--heartbeat-interval 100 --election-timeout 2000 is best for three cities: a leader that "
        "dies is replaced after 3.0 s (3.0 to 3.0), and false elections a month: 0.25 (at most "
        "0.5).\n"
        "With its own timers, 100 and 1000, a leader that dies is replaced after 1.5 s (1.5 to "
        "1.5), and false elections a month: 1 (at most 2).");
}

TEST(TimersAdvice, SaysHowLongAMemberMayBeAway)
{
    const std::vector<TimerChoice> choices = {Tried(1s, 1.5, 0)};
    const auto lastLines = [&](const TimerQuestion& question) {
        const auto text = Printed(report::TimersDocument(choices, question));
        const auto begin = text.find("a second.\n") + 10;
        return text.substr(begin, text.find("\nTo set these timers") - begin);
    };
    EXPECT_EQ(
        lastLines({.writes = 50, .writeBytes = 1000}),
        "At 50 writes a second, a member that was away for up to 100 s catches up from the log.\n"
        "After a longer absence the leader sends it the whole database. --snapshot-catchup-entries "
        "180000 (etcd 3.6) covers an hour,\nand takes 180 MB of each member's memory.\n");
    EXPECT_EQ(
        lastLines({.writes = 0.5}),
        "At 0.5 writes a second, a member that was away for up to 2.8 h catches up from the log.\n"
        "After a longer absence the leader sends it the whole database.\n");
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
            .starts_with("--heartbeat-interval 100 --election-timeout 1000 for x, by etcd's "
                         "tuning guide"));
}

TEST(TimersAdvice, SaysWhatWasCountedAndWhatWasNot)
{
    const std::vector<TimerChoice> choices = {Tried(500ms, 0.9, 0), Tried(1s, 1.5, 0)};
    TimerQuestion question{.name = "x", .guideHeartbeat = 100ms, .guideElection = 1s, .writes = 20};
    const auto all = Printed(report::TimersDocument(choices, question));
    EXPECT_NE(all.find("Counted: loss and jitter of links, slow syncs of disks and busy "
                       "processors, at 20 writes a second.\n"),
              std::string::npos)
        << all;
    EXPECT_EQ(all.find("Not counted"), std::string::npos);
    question.counted = {.links = false, .disks = false};
    const auto some = Printed(report::TimersDocument(choices, question));
    EXPECT_NE(some.find("Not counted: loss and jitter of links (--set default_link.loss=0.1%) and "
                        "slow syncs of disks (--set member.disk=ssd).\n"),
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
