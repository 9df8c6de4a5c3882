// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/run/connection-state.h"

#include <algorithm>

namespace etcdlab
{

bool
DropsEveryPacket(World& world, const std::vector<std::string>& path)
{
    const auto* faults = world.GetFaults();
    const auto losesAll = [&wan = world.GetWan()](const auto& a, const auto& b) {
        return wan.LosesAll(a, b);
    };
    return std::ranges::adjacent_find(path, losesAll) != path.end() ||
           (faults != nullptr && faults->GetHooks()->Links().Cuts(path));
}

ConnectionState::ConnectionState(World& world)
    : m_world(world)
{
    const auto& wan = world.GetWan();
    for (const auto& name : wan.Nodes())
    {
        m_names[wan.GetNode(name)->GetId()] = name;
    }
}

void
ConnectionState::ForgetPaths()
{
    m_paths.clear();
}

bool
ConnectionState::Delivers(const std::string& from, const std::string& to) const
{
    const auto path = m_world.GetWan().CurrentRoutes().Path(from, to);
    return !path.empty() && !DropsEveryPacket(m_world, path);
}

bool
ConnectionState::HasPath(const ns3::Node& a, const ns3::Node& b)
{
    const auto [known, isNew] = m_paths.try_emplace({a.GetId(), b.GetId()});
    if (isNew)
    {
        known->second = Delivers(NodeName(a), NodeName(b)) && Delivers(NodeName(b), NodeName(a));
    }
    return known->second;
}

Flow
ConnectionState::FlowOf(const ByteStream* stream, const ns3::Node& a, const ns3::Node& b)
{
    const auto progress =
        stream == nullptr ? StreamProgress{.isOpen = false} : stream->GetProgress();
    m_seesConnections = m_seesConnections && (!progress.isOpen || progress.end != 0);
    if (!HasPath(a, b))
    {
        m_interrupted[progress.end].reset();
        return Flow::NO_PATH;
    }
    if (!progress.isOpen)
    {
        return Flow::CLOSED;
    }
    const auto found = m_interrupted.find(progress.end);
    if (found == m_interrupted.end())
    {
        return Flow::WORKS;
    }
    const auto before = found->second.value_or(progress.delivered);
    found->second = before;
    for (const std::size_t direction : {0, 1})
    {
        const auto delivered = progress.delivered[direction];
        if (delivered == before[direction] && delivered < progress.sent[direction])
        {
            return Flow::STALLED;
        }
    }
    m_interrupted.erase(found);
    return Flow::WORKS;
}

} // namespace etcdlab
