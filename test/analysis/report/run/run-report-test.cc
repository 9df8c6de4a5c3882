// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/output/renderers.h"
#include "analysis/report/run/course.h"
#include "analysis/report/run/latency-parts.h"
#include "analysis/report/run/run-report.h"
#include "helper/scenario/read-scenario.h"
#include "test/analysis/report/run/made-run.h"

#include <gtest/gtest.h>

namespace etcdlab::report
{

namespace
{

using namespace std::chrono_literals;

RunResult
NoWhatIf(const Scenario& /*scenario*/)
{
    throw RunError("no result");
}

/// 20 ms between any two, but 100 ms from the API server to e3.
ReportedRun
RunWithScenario(const MadeRun& made)
{
    auto run = made.Reported();
    run.scenario =
        ReadScenarioText(R"({"default_link": {"rtt": "20ms"}, "links": {"api-e3": {"rtt": "100ms"}},
                                        "member": {"disk": "ideal", "cpu": "ideal"}, "transport": "tcp"})",
                         "mine");
    return run;
}

TEST(RunsReport, KeepsNamesAsText)
{
    const std::string name = "</script><b>";
    const auto page = output::HtmlPage(
        RunsReport({MadeRun().Strike({"crash", name, 5s, {}}).Reported(name)}, {NoWhatIf}));
    EXPECT_EQ(page.find(name), std::string::npos);
    EXPECT_NE(page.find("<h1>&lt;/script&gt;&lt;b&gt; crashed, and there was no outage.</h1>"),
              std::string::npos);
}

TEST(RunsReport, StatesWhatItsScenarioAssumes)
{
    EXPECT_TRUE(
        RunsReport({RunWithScenario(MadeRun())}, {NoWhatIf})
            .foot.ends_with(" Assumed: 30 requests/s (Poisson), ideal disk (no fsync latency), "
                            "ideal CPU (no processing time), etcd 3.6, TLS, tcp transport."));
    EXPECT_TRUE(RunsReport({MadeRun().Reported()}, {NoWhatIf}).foot.ends_with("not measured."));
}

TEST(RunsReport, OfNothingIsRefused)
{
    EXPECT_THROW(RunsReport({}, {NoWhatIf}), std::logic_error);
}

TEST(RunsReport, PairsRunsOfTheSameSeeds)
{
    const MadeRun slow([](int) { return 8; });
    std::vector runs = {slow.Reported("slow", 1),
                        MadeRun().Reported("fast", 1),
                        slow.Reported("slow", 2),
                        MadeRun().Reported("fast", 2)};
    auto report = RunsReport(JoinReplications(runs), {NoWhatIf});
    EXPECT_EQ(report.about, "slow and fast, compared");
    EXPECT_EQ(output::PartJson(report.parts.back())["factor"], "2 times as fast");
    EXPECT_NE(output::PartJson(report.sections[0].parts[0])
                  .dump()
                  .find(R"(["Mean write latency","8 ms","4 ms","-50 %","better"])"),
              std::string::npos);
    auto changed = runs;
    changed[2].scenario.emplace();
    EXPECT_EQ(JoinReplications(changed).size(), 4U);
    runs.back().summary.facts.seed = 3;
    EXPECT_EQ(JoinReplications(runs).size(), 4U);
}

nlohmann::ordered_json
CourseOfWrites(const ReportedRun& run)
{
    return output::PartJson(CoursePart({{"", &run}}, {study::Subject::WRITES}))["runs"][0];
}

TEST(Course, HasOutageLeaderAndFaultOnOneAxis)
{
    auto run =
        CourseOfWrites(MadeRun().Strike({"crash", "e2", 5s, 8s}).Fail(50, 66, 2s).Reported());
    EXPECT_EQ(run["answered"].size(), 84U);
    EXPECT_EQ(run["failed"][0], (nlohmann::ordered_json{5000, 2000}));
    EXPECT_EQ(run["outages"].dump(), R"([{"from":5000.0,"to":6604.0,"says":"1.6 s outage"}])");
    EXPECT_EQ(run["lanes"][0]["spans"][0]["is"], "leads");
    EXPECT_EQ(run["lanes"][1]["spans"].dump(),
              R"([{"from":5000.0,"to":8000.0,"is":"away","says":""}])");
    EXPECT_EQ(run["lanes"][1]["marks"][1]["says"], "restarted");
}

