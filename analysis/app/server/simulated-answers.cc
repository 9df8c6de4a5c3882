// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/app/server/simulated-answers.h"

#include "analysis/app/server/history-json.h"
#include "analysis/app/server/page-scenario.h"
#include "analysis/app/server/question.h"
#include "analysis/output/ladder/film.h"
#include "analysis/report/run-text.h"
#include "analysis/results/load-begin.h"
#include "analysis/results/summary.h"
#include "analysis/study/lab/labs.h"
#include "analysis/study/simulator/run-logged.h"
#include "helper/scenario/document.h"
#include "helper/scenario/read-scenario.h"
#include "helper/scenario/short-scenario.h"

#include <algorithm>
#include <bit>
#include <cmath>

namespace etcdlab
{

namespace
{

using OrderedJson = nlohmann::ordered_json;

OrderedJson
FiguresOf(const RunResult& result)
{
    const auto summary = MakeSummary(result);
    return {{"text", RunText(summary, result.requests)}, {"summary", SummaryJson(summary)}};
}

OrderedJson
FiguresSoFar(const RunSoFar& run, const RunResult& result)
{
    auto figures = FiguresOf(result);
    const auto text = figures["text"].get<std::string>();
    figures["text"] =
        "So far, " + HowFar(run) + "." + text.substr(std::min(text.find("\n\n"), text.size()));
    return figures;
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

Simulator
RunsFor(PageWatch& watch)
{
    return {.run = [&watch](const Scenario& scenario) {
        return RunScenario(scenario, {.look = watch.Look()});
    }};
}

} // namespace

OrderedJson
SimulateAnswer(const nlohmann::json& question, PageWatch& watch)
{
    const auto soFar = [](const RunSoFar& run) { return FiguresSoFar(run, run.result()); };
    return FiguresOf(RunScenario(ScenarioOf(question), {.look = watch.Look(soFar)}));
}

OrderedJson
HistoryAnswer(const nlohmann::json& question, PageWatch& watch)
{
    const auto scenario = ScenarioOf(question);
    RunLog log;
    log.limit = {.from = WindowFrom(question)};
    unsigned parts = 0;
    const auto soFar = [&](const RunSoFar& run) {
        if (!std::has_single_bit(++parts))
        {
            return OrderedJson::object();
        }
        const auto logged = ReadRunLog(log, run.result());
        auto told = FiguresSoFar(run, logged.result);
        told["history"] = HistoryJson(logged);
        return told;
    };
    OrderedJson told;
    RunResult result;
    try
    {
        result = RunScenario(scenario, {.log = &log, .look = watch.Look(soFar)});
        told = FiguresOf(result);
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
    told["history"] = HistoryJson(ReadRunLog(log, std::move(result)));
    return told;
}

OrderedJson
ResultsAnswer(const nlohmann::json& question, PageWatch& watch)
{
    const auto scenario = ScenarioOf(question);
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
    const auto scenario = ScenarioOf(question);
    const auto run = RunLogged(scenario, watch.Look());
    const auto& requests = run.result.requests;
    const auto nodes = scenario.Nodes();
    const auto of = FieldOf(question, "of", "first");
    const auto ladder =
        of == "leader-loss"
            ? LeaderLossLadder(requests, run.result.facts, nodes, run.messages, run.syncs)
            : MakeLadder(
                  ChooseRequest(requests, of, "of"), requests, nodes, run.messages, run.syncs);
    auto film = FilmJson(scenario, run.result.facts, ladder);
    film["clock"] = film["clock"].get<std::string>() + "; " + LoadBeginText(requests);
    return film;
}

OrderedJson
LabAnswer(const nlohmann::json& question, PageWatch& watch)
{
    const auto labs = ReadLabs({});
    const auto name = FieldOf(question, "lab", "");
    const auto& lab = FindLab(labs, name);
    StudentsLab own(lab, "", RunsFor(watch));
    auto task = PageTask(lab, own.Values());
    task["scenario"] = ShortScenario(own.Given());
    return task;
}

OrderedJson
CheckAnswer(const nlohmann::json& question, PageWatch& watch)
{
    const auto labs = ReadLabs({});
    const auto name = FieldOf(question, "lab", "");
    const auto& lab = FindLab(labs, name);
    auto lines = OrderedJson::array();
    for (const auto& line :
         StudentsLab(lab, FieldOf(question, "student", ""), RunsFor(watch))
             .Check([&] { return FieldOf(question, "answers", nlohmann::json::object()).dump(); },
                    [&] { return ScenarioOf(question); }))
    {
        lines.push_back({{"what", line.what},
                         {"points", line.verdict.points},
                         {"of", line.of},
                         {"says", line.verdict.says},
                         {"asks", line.verdict.asks}});
    }
    return {{"lines", lines}};
}

} // namespace etcdlab
