// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/advise/whole-advice.h"

#include "analysis/study/advise/advice-json.h"
#include "analysis/study/advise/third-site.h"
#include "helper/scenario/short-scenario.h"

namespace etcdlab
{

namespace
{

nlohmann::ordered_json
ScenarioOfCluster(const Alternative& cluster)
{
    if (!cluster.text.empty())
    {
        return nlohmann::ordered_json::parse(cluster.text);
    }
    auto scenario = cluster.scenario;
    scenario.topology.sites = cluster.ownSites.value_or(scenario.topology.sites);
    return nlohmann::ordered_json::parse(ShortScenario(scenario));
}

} // namespace

nlohmann::ordered_json
WholeAdviceJson(std::vector<Choice> choices,
                const std::vector<Alternative>& clusters,
                const AdviceInput& input,
                const std::optional<RttMatrix>& matrix)
{
    Rank(choices);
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

} // namespace etcdlab
