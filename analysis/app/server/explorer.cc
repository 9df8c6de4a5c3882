// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/app/server/explorer.h"

#include "analysis/app/server/advice-answer.h"
#include "analysis/app/server/cluster-answers.h"
#include "analysis/app/server/compare-answers.h"
#include "analysis/app/server/curves-answer.h"
#include "analysis/app/server/import-answer.h"
#include "analysis/app/server/json-writer.h"
#include "analysis/app/server/move-answer.h"
#include "analysis/app/server/page-scenario.h"
#include "analysis/app/server/placement-answer.h"
#include "analysis/app/server/request.h"
#include "analysis/app/server/review-answers.h"
#include "analysis/app/server/simulated-answers.h"
#include "analysis/closed-form/explain.h"
#include "analysis/output/html-page.h"
#include "analysis/output/ladder/film.h"
#include "analysis/output/report-assets.h"
#include "analysis/output/text.h"
#include "analysis/study/lab/lab-task.h"
#include "analysis/study/lab/labs.h"
#include "analysis/yaml/short-scenario.h"
#include "helper/scenario/document.h"
#include "helper/scenario/read-scenario.h"
#include "helper/scenario/shipped.h"
#include "model/base/file.h"
#include "model/base/json-text.h"
#include "model/base/option-hint.h"

#include <map>
#include <new>
#include <stdexcept>
#include <utility>

namespace etcdlab::app
{

namespace
{

using OrderedJson = nlohmann::ordered_json;

OrderedJson
ExplainAnswer(const nlohmann::json& question, PageWatch&)
{
    const auto scenario = ScenarioOf(question);
    ScenarioFormOptions form;
    form.leader = scenario.leader.empty() ? scenario.topology.members.front() : scenario.leader;
    return {{"map", output::MapJson(scenario, scenario.leader)},
            {"forms", ExplainJson(scenario, form)},
            {"settings", DecodeOrderedJson(EffectiveScenario(scenario))},
            {"warnings", ScenarioWarnings(scenario)}};
}

/// @param tell see PageWatch @return the status and the answer; or what is wrong, as `error`
std::pair<unsigned, OrderedJson>
AnswerQuestion(const std::string& path, const nlohmann::json& question, PageWatch::Tell tell)
{
    using Answerer = OrderedJson (*)(const nlohmann::json&, PageWatch&);
    static const std::map<std::string, Answerer> answerers = {
        {"explain", ExplainAnswer},     {"cluster", ClusterAnswer}, {"change", ChangeAnswer},
        {"simulate", SimulateAnswer},   {"history", HistoryAnswer}, {"results", ResultsAnswer},
        {"film", FilmAnswer},           {"advise", AdviseAnswer},   {"setup", SetupAnswer},
        {"side", SideAnswer},           {"verdict", VerdictAnswer}, {"curves", CurvesAnswer},
        {"point", PointAnswer},         {"report", ReportAnswer},   {"review", ReviewAnswer},
        {"trials", TrialsAnswer},       {"import", ImportAnswer},   {"lab", LabAnswer},
        {"student", StudentAnswer},     {"rules", RulesAnswer},     {"check", CheckAnswer},
        {"placement", PlacementAnswer}, {"move", MoveAnswer},       {"recognize", RecognizeAnswer}};
    const auto answerer = answerers.find(path);
    if (answerer == answerers.end())
    {
        return {404, {{"error", "unknown request " + Quoted(path)}}};
    }
    try
    {
        const WithoutCommandLine inBrowser;
        PageWatch watch(std::move(tell));
        return {200, answerer->second(question, watch)};
    }
    catch (const MalformedQuestion& error)
    {
        return {400, {{"error", error.what()}}};
    }
    catch (const std::bad_alloc&)
    {
        return {422, {{"error", TooLarge().what()}}};
    }
    catch (const std::length_error&) // the same, where addresses have 32 bits
    {
        return {422, {{"error", TooLarge().what()}}};
    }
    catch (const std::invalid_argument& error) // such as a scenario without a closed form
    {
        return {422, {{"error", error.what()}}};
    }
    catch (const std::runtime_error& error)
    {
        return {422, {{"error", error.what()}}};
    }
    catch (const std::exception& error)
    {
        return {500, {{"error", std::string("internal error in etcdlab: ") + error.what()}}};
    }
}

} // namespace

Explorer::Explorer(const Scenario& start, bool program, bool engine, const StartSites& sites)
    : m_start(StartElement(start, program, engine, sites))
{
}

std::string
Explorer::Page() const
{
    auto labs = OrderedJson::array();
    auto labFiles = OrderedJson::object();
    for (const auto& lab : study::ReadLabs({}))
    {
        labs.push_back({{"name", lab.name}, {"title", lab.title}, {"minutes", lab.minutes}});
        labFiles[lab.name] = ReadFile(lab.file);
    }
    OrderedJson given = {{"first", ShortScenario(FirstScenario({}))},
                         {"labs", labs},
                         {"topics", study::ReadTopics()}};
    for (const std::string name : {"regions", "three-regions"})
    {
        given["tables"][name] = ReadFile(ShippedDirectory() / "plans" / (name + ".csv"));
    }
    return output::PageFrame(
        "etcdlab: etcd cluster simulator",
        output::ExploreStyle(),
        fmt::format("{}{}<script type=\"application/json\" id=\"given\">{}</script>\n{}",
                    output::ExploreMarkup(),
                    m_start,
                    output::JsonInPage(given),
                    LabsElement(labFiles)),
        {output::ExploreScript()});
}

PageAnswer
Explorer::Answer(const PageRequest& request, const SendPartial& tell) const
{
    if (!request.asks)
    {
        return request.path.empty() ? PageAnswer{200, "text/html; charset=utf-8", Page()}
                                    : PageAnswer{404, "text/plain", "page not found\n"};
    }
    const auto question = TryDecodeJson(request.body);
    const bool live =
        question.is_object() && question.value("live", nlohmann::json()) == nlohmann::json(true);
    PageWatch::Tell tellPart;
    if (live && tell)
    {
        tellPart = [&tell](const OrderedJson& known) {
            tell(AnswerText({{"partial", known}}) + "\n");
        };
    }
    const auto [status, answer] = AnswerQuestion(request.path, question, std::move(tellPart));
    return live ? PageAnswer{200,
                             "application/x-ndjson",
                             AnswerText({{"status", status}, {"answer", answer}}) + "\n"}
                : PageAnswer{status, "application/json", AnswerText(answer)};
}

} // namespace etcdlab::app
