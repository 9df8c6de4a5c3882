// SPDX-License-Identifier: GPL-2.0-only
// Advice: who is simulated, and what follows from it.
#include "analysis/report/advice/advice-json.h"
#include "analysis/report/advice/advice-report.h"
#include "analysis/study/advise/advice.h"
#include "analysis/study/advise/advise.h"
#include "analysis/study/advise/choice-trials.h"
#include "helper/scenario/read-scenario.h"
#include "model/base/errors.h"
#include "test/analysis/printed.h"

#include <gtest/gtest.h>

namespace etcdlab::study
{

namespace
{

TEST(Advice, WhatSurvivesMostAndIsFastestIsSimulatedAndWhatNobodyCanJudge)
{
    using Indices = std::vector<std::size_t>;
    const std::vector<Estimate> estimates = {
        {0, 5}, {1, std::nullopt}, {1, 3}, {0, 5}, {0, 9}, {0, std::nullopt}};
    EXPECT_EQ(Shortlist(estimates, 2), (Indices{0, 1, 3, 5}));
    EXPECT_EQ(Shortlist(estimates, 1), (Indices{0, 5}));
    EXPECT_EQ(Shortlist(estimates, 9), (Indices{0, 1, 2, 3, 4, 5}));
}

using namespace std::chrono_literals;

const TimerFacts DEFAULT_TIMERS{100ms, 1s, 8ms, "a and b"};

Runs
RunsWith(const std::string& metric, const std::vector<double>& values)
{
    Runs runs;
    for (const double value : values)
    {
        runs[runs.size()].byPath[MetricNamed(metric).path].value = value;
    }
    return runs;
}

Choice
MakeChoice(const std::string& name, const std::vector<double>& means, const std::string& taken = "")
{
    Choice choice;
    choice.name = name;
    choice.simulated = true;
    choice.metric = MetricNamed("write_mean_ms");
    choice.runs = RunsWith("write_mean_ms", means);
    choice.leaders = {{"a", choice.Mean()}};
    choice.losses = {{"a", taken, RunsWith("longest_outage_ms", {1500}), {}, {}, !taken.empty()},
                     {"b", "", RunsWith("longest_outage_ms", {400, 600})}};
    choice.sites = {{"a", "a", {"e1", "e2"}}, {"b", "b", {"e3"}}};
    choice.timers = DEFAULT_TIMERS;
    return choice;
}

std::string
FirstLine(const std::string& text)
{
    return text.substr(0, text.find('\n'));
}

TEST(Advice, WhatCouldChangeTheAnswerIsSimulatedBestFirst)
{
    using enum AdviceStep::Part;
    using Steps = std::vector<AdviceStep>;
    std::vector<Choice> choices;
    for (const double ms : {30.0, 10.9, 10.0, 10.2, 10.1, 11.1})
    {
        auto& choice = choices.emplace_back(MakeChoice(std::to_string(choices.size()), {ms}));
        choice.simulated = false;
        choice.losses = {{"a"}};
        choice.alternative = choices.size() - 1;
    }
    EXPECT_EQ(NextSteps(choices, {}),
              (Steps{{2, LEADERS}, {4, LEADERS}, {3, LEADERS}, {1, LEADERS}}));
    for (const std::size_t i : {1, 2, 3, 4})
    {
        choices[i].simulated = true;
    }
    EXPECT_EQ(NextSteps(choices, {}), (Steps{{2, LOSSES}, {4, LOSSES}, {3, LOSSES}}));
    EXPECT_EQ(NextSteps(choices, {.also = {"0"}}), (Steps{{0, LEADERS}}));
    choices[2].runs =
        RunsWith("write_mean_ms", {20}); // slower than its formula: now 11.1 ms are near the best
    EXPECT_EQ(NextSteps(choices, {}), (Steps{{5, LEADERS}}));
}

TEST(Advice, SurvivalCountsBeforeLatency)
{
    std::vector<Choice> choices = {MakeChoice("broken", {1, 1}),
                                   MakeChoice("fast", {5, 5}, "2 of 3 members"),
                                   MakeChoice("safe", {10, 12})};
    choices[0].failure = "no put succeeded";
    choices[0].leaders.push_back({"b"}); // its runs failed
    Rank(choices);
    EXPECT_EQ(choices[0].name, "safe");
    EXPECT_EQ(choices[2].name, "broken");
    const auto text = Printed(report::ChoicesDocument(choices, {.replications = 2}, 3));
    EXPECT_EQ(
        FirstLine(text),
        "The best variant is safe: mean write latency is 11.0 ms, and writes continue when any "
        "one site is lost.");
    EXPECT_EQ(text.find("As good"), std::string::npos) << "less survives with fast: no tie";
    EXPECT_NE(text.find("Not evaluated: broken: no put succeeded\n"), std::string::npos);
}

TEST(Advice, TwoSitesAreToldWhatAThirdWouldChange)
{
    const auto text = Printed(report::ChoicesDocument(
        {MakeChoice("a x2, b", {9, 9}, "2 of 3 members")}, {.sites = 2, .replications = 2}, 1));
    EXPECT_EQ(FirstLine(text),
              "The best variant is a x2, b: mean write latency is 9.0 ms, and writes stop if a is "
              "lost, because it has 2 of "
              "3 members.");
    EXPECT_NE(text.find("A third site fixes that"), std::string::npos) << text;
    EXPECT_NE(text.find("Writes that only a had are lost.\nTry it: etcdlab run two-sites\n"),
              std::string::npos)
        << text;
}

// Student's t with one degree of freedom is 12.706 at 97.5 %. "unsure" is 0 and 2 ms slower, 1 +- 12.7, which is nothing
// certain; "slow" is 0.6 ms slower with either seed, which is. 2 % of 11.2 ms are 0.224 ms.
TEST(Advice, TiesAreThoseOfTheOneComparison)
{
    const std::vector<Choice> two = {MakeChoice("best", {10, 12}),
                                     MakeChoice("tie", {10.2, 12.2}),
                                     MakeChoice("slow", {10.6, 12.6}),
                                     MakeChoice("unsure", {10, 14})};
    EXPECT_NE(Printed(report::ChoicesDocument(two, {.replications = 2}, 4))
                  .find("Equally good, within 2 %: tie.\n"
                        "Not clearly slower: unsure.\n"),
              std::string::npos);
    EXPECT_EQ(report::AdviceJson(two, {})["choices"][1]["as_good"], true);
    EXPECT_EQ(report::AdviceJson(two, {})["choices"][2]["as_good"], false);
}

TEST(Advice, TheLeadersShareIsSaidAndSoAreTimersBeyondPublishedLimits)
{
    auto choice = MakeChoice("a, b, c", {10});
    choice.leaders.push_back({"c", 14});
    choice.timers = {150ms, 1500ms, 149'500us, "a and c"};
    choice.trips = {{"a", "c", 149'500us}};
    const auto text = Printed(report::ChoicesDocument({choice}, {.replications = 1}, 1));
    EXPECT_NE(text.find("10.0 ms with the leader at a and 14.0 ms at c, so etcdctl move-leader "
                        "saves up to 4.0 ms."),
              std::string::npos)
        << text;
    EXPECT_NE(
        text.find(
            "Timeouts: --heartbeat-interval 150 --election-timeout 1500 suit an RTT of 149.5 ms "
            "between a and c"),
        std::string::npos)
        << text;
    EXPECT_NE(text.find("A published limit is exceeded"), std::string::npos) << text;
}

TEST(Advice, SaysHowLongWithWhomIfAMeanSaysNothing)
{
    auto choice = MakeChoice("dc1, dc2, w", {3});
    choice.leaders = {{"dc1", 3}, {"w", 81}, {"dc2", 3.5}};
    EXPECT_EQ(
        FirstLine(Printed(report::ChoicesDocument({choice}, {}, 1))),
        "The best variant is dc1, dc2, w: mean write latency is 3.0 to 3.5 ms with the leader "
        "at dc1 or dc2 (2 of 3 elections) or 81.0 ms with the leader at w (1 of 3), and "
        "writes continue when any one site is "
        "lost.");
    EXPECT_DOUBLE_EQ(
        report::AdviceJson({choice}, {})["choices"][0]["leaders"]["w"]["share_of_elections"],
        1 / 3.0);
}

TEST(Advice, SaysWhichMembersApiServersAreTakenToUse)
{
    auto choice = MakeChoice("a, b", {3});
    choice.endpoints = "local";
    const auto text = Printed(report::ChoicesDocument({choice}, {.sites = 3}, 1));
    EXPECT_NE(text.find("each uses its co-located member"), std::string::npos) << text;
    EXPECT_NE(text.find("--topology external"), std::string::npos) << text;
    choice.endpoints = "all";
    EXPECT_NE(
        Printed(report::ChoicesDocument({choice}, {.sites = 3}, 1)).find("--topology stacked"),
        std::string::npos);
    EXPECT_EQ(Printed(report::ChoicesDocument({choice}, {}, 1)).find("--topology"),
              std::string::npos)
        << "of a plan";
}

TEST(Advice, IsDataToo)
{
    const auto json = report::AdviceJson({MakeChoice("a, b", {2.5}, "2 of 3 members")}, {});
    EXPECT_EQ(json["choices"][0]["mean_ms"], 2.5);
    EXPECT_EQ(json["choices"][0]["losses"]["a"]["writes_go_on"], false);
    EXPECT_EQ(json["choices"][0]["losses"]["a"]["takes"], "2 of 3 members");
    EXPECT_EQ(json["choices"][0]["losses"]["b"]["pause_s"], 0.5);
    EXPECT_EQ(json["choices"][0]["losses"]["b"]["longest_pause_s"], 0.6);
}

TEST(KubernetesOutage, IsReportedOnlyForLossesThatWereSimulatedWithIt)
{
    auto choice = MakeChoice("a, b", {3});
    choice.losses[0].withKubernetes = RunsWith("disrupted_s", {18.125});
    choice.losses[1].withKubernetes = RunsWith("disrupted_s", {0.5});
    const auto json = [&choice] { return report::AdviceJson({choice}, {})["choices"][0]; };
    EXPECT_EQ(json()["losses"]["a"]["kubernetes_outage_s"], 18.125);
    EXPECT_EQ(json()["losses"]["b"]["kubernetes_outage_s"], 0.5);
    EXPECT_TRUE(json()
                    .value("kubernetes", "")
                    .starts_with("Kubernetes works again about 18 s after a is lost."));
    choice.losses[0].withKubernetes.clear();
    EXPECT_FALSE(json().contains("kubernetes"));
    EXPECT_FALSE(json()["losses"]["a"].contains("kubernetes_outage_s"));
}

TEST(AdvicePlan, HasTheChoicesOfASweepAndNothingElse)
{
    const auto plan = ReadAdvicePlan(
        R"({"scenario": "../seed.json", "axes": [{"grid": {"leader": ["e1", "e2"], "member.disk": ["hdd", "ssd"]}}]})",
        "plans/p.json");
    EXPECT_EQ(plan.scenario, "seed.json");
    ASSERT_EQ(plan.points.size(), 4U);
    EXPECT_EQ(plan.DescribePoint(3), "leader=e2, member.disk=ssd");
    try
    {
        ReadAdvicePlan("{\"scenario\": \"a.json\",\n\"axis\": []}", "p.json");
        FAIL();
    }
    catch (const InputError& error)
    {
        EXPECT_NE(std::string(error.what())
                      .find("p.json:2: /axis: unknown key \"axis\": did you mean \"axes\"?"),
                  std::string::npos)
            << error.what();
    }
}

TEST(Advice, DoesNotHideAViolationInATrialOfMessageOrder)
{
    const auto wide = ReadScenarioText(
        R"({"default_link": {"rtt": "50ms"}, "member": {"version": "3.7"}})", "wide");
    const auto violates = [](const Scenario&) -> RunResult { throw Violation("two leaders"); };
    const auto fails = [](const Scenario&) -> RunResult { throw RunError("no leader"); };
    EXPECT_THROW(MessageOrderWarning(wide, {violates}), Violation);
    EXPECT_EQ(MessageOrderWarning(wide, {fails}), "");
}

} // namespace

} // namespace etcdlab::study
