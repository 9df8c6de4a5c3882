// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/change/links.h"

#include "analysis/study/change/rules.h"
#include "helper/scenario/leaf-reader.h"
#include "model/base/contains.h"

#include <algorithm>
#include <cmath>
#include <set>

namespace etcdlab::study
{

namespace
{

/// The link between two nodes as one of their own.
struct OwnLink
{
    std::string name; //!< has the ends in the order that `return_delay` needs
    nlohmann::json settings = nlohmann::json::object();
    bool isLine = false; //!< Whether it is a line that their sites share. It keeps its name.
    std::optional<Duration> rtt = {}; //!< before delay factors; nothing if no link joins them
};

std::optional<Duration>
WrittenRtt(const nlohmann::json& link, std::optional<Duration> byDefault = {})
{
    const auto time = [&link](const char* key) {
        return ParseDuration(link.at(key).get<std::string>());
    };
    if (link.contains("rtt"))
    {
        return time("rtt");
    }
    if (!link.contains("delay") && !byDefault)
    {
        return std::nullopt;
    }
    const auto there = link.contains("delay") ? time("delay") : byDefault.value_or(Duration{0}) / 2;
    return there + (link.contains("return_delay") ? time("return_delay") : there);
}

/// Of a link between two sites, as the reader decides it. A link with a trace counts as shared.
bool
IsShared(const nlohmann::json& written, const nlohmann::json& link)
{
    const auto& common = WrittenAt(written, "/default_link");
    return Gives(link, "shared") ? link["shared"] == true
           : Gives(common, "shared")
               ? common["shared"] == true
               : Gives(link, "rate") || Gives(common, "rate") || Gives(link, "trace");
}

OwnLink
OwnLinkOf(const nlohmann::json& written, const TopologyConfig& topology, const NodePair& ends)
{
    const auto& links = WrittenAt(written, "/links");
    const auto byDefault = WrittenRtt(WrittenAt(written, "/default_link"));
    for (const bool ofSites : {false, true})
    {
        for (const auto& [a, b] : {ends, NodePair{ends.second, ends.first}})
        {
            const auto key = ofSites ? topology.SiteOf(a) + "-" + topology.SiteOf(b) : a + "-" + b;
            if (links.contains(key))
            {
                const auto& link = links.at(key);
                const bool isLine =
                    ofSites && topology.SiteOf(a) != topology.SiteOf(b) && IsShared(written, link);
                return {isLine ? key : a + "-" + b, link, isLine, WrittenRtt(link, byDefault)};
            }
        }
    }
    return {.name = ends.first + "-" + ends.second, .rtt = byDefault};
}

/// The pairs of different nodes between two ends, each of which is a node or a site.
std::set<NodePair>
NodePairsBetween(const Scenario& scenario, const NodePair& ends)
{
    const auto nodes = scenario.Nodes();
    const auto isAt = [&](const std::string& node, const std::string& end) {
        return node == end || scenario.topology.SiteOf(node) == end;
    };
    std::set<NodePair> pairs;
    for (const auto& a : nodes)
    {
        for (const auto& b : nodes)
        {
            if (a != b && isAt(a, ends.first) && isAt(b, ends.second))
            {
                pairs.insert(MakeNodePair(a, b));
            }
        }
    }
    return pairs;
}

/// It changes nothing unless the links are equal, and the same in both directions.
void
JoinLinksOfSites(nlohmann::json& written, const Scenario& scenario, const NodePair& sites)
{
    std::vector<OwnLink> own;
    std::ranges::transform(
        NodePairsBetween(scenario, sites), std::back_inserter(own), [&](const auto& ends) {
            return OwnLinkOf(written, scenario.topology, ends);
        });
    if (own.empty() || !std::ranges::all_of(own, [&](const OwnLink& link) {
            return !link.isLine && WrittenAt(written, "/links").contains(link.name) &&
                   link.settings == own.front().settings &&
                   !link.settings.contains("return_delay") && !link.settings.contains("trace");
        }))
    {
        return;
    }
    auto& links = written["links"];
    for (const auto& link : own)
    {
        links.erase(link.name);
    }
    links.erase(sites.second + "-" + sites.first);
    auto& joined = links[sites.first + "-" + sites.second] = own.front().settings;
    if (sites.first != sites.second && IsShared(written, joined))
    {
        joined["shared"] = false; // each pair of nodes had this rate to itself
    }
}

} // namespace

void
WriteRtt(nlohmann::json& written,
         const TopologyConfig& topology,
         const NodePair& ends,
         Duration rtt)
{
    auto link = OwnLinkOf(written, topology, ends);
    const auto& common = WrittenAt(written, "/default_link/delay_factor");
    const double factor =
        written.value("delay_factor", 1.0) *
        link.settings.value("delay_factor", common.is_null() ? 1.0 : common.get<double>());
    const double wanted = std::min(rtt.count() / factor, LONGEST_FAULT);
    const Duration own(std::llround(std::round(wanted / RTT_STEP) * RTT_STEP));
    if (link.rtt == own)
    {
        return;
    }
    const auto before = link.rtt.value_or(Duration{0});
    if (link.settings.contains("return_delay") && before > Duration{0})
    {
        const auto was = ParseDuration(link.settings["return_delay"].get<std::string>());
        const Duration back(std::llround(ToSeconds(was) / ToSeconds(before) * own.count()));
        link.settings["delay"] = Format(own - back);
        link.settings["return_delay"] = Format(back);
    }
    else
    {
        link.settings.erase("delay");
        link.settings.erase("return_delay");
        link.settings["rtt"] = Format(own);
    }
    written["links"][link.name] = link.settings;
}

bool
AreLinked(const nlohmann::json& written, const TopologyConfig& topology, const NodePair& ends)
{
    return OwnLinkOf(written, topology, ends).rtt.has_value();
}

bool
ShareLine(const nlohmann::json& written, const TopologyConfig& topology, const NodePair& ends)
{
    return OwnLinkOf(written, topology, ends).isLine;
}

Routes
RoutesWithout(const Scenario& scenario, const std::string& without)
{
    std::map<NodePair, Duration> delays;
    for (const auto& [ends, link] : scenario.LinksBetweenNodes())
    {
        if (ends.first != without && ends.second != without)
        {
            delays[ends] = link.MeanDelay();
        }
    }
    auto nodes = scenario.Nodes();
    std::erase(nodes, without);
    return {nodes, delays};
}

void
WriteLinksBySite(ScenarioDraft& draft, const ChangeRequest&)
{
    const auto scenario = draft.Read();
    const auto& sites = scenario.topology.sites;
    // A link from a node to a site would take the place of the nodes' own.
    if (std::ranges::any_of(scenario.links, [&sites](const auto& link) {
            return sites.contains(link.first.first) != sites.contains(link.first.second);
        }))
    {
        return;
    }
    for (auto a = sites.begin(); a != sites.end(); ++a)
    {
        for (auto b = a; b != sites.end(); ++b)
        {
            JoinLinksOfSites(draft.Edit(), scenario, {a->first, b->first});
        }
    }
}

void
ChangeRtt(ScenarioDraft& draft, const ChangeRequest& change)
{
    const auto scenario = draft.Read();
    auto places = scenario.Nodes();
    std::ranges::transform(scenario.topology.sites,
                           std::back_inserter(places),
                           [](const auto& site) { return site.first; });
    const auto ends = change.Ends(places);
    const auto links = scenario.AllLinks();
    for (const auto& nodes : NodePairsBetween(scenario, ends))
    {
        const auto link = links.find(nodes);
        if (link == links.end() ? !scenario.topology.routers.empty() : !link->second.trace.empty())
        {
            throw InputError("the RTT between " + ends.first + " and " + ends.second +
                             " comes from " +
                             (link == links.end() ? "the links of routers" : "a trace") +
                             ": edit the scenario under Settings instead");
        }
        WriteRtt(draft.Edit(), scenario.topology, nodes, change.Time("rtt"));
    }
    if (!Contains(scenario.Nodes(), ends.first))
    {
        WriteLinksBySite(draft, change);
    }
}

} // namespace etcdlab::study