TEST(Course, OfManyRequestsKeepsEachMemberTheSlowestAndRareFailures)
{
    MadeRun made([](int i) { return i == 1 ? 99 : 4 + i % 3; }, 12'001);
    auto run = CourseOfWrites(made.Fail(12'000, 12'001, 1s).Reported());
    std::map<int, int> dots;
    for (const auto& dot : run["answered"])
    {
        ++dots[dot[1].get<int>()];
    }
    EXPECT_EQ(dots, (std::map<int, int>{{4, 1334}, {5, 1333}, {6, 1333}, {99, 1}}));
    EXPECT_EQ(run["failed"].size(), 1U);
}

TEST(LatencyParts, HaveTheClosedFormBesideTheMean)
{
    auto run = RunWithScenario(MadeRun([](int) { return 141; }));
    const auto way = BarsByMember(run, "", {study::Subject::WRITES}).bars.at(2);
    EXPECT_EQ(way.value, 141);
    EXPECT_EQ(way.hops,
              (std::vector<Hop>{{"client link", 50ms},
                                {"forward", 10ms},
                                {"quorum", 20ms},
                                {"commit notice", 10ms},
                                {"client link back", 50ms}}));
    // 40, 60 and 140 ms
    EXPECT_NEAR(
        output::PartJson(LatencyDetail(run).parts[0])["rows"][1].back().get<double>(), 80, 1e-4);
    run.scenario->faults.emplace_back().type = "crash"; // whose latencies the form does not know
    EXPECT_TRUE(BarsByMember(run, "", {study::Subject::WRITES}).bars.at(2).hops.empty());
}

TEST(LatencyParts, BarsMentionTheRequestsThatTheyOmit)
{
    const auto says = [](const MadeRun& run) {
        return BarsByMember(run.Reported(), "", {study::Subject::WRITES}).says;
    };
    EXPECT_EQ(says(MadeRun()), "");
    EXPECT_EQ(says(MadeRun().Fail(50, 66, 2s)), "16 of 100 requests failed, which the bars omit");
}

TEST(NextQuestions, NameAllFaultsThatAFailedRequestMet)
{
    const auto run = RunWithScenario(
        MadeRun().Strike({"crash", "e3", 1s, {}}).Strike({"crash", "e2", 5s, 7s}).Fail(50, 51, 2s));
    const auto answer =
        NextQuestions(run, {.run = [](const Scenario&) { return MadeRun(); }}).at(0).answer;
    EXPECT_NE(answer.find("e3 crashed at 1 s. e2 crashed at 5 s."), std::string::npos) << answer;
}

TEST(NextQuestions, AreAnsweredByTheRunOfTheirCommand)
{
    auto run = RunWithScenario(MadeRun([](int) { return 80; }));
    const Simulation whatIf = [](const Scenario& changed) {
        return changed.proxy ? RunResult(MadeRun([](int) { return 40; })) : NoWhatIf(changed);
    };
    const auto next = NextQuestions(run, {whatIf});
    ASSERT_EQ(next.size(), 1U);
    EXPECT_EQ(next[0].answer,
              "Yes. With a proxy that forwards to the leader, mean write latency is 40 ms instead "
              "of 80 ms.");
    EXPECT_EQ(next[0].command, "etcdlab run mine --set 'proxy={}' --out what-if");
    run.summary.facts.version = "0.1.0"; // two models are not compared
    EXPECT_TRUE(NextQuestions(run, {whatIf}).empty());
}

TEST(RunsReport, DoesNotHideAViolationInAWhatIfRun)
{
    const auto violates = [](const Scenario&) -> RunResult { throw Violation("two leaders"); };
    EXPECT_THROW(RunsReport({RunWithScenario(MadeRun())}, {violates}), Violation);
}

} // namespace

} // namespace etcdlab::report
