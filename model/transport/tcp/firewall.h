// SPDX-License-Identifier: GPL-2.0-only
// Partitions on any ns-3 network.
#pragma once

#include <ns3/ip-l4-protocol.h>
#include <ns3/node.h>

#include <cstdint>
#include <set>

namespace etcdlab
{

/// Drops the TCP segments that its node sends to certain other nodes, before they reach the IP layer.
class Firewall : public ns3::Object
{
  public:
    static ns3::TypeId GetTypeId();

    /// The firewall of a node. The first call aggregates it. The node must have TCP.
    static Firewall& Of(const ns3::Ptr<ns3::Node>& node);

    void Block(const ns3::Node& to);
    /// Take back one call of Block.
    void Unblock(const ns3::Node& to);

  protected:
    void DoDispose() override;

  private:
    template <class Ip, class Address>
    bool Blocks(const Address& destination) const;

    std::multiset<std::uint32_t> m_blocked; //!< The ids of nodes.
    ns3::IpL4Protocol::DownTargetCallback m_sendIpv4;
    ns3::IpL4Protocol::DownTargetCallback6 m_sendIpv6;
};

} // namespace etcdlab
