// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/advise/formula-choices.h"

#include "analysis/closed-form/scenario-form.h"
#include "analysis/study/advise/write-price.h"
#include "helper/scenario/round-trips.h"

#include <stdexcept>

namespace etcdlab
{

namespace
{

void
AddNodesBySite(Choice& choice,
               const Alternative& alternative,
               const std::vector<std::string>& nodes,
               std::vector<std::string> SiteFacts::*list)
{
    auto& sites = choice.sites;
    for (const auto& node : nodes)
    {
        const auto name = alternative.scenario.topology.SiteOf(node);
        if (name.empty())
        {
            continue;
        }
        auto site = std::find_if(
            sites.begin(), sites.end(), [&](const auto& each) { return each.inScenario == name; });
        if (site == sites.end())
        {
            site = sites.insert(site, SiteFacts{alternative.Called(name), name});
        }
        ((*site).*list).push_back(node);
    }
}

void
AddTripsOfSites(Choice& choice, const Scenario& scenario)
{
    const RoundTrips trips(scenario);
    for (auto site = choice.sites.begin(); site != choice.sites.end(); ++site)
    {
        const auto& node = (site->members.empty() ? site->apiServers : site->members).front();
        std::optional<Duration> nearest;
        for (const auto& member : scenario.topology.members)
        {
            if (member != node)
            {
                nearest = std::min(nearest.value_or(Duration::max()), trips.Between(node, member));
            }
        }
        site->toNext = nearest.value_or(Duration(0));
        for (auto other = site + 1; other != choice.sites.end() && !other->members.empty(); ++other)
        {
            choice.trips.push_back(
                {site->name, other->name, trips.Between(node, other->members.front())});
        }
    }
}

/// Give a leader its latencies. @param lost a site, as people call it; empty: none
void
CalculateLeader(LeaderFigures& leader,
                const Alternative& alternative,
                const std::string& operation,
                const std::string& lost)
{
    ScenarioFormOptions options{
        .leader = leader.member, .operation = operation, .transmission = true};
    if (!lost.empty())
    {
        const auto& members = alternative.scenario.topology.members;
        options.condition = ClusterCondition{members, members};
        std::erase_if(options.condition->away,
                      [&](const auto& member) { return alternative.PlaceOf(member) != lost; });
    }
    const auto form = MakeScenarioForm(alternative.scenario, options);
    std::map<std::string, double> clients; // by site
    double sum = 0;
    double all = 0;
    for (const auto& client : form.clients)
    {
        const auto site = alternative.PlaceOf(client);
        if (site != lost && !form.WeightsOf(client, operation).empty())
        {
            const auto ms = form.MeanMilliseconds(client, operation);
            auto& mean = leader.from[site];
            mean += (ms - mean) / ++clients[site];
            sum += ms;
            ++all;
        }
    }
    if (all == 0)
    {
        throw std::invalid_argument("without " + lost + ": no API server reaches a member");
    }
    leader.means = {sum / all};
}

/// @throws std::invalid_argument if there is no closed form
void
CalculateChoice(Choice& choice, const Alternative& alternative, const AdviceQuestion& question)
{
    for (auto& leader : choice.leaders)
    {
        CalculateLeader(leader, alternative, question.operation, "");
    }
    for (auto& loss : choice.losses)
    {
        for (const auto& site : choice.sites)
        {
            if (loss.takes.empty() && site.name != loss.site && !site.members.empty())
            {
                LeaderFigures leader{
                    site.name, {}, static_cast<double>(site.members.size()), site.members.front()};
                CalculateLeader(leader, alternative, question.operation, loss.site);
                loss.leaders.push_back(std::move(leader));
            }
        }
    }
    if (question.priced)
    {
        choice.dollarsPerMillion = PriceOfWrites(alternative.scenario);
    }
}

Choice
ChoiceWithoutFigures(const Alternative& alternative)
{
    const auto& scenario = alternative.scenario;
    Choice choice;
    choice.name = alternative.name;
    choice.timers = TimersOf(scenario);
    choice.freeOfCharge = scenario.FreeOfCharge();
    choice.endpoints = scenario.Endpoints();
    AddNodesBySite(choice, alternative, scenario.topology.members, &SiteFacts::members);
    AddNodesBySite(choice, alternative, scenario.ClientNodes(), &SiteFacts::apiServers);
    AddTripsOfSites(choice, scenario);
    for (const auto& [member, weight] : PossibleLeaders(scenario))
    {
        choice.leaders.push_back({alternative.PlaceOf(member), {}, weight, member});
    }
    for (const auto& site : SitesOf(scenario))
    {
        choice.losses.push_back({.site = alternative.Called(site),
                                 .takes = TakenWith(scenario, site),
                                 .takesQuorum = TakesQuorum(scenario, site)});
    }
    return choice;
}

} // namespace

std::vector<Choice>
ChoicesByFormula(const std::vector<Alternative>& alternatives, const AdviceQuestion& question)
{
    std::vector<Choice> choices;
    for (const auto& alternative : alternatives)
    {
        auto& choice = choices.emplace_back(ChoiceWithoutFigures(alternative));
        choice.alternative = choices.size() - 1;
        try
        {
            CalculateChoice(choice, alternative, question);
        }
        catch (const std::invalid_argument& error)
        {
            choice.failure = error.what();
        }
    }
    return choices;
}

} // namespace etcdlab
