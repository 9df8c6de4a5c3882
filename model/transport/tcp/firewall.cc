// SPDX-License-Identifier: GPL-2.0-only
#include "model/transport/tcp/firewall.h"

#include <ns3/ipv4-route.h>
#include <ns3/ipv4.h>
#include <ns3/ipv6-route.h>
#include <ns3/ipv6.h>
#include <ns3/node-list.h>
#include <ns3/tcp-l4-protocol.h>

#include <algorithm>

namespace etcdlab
{

NS_OBJECT_ENSURE_REGISTERED(Firewall);

ns3::TypeId
Firewall::GetTypeId()
{
    static const ns3::TypeId tid =
        ns3::TypeId("etcdlab::Firewall").SetParent<ns3::Object>().SetGroupName("etcdlab");
    return tid;
}

template <class Ip, class Address>
bool
Firewall::Blocks(const Address& destination) const
{
    return !destination.IsLocalhost() && std::ranges::any_of(m_blocked, [&](std::uint32_t node) {
        const auto ip = ns3::NodeList::GetNode(node)->GetObject<Ip>();
        return ip && ip->GetInterfaceForAddress(destination) >= 0;
    });
}

Firewall&
Firewall::Of(const ns3::Ptr<ns3::Node>& node)
{
    if (const auto known = node->GetObject<Firewall>())
    {
        return *known;
    }
    node->AggregateObject(ns3::CreateObject<Firewall>());
    auto* firewall = ns3::PeekPointer(node->GetObject<Firewall>());
    const auto tcp = node->GetObject<ns3::TcpL4Protocol>();
    firewall->m_sendIpv4 = tcp->GetDownTarget();
    firewall->m_sendIpv6 = tcp->GetDownTarget6();
    // NOLINTBEGIN(performance-unnecessary-value-param): the signatures are those of ns-3
    tcp->SetDownTarget(ns3::IpL4Protocol::DownTargetCallback(
        [firewall](auto packet, auto from, auto to, auto protocol, auto route) {
            if (!firewall->m_sendIpv4.IsNull() && !firewall->Blocks<ns3::Ipv4>(to))
            {
                firewall->m_sendIpv4(packet, from, to, protocol, route);
            }
        }));
    tcp->SetDownTarget6(ns3::IpL4Protocol::DownTargetCallback6(
        [firewall](auto packet, auto from, auto to, auto protocol, auto route) {
            if (!firewall->m_sendIpv6.IsNull() && !firewall->Blocks<ns3::Ipv6>(to))
            {
                firewall->m_sendIpv6(packet, from, to, protocol, route);
            }
        }));
    // NOLINTEND(performance-unnecessary-value-param)
    return *firewall;
}

void
Firewall::Block(const ns3::Node& to)
{
    m_blocked.insert(to.GetId());
}

void
Firewall::Unblock(const ns3::Node& to)
{
    m_blocked.extract(to.GetId());
}

void
Firewall::DoDispose()
{
    // They refer to the node's IP layer, and would keep the node alive.
    m_sendIpv4.Nullify();
    m_sendIpv6.Nullify();
    Object::DoDispose();
}

} // namespace etcdlab
