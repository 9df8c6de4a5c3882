// SPDX-License-Identifier: GPL-2.0-only
#include "model/transport/tcp/direct-ip.h"

#include "model/transport/tcp/linux-tcp-socket.h"

#include <ns3/ipv4-route.h>
#include <ns3/ipv4-routing-protocol.h>
#include <ns3/loopback-net-device.h>
#include <ns3/mac48-address.h>
#include <ns3/node.h>
#include <ns3/tcp-l4-protocol.h>

#include <array>

namespace etcdlab
{

namespace
{

/// A point-to-point device ignores the address. Its GetBroadcast parses a text at every call.
const ns3::Address BROADCAST = ns3::Mac48Address::GetBroadcast();

/// A big-endian number of the header (RFC 9293 section 3.1).
template <class Number>
Number
Read(const std::uint8_t* bytes)
{
    Number number = 0;
    for (std::size_t i = 0; i < sizeof number; ++i)
    {
        number = static_cast<Number>(number << 8 | bytes[i]);
    }
    return number;
}

} // namespace

NS_OBJECT_ENSURE_REGISTERED(DirectIp);

ns3::TypeId
DirectIp::GetTypeId()
{
    static ns3::TypeId tid =
        ns3::TypeId("etcdlab::DirectIp").SetParent<ns3::Object>().SetGroupName("etcdlab");
    return tid;
}

void
DirectIp::Install(const ns3::Ptr<ns3::Node>& node, ns3::Ipv4Address address)
{
    const auto direct = ns3::CreateObject<DirectIp>();
    direct->m_ipv4 = node->GetObject<ns3::Ipv4L3Protocol>();
    direct->m_address = address;
    node->AggregateObject(direct);
    for (std::uint32_t i = 0; i < node->GetNDevices(); ++i)
    {
        if (!ns3::DynamicCast<ns3::LoopbackNetDevice>(node->GetDevice(i)))
        {
            node->GetDevice(i)->SetReceiveCallback(
                ns3::MakeCallback(&DirectIp::Receive, ns3::PeekPointer(direct)));
        }
    }
    node->GetObject<ns3::TcpL4Protocol>()->SetDownTarget(
        ns3::MakeCallback(&DirectIp::Send, ns3::PeekPointer(direct)));
}

void
DirectIp::ForwardDirectly()
{
    for (std::uint32_t i = 1; i < m_ipv4->GetNInterfaces(); ++i) // 0 is the loopback
    {
        m_ipv4->GetNetDevice(i)->SetReceiveCallback(ns3::MakeCallback(&DirectIp::Forward, this));
    }
}

bool
DirectIp::Forward(ns3::Ptr<ns3::NetDevice>,
                  ns3::Ptr<const ns3::Packet> packet,
                  std::uint16_t protocol,
                  const ns3::Address&)
{
    ns3::Ipv4Header ip;
    packet->PeekHeader(ip);
    ns3::Socket::SocketErrno error{};
    if (const auto route = m_ipv4->GetRoutingProtocol()->RouteOutput(nullptr, ip, nullptr, error))
    {
        const auto device = route->GetOutputDevice();
        device->Send(packet->Copy(), BROADCAST, protocol);
    }
    return true;
}

void
DirectIp::DoDispose()
{
    m_ipv4 = nullptr; // both belong to the node, and would keep each other alive
    Object::DoDispose();
}

std::uint64_t
DirectIp::Key(std::uint16_t port, ns3::Ipv4Address peer, std::uint16_t peerPort)
{
    return std::uint64_t{peer.Get()} << 32 | std::uint64_t{port} << 16 | peerPort;
}

void
DirectIp::Entry::Make(const ns3::Node& node,
                      LinuxTcpSocket& socket,
                      std::uint16_t port,
                      ns3::Ipv4Address peer,
                      std::uint16_t peerPort)
{
    if (const auto direct = node.GetObject<DirectIp>())
    {
        m_sockets = direct->m_sockets;
        m_key = Key(port, peer, peerPort);
        m_socket = &socket;
        (*m_sockets)[m_key] = m_socket;
    }
}

DirectIp::Entry::~Entry()
{
    if (m_sockets)
    {
        const auto found = m_sockets->find(m_key);
        if (found != m_sockets->end() && found->second == m_socket) // else the ports are used anew
        {
            m_sockets->erase(found);
        }
    }
}

bool
DirectIp::Receive(ns3::Ptr<ns3::NetDevice> device,
                  ns3::Ptr<const ns3::Packet> packet,
                  std::uint16_t protocol,
                  const ns3::Address& from)
{
    const auto content = packet->Copy();
    ns3::Ipv4Header ip;
    content->RemoveHeader(ip);
    if (ip.GetDestination() != m_address || !Deliver(content, ip))
    {
        m_ipv4->Receive(
            device, packet, protocol, from, device->GetAddress(), ns3::NetDevice::PACKET_HOST);
    }
    return true;
}

bool
DirectIp::Deliver(const ns3::Ptr<ns3::Packet>& packet, const ns3::Ipv4Header& ip) const
{
    std::array<std::uint8_t, 20> header; // without options
    if (ip.GetProtocol() != ns3::TcpL4Protocol::PROT_NUMBER ||
        packet->CopyData(header.data(), header.size()) != header.size())
    {
        return false;
    }
    const auto peerPort = Read<std::uint16_t>(&header[0]);
    const auto port = Read<std::uint16_t>(&header[2]);
    const auto found = m_sockets->find(Key(port, ip.GetSource(), peerPort));
    return found != m_sockets->end() &&
           found->second->Arrive(packet,
                                 ns3::SequenceNumber32(Read<std::uint32_t>(&header[4])),
                                 std::uint32_t{header[12]} / 16 * 4);
}

void
DirectIp::Send(ns3::Ptr<ns3::Packet> packet,
               ns3::Ipv4Address source,
               ns3::Ipv4Address destination,
               std::uint8_t protocol,
               ns3::Ptr<ns3::Ipv4Route> route)
{
    const auto device = route ? route->GetOutputDevice() : nullptr;
    if (!device || destination == m_address || destination.IsLocalhost())
    {
        m_ipv4->Send(packet, source, destination, protocol, route);
        return;
    }
    ns3::Ipv4Header ip;
    ip.SetSource(source);
    ip.SetDestination(destination);
    ip.SetProtocol(protocol);
    ip.SetPayloadSize(static_cast<std::uint16_t>(packet->GetSize()));
    ip.SetTtl(64);
    ip.SetTos(0);
    ip.SetMayFragment();
    ip.SetIdentification(m_identification[destination]++);
    if (ns3::Node::ChecksumEnabled())
    {
        ip.EnableChecksum();
    }
    packet->AddHeader(ip);
    device->Send(packet, BROADCAST, ns3::Ipv4L3Protocol::PROT_NUMBER);
}

} // namespace etcdlab
