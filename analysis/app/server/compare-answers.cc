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
#include "analysis/report/compare/thesis-measurements.h"
#include "analysis/report/metric-words.h"
#include "analysis/report/run/installs.h"
#include "analysis/report/run/latency-parts.h"
#include "analysis/report/run/run-report.h"
#include "analysis/report/run/run-text.h"
#include "analysis/report/run/timeline-picture.h"
#include "analysis/report/variant-table.h"
#include "analysis/report/verdict-words.h"
#include "analysis/report/warning-words.h"
#include "analysis/results/length/steady-state.h"
#include "analysis/results/phases.h"
#include "analysis/study/leaders/every-leader.h"
#include "analysis/study/sweep/usual-metrics.h"
#include "model/base/json-text.h"

#include <algorithm>

namespace etcdlab::app
{

namespace
{

using OrderedJson = nlohmann::ordered_json;

report::ReportedRun
SimulatedSide(const nlohmann::json& side, PageWatch& watch)
{
    auto scenario = WrittenScenarioOf(side);
    const auto file = ShellWord(scenario.name + ".json");
    scenario.name = FieldOf(side, "title", scenario.name);
    auto runs = study::RunEveryLeader(scenario, [&watch](const Scenario& each) {
        return RunScenario(each, {.samples = true, .look = watch.Look()});
    });
    return report::ReportedRunOf(scenario, std::move(runs.front()), file);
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

/// `Summary` of web/explore/compare/pair/answers.ts: the rows that `etcdlab run` prints.
OrderedJson
SummaryRowsJson(const report::ReportedRun& run)
{
    const auto document = report::RunDocument(run.summary, run.requests, false);
    OrderedJson json = {{"sentence", document.headline.sentence},
                        {"why", document.headline.why},
                        {"rows", OrderedJson::array()}};
    for (const auto& part : document.parts)
    {
        if (const auto* leaders = std::get_if<output::Table>(&part.content))
        {
            json["leaders"] = leaders->rows;
        }
        if (const auto* fields = std::get_if<output::Fields>(&part.content))
        {
            for (const auto& [label, text] : fields->lines)
            {
                json["rows"].push_back(OrderedJson::array({label, text}));
            }
        }
    }
    return json;
}

/// "A" or "B" if one is clearly better, and otherwise empty.
std::string
WinnerOf(study::Verdict::Kind kind)
{
    return kind == study::Verdict::BETTER ? "B" : kind == study::Verdict::WORSE ? "A" : "";
}

/// Why the value of a column cannot be compared, if it cannot.
std::string
TroubleWith(const study::Runs& runs, const study::MetricInfo& metric)
{
    for (const auto& [code, message] : runs.begin()->second.facts.warnings)
    {
        if (report::IsShown(code, metric_group::OTHER)) // it affects every metric
        {
            return message;
        }
    }
    const auto readings = study::ReadingsIn(runs, metric);
    if (std::ranges::count(readings, Unbounded::NO, &Reading::unbounded) < std::ssize(readings))
    {
        return metric.clause + " " + report::MetricValue(metric, runs) +
               ", so the value depends on the length of the run";
    }
    return !readings.empty() &&
                   study::ContrastOf(runs, runs, metric).outcome == study::Contrast::NOT_COMPARABLE
               ? "requests failed, and the latency covers only the successful ones"
               : "";
}

} // namespace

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

OrderedJson
SetupAnswer(const nlohmann::json& question, PageWatch&)
{
    const auto scenario = WrittenScenarioOf(question);
    OrderedJson setup = {{"cluster", ClusterForPage(scenario)},
                         {"settings", NamedSettings(scenario)},
                         {"metrics", study::UsualMetrics(scenario)},
                         {"assumed", report::AssumptionsLine(scenario)}};
    for (const auto& [column, path] : setup["metrics"].get<std::map<std::string, std::string>>())
    {
        const auto metric = study::MetricAtPath(path, column);
        const bool isTime = (metric.group & (metric_group::LATENCY | metric_group::INSTALL)) != 0;
        setup["labels"][column] = {{"name", metric.label},
                                   {"unit", metric.unit},
                                   {"wins",
                                    isTime                ? "is faster"
                                    : metric.moreIsBetter ? "is higher"
                                                          : "is lower"}};
    }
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
                        {"results", SummaryRowsJson(run)},
                        {"noun", subject.Noun()},
                        {"has_timeouts", subject.WholeMean(summary) > subject.Mean(summary)},
                        {"timeline", report::TimelineJson(summary)},
                        {"paths", PathsJson(run, subject)},
                        {"warnings", WarningsJson(summary)}};
    if (const auto mean = subject.WholeMean(study::AveragedOverLeaders(summary));
        mean && summary.ok > 0)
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
    std::vector<study::Contender> all;
    for (const auto& side : AskedSides(question, 2, 2))
    {
        const std::string name = all.empty() ? "A" : "B";
        auto& runs = all.emplace_back(study::Contender{name, "in " + name, {}}).runs;
        auto summaries = FieldOf(side, "summaries", std::vector<std::string>());
        summaries.resize(std::max<std::size_t>(1, summaries.size()), FieldOf(side, "summary", ""));
        for (const auto& text : summaries)
        {
            runs.emplace(runs.size(), study::ReadingsOf(ParseSummary(text, "summary")));
        }
    }
    const auto answer = report::AnswerComparison(all);
    const auto verdict = study::VerdictOf(all[0].runs, all[1].runs);
    const auto metrics = report::ShownMetrics(all, {}, false);
    const auto lead = answer.metric.value_or(study::MetricInfo()).name;
    const bool isPlain = std::ranges::all_of(all, [](const study::Contender& each) {
        const auto& facts = each.runs.begin()->second.facts;
        return !HadFaults(facts) && !facts.bottleneck;
    });
    return {{"sentence", answer.headline.sentence},
            {"why", answer.headline.why},
            {"verdict", NameOf(verdict.kind)},
            {"winner", WinnerOf(verdict.kind)},
            {"table", output::PartJson(report::VariantTable(all, metrics))["rows"]},
            {"warnings", report::WarningLinesOfVariants(all, metrics)},
            {"only_speed",
             isPlain && !WinnerOf(verdict.kind).empty() &&
                 (lead == "write_mean_ms" || lead == "install_s")},
            {"clear", verdict.kind != study::Verdict::NO_DIFFERENCE},
            {"doubt", answer.needsSeeds ? "chance" : ""}};
}

OrderedJson
PointAnswer(const nlohmann::json& question, PageWatch& watch)
{
    const auto scenario = WrittenScenarioOf(question);
    const auto simulate = [&watch](const Scenario& each) {
        return RunScenario(each, {.look = watch.Look()});
    };
    const auto result = study::RunEveryLeader(scenario, simulate).front();
    const auto summary = MakeSummary(result);
    CheckSucceeded(summary);
    std::vector<study::MetricInfo> columns;
    for (const auto& [column, path] :
         study::UsualMetrics(scenario).get<std::map<std::string, std::string>>())
    {
        columns.push_back(study::MetricAtPath(path, column));
    }
    const study::Runs runs = {{0, study::ReadingsOf(summary, columns)}};
    const bool isBurst =
        scenario.HasSteadyState() && AnalyzeSteadyState(scenario, result).turnoverFactor > 1;
    OrderedJson point = {{"warnings", WarningsJson(summary)},
                         {"is_burst", isBurst},
                         {"summary", EncodeJson(SummaryJson(summary))}};
    for (const auto& metric : columns)
    {
        for (const auto& reading : study::ReadingsIn(runs, metric))
        {
            point["metrics"][metric.name] = reading.value;
        }
        const auto& warnings = summary.facts.warnings;
        const auto doubt = std::ranges::find_if(warnings, [&metric](const Warning& each) {
            return report::IsShown(each.code, metric.group);
        });
        point["troubles"][metric.name] = TroubleWith(runs, metric);
        point["doubts"][metric.name] = doubt == warnings.end() ? "" : doubt->message;
    }
    return point;
}

OrderedJson
ReportAnswer(const nlohmann::json& question, PageWatch& watch)
{
    std::vector<report::ReportedRun> runs;
    for (const auto& side : AskedSides(question, 1, 2))
    {
        auto& run = runs.emplace_back(SimulatedSide(side, watch));
        if (auto film = AnimationDetail(*run.scenario, run.summary, run.requests, {}))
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
