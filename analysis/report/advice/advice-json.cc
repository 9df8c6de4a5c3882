// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/advice/advice-json.h"

#include "analysis/report/advice/remarks.h"
#include "analysis/report/advice/shell-commands.h"
#include "analysis/report/advice/verdicts.h"
#include "analysis/yaml/short-scenario.h"
#include "model/base/json-text.h"

namespace etcdlab::report
{

namespace
{

nlohmann::ordered_json
LeaderFiguresJson(const std::vector<study::LeaderFigures>& leaders)
{
    double voters = 0;
    for (const auto& leader : leaders)
    {
        voters += leader.weight;
    }
    auto json = nlohmann::ordered_json::object();
    for (const auto& leader : leaders)
    {
        json[leader.leader] = {{"mean_ms", leader.mean},
                               {"share_of_elections", leader.weight / voters},
                               {"from", leader.from}};
    }
    return json;
}

nlohmann::ordered_json
LossFiguresJson(const study::Choice& choice, const study::LossFigures& loss)
{
    nlohmann::ordered_json json = {{"writes_go_on", loss.takes.empty()}};
    if (!loss.takes.empty())
    {
        json["takes"] = loss.takes;
        json["way_out"] = RecoveryAdvice(choice, loss);
        return json;
    }
    if (!loss.runs.empty())
    {
        json["pause_s"] = loss.Pause();
        json["longest_pause_s"] = loss.LongestPause();
    }
    if (const auto mean = loss.Mean(choice.metric.name))
    {
        json["mean_ms"] = *mean;
    }
    json["leaders"] = LeaderFiguresJson(loss.leaders);
    if (const auto outage = loss.KubernetesOutage())
    {
        json["kubernetes_outage_s"] = *outage;
    }
    return json;
}

void
AddListsOfChoice(nlohmann::ordered_json& json,
                 const study::Choice& choice,
                 const study::AdviceQuestion& question)
{
    for (const char* key : {"sites", "limits", "to_type"})
    {
        json[key] = nlohmann::ordered_json::array();
    }
    for (const auto& site : choice.sites)
    {
        json["sites"].push_back({{"name", site.name},
                                 {"in_scenario", site.inScenario},
                                 {"members", site.members},
                                 {"api_servers", site.apiServers}});
        if (question.unit != "site")
        {
            json["sites"].back().erase("in_scenario");
        }
    }
    for (const auto& [trip, says] : LimitsPassedBy(choice))
    {
        json["limits"].push_back(
            {{"between", nlohmann::ordered_json::array({trip.first, trip.second})},
             {"says", says}});
    }
    for (const auto& [topic, title, says, lines] : CommandRecipes(choice, question))
    {
        json["to_type"].push_back(
            {{"topic", topic}, {"title", title}, {"says", says}, {"lines", lines}});
    }
}

nlohmann::ordered_json
RankedChoiceJson(const study::Choice& choice,
                 const study::Choice& best,
                 const study::AdviceQuestion& question)
{
    if (!choice.failure.empty())
    {
        return {{"name", choice.name}, {"failure", choice.failure}};
    }
    nlohmann::ordered_json json = {{"name", choice.name},
                                   {"simulated", choice.simulated},
                                   {"mean_ms", choice.Mean()},
                                   {"as_good", study::IsAsGood(choice, best)},
                                   {"reason", ReasonOfRank(choice, best)},
                                   {"endpoints", choice.endpoints},
                                   {"leaders", LeaderFiguresJson(choice.leaders)},
                                   {"losses", nlohmann::ordered_json::object()},
                                   {"heartbeat_interval_ms", Milliseconds(choice.timers.heartbeat)},
                                   {"election_timeout_ms", Milliseconds(choice.timers.election)},
                                   {"free_of_charge", choice.freeOfCharge}};
    for (const auto& loss : choice.losses)
    {
        json["losses"][loss.site] = LossFiguresJson(choice, loss);
    }
    if (choice.dollarsPerMillion)
    {
        json["dollars_per_million"] = *choice.dollarsPerMillion;
    }
    if (const auto remark = KubernetesRemark(choice, question.unit); !remark.empty())
    {
        json["kubernetes"] = remark;
    }
    AddListsOfChoice(json, choice, question);
    return json;
}

nlohmann::ordered_json
ScenarioOfCluster(const study::Alternative& cluster)
{
    if (!cluster.text.empty())
    {
        return DecodeOrderedJson(cluster.text);
    }
    auto scenario = cluster.scenario;
    scenario.topology.sites = cluster.ownSites.value_or(scenario.topology.sites);
    return DecodeOrderedJson(ShortScenario(scenario));
}

} // namespace

nlohmann::ordered_json
AdviceJson(const std::vector<study::Choice>& choices, const study::AdviceQuestion& question)
{
    auto list = nlohmann::ordered_json::array();
    for (const auto& choice : choices)
    {
        list.push_back(RankedChoiceJson(choice, choices.front(), question));
    }
    const bool answered = !choices.empty() && choices.front().failure.empty();
    return {{"answer", answered ? AdviceAnswer(choices.front(), question) : ""},
            {"choices", std::move(list)}};
}

nlohmann::ordered_json
RttMatrixJson(const RttMatrix& matrix)
{
    auto rows = nlohmann::ordered_json::array();
    for (const auto& times : matrix.rtt)
    {
        auto& row = rows.emplace_back();
        for (const auto rtt : times)
        {
            row.push_back(rtt == UNKNOWN_RTT ? nlohmann::ordered_json()
                                             : nlohmann::ordered_json(Milliseconds(rtt)));
        }
    }
    return {{"sites", matrix.sites}, {"rtt_ms", std::move(rows)}, {"warnings", matrix.doubts}};
}

nlohmann::ordered_json
WholeAdviceJson(std::vector<study::Choice> choices,
                const std::vector<study::Alternative>& clusters,
                const study::AdviceInput& input,
                const std::optional<RttMatrix>& matrix)
{
    study::Rank(choices);
    auto json = AdviceJson(choices, input.question);
    for (std::size_t i = 0; i < choices.size() && choices[i].failure.empty(); ++i)
    {
        json["choices"][i]["scenario"] = ScenarioOfCluster(clusters[choices[i].alternative]);
    }
    if (matrix)
    {
        json["table"] = RttMatrixJson(*matrix);
        if (matrix->sites.size() == 2)
        {
            json["third_site"] = ThirdSiteJson(*matrix, input.placement.members);
        }
    }
    return json;
}

} // namespace etcdlab::report
