// SPDX-License-Identifier: GPL-2.0-only
// Which paths exist, and which connections would carry a message now.
#pragma once

#include "helper/world.h"

#include <array>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace etcdlab
{

/// From best to worst. Of several connections in series, the worst one counts.
enum class Flow
{
    WORKS,
    STALLED, //!< Its path is back, but TCP has not yet retransmitted what was lost.
    CLOSED,
    NO_PATH,
};

/// Whether a fault or the state of a link cuts a route now. @param path its nodes, from the sender on
bool DropsEveryPacket(World& world, const std::vector<std::string>& path);

/// The world must outlive it.
class ConnectionState
{
  public:
    explicit ConnectionState(World& world);

    /// Call it when links, routes or faults have changed.
    void ForgetPaths();

    /// Whether packets can pass in both directions. A path exists unless it drops every packet.
    bool HasPath(const ns3::Node& a, const ns3::Node& b);

    /// To notice a stall, it must be asked about the stream while the path is cut, and when it returns.
    /// @param stream one end of a connection between the two nodes; nullptr if there is none
    Flow FlowOf(const ByteStream* stream, const ns3::Node& a, const ns3::Node& b);

    /// False if it has met a transport that reports no progress, as a user's own does.
    bool SeesConnections() const
    {
        return m_seesConnections;
    }

    const std::string& NodeName(const ns3::Node& node) const
    {
        return m_names.at(node.GetId());
    }

  private:
    bool Delivers(const std::string& from, const std::string& to) const;

    World& m_world;
    std::map<std::uint32_t, std::string> m_names; //!< By ns-3's node ID.
    std::map<std::pair<std::uint32_t, std::uint32_t>, bool> m_paths;
    /// The ends whose path was cut, with the bytes that had been delivered when it returned.
    std::map<std::uint64_t, std::optional<std::array<std::uint64_t, 2>>> m_interrupted;
    bool m_seesConnections = true;
};

} // namespace etcdlab
