// SPDX-License-Identifier: GPL-2.0-only
#include "model/transport/wan.h"

#include "model/base/nearest.h"
#include "model/simulator/clock.h"

#include <algorithm>
#include <stdexcept>
#include <utility>

namespace etcdlab
{

namespace
{

/// Jitter, and loss at either end.
constexpr std::int64_t STREAMS_PER_LINK = 3;

} // namespace

ns3::Ptr<ns3::Node>
Wan::AddNode(const std::string& name)
{
    auto node = ns3::CreateObject<ns3::Node>();
    NameNode(name, node);
    return node;
}

void
Wan::NameNode(const std::string& name, const ns3::Ptr<ns3::Node>& node)
{
    if (m_nodes.contains(name))
    {
        throw std::invalid_argument("node \"" + name + "\" already exists");
    }
    m_names.push_back(name);
    m_nodes[name] = node;
}

void
Wan::AddRouter(const std::string& name)
{
    AddNode(name);
    m_routers.insert(name);
}

void
Wan::AddLink(const std::string& a, const std::string& b, LinkConfig config)
{
    if (a == b)
    {
        throw std::invalid_argument(
            "a link must connect two different nodes, but both ends are \"" + a + "\"");
    }
    const auto ends = MakeNodePair(a, b);
    if (m_links.contains(ends))
    {
        throw std::invalid_argument("\"" + a + "\" and \"" + b + "\" are already connected");
    }
    if (a != ends.first && config.returnDelay)
    {
        std::swap(config.delay, *config.returnDelay);
    }
    m_links.emplace(ends, MakeLink(ends, config));
}

void
Wan::AddLine(const LineConfig& config)
{
    auto* line = (m_lines[config.ends] = MakeLine(config)).get();
    for (const auto& [first, second] : config.carries)
    {
        m_carriers[{first, second}] = {line, 0};
        m_carriers[{second, first}] = {line, 1};
    }
}

std::unique_ptr<Line>
Wan::MakeLine(const LineConfig&)
{
    throw std::invalid_argument("this transport cannot model shared lines, routers or interfaces");
}

std::function<void()>
Wan::UdpSender(const std::string&, const std::string&, std::uint16_t, std::uint32_t)
{
    throw std::invalid_argument("this transport has no UDP");
}

LinesOfLink
Wan::LinesBetween(const std::string& from, const std::string& to) const
{
    const auto interface = [this](const std::string& node) {
        const auto found = m_lines.find({node, ""});
        return found == m_lines.end() ? nullptr : found->second.get();
    };
    const auto carrier = m_carriers.find({from, to});
    return {.out = {interface(from), 0},
            .shared = carrier == m_carriers.end() ? LinesOfLink::Way() : carrier->second,
            .in = {interface(to), 1}};
}

void
Wan::Change(const std::string& from, const std::string& to, Cause cause, const LinkChange& change)
{
    auto& changes = m_changes[{from, to}];
    changes[cause] = change;
    LinkChange now;
    for (const auto& entry : changes)
    {
        now.Add(entry.second);
    }
    const auto ends = MakeNodePair(from, to);
    const std::size_t direction = ends.first == from ? 0 : 1;
    if (const auto line = m_lines.find(ends); line != m_lines.end())
    {
        line->second->SetRate(direction, now.rate.value_or(line->second->config.link.rate));
        now.rate.reset();
        if (!m_links.contains(ends))
        {
            return;
        }
    }
    auto& link = GetLink(from, to);
    link.SetDelay(direction, now.delay.value_or(link.config.DelayFrom(direction == 0)));
    link.SetJitter(direction, now.jitter.value_or(link.config.jitter));
    const double loss = now.loss.value_or(link.config.loss).value;
    link.SetLoss(direction, loss);
    link.SetRate(direction, now.rate.value_or(link.config.rate));
    const bool lostAll = LosesAll(from, to);
    m_totalLoss[{from, to}] = loss >= 1;
    if (LosesAll(from, to) != lostAll)
    {
        std::ranges::for_each(m_pathsChanged, [](const auto& handler) { handler(); });
    }
}

void
Wan::SetConvergence(Duration time)
{
    m_convergence = time;
}

void
Wan::SetDown(const std::string& from, const std::string& to, bool down)
{
    auto& link = GetLink(from, to);
    link.SetDown(link.ends.first == from ? 0 : 1, down);
    const bool changed = down ? m_down.emplace(from, to).second : m_down.erase({from, to}) > 0;
    std::ranges::for_each(m_pathsChanged, [](const auto& handler) { handler(); });
    if (!changed || !m_convergence)
    {
        return;
    }
    const auto [pending, isNew] = m_converging.try_emplace(Now() + *m_convergence);
    pending->second.clear();
    for (const auto& [one, other] : m_down)
    {
        pending->second.insert(MakeNodePair(one, other));
    }
    if (isNew)
    {
        ns3::Simulator::Schedule(ToTime(*m_convergence), [this] {
            m_routes = CurrentRoutes().Avoiding(m_converging.begin()->second);
            m_converging.erase(m_converging.begin());
            FollowRoutes();
            std::ranges::for_each(m_pathsChanged, [](const auto& handler) { handler(); });
        });
    }
}

bool
Wan::LosesAll(const std::string& from, const std::string& to) const
{
    const auto changed = m_totalLoss.find({from, to});
    return m_down.contains({from, to}) ||
           (changed == m_totalLoss.end() ? GetLink(from, to).config.loss.value >= 1
                                         : changed->second);
}

void
Wan::OnPathsChanged(std::function<void()> handler)
{
    m_pathsChanged.push_back(std::move(handler));
}

std::int64_t
Wan::AssignStreams(std::int64_t stream)
{
    const auto number = [this](const std::string& name) {
        return std::find(m_names.begin(), m_names.end(), name) - m_names.begin();
    };
    for (const auto& [ends, link] : m_links)
    {
        // The numbers depend only on the places of the two nodes, so later links and nodes do not
        // change them.
        const auto [low, high] = std::minmax({number(ends.first), number(ends.second)});
        link->AssignStreams(stream + STREAMS_PER_LINK * (high * (high - 1) / 2 + low));
    }
    const auto nodes = static_cast<std::int64_t>(m_names.size());
    return STREAMS_PER_LINK * (nodes * (nodes - 1) / 2);
}

ns3::Ptr<ns3::Node>
Wan::GetNode(const std::string& name) const
{
    const auto found = m_nodes.find(name);
    if (found == m_nodes.end())
    {
        throw std::invalid_argument(UnknownName(name, m_names));
    }
    return found->second;
}

Link&
Wan::GetLink(const std::string& a, const std::string& b) const
{
    const auto found = m_links.find(MakeNodePair(a, b));
    if (found == m_links.end())
    {
        throw std::invalid_argument("there is no link between \"" + a + "\" and \"" + b + "\"");
    }
    return *found->second;
}

const std::vector<std::string>&
Wan::Nodes() const
{
    return m_names;
}

const std::map<NodePair, std::unique_ptr<Link>>&
Wan::Links() const
{
    return m_links;
}

const std::map<NodePair, std::unique_ptr<Line>>&
Wan::Lines() const
{
    return m_lines;
}

bool
Wan::IsRouter(const std::string& name) const
{
    return m_routers.contains(name);
}

const Routes&
Wan::CurrentRoutes() const
{
    if (!m_routes)
    {
        m_routes = ComputeRoutes();
    }
    return *m_routes;
}

Routes
Wan::ComputeRoutes() const
{
    std::map<NodePair, Duration> delays;
    for (const auto& [ends, link] : m_links)
    {
        delays[ends] = link->config.MeanDelay();
    }
    return Routes(m_names, delays, m_routers);
}

} // namespace etcdlab
