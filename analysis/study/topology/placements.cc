// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/topology/placements.h"

#include "analysis/output/text.h"
#include "analysis/study/topology/choose-sites.h"
#include "helper/topology/topology.h"
#include "model/base/contains.h"
#include "model/base/json-text.h"
#include "model/base/option-hint.h"
#include "model/raft/quorum-rule.h"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <cctype>
#include <set>
#include <stdexcept>

namespace etcdlab::study
{

namespace
{

/// The rule of helper/scenario/checks.cc. A table's names have no characters below the blank.
bool
SuitsScenarios(const std::string& name)
{
    constexpr std::size_t LONGEST = 63;
    const auto isOuter = [](unsigned char c) { return std::isalnum(c) != 0 || c >= 0x80; };
    return !name.empty() && name.size() <= LONGEST && isOuter(name.front()) &&
           (isOuter(name.back()) || name.back() == ')') &&
           name.find_first_of("\">\x7f") == name.npos;
}

/// What can stay of a name, with room for a number behind it.
std::string
AllowedPartOf(const std::string& name)
{
    std::string part;
    for (const char c : name)
    {
        const bool continues = (static_cast<unsigned char>(c) & 0xc0) == 0x80; // RFC 3629
        if (!continues && !SuitsScenarios(part + "room for 99"))
        {
            break;
        }
        if (SuitsScenarios(part + c + "x"))
        {
            part += c;
        }
    }
    while (!part.empty() && !SuitsScenarios(part))
    {
        part.pop_back();
    }
    return part.empty() ? "site" : part;
}

/// Names for nodes, other than those of the sites: links may name both.
std::vector<std::string>
Apart(std::vector<std::string> nodes, const RttMatrix& matrix)
{
    const auto clashes = [&matrix](const auto& node) { return Contains(matrix.sites, node); };
    while (std::any_of(nodes.begin(), nodes.end(), clashes))
    {
        for (auto& node : nodes)
        {
            node = "node-" + node;
        }
    }
    return nodes;
}

bool
HasIndex(const std::vector<std::size_t>& indices, std::size_t index)
{
    return std::find(indices.begin(), indices.end(), index) != indices.end();
}

/// A member of its own for each API server, at the same site: indices into `chosen`. None if one has no
/// such member.
std::vector<std::size_t>
MastersOf(const std::vector<std::size_t>& apiServers, const std::vector<std::size_t>& chosen)
{
    std::vector<std::size_t> masters;
    for (const auto site : apiServers)
    {
        std::size_t member = 0;
        while (member < chosen.size() && (chosen[member] != site || HasIndex(masters, member)))
        {
            ++member;
        }
        if (member == chosen.size())
        {
            return {};
        }
        masters.push_back(member);
    }
    return masters;
}

/// Whether a quorum of the members is in sites with API servers.
bool
MostStandWith(const std::vector<std::size_t>& apiServers, const std::vector<std::size_t>& chosen)
{
    const auto beside = std::count_if(
        chosen.begin(), chosen.end(), [&](const auto site) { return HasIndex(apiServers, site); });
    return QuorumRule().IsMet(beside, chosen.size());
}

/// Out of too many choices, ChooseSites takes the best for API servers that ask all members. Add the
/// best with a member beside each API server.
void
AddChoicesOfMasters(const RttMatrix& matrix,
                    const PlacementQuestion& question,
                    std::vector<ChosenSites>& choices)
{
    const auto& servers = question.apiServers;
    const bool all = choices.size() < question.most;
    if (all || servers.empty() || servers.size() > question.members ||
        question.topology == "external")
    {
        return;
    }
    const auto sorted = std::ssize(choices);
    auto others = question;
    others.members -= servers.size();
    if (others.with && HasIndex(servers, *others.with))
    {
        others.with.reset();
    }
    for (auto chosen :
         others.members == 0 ? std::vector<ChosenSites>{{}} : ChooseSites(matrix, others))
    {
        chosen.insert(chosen.end(), servers.begin(), servers.end());
        std::sort(chosen.begin(), chosen.end());
        const bool known = std::all_of(chosen.begin(), chosen.end(), [&](const auto a) {
            return std::all_of(chosen.begin(), chosen.end(), [&](const auto b) {
                return matrix.rtt[a][b] != UNKNOWN_RTT;
            });
        });
        if (known && (!question.with || HasIndex(chosen, *question.with)) &&
            !std::binary_search(choices.begin(), choices.begin() + sorted, chosen))
        {
            choices.push_back(chosen);
        }
    }
}

/// Who has an API server, and where the API servers with nodes of their own stand.
struct ApiServerPlaces
{
    bool stacked = false;
    std::vector<std::size_t> masters = {}; //!< when stacked: indices of members; empty: all
    std::vector<std::size_t> sites = {};   //!< otherwise: one for each API server
};

/// Nothing if API servers should run on members' nodes, and no member stands at one's site.
std::optional<ApiServerPlaces>
PlaceApiServers(const PlacementQuestion& question, const std::vector<std::size_t>& chosen)
{
    const auto& asked = question.apiServers;
    if (asked.empty())
    {
        return question.topology == "external" ? ApiServerPlaces{.sites = chosen}
                                               : ApiServerPlaces{.stacked = true};
    }
    const auto masters = MastersOf(asked, chosen);
    if (question.topology == "stacked" && masters.empty())
    {
        return std::nullopt;
    }
    const bool stacked = question.topology.empty()
                             ? !masters.empty() && MostStandWith(asked, chosen)
                             : question.topology == "stacked";
    return stacked ? ApiServerPlaces{.stacked = true, .masters = masters}
                   : ApiServerPlaces{.sites = asked};
}

/// The cluster as JSON. Every two nodes have a link if its time is known.
std::string
ScenarioOf(const RttMatrix& matrix,
           const PlacementQuestion& question,
           const std::vector<std::size_t>& chosen,
           const ApiServerPlaces& places)
{
    const auto members = Apart(NumberedMembers(chosen.size()), matrix);
    auto apiServers = places.sites.empty() ? std::vector<std::string>()
                                           : Apart(NumberedApiServers(places.sites.size()), matrix);
    auto nodes = members;
    nodes.insert(nodes.end(), apiServers.begin(), apiServers.end());
    auto sites = chosen;
    sites.insert(sites.end(), places.sites.begin(), places.sites.end());
    for (const auto master : places.masters)
    {
        apiServers.push_back(members[master]);
    }

    nlohmann::ordered_json links;
    nlohmann::ordered_json inSites;
    auto longest = Duration(0);
    for (std::size_t i = 0; i < nodes.size(); ++i)
    {
        inSites[matrix.sites[sites[i]]].push_back(nodes[i]);
        // A member that is added later needs the table's RTT within its site.
        if (const auto within = matrix.rtt[sites[i]][sites[i]];
            within != SAME_SITE_RTT && std::ranges::count(sites, sites[i]) == 1)
        {
            links[matrix.sites[sites[i]] + "-" + matrix.sites[sites[i]]] = {
                {"rtt", Format(within - within % 2)}};
        }
        for (std::size_t j = i + 1; j < nodes.size(); ++j)
        {
            const auto rtt = matrix.rtt[sites[i]][sites[j]];
            if (rtt == UNKNOWN_RTT) // between two API servers
            {
                continue;
            }
            // Each direction takes whole nanoseconds.
            auto& link = links[nodes[i] + "-" + nodes[j]] = {{"rtt", Format(rtt - rtt % 2)}};
            if (question.pricePerGb > 0 && sites[i] != sites[j])
            {
                link["price_per_gb"] = question.pricePerGb;
            }
            longest = j < members.size() ? std::max(longest, rtt) : longest;
        }
    }
    const auto heartbeat = GuideHeartbeat(longest);
    return EncodeJson(nlohmann::ordered_json{{"topology",
                                              {{"type", places.stacked ? "stacked" : "external"},
                                               {"members", members},
                                               {"api_servers", apiServers},
                                               {"sites", inSites}}},
                                             {"links", links},
                                             {"member",
                                              {{"heartbeat_interval", Format(heartbeat)},
                                               {"election_timeout", Format(10 * heartbeat)}}}});
}

/// Where the members and the API servers of a cluster stand.
struct ClusterPlaces
{
    ChosenSites members;
    ApiServerPlaces apiServers;
};

std::vector<ClusterPlaces>
PlaceClusters(const RttMatrix& matrix, const PlacementQuestion& question)
{
    std::vector<ChosenSites> choices = {question.only};
    if (question.only.empty())
    {
        choices = ChooseSites(matrix, question);
        AddChoicesOfMasters(matrix, question, choices);
    }
    if (choices.empty())
    {
        throw std::invalid_argument(
            "the table has too few RTTs for any cluster: expected RTTs between all sites of a "
            "cluster, including the API servers' sites");
    }
    std::vector<ClusterPlaces> placements;
    for (const auto& chosen : choices)
    {
        if (const auto places = PlaceApiServers(question, chosen))
        {
            placements.push_back({chosen, *places});
        }
    }
    if (placements.empty())
    {
        throw std::invalid_argument("no placement has a member at the site of each API server: use "
                                    "more members" +
                                    OptionHint(", or --topology external"));
    }
    return placements;
}

/// How many sites' losses stop writes.
std::size_t
CountFatalSites(const ChosenSites& members, const std::vector<std::size_t>& servers)
{
    std::set<std::size_t> fatal;
    for (const auto site : members)
    {
        if (!QuorumRule().IsMet(members.size() - std::ranges::count(members, site), members.size()))
        {
            fatal.insert(site);
        }
    }
    if (std::count(servers.begin(), servers.end(), servers.front()) == std::ssize(servers))
    {
        fatal.insert(servers.front());
    }
    return fatal.size();
}

/// A write's time as in choose-sites.h, summed over leaders, API servers and a turn of all members.
Duration
SumOfWrites(const RttMatrix& matrix,
            const ClusterPlaces& cluster,
            const std::vector<std::size_t>& servers)
{
    const auto& [members, places] = cluster;
    Duration sum{0};
    std::vector<Duration> toLeader(members.size());
    for (std::size_t leader = 0; leader < members.size(); ++leader)
    {
        for (std::size_t m = 0; m < members.size(); ++m)
        {
            toLeader[m] = m == leader ? Duration(0) : matrix.rtt[members[m]][members[leader]];
        }
        for (std::size_t s = 0; s < servers.size(); ++s)
        {
            for (std::size_t m = 0; m < members.size(); ++m)
            {
                sum += places.stacked ? toLeader[places.masters.empty() ? s : places.masters[s]]
                                      : matrix.rtt[servers[s]][members[m]] + toLeader[m];
            }
        }
        std::sort(toLeader.begin(), toLeader.end());
        sum += toLeader[QuorumRule().Others(members.size())] * std::ssize(servers) *
               std::ssize(members);
    }
    return sum;
}

/// The indices of the clusters that question.best asks for.
std::set<std::size_t>
BestByRoundTrips(const RttMatrix& matrix,
                 const PlacementQuestion& question,
                 const std::vector<ClusterPlaces>& clusters)
{
    std::vector<std::tuple<std::size_t, Duration, std::size_t>> order;
    for (const auto& cluster : clusters)
    {
        const auto& servers = question.apiServers.empty() ? cluster.members : question.apiServers;
        order.emplace_back(CountFatalSites(cluster.members, servers),
                           SumOfWrites(matrix, cluster, servers),
                           order.size());
    }
    std::sort(order.begin(), order.end());
    std::set<std::size_t> best;
    for (std::size_t i = 0; i < order.size() && (question.best == 0 || i < question.best); ++i)
    {
        best.insert(std::get<2>(order[i]));
    }
    return best;
}

} // namespace

Duration
GuideHeartbeat(Duration longestRtt)
{
    return std::max<Duration>(std::chrono::milliseconds(100),
                              std::chrono::ceil<std::chrono::milliseconds>(longestRtt));
}

std::string
NameOfSites(const RttMatrix& matrix, const ChosenSites& chosen)
{
    std::vector<std::string> sites;
    for (std::size_t i = 0; i < chosen.size();)
    {
        const auto count =
            static_cast<std::size_t>(std::count(chosen.begin(), chosen.end(), chosen[i]));
        sites.push_back(matrix.sites[chosen[i]] + (count > 1 ? " x" + std::to_string(count) : ""));
        i += count;
    }
    return output::Join(sites, ", ");
}

std::vector<std::string>
SiteNamesInScenarios(std::vector<std::string> sites)
{
    for (auto& site : sites)
    {
        if (!SuitsScenarios(site))
        {
            const auto part = AllowedPartOf(site);
            auto name = part;
            for (int number = 2; Contains(sites, name); ++number)
            {
                name = fmt::format("{} {}", part, number);
            }
            site = name;
        }
    }
    return sites;
}

std::vector<Placement>
MakePlacements(const RttMatrix& matrix, const PlacementQuestion& question)
{
    auto search = question;
    if (question.best > 0 && question.apiServers.empty() && question.topology != "external")
    {
        search.most = question.best; // ChooseSites has the exact times of such clusters
    }
    const auto clusters = PlaceClusters(matrix, search);
    const RttMatrix renamed{SiteNamesInScenarios(matrix.sites), matrix.rtt};
    std::vector<Placement> placements;
    for (const auto i : BestByRoundTrips(matrix, question, clusters))
    {
        const auto& [chosen, places] = clusters[i];
        placements.push_back(
            {NameOfSites(matrix, chosen), ScenarioOf(renamed, question, chosen, places)});
    }
    return placements;
}

std::string
PlacedScenario(const RttMatrix& matrix, const ChosenSites& members, const ChosenSites& apiServers)
{
    return ScenarioOf(matrix, {}, members, {.stacked = apiServers.empty(), .sites = apiServers});
}

std::uint64_t
CountPlacements(const RttMatrix& matrix, const PlacementQuestion& question)
{
    const auto found = PlaceClusters(matrix, question).size();
    return found < question.most ? found : CountChoices(matrix.sites.size(), question);
}

} // namespace etcdlab::study
