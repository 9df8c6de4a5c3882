// SPDX-License-Identifier: GPL-2.0-only
#include "helper/scenario/checks.h"
#include "model/base/contains.h"
#include "model/base/nearest.h"

#include <algorithm>
#include <cctype>
#include <set>
#include <tuple>

namespace etcdlab
{

bool
IsNodeName(const std::string& name)
{
    constexpr std::size_t LONGEST = 253; // as in DNS
    const auto isAlnum = [](char c) {
        const bool ofOtherScript = static_cast<unsigned char>(c) >= 0x80;
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
               ofOtherScript;
    };
    const auto isInner = [&](char c) {
        return isAlnum(c) || c == '-' || c == '_' || c == '.' || c == ':';
    };
    return !name.empty() && name.size() <= LONGEST && isAlnum(name.front()) &&
           isAlnum(name.back()) && std::all_of(name.begin(), name.end(), isInner);
}

bool
IsSiteName(const std::string& name)
{
    constexpr std::size_t LONGEST = 63;
    const auto isOuter = [](char c) {
        return std::isalnum(static_cast<unsigned char>(c)) || static_cast<unsigned char>(c) >= 0x80;
    };
    const auto isInner = [](char c) {
        return static_cast<unsigned char>(c) >= 0x20 && c != 0x7f && c != '"' && c != '>';
    };
    return !name.empty() && name.size() <= LONGEST && isOuter(name.front()) &&
           (isOuter(name.back()) || name.back() == ')') &&
           std::all_of(name.begin(), name.end(), isInner);
}

namespace
{

/// When stacked, API servers stand on members' nodes.
void
CheckStacked(const TopologyConfig& topology, const Document& document)
{
    std::set<std::string> seen;
    for (std::size_t i = 0; i < topology.apiServers.size(); ++i)
    {
        const auto& name = topology.apiServers[i];
        const auto at = Below("/topology/api_servers", std::to_string(i));
        if (!Contains(topology.members, name) && !Contains(topology.joining, name))
        {
            document.Fail(at,
                          "in a stacked topology, API servers run on the members' nodes (null "
                          "means on all of them): " +
                              Unknown("member", name, topology.members));
        }
        if (!seen.insert(name).second)
        {
            document.Fail(at, "API server " + name + " is given twice");
        }
    }
    if (!seen.empty() && std::ranges::none_of(topology.members, [&seen](const auto& name) {
            return seen.contains(name);
        }))
    {
        document.Fail("/topology/api_servers",
                      Mismatch("an API server on an initial member", "only joining members"));
    }
}

} // namespace

void
CheckNodes(const TopologyConfig& topology, const Document& document)
{
    const bool stacked = TopologyRegistry::Make(topology.type)->MembersAreLocal();
    const std::vector<std::string> none;
    std::map<std::string, std::string> seen;
    for (const auto& [names, key, kind] :
         {std::tuple{&topology.members, "members", "member"},
          std::tuple{&topology.joining, "joining", "member"},
          std::tuple{stacked ? &none : &topology.apiServers, "api_servers", "API server"}})
    {
        for (std::size_t i = 0; i < names->size(); ++i)
        {
            const auto& name = (*names)[i];
            const auto at = Below(Below("/topology", key), std::to_string(i));
            if (!IsNodeName(name))
            {
                document.Fail(at, EXPECTED_NODE_NAME + Quoted(name));
            }
            if (name == "localhost" || name == "all")
            {
                document.Fail(at,
                              "a node cannot be named " + Quoted(name) + ": this name is reserved");
            }
            if (std::string(kind) == "member" && (name == LEADER_TARGET || IsProxyTarget(name)))
            {
                document.Fail(at,
                              "a member cannot be named " + Quoted(name) +
                                  ": this name is reserved as a fault target");
            }
            if (const auto [other, added] = seen.emplace(name, kind); !added)
            {
                document.Fail(at,
                              std::string(key) == "joining" && Contains(topology.members, name)
                                  ? "member " + name + " is in the cluster from the start"
                              : other->second == kind
                                  ? std::string(kind) + " " + name + " is given twice"
                                  : name + " is both a member and an API server: to co-locate "
                                           "them, use topology \"stacked\"");
            }
        }
    }
    if (stacked)
    {
        CheckStacked(topology, document);
    }
    if (topology.type == "external" && topology.apiServers.empty())
    {
        document.Fail("/topology/api_servers", Mismatch("at least one API server", "none"));
    }
}

void
CheckRegions(const Scenario& scenario, const Document& document)
{
    std::vector<std::string> sites;
    for (const auto& [site, nodes] : scenario.topology.sites)
    {
        sites.push_back(site);
    }
    std::map<std::string, std::string> regionOf;
    for (const auto& [region, inRegion] : scenario.topology.regions)
    {
        const auto at = Below("/topology/regions", region);
        const bool isTaken = Contains(sites, region) ? inRegion != std::vector{region}
                                                     : Contains(scenario.NetworkNodes(), region);
        if (!IsSiteName(region) || isTaken)
        {
            document.Fail(at,
                          Mismatch("a name like that of a site, which no site, node or router has",
                                   Quoted(region)));
        }
        for (std::size_t i = 0; i < inRegion.size(); ++i)
        {
            const auto& site = inRegion[i];
            const auto below = Below(at, std::to_string(i));
            if (!Contains(sites, site))
            {
                document.Fail(below, Unknown("site", site, sites));
            }
            if (const auto [other, added] = regionOf.emplace(site, region); !added)
            {
                document.Fail(below, "site " + site + " is already in region " + other->second);
            }
        }
    }
}

} // namespace etcdlab
