// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/app/server/simulated-answers.h"

#include "analysis/app/server/history-json.h"
#include "analysis/app/server/page-scenario.h"
#include "analysis/app/server/request.h"
#include "analysis/input/roster/roster.h"
#include "analysis/output/ladder/film.h"
#include "analysis/output/renderers.h"
#include "analysis/output/text.h"
#include "analysis/report/run/load-begin.h"
#include "analysis/report/run/run-text.h"
#include "analysis/report/run/timeline-picture.h"
#include "analysis/results/files/result-files.h"
#include "analysis/results/summary.h"
#include "analysis/results/warnings/warnings.h"
#include "analysis/run/run-scenario.h"
#include "analysis/study/lab/labs.h"
#include "analysis/study/simulator/run-logged.h"
#include "analysis/yaml/short-scenario.h"
#include "helper/scenario/document.h"
#include "helper/scenario/read-scenario.h"
#include "model/base/json-text.h"

#include <algorithm>
#include <bit>
#include <cmath>

namespace etcdlab::app
{

namespace
{

using OrderedJson = nlohmann::ordered_json;

/// @param instead takes the place of the headline, unless it is empty
OrderedJson
FiguresOf(const RunResult& result, const std::string& instead = "")
{
    const auto summary = MakeSummary(result);
    auto document = report::RunDocument(summary, result.requests);
    if (!instead.empty())
    {
        document = {.headline = {instead}, .parts = document.parts};
    }
    // The Cluster view is about availability. Its runs are too short for precise statistics.
    auto warnings = OrderedJson::array();
    for (const auto& [code, message] : summary.facts.warnings)
    {
        if ((KindOfWarning(code).affects & metric_group::AVAILABILITY) != 0)
        {
            warnings.push_back(message);
        }
    }
    return {{"cautions", warnings},
            {"outcome", document.headline.sentence},
            {"text", output::TerminalText(document)},
            {"summary", SummaryJson(summary)},
            {"timeline", report::TimelineJson(summary)}};
}

OrderedJson
MetricsSoFar(const RunSoFar& run, const RunResult& result)
{
    return FiguresOf(result, fmt::format("Partial results: {}.", ProgressSummary(run)));
}

/// `Told::lines` of web/shared/run/history.ts.
OrderedJson
LinesOverTime(const Scenario& scenario, const RunResult& result)
{
    const auto& sites = scenario.topology.sites;
    auto lines = OrderedJson::object();
    for (const auto& sample : result.lineSamples)
    {
        const auto& line = result.facts.lines.at(sample.line);
        if (sites.contains(line.from) && sites.contains(line.to))
        {
            lines[sample.line][sample.traffic].push_back(
                {std::round(Milliseconds(sample.time - result.lineSamples.front().time)),
                 std::round(1e3 * sample.Utilization()) / 1e3,
                 sample.packets,
                 std::round(10 * Milliseconds(sample.meanWait)) / 10,
                 sample.dropped});
        }
    }
    return lines;
}

/// A question's `from`. The window cannot begin before the load: nobody knows then when that is.
Duration
WindowFrom(const nlohmann::json& question)
{
    const auto from = FieldOf(question, "from", nlohmann::json(0));
    if (!from.is_number())
    {
        throw InputError("from: expected a number of milliseconds, found " + Found(from));
    }
    return Duration(std::llround(std::clamp(from.get<double>() * 1e6, 0.0, LONGEST_FAULT)));
}

study::Simulator
RunsFor(PageWatch& watch)
{
    return {.run = [&watch](const Scenario& scenario) {
        return RunScenario(scenario, {.look = watch.Look()});
    }};
}

/// Faults keep an automatic length, which shows all their consequences. The warm-up is fixed, because
/// a run that is played while it goes on cannot begin again.
Scenario
PlayedScenarioOf(const nlohmann::json& question)
{
    auto scenario = WrittenScenarioOf(question);
    const bool settles = scenario.HasScheduledEvents() && scenario.AutomaticLengths().count;
    scenario.automatic = settles ? std::optional(AutomaticConfig{.count = true}) : std::nullopt;
    scenario.leaderIsElected = scenario.leader.empty(); // so that its saved scenario repeats it
    return scenario;
}

} // namespace

OrderedJson
SimulateAnswer(const nlohmann::json& question, PageWatch& watch)
{
    const auto soFar = [](const RunSoFar& run) { return MetricsSoFar(run, run.result()); };
    return FiguresOf(RunScenario(PlayedScenarioOf(question), {.look = watch.Look(soFar)}));
}

OrderedJson
HistoryAnswer(const nlohmann::json& question, PageWatch& watch)
{
    const auto scenario = PlayedScenarioOf(question);
    RunLog log;
    log.limit = {.from = WindowFrom(question)};
    unsigned parts = 0;
    const auto soFar = [&](const RunSoFar& run) {
        if (!std::has_single_bit(++parts))
        {
            return OrderedJson::object();
        }
        const auto logged = study::ReadRunLog(log, run.result());
        auto told = MetricsSoFar(run, logged.result);
        told["history"] = HistoryJson(logged);
        return told;
    };
    OrderedJson told;
    RunResult result;
    try
    {
        result = RunScenario(scenario, {.log = &log, .look = watch.Look(soFar)});
        told = FiguresOf(result);
        if (!result.lineSamples.empty())
        {
            told["lines"] = LinesOverTime(scenario, result);
        }
    }
    catch (const std::runtime_error& error)
    {
        if (log.nodes.empty())
        {
            throw; // no run has begun
        }
        told["trouble"] = error.what();
        result = std::move(log.unfinished);
    }
    told["history"] = HistoryJson(study::ReadRunLog(log, std::move(result)));
    return told;
}

OrderedJson
ResultsAnswer(const nlohmann::json& question, PageWatch& watch)
{
    const auto scenario = PlayedScenarioOf(question);
    OrderedJson files = {{"scenario.json", EffectiveScenario(scenario)}};
    try
    {
        const auto result = RunScenario(scenario, {.samples = true, .look = watch.Look()});
        for (const auto& [name, text] : ResultFiles(result))
        {
            files[name] = text();
        }
    }
    catch (const Violation& violation)
    {
        files["violation.txt"] = violation.Evidence();
    }
    return {{"files", files}};
}

OrderedJson
FilmAnswer(const nlohmann::json& question, PageWatch& watch)
{
    const auto scenario = PlayedScenarioOf(question);
    const auto run = study::RunLogged(scenario, watch.Look());
    const auto& requests = run.result.requests;
    const auto nodes = scenario.Nodes();
    const auto of = FieldOf(question, "of", "first");
    const auto ladder =
        of == "leader-loss"
            ? output::LeaderLossLadder(requests, run.result.facts, nodes, run.messages, run.syncs)
            : output::MakeLadder(study::ChooseRequest(requests, of, "of"),
                                 requests,
                                 nodes,
                                 run.messages,
                                 run.syncs,
                                 false,
                                 scenario.Quorum());
    auto film = output::FilmJson(scenario, run.result.facts, ladder);
    film["clock"] = film["clock"].get<std::string>() + "; " + LoadBeginText(requests);
    return film;
}

OrderedJson
LabAnswer(const nlohmann::json& question, PageWatch& watch)
{
    const auto labs = study::ReadLabs({});
    const auto name = FieldOf(question, "lab", "");
    const auto& lab = study::FindLab(labs, name);
    study::StudentsLab own(lab, "", RunsFor(watch));
    auto task = study::PageTask(lab, own.Values());
    task["scenario"] = ShortScenario(own.Given());
    return task;
}

OrderedJson
StudentAnswer(const nlohmann::json& question, PageWatch&)
{
    return {{"keys", StudentKeys(FieldOf(question, "student", ""))}};
}

OrderedJson
RulesAnswer(const nlohmann::json& question, PageWatch&)
{
    const auto effective = [&question](const char* key) {
        return DecodeJson(
            EffectiveScenario(ScenarioOf({{"scenario", FieldOf(question, key, "{}")}})));
    };
    study::Lab lab;
    lab.mayChange = FieldOf(question, "may_change", lab.mayChange);
    return {{"forbidden", study::ForbiddenChanges(lab, effective("given"), effective("scenario"))}};
}

OrderedJson
CheckAnswer(const nlohmann::json& question, PageWatch& watch)
{
    const auto labs = study::ReadLabs({});
    const auto name = FieldOf(question, "lab", "");
    const auto& lab = study::FindLab(labs, name);
    const auto graded =
        study::StudentsLab(lab, FieldOf(question, "student", ""), RunsFor(watch))
            .Check(
                [&] { return EncodeJson(FieldOf(question, "answers", nlohmann::json::object())); },
                [&] { return ScenarioOf(question); });
    auto lines = OrderedJson::array();
    for (std::size_t i = 0; i < graded.size(); ++i)
    {
        lines.push_back(study::PageGrade(lab.marks.at(i), graded[i].verdict));
    }
    return {{"lines", lines}};
}

} // namespace etcdlab::app
