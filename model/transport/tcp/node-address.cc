// SPDX-License-Identifier: GPL-2.0-only
#include "model/transport/tcp/node-address.h"

#include <ns3/inet-socket-address.h>
#include <ns3/inet6-socket-address.h>
#include <ns3/ipv4.h>
#include <ns3/ipv6.h>

#include <optional>
#include <stdexcept>
#include <string>

namespace etcdlab
{

namespace
{

constexpr std::uint32_t FIRST_INTERFACE = 1; // 0 is the loopback

std::optional<ns3::Ipv4Address>
FirstIpv4Address(const ns3::Node& node)
{
    const auto ip = node.GetObject<ns3::Ipv4>();
    for (auto i = FIRST_INTERFACE; ip && i < ip->GetNInterfaces(); ++i)
    {
        if (ip->GetNAddresses(i) > 0)
        {
            return ip->GetAddress(i, 0).GetLocal();
        }
    }
    return std::nullopt;
}

std::optional<ns3::Ipv6Address>
FirstIpv6Address(const ns3::Node& node)
{
    const auto ip = node.GetObject<ns3::Ipv6>();
    for (auto i = FIRST_INTERFACE; ip && i < ip->GetNInterfaces(); ++i)
    {
        for (std::uint32_t j = 0; j < ip->GetNAddresses(i); ++j)
        {
            if (ip->GetAddress(i, j).GetScope() == ns3::Ipv6InterfaceAddress::GLOBAL)
            {
                return ip->GetAddress(i, j).GetAddress();
            }
        }
    }
    return std::nullopt;
}

bool
HasOnlyIpv6(const ns3::Node& node)
{
    return !node.GetObject<ns3::Ipv4>() && node.GetObject<ns3::Ipv6>();
}

} // namespace

std::vector<ns3::Address>
ListenAddresses(const ns3::Node& node, std::uint16_t port)
{
    std::vector<ns3::Address> addresses;
    if (!HasOnlyIpv6(node))
    {
        addresses.push_back(ns3::InetSocketAddress(ns3::Ipv4Address::GetAny(), port));
    }
    if (HasOnlyIpv6(node) || FirstIpv6Address(node))
    {
        addresses.push_back(ns3::Inet6SocketAddress(ns3::Ipv6Address::GetAny(), port));
    }
    return addresses;
}

ns3::Address
ServerAddress(const ns3::Node& client, const ns3::Node& server, std::uint16_t port)
{
    if (&client == &server)
    {
        if (HasOnlyIpv6(server))
        {
            return ns3::Inet6SocketAddress(ns3::Ipv6Address::GetLoopback(), port);
        }
        return ns3::InetSocketAddress(ns3::Ipv4Address::GetLoopback(), port);
    }
    const auto ipv4 = FirstIpv4Address(server);
    if (ipv4 && (FirstIpv4Address(client) || !FirstIpv6Address(client)))
    {
        return ns3::InetSocketAddress(*ipv4, port);
    }
    if (const auto ipv6 = FirstIpv6Address(server))
    {
        return ns3::Inet6SocketAddress(*ipv6, port);
    }
    throw std::invalid_argument("node " + std::to_string(server.GetId()) +
                                " has no IPv4 address or global IPv6 address that node " +
                                std::to_string(client.GetId()) + " can use");
}

} // namespace etcdlab
