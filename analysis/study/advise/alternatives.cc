// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/advise/alternatives.h"

#include "analysis/closed-form/message-sizes.h"
#include "analysis/closed-form/scenario-form.h"
#include "analysis/study/compare/clients.h"
#include "analysis/study/topology/placements.h"
#include "helper/scenario/layers.h"
#include "helper/scenario/read-scenario.h"
#include "helper/scenario/round-trips.h"
#include "helper/scenario/scenario.h"
#include "model/base/contains.h"
#include "model/base/nearest.h"
#include "model/base/option-hint.h"

#include <cmath>
#include <optional>
#include <stdexcept>

namespace etcdlab::study
{

namespace
{

std::size_t
SiteOfOption(const RttMatrix& matrix, const std::string& option, const std::string& name)
{
    const auto site = matrix.SiteCalled(name);
    if (site == matrix.sites.size())
    {
        throw InputError(option, UnknownName(name, matrix.sites));
    }
    return site;
}

/// Read a cluster made of a table. Who sets its topology is told the options for that.
Scenario
ReadPlacement(const std::string& text, const std::vector<std::string>& settings)
{
    try
    {
        return ReadScenarioText(text, "advice", settings);
    }
    catch (const InputError& error)
    {
        const bool places = std::any_of(settings.begin(), settings.end(), [](const auto& each) {
            return each.starts_with("topology");
        });
        throw places
            ? InputError(
                  error.what() +
                  OptionHint("; with a table of RTTs, use --members and --api-server instead"))
            : error;
    }
}

/// Whether round trips alone rank the placements as the closed form does. Disks and processors that
/// all members have add the same to each.
bool
RttsDecide(const AdviceInput& input)
{
    const auto isSameForAll = [](const std::string& setting) {
        const auto keys = SettingKeys(setting.substr(0, setting.find('=')));
        return !keys.empty() && Contains({"member", "workload", "seed", "transport"}, keys.front());
    };
    return input.question.operation != "serializable_range" &&
           input.placement.survives == Survives::SITE &&
           std::all_of(input.settings.begin(), input.settings.end(), isSameForAll);
}

/// The rule that the settings give every placement.
QuorumRule
QuorumOf(const AdviceInput& input)
{
    auto settings = input.settings;
    std::erase_if(settings, [](const auto& setting) { return !SetsBelow(setting, {"quorum"}); });
    if (settings.empty())
    {
        return {};
    }
    settings.push_back("topology.members=" + std::to_string(input.placement.members));
    return ReadScenarioText(R"({"default_link": {"rtt": "1ms"}})", "advice", settings).Quorum();
}

void
CompleteByTable(AdviceInput& input, const RttMatrix& matrix)
{
    auto& question = input.question;
    auto& placement = input.placement;
    question.sites = matrix.sites.size();
    question.priced = placement.pricePerGb > 0;
    const bool everywhere = input.apiServers == std::vector<std::string>{"all"};
    for (const auto& name : everywhere ? matrix.sites : input.apiServers)
    {
        placement.apiServers.push_back(
            SiteOfOption(matrix, OptionHint("--api-server", "API server"), name));
    }
    if (!question.with.empty())
    {
        placement.with = SiteOfOption(matrix, OptionHint("--with", "member"), question.with);
        question.with = matrix.sites[*placement.with];
    }
    placement.quorum = QuorumOf(input);
    placement.most = std::max(placement.most, question.keep);
    placement.best = RttsDecide(input) ? question.keep : 0;
}

/// As Shortlist. Nothing is read if all are kept.
std::vector<std::size_t>
ShortlistByReading(const Alternatives& alternatives, const std::string& operation, std::size_t keep)
{
    std::vector<Estimate> estimates(alternatives.count);
    for (std::size_t i = 0; i < alternatives.count && keep < alternatives.count; ++i)
    {
        estimates[i] = EstimateOf(alternatives.read(i).scenario, operation);
    }
    return Shortlist(estimates, keep);
}

/// Dollars for 10^9 puts while a member leads; not a number if a link is missing.
double
PriceWithLeader(const Scenario& scenario, const std::string& leader)
{
    const auto links = scenario.AllLinks();
    const auto price = [&](const std::string& a, const std::string& b) -> double {
        const auto link = links.find(MakeNodePair(a, b));
        return a == b ? 0 : link == links.end() ? NAN : link->second.pricePerGb;
    };
    // TCP acknowledges each message with a segment that has nothing but headers.
    const auto sent = [](std::uint64_t bytes) { return LinkBytes(bytes) + LinkBytes(1) - 1; };
    const auto& load = scenario.workload;
    const auto sizes = MessageSizes::Of("put", load.keySize.bytes, load.valueSize.bytes);
    const auto form = MakeScenarioForm(scenario, {.leader = leader, .operation = "put"});
    double sum = 0;
    for (const auto& member : form.members)
    {
        sum += price(leader, member) *
               (sent(sizes.round) + sent(sizes.notice) + 2 * sent(sizes.acknowledgement));
    }
    for (const auto& way : form.forms)
    {
        sum += form.Share(way.client, way.member, "put") / form.clients.size() *
               (price(way.client, way.member) * (sent(sizes.request) + sent(sizes.answer)) +
                price(way.member, leader) * sent(sizes.forward));
    }
    return sum;
}

/**
 * US dollars for a million puts, one at a time, as the mean over leaders. Heartbeats are left out:
 * they cost by the hour, not by the write.
 *
 * @return nothing with a proxy, or if a message takes several links
 * @throws std::invalid_argument if there is no closed form
 */
std::optional<double>
PriceOfWrites(const Scenario& scenario)
{
    double sum = 0;
    double all = 0;
    for (const auto& [leader, weight] : LeadersBySite(scenario))
    {
        sum += weight * PriceWithLeader(scenario, leader);
        all += weight;
    }
    return scenario.proxy || std::isnan(sum) ? std::nullopt : std::optional(sum / all / 1000);
}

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
    leader.mean = sum / all;
}

/// @throws std::invalid_argument if there is no closed form
void
CalculateChoice(Choice& choice, const Alternative& alternative, const AdviceQuestion& question)
{
    for (auto& leader : choice.leaders)
    {
        CalculateLeader(leader, alternative, question.operation, "");
        choice.runs[0].byPath[choice.metric.path].value +=
            leader.mean * leader.weight / choice.Voters();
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
UnsimulatedChoice(const Alternative& alternative)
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
    for (const auto& [member, weight] : LeadersBySite(scenario))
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

Alternatives
AlternativesOfTable(const RttMatrix& matrix, AdviceInput& input)
{
    CompleteByTable(input, matrix);
    std::map<std::string, std::string> called;
    const auto names = SiteNamesInScenarios(matrix.sites);
    for (std::size_t i = 0; i < names.size(); ++i)
    {
        if (names[i] != matrix.sites[i])
        {
            called[names[i]] = matrix.sites[i];
        }
    }
    try
    {
        const auto placements = MakePlacements(matrix, input.placement);
        return {
            placements.size(), [placements, called, own = input.settings](std::size_t i) {
                const auto& [name, text] = placements[i];
                return Alternative{name, ReadPlacement(text, own), own.empty() ? text : "", called};
            }};
    }
    catch (const std::invalid_argument& error)
    {
        throw InputError(input.label, error.what());
    }
}

Alternative
AlternativeAtSites(const RttMatrix& matrix,
                   AdviceInput input,
                   const std::vector<std::string>& sites)
{
    auto& only = input.placement.only;
    for (const auto& site : sites)
    {
        only.push_back(SiteOfOption(matrix, "member", site));
    }
    std::ranges::sort(only);
    input.placement.members = only.size();
    return AlternativesOfTable(matrix, input).read(0);
}

Finalists
FinalistsOf(const Alternatives& alternatives, AdviceInput& input)
{
    auto& question = input.question;
    const auto read = [&](std::size_t i) {
        auto alternative = alternatives.read(i);
        CheckClientWays(alternative.scenario, input.label + ": " + alternative.name);
        if (alternative.scenario.topology.sites.empty() ||
            input.placement.survives == Survives::MEMBER)
        {
            question.unit = "member";
            alternative.ownSites = alternative.scenario.topology.sites;
            MakeMembersSites(alternative.scenario);
        }
        return alternative;
    };
    Finalists finalists;
    finalists.indices =
        ShortlistByReading({alternatives.count, read}, question.operation, question.keep);
    for (const auto i : finalists.indices)
    {
        finalists.clusters.push_back(read(i));
    }
    return finalists;
}

Alternative
BestByFormula(const Alternatives& alternatives, const std::string& operation)
{
    return alternatives.read(ShortlistByReading(alternatives, operation, 1).front());
}

std::vector<Choice>
ChoicesByFormula(const std::vector<Alternative>& alternatives, const AdviceQuestion& question)
{
    std::vector<Choice> choices;
    for (const auto& alternative : alternatives)
    {
        auto& choice = choices.emplace_back(UnsimulatedChoice(alternative));
        choice.alternative = choices.size() - 1;
        choice.metric =
            MetricAtPath("/latency_ms/" + question.operation + "/all/mean", question.operation);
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

} // namespace etcdlab::study
