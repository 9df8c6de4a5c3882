// SPDX-License-Identifier: GPL-2.0-only
// What the helpers have installed on the nodes of a user's ns-3 program.
#pragma once

#include "helper/program/program-world.h"
#include "model/transport/tcp/tcp-network.h"

#include <map>
#include <memory>
#include <string>
#include <vector>

namespace etcdlab
{

/// There is one for each simulation, until Simulator::Destroy. So helpers need not outlive Install.
class Installation
{
  public:
    /// @throws InputError once the simulation has started
    static Installation& Get();

    Installation(const Installation&) = delete;
    Installation& operator=(const Installation&) = delete;

    /// The name in results: that in ns3::Names when it is first asked for, or else "n" and its id.
    /// @throws InputError if the node has no TCP, or another node has the name
    std::string NameOf(const ns3::Ptr<ns3::Node>& node);

    /// The same for the nodes of new members, which are numbered e1, e2, ... if they have no name.
    /// @throws InputError also if there is none, or one has a member already
    std::vector<std::string> NameMembers(const ns3::NodeContainer& nodes);

    /// The first stream of the next application in a block of random-streams.h.
    std::int64_t TakeStreams(std::int64_t block, std::int64_t stride);

    /// @param network nullptr: TCP with the program's defaults
    ProgramWorld& AddWorld(Network* network, Accounting accounting);

    /// @throws InputError unless they are members or proxies of one cluster
    std::shared_ptr<ProgramWorld> WorldOf(const ns3::ApplicationContainer& servers) const;

  private:
    class NamedNodes;

    Installation();
    ~Installation();

    std::string Name(const ns3::Ptr<ns3::Node>& node, const std::string& fallback);

    std::unique_ptr<NamedNodes> m_nodes;
    TcpNetwork m_network;
    std::map<std::uint32_t, std::string> m_names; //!< By node id.
    std::vector<std::string> m_members;
    std::map<std::int64_t, std::int64_t> m_streams; //!< How many of each block are taken.
    std::vector<std::shared_ptr<ProgramWorld>> m_worlds;
    bool m_started = false;
};

} // namespace etcdlab
