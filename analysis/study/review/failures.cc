// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/review/failures.h"

#include "analysis/output/text.h"
#include "model/base/contains.h"
#include "model/base/errors.h"
#include "model/raft/quorum-rule.h"

#include <algorithm>

namespace etcdlab::study
{

namespace
{

/// The number of pairs grows with the square of this.
constexpr std::size_t MOST_FAILURES = 250;

using NodesByName = std::map<std::string, std::vector<std::string>>;

void
AddLinkCuts(const Scenario& scenario, std::vector<Failure>& all)
{
    const auto scope = scenario.Faultable();
    auto ends = OccupiedSites(scenario);
    for (const auto& router : scope.routers)
    {
        ends[router] = {router};
    }
    for (auto a = ends.begin(); a != ends.end(); ++a)
    {
        for (auto b = std::next(a); b != ends.end(); ++b)
        {
            const auto name = a->first + "-" + b->first;
            Failure cut{
                FailureKind::LINK_CUT, "link-down:" + name, "link " + name + " is cut", a->second};
            cut.nodes.insert(cut.nodes.end(), b->second.begin(), b->second.end());
            for (const auto& [from, to] : LinksFromTo(a->first, b->first, scope))
            {
                cut.links.insert(MakeNodePair(from, to));
            }
            if (!cut.links.empty())
            {
                all.push_back(cut);
            }
        }
    }
}

/// A partition drops packets by their source and destination. Where nodes forward, a site that is cut off
/// must also lose its links, or it would still connect the others.
void
CutTransit(std::vector<Failure>& all)
{
    for (auto& site : all)
    {
        for (const auto& link : all)
        {
            if (site.kind == FailureKind::SITE_CUT && link.kind == FailureKind::LINK_CUT &&
                Contains(link.nodes, site.nodes.front()))
            {
                site.links.insert(link.links.begin(), link.links.end());
                site.furtherFaults.push_back(link.fault);
            }
        }
    }
}

std::vector<Failure>
SingleFailures(const Scenario& scenario)
{
    using enum FailureKind::Id;
    std::vector<Failure> all;
    const auto addPowerLoss = [&all, links = scenario.AllLinks()](Failure loss) {
        for (const auto& [ends, link] : links)
        {
            if (Contains(loss.nodes, ends.first) || Contains(loss.nodes, ends.second))
            {
                loss.links.insert(ends);
            }
        }
        all.push_back(std::move(loss));
    };
    for (const auto& member : scenario.topology.members)
    {
        all.push_back({MEMBER_CRASH, "crash:" + member, "member " + member + " crashes", {member}});
        all.push_back({MEMBER_HANG, "pause:" + member, "member " + member + " hangs", {member}});
    }
    const auto sites = OccupiedSites(scenario);
    NodesByName regions;
    for (const auto& [site, nodes] : sites)
    {
        for (const auto& node : nodes)
        {
            if (node != WorkersNode(site))
            {
                addPowerLoss(
                    {NODE_LOSS, "power-off:" + node, "node " + node + " loses power", {node}});
            }
        }
        if (sites.size() > 1)
        {
            // --fault would split a site's name at a comma.
            const auto group =
                site.find(',') != std::string::npos ? output::Join(nodes, ",") : site;
            all.push_back({SITE_CUT, "partition:" + group, "site " + site + " is cut off", nodes});
        }
        addPowerLoss({SITE_LOSS, "site-loss:" + site, "site " + site + " is lost", nodes});
        const auto region = RegionOf(scenario, site);
        std::ranges::copy(nodes, std::back_inserter(regions[region.empty() ? site : region]));
    }
    for (const auto& router : scenario.topology.routers)
    {
        addPowerLoss(
            {NODE_LOSS, "site-loss:" + router, "router " + router + " loses power", {router}});
    }
    for (const auto& [region, nodes] : regions)
    {
        addPowerLoss({REGION_LOSS, "site-loss:" + region, "region " + region + " is lost", nodes});
    }
    AddLinkCuts(scenario, all);
    if (scenario.topology.routers.empty() && !scenario.IsFullMesh())
    {
        CutTransit(all);
    }
    return all;
}

} // namespace

const std::vector<FailureKind>&
FailureKinds()
{
    using enum FailureKind::Id;
    static const std::vector<FailureKind> kinds = {
        {"member-crash", "A member crashes", {MEMBER_CRASH}},
        {"member-hang", "A member hangs", {MEMBER_HANG}},
        {"node-loss", "A node loses power", {NODE_LOSS}},
        {"link-cut", "A link between two sites is cut", {LINK_CUT}},
        {"site-cut", "A site is cut off", {SITE_CUT}},
        {"site-loss", "A site is lost", {SITE_LOSS}},
        {"region-loss", "A region is lost", {REGION_LOSS}},
        {"two-nodes", "Two nodes", {NODE_LOSS, NODE_LOSS}},
        {"node-and-link", "A node and a link", {NODE_LOSS, LINK_CUT}},
        {"node-and-site", "A node and another site", {NODE_LOSS, SITE_LOSS}},
        {"two-links", "Two links", {LINK_CUT, LINK_CUT}},
        {"site-and-link", "A site and a link", {SITE_LOSS, LINK_CUT}},
        {"two-sites", "Two sites", {SITE_LOSS, SITE_LOSS}}};
    return kinds;
}

std::vector<std::string>
FailureNames(std::size_t count)
{
    std::vector<std::string> names;
    std::ranges::transform(FailureKinds(), std::back_inserter(names), &FailureKind::name);
    names.resize(count);
    return names;
}

NodesByName
OccupiedSites(const Scenario& scenario)
{
    NodesByName sites;
    for (const auto& node : scenario.Nodes())
    {
        const auto site = scenario.topology.SiteOf(node);
        sites[site.empty() ? node : site].push_back(node);
    }
    return sites;
}

std::string
RegionOf(const Scenario& scenario, const std::string& site)
{
    const auto& regions = scenario.topology.regions;
    const auto found = std::ranges::find_if(
        regions, [&site](const auto& each) { return Contains(each.second, site); });
    return found == regions.end() ? "" : found->first;
}

LayoutFailures::LayoutFailures(const Scenario& scenario)
    : m_members(scenario.topology.members),
      m_routes(scenario.AllRoutes()),
      m_quorum(scenario.Quorum()),
      m_all(SingleFailures(scenario)),
      m_accesses(AccessesOf(scenario)),
      m_isFullMesh(scenario.IsFullMesh())
{
    if (m_all.size() > MOST_FAILURES)
    {
        throw InputError(
            scenario.name,
            Mismatch(fmt::format("a variant with at most {} single failures", MOST_FAILURES),
                     std::to_string(m_all.size())));
    }
    for (const auto& a : m_members)
    {
        m_isMesh &= std::ranges::all_of(
            m_members, [&](const auto& b) { return a == b || m_routes.NextHop(a, b) == b; });
    }
    const auto& routers = scenario.topology.routers;
    const auto carriesRaft = [&](const std::string& node) {
        return Contains(m_members, node) ||
               (!m_isMesh && (routers.empty() || Contains(routers, node)));
    };
    for (auto& failure : m_all)
    {
        m_reached.push_back(ReachedDuring({m_reached.size()}));
        m_served.push_back(ServedDuring({m_served.size()}));
        failure.concernsQuorum = failure.kind == FailureKind::LINK_CUT
                                     ? std::ranges::any_of(failure.links,
                                                           [&](const NodePair& ends) {
                                                               return carriesRaft(ends.first) &&
                                                                      carriesRaft(ends.second);
                                                           })
                                     : std::ranges::any_of(failure.nodes, carriesRaft);
    }
}

std::vector<FailureSet>
LayoutFailures::OfKind(const FailureKind& kind) const
{
    std::vector<FailureSet> sets;
    for (std::size_t i = 0; i < m_all.size(); ++i)
    {
        const auto& first = m_all[i];
        if (kind.parts == std::vector{first.kind})
        {
            sets.push_back({i});
        }
        for (std::size_t j = 0; j < m_all.size() && first.concernsQuorum; ++j)
        {
            const auto& second = m_all[j];
            if (kind.parts == std::vector{first.kind, second.kind} && second.concernsQuorum &&
                (first.kind != second.kind || i < j) &&
                (second.kind == FailureKind::LINK_CUT ||
                 !Contains(second.nodes, first.nodes.front())))
            {
                sets.push_back({i, j});
            }
        }
    }
    if (sets.empty() && kind.parts.size() > 1)
    {
        // A single site must not survive "two sites" only because it has no second one.
        for (const auto part : std::set(kind.parts.begin(), kind.parts.end()))
        {
            std::ranges::copy_if(OfKind(FailureKinds()[part]),
                                 std::back_inserter(sets),
                                 [this](const auto& alone) { return !KeepsQuorum(alone); });
        }
    }
    return sets;
}

} // namespace etcdlab::study
