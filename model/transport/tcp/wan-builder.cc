// SPDX-License-Identifier: GPL-2.0-only
// WanBuilder, which is declared in wan-link.h.
#include "model/base/output-file.h"
#include "model/transport/tcp/firewall.h"
#include "model/transport/tcp/wan-line.h"
#include "model/transport/tcp/wan-link.h"

#include <ns3/inet-socket-address.h>
#include <ns3/internet-stack-helper.h>
#include <ns3/ipv4-header.h>
#include <ns3/ipv4-l3-protocol.h>
#include <ns3/ipv4-routing-table-entry.h>
#include <ns3/ipv4-static-routing-helper.h>
#include <ns3/ipv4-static-routing.h>
#include <ns3/loopback-net-device.h>
#include <ns3/net-device-queue-interface.h>
#include <ns3/queue.h>
#include <ns3/tcp-l4-protocol.h>
#include <ns3/trace-helper.h>
#include <ns3/udp-header.h>
#include <ns3/udp-l4-protocol.h>

#include <cerrno>
#include <fstream>
#include <stdexcept>
#include <system_error>
#include <utility>

namespace etcdlab
{

using namespace ns3;

std::unique_ptr<Link>
WanBuilder::MakeLink(const NodePair& ends, const LinkConfig& config)
{
    return std::make_unique<WanLink>(
        ends, config, std::array{GetNode(ends.first), GetNode(ends.second)}, m_blocked);
}

std::unique_ptr<Line>
WanBuilder::MakeLine(const LineConfig& config)
{
    return std::make_unique<WanLine>(config);
}

void
WanBuilder::Install()
{
    for (const auto& [ends, link] : Links())
    {
        for (const auto& device : static_cast<const WanLink&>(*link).devices)
        {
            const auto queues = CreateObject<NetDeviceQueueInterface>(); // as PointToPointHelper
            queues->GetTxQueue(0)->ConnectQueueTraces(device->GetQueue());
            device->AggregateObject(queues);
        }
    }
    InstallStacks();
}

void
WanBuilder::InstallStacks()
{
    InternetStackHelper stack;
    stack.SetIpv6StackInstall(false);
    stack.SetRoutingHelper(Ipv4StaticRoutingHelper());
    GiveAddresses();
    for (const auto& name : Nodes())
    {
        stack.Install(GetNode(name));
    }
    for (const auto& [ends, link] : Links())
    {
        for (const auto& name : {ends.first, ends.second})
        {
            const auto ipv4 = GetNode(name)->GetObject<Ipv4>();
            const auto& devices = static_cast<const WanLink&>(*link).devices;
            const std::uint32_t interface = ipv4->AddInterface(devices[name == ends.first ? 0 : 1]);
            ipv4->AddAddress(interface,
                             Ipv4InterfaceAddress(GetAddress(name), Ipv4Mask::GetOnes()));
            ipv4->SetUp(interface);
        }
    }
    ConnectLines();
    FollowRoutes();
}

void
WanBuilder::ConnectLines()
{
    for (const auto& [ends, link] : Links())
    {
        const auto& channel = static_cast<const WanLink&>(*link).channel;
        channel->SetLines(0, LinesBetween(ends.first, ends.second));
        channel->SetLines(1, LinesBetween(ends.second, ends.first));
    }
}

void
WanBuilder::GiveAddresses()
{
    std::uint32_t number = 0x0a000000; // 10.0.x.y
    for (const auto& name : Nodes())
    {
        m_addresses[name] = Ipv4Address(++number);
    }
}

void
WanBuilder::FollowRoutes()
{
    for (const std::string& from : Nodes())
    {
        const auto ipv4 = GetNode(from)->GetObject<Ipv4>();
        const auto table = DynamicCast<Ipv4StaticRouting>(ipv4->GetRoutingProtocol());
        for (auto i = table->GetNRoutes(); i-- > 0;)
        {
            if (table->GetRoute(i).IsHost())
            {
                table->RemoveRoute(i);
            }
        }
        for (const std::string& to : Nodes())
        {
            if (const auto device = IsRouter(to) ? nullptr : DeviceTowards(from, to))
            {
                const auto interface = ipv4->GetInterfaceForDevice(device);
                table->AddHostRouteTo(m_addresses[to], static_cast<std::uint32_t>(interface));
            }
        }
    }
}

Ptr<NetDevice>
WanBuilder::DeviceTowards(const std::string& from, const std::string& to) const
{
    const auto next = CurrentRoutes().NextHop(from, to);
    if (!next)
    {
        return nullptr;
    }
    const WanLink& link = GetLink(from, *next);
    return link.devices[from == link.ends.first ? 0 : 1];
}

std::function<void()>
WanBuilder::UdpSender(const std::string& from,
                      const std::string& to,
                      std::uint16_t port,
                      std::uint32_t bytes)
{
    if (const auto receiver = GetNode(to)->GetObject<UdpL4Protocol>())
    {
        // Without a socket, each packet would cause an ICMP error.
        receiver->CreateSocket()->Bind(InetSocketAddress(Ipv4Address::GetAny(), port));
    }
    // The packet is built here, because an emulated network has no IP stack of ns-3.
    UdpHeader udp;
    udp.SetSourcePort(port);
    udp.SetDestinationPort(port);
    Ipv4Header ip;
    const auto packet = Create<Packet>(bytes - ip.GetSerializedSize() - udp.GetSerializedSize());
    packet->AddHeader(udp);
    ip.SetSource(GetAddress(from));
    ip.SetDestination(GetAddress(to));
    ip.SetProtocol(UdpL4Protocol::PROT_NUMBER);
    ip.SetPayloadSize(static_cast<std::uint16_t>(packet->GetSize()));
    ip.SetTtl(64);
    packet->AddHeader(ip);
    return [this, from, to, packet] {
        if (const auto device = DeviceTowards(from, to))
        {
            device->Send(packet->Copy(), device->GetBroadcast(), Ipv4L3Protocol::PROT_NUMBER);
        }
    };
}

Ipv4Address
WanBuilder::GetAddress(const std::string& name) const
{
    const auto found = m_addresses.find(name);
    if (found == m_addresses.end())
    {
        GetNode(name); // throws for an unknown name
        throw std::invalid_argument("node \"" + name + "\" has no address before Install");
    }
    return found->second;
}

WanLink&
WanBuilder::GetLink(const std::string& a, const std::string& b) const
{
    return static_cast<WanLink&>(Wan::GetLink(a, b)); // MakeLink makes only these
}

bool
WanBuilder::NeedsFirewall(const std::string& name) const
{
    const auto node = GetNode(name);
    for (std::uint32_t i = 0; node->GetObject<TcpL4Protocol>() && i < node->GetNDevices(); ++i)
    {
        const auto device = node->GetDevice(i);
        if (!DynamicCast<LoopbackNetDevice>(device) &&
            (m_addresses.empty() || !DynamicCast<WanChannel>(device->GetChannel())))
        {
            return true;
        }
    }
    return false;
}

void
WanBuilder::Block(const std::string& from, const std::string& to)
{
    if (NeedsFirewall(from) || NeedsFirewall(to))
    {
        Firewall::Of(GetNode(from)).Block(*GetNode(to));
        return;
    }
    ++(*m_blocked)[{GetAddress(from), GetAddress(to)}];
}

void
WanBuilder::Unblock(const std::string& from, const std::string& to)
{
    if (NeedsFirewall(from) || NeedsFirewall(to))
    {
        Firewall::Of(GetNode(from)).Unblock(*GetNode(to));
        return;
    }
    const auto found = m_blocked->find({GetAddress(from), GetAddress(to)});
    if (found != m_blocked->end() && --found->second == 0)
    {
        m_blocked->erase(found);
    }
}

void
WanBuilder::Capture(const std::filesystem::path& directory)
{
    // The header that ns-3 writes: pcap's magic number, and 16 bytes later the link type PPP.
    const auto isCapture = BeginsWith(R"(\xd4\xc3\xb2\xa1[^]{16}\x09\x00)");
    const auto pathOf = [&directory](const auto& ends) {
        const bool dots = (ends.first + ends.second).find('.') != std::string::npos;
        return directory / (ends.first + (dots ? "+" : ".") + ends.second + ".pcap");
    };
    for (const auto& [ends, link] : Links())
    {
        CheckOutputs({{pathOf(ends), isCapture}});
    }
    std::filesystem::create_directories(directory);
    for (const auto& [ends, link] : Links())
    {
        const auto path = pathOf(ends);
        if (!std::ofstream(path)) // ns-3 would abort
        {
            throw std::filesystem::filesystem_error(
                "cannot write", path, std::error_code(errno, std::generic_category()));
        }
        // As PointToPointHelper::EnablePcap, which keeps the file to itself.
        ns3::PcapHelper pcap;
        const auto file = pcap.CreateFile(path.string(), std::ios::out, ns3::PcapHelper::DLT_PPP);
        pcap.HookDefaultSink<ns3::NetDevice>(
            GetLink(ends.first, ends.second).devices[0], "PromiscSniffer", file);
        m_captures[path] = file;
    }
}

void
WanBuilder::EndCapture()
{
    for (const auto& [path, file] : std::exchange(m_captures, {}))
    {
        errno = EIO;
        file->Close(); // tries the write that failed again
        if (file->Fail())
        {
            throw std::filesystem::filesystem_error(
                "cannot write", path, std::error_code(errno, std::generic_category()));
        }
    }
}

} // namespace etcdlab
