// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/app/server/compare-answers.h"

#include "analysis/app/server/cluster-answers.h"
#include "analysis/app/server/named-settings.h"
#include "analysis/app/server/page-scenario.h"
#include "analysis/app/server/report-film.h"
#include "analysis/app/server/request.h"
#include "analysis/closed-form/explain.h"
#include "analysis/output/renderers.h"
#include "analysis/output/text.h"
#include "analysis/report/compare/comparison-headline.h"
#include "analysis/report/compare/thesis-measurements.h"
#include "analysis/report/run/installs.h"
#include "analysis/report/run/latency-parts.h"
#include "analysis/report/run/run-report.h"
#include "analysis/report/run/run-text.h"
#include "analysis/report/run/timeline-picture.h"
#include "analysis/results/run-length.h"
#include "analysis/results/steady-state.h"
#include "analysis/study/sweep/usual-metrics.h"
#include "model/base/json-text.h"

#include <algorithm>

namespace etcdlab::app
{

namespace
{

using OrderedJson = nlohmann::ordered_json;

nlohmann::json
AskedSides(const nlohmann::json& question, std::size_t least, std::size_t most)
{
    auto sides = FieldOf(question, "sides", nlohmann::json::array());
    if (!sides.is_array() || sides.size() < least || sides.size() > most)
    {
        throw MalformedQuestion(
            fmt::format("sides: expected a list of {}", least == most ? "two" : "one or two"));
    }
    return sides;
}

report::ReportedRun
SimulatedSide(const nlohmann::json& side, PageWatch& watch)
{
    const auto scenario = WrittenScenarioOf(side);
    return report::ReportedRunOf(scenario,
                                 RunScenario(scenario, {.samples = true, .look = watch.Look()}),
                                 ShellWord(scenario.name + ".json"));
}

/// The latency through each member, and how much of it the thesis' model leaves out.
OrderedJson
PathsJson(report::ReportedRun run, const study::Subject& subject)
{
    const auto barsWith = [&](Accounting accounting) {
        run.scenario->accounting = accounting;
        return report::BarsByMember(run, "", subject).bars;
    };
    const bool isThesis = run.scenario->accounting == Accounting::THESIS;
    const auto etcd = barsWith(Accounting::ETCD);
    const auto thesis = barsWith(Accounting::THESIS);
    const auto total = [](const output::Bar& bar) {
        ClosedForm form;
        form.hops = bar.hops;
        return Milliseconds(form.Total());
    };
    auto paths = OrderedJson::array();
    for (std::size_t i = 0; i < etcd.size(); ++i)
    {
        paths.push_back({{"member", etcd[i].shortName},
                         {"ms", etcd[i].value},
                         {"hops", HopsJson((isThesis ? thesis : etcd)[i].hops)},
                         {"omitted_ms", std::max(0.0, total(etcd[i]) - total(thesis[i]))}});
    }
    return paths;
}

/// @throws RunError unless a request succeeded, and every release did
void
CheckSucceeded(const Summary& run)
{
    if (run.ok == 0)
    {
        throw RunError("no request succeeded");
    }
    const auto cluster = run.kubernetes.value_or(KubernetesSummary());
    for (const auto& release : cluster.releases)
    {
        if (!release.error.empty())
        {
            throw RunError("the release " + release.release + " failed: " + release.error);
        }
    }
}

OrderedJson
WarningsJson(const Summary& run)
{
    auto warnings = OrderedJson::array();
    for (const auto& warning : run.facts.warnings)
    {
        warnings.push_back({{"code", warning.code}, {"message", warning.message}});
    }
    return warnings;
}

} // namespace

OrderedJson
SetupAnswer(const nlohmann::json& question, PageWatch&)
{
    const auto scenario = WrittenScenarioOf(question);
    OrderedJson setup = {{"cluster", ClusterForPage(scenario)},
                         {"settings", NamedSettings(scenario)},
                         {"metrics", study::UsualMetrics(scenario)},
                         {"assumed", report::AssumptionsLine(scenario)}};
    if (const auto measured = report::MeasuredMs(scenario))
    {
        setup["measured_ms"] = *measured;
    }
    return setup;
}

OrderedJson
SideAnswer(const nlohmann::json& question, PageWatch& watch)
{
    const auto run = SimulatedSide(question, watch);
    const auto& summary = run.summary;
    const auto subject = study::MainSubject({summary});
    OrderedJson side = {{"summary", EncodeJson(SummaryJson(summary))},
                        {"leader", summary.facts.firstLeader.value_or(summary.facts.leader)},
                        {"noun", subject.Noun()},
                        {"has_timeouts", subject.WholeMean(summary) > subject.Mean(summary)},
                        {"timeline", report::TimelineJson(summary)},
                        {"paths", PathsJson(run, subject)},
                        {"warnings", WarningsJson(summary)}};
    if (const auto mean = subject.WholeMean(summary); mean && summary.ok > 0)
    {
        side["mean_ms"] = *mean;
    }
    if (summary.kubernetes && !summary.kubernetes->releases.empty())
    {
        side["install"] = report::InstallJson(run, "");
    }
    return side;
}

OrderedJson
VerdictAnswer(const nlohmann::json& question, PageWatch&)
{
    using Doubt = report::ComparisonAnswer::Doubt;
    std::vector<study::Side> sides;
    for (const auto& side : AskedSides(question, 2, 2))
    {
        const auto scenario = WrittenScenarioOf(side);
        sides.push_back(
            {scenario, {ParseSummary(FieldOf(side, "summary", ""), "summary")}, scenario.name});
    }
    const auto answer = report::AnswerComparison(sides);
    const auto ranking = study::RankSides(sides);
    const bool isSpeed =
        ranking.criteria.size() == 1 && std::ranges::all_of(sides, [&](const study::Side& side) {
            const auto& run = side.seeds.front();
            return !run.facts.bottleneck && answer.criterion.figure(run);
        });
    return {{"sentence", answer.headline.sentence},
            {"why", answer.headline.why},
            {"only_speed", isSpeed},
            {"clear", ranking.decisive.has_value()},
            {"doubt",
             answer.doubt == Doubt::ELECTION ? "election"
             : answer.doubt == Doubt::CHANCE ? "chance"
                                             : ""}};
}

OrderedJson
PointAnswer(const nlohmann::json& question, PageWatch& watch)
{
    const auto scenario = WrittenScenarioOf(question);
    const auto result = RunScenario(scenario, {.look = watch.Look()});
    const auto summary = MakeSummary(result);
    CheckSucceeded(summary);
    const auto json = SummaryJson(summary);
    const auto paths = study::UsualMetrics(scenario);
    auto metrics = OrderedJson::object();
    for (const auto& [name, path] : paths.items())
    {
        const OrderedJson::json_pointer pointer(path.get<std::string>());
        if (json.contains(pointer) && json.at(pointer).is_number())
        {
            metrics[name] = json.at(pointer);
        }
    }
    const bool isBurst =
        scenario.HasSteadyState() && AnalyzeSteadyState(scenario, result).turnoverFactor > 1;
    return {{"metrics", metrics}, {"warnings", WarningsJson(summary)}, {"is_burst", isBurst}};
}

OrderedJson
ReportAnswer(const nlohmann::json& question, PageWatch& watch)
{
    std::vector<report::ReportedRun> runs;
    for (const auto& side : AskedSides(question, 1, 2))
    {
        auto& run = runs.emplace_back(SimulatedSide(side, watch));
        if (auto film = AnimationDetail(
                WithLengthsOf(*run.scenario, run.summary), run.summary, run.requests, {}))
        {
            run.replays.push_back(*film);
        }
    }
    const study::Simulator simulator{.run = [&watch](const Scenario& scenario) {
        return RunScenario(scenario, {.look = watch.Look()});
    }};
    return {{"html", output::HtmlPage(report::RunsReport(runs, simulator))}};
}

} // namespace etcdlab::app
