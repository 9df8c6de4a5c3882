// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/real/emulate/emulated-wan.h"

#include "model/simulator/clock.h"

#include <ns3/fd-reader.h>
#include <ns3/ipv4-l3-protocol.h>
#include <ns3/realtime-simulator-impl.h>
#include <ns3/simulator.h>

#include <algorithm>
#include <array>
#include <cstdlib>
#include <map>
#include <sched.h>
#include <unistd.h>

namespace etcdlab::real
{

namespace
{

constexpr std::size_t LARGEST_PACKET = 1500; //!< the device's MTU
constexpr std::size_t ROOM = 40 * LARGEST_PACKET;

/// The calling thread goes before all others, as far as the system allows it: a late packet is a wrong
/// result. Threads and processes that it starts do not.
void
GoFirst()
{
    const sched_param priority{.sched_priority = 1};
    sched_setscheduler(0, SCHED_FIFO | SCHED_RESET_ON_FORK, &priority);
}

/// Reads all packets that are there, one behind the other.
class PacketReader : public ns3::FdReader
{
  private:
    Data DoRead() override
    {
        thread_local const bool first = (GoFirst(), true);
        static_cast<void>(first);
        auto* buffer = static_cast<std::uint8_t*>(std::malloc(ROOM));
        std::size_t used = 0;
        ssize_t size = 0;
        while (ROOM - used >= LARGEST_PACKET &&
               (size = read(m_fd, buffer + used, LARGEST_PACKET)) > 0)
        {
            used += static_cast<std::size_t>(size);
        }
        if (used == 0)
        {
            std::free(buffer);
            return {nullptr, -1}; // nothing was there after all
        }
        return {buffer, static_cast<ssize_t>(used)};
    }
};

/// The size of the IP packet that begins here.
std::size_t
SizeOf(const std::uint8_t* packet)
{
    constexpr int IPV4 = 4;
    constexpr std::size_t IPV6_HEADER = 40;
    const auto number = [packet](std::size_t at) {
        return static_cast<std::size_t>(packet[at]) << 8 | packet[at + 1];
    };
    return packet[0] >> 4 == IPV4 ? number(2) : IPV6_HEADER + number(4);
}

ns3::Ipv4Address
DestinationOf(const ns3::Packet& packet)
{
    constexpr std::size_t HEADER = 20;
    constexpr std::size_t DESTINATION = 16;
    std::array<std::uint8_t, HEADER> header{};
    packet.CopyData(header.data(), HEADER);
    return ns3::Ipv4Address::Deserialize(header.data() + DESTINATION);
}

} // namespace

/// A node, its host if it has one, and where it passes packets on to.
class EmulatedWan::Port
{
  public:
    Port(ns3::Ptr<ns3::Node> node, ns3::Ipv4Address own, std::vector<Duration>& late)
        : m_node(std::move(node)),
          m_own(own),
          m_late(late),
          m_reader(ns3::Create<PacketReader>())
    {
        m_node->RegisterProtocolHandler(
            ns3::MakeCallback(&Port::Arrive, this), ns3::Ipv4L3Protocol::PROT_NUMBER, nullptr);
    }

    ~Port()
    {
        m_reader->Stop();
    }

    Port(const Port&) = delete;
    Port& operator=(const Port&) = delete;

    void AddRoute(ns3::Ipv4Address to, const ns3::Ptr<ns3::NetDevice>& device)
    {
        m_routes[to] = [device](const ns3::Ptr<ns3::Packet>& packet) {
            device->Send(packet, device->GetBroadcast(), ns3::Ipv4L3Protocol::PROT_NUMBER);
        };
    }

    /// A route without a link. It drops packets while `cuts` is not 0.
    void AddDirectRoute(Port& to, Duration latency, const int& cuts)
    {
        m_routes[to.m_own] = [&to, latency, &cuts](const ns3::Ptr<ns3::Packet>& packet) {
            if (cuts == 0)
            {
                ns3::Simulator::Schedule(ToTime(latency), [&to, packet] { to.Deliver(*packet); });
            }
        };
    }

    void Start(const Host& host)
    {
        m_host = host.Packets();
        m_reader->Start(m_host, ns3::MakeCallback(&Port::Read, this));
    }

  private:
    /// In the reader's thread. The packets are sent at the time at which they were read.
    void Read(std::uint8_t* buffer, ssize_t size)
    {
        // The event owns the buffer, and may never run if the simulation stops first.
        const std::shared_ptr<std::uint8_t> data(buffer, std::free);
        ns3::Simulator::ScheduleWithContext(m_node->GetId(), ns3::Time(), [this, data, size] {
            const auto* const end = data.get() + size;
            for (const auto* packet = data.get(); packet < end; packet += SizeOf(packet))
            {
                PassOn(
                    ns3::Create<ns3::Packet>(packet, static_cast<std::uint32_t>(SizeOf(packet))));
            }
        });
    }

    void PassOn(const ns3::Ptr<ns3::Packet>& packet)
    {
        if (const auto route = m_routes.find(DestinationOf(*packet)); route != m_routes.end())
        {
            route->second(packet);
        }
    }

    void Arrive(ns3::Ptr<ns3::NetDevice>,
                ns3::Ptr<const ns3::Packet> packet,
                std::uint16_t,
                const ns3::Address&,
                const ns3::Address&,
                ns3::NetDevice::PacketType)
    {
        if (DestinationOf(*packet) != m_own)
        {
            PassOn(packet->Copy());
            return;
        }
        Deliver(*packet);
    }

    void Deliver(const ns3::Packet& packet)
    {
        std::array<std::uint8_t, LARGEST_PACKET> data; // NOLINT: filled by the next line
        const auto size = packet.CopyData(data.data(), LARGEST_PACKET);
        if (write(m_host, data.data(), size) < 0)
        {
            return; // the device is being removed
        }
        const auto clock =
            ns3::DynamicCast<ns3::RealtimeSimulatorImpl>(ns3::Simulator::GetImplementation());
        m_late.emplace_back((clock->RealtimeNow() - ns3::Simulator::Now()).GetNanoSeconds());
    }

    int m_host = -1;
    ns3::Ptr<ns3::Node> m_node;
    ns3::Ipv4Address m_own;
    std::vector<Duration>& m_late;
    std::map<ns3::Ipv4Address, std::function<void(const ns3::Ptr<ns3::Packet>&)>> m_routes;
    ns3::Ptr<PacketReader> m_reader;
};

EmulatedWan::EmulatedWan() = default;
EmulatedWan::~EmulatedWan() = default;

void
EmulatedWan::Install()
{
    GiveAddresses();
    ConnectLines();
    for (const auto& name : Nodes())
    {
        m_ports[name] = std::make_unique<Port>(GetNode(name), GetAddress(name), m_late);
    }
    FollowRoutes();
}

void
EmulatedWan::FollowRoutes()
{
    for (const auto& [name, port] : m_ports)
    {
        for (const auto& to : Nodes())
        {
            if (const auto device = IsRouter(to) ? nullptr : DeviceTowards(name, to))
            {
                port->AddRoute(GetAddress(to), device);
            }
        }
    }
}

void
EmulatedWan::Attach(const Host& host)
{
    m_ports.at(host.Name())->Start(host);
}

void
EmulatedWan::AttachOutside(const Host& host,
                           const std::vector<std::string>& nodes,
                           Duration latency)
{
    m_outside = std::make_unique<Port>(
        ns3::CreateObject<ns3::Node>(), ns3::Ipv4Address(OUTSIDE_ADDRESS), m_late);
    for (const auto& node : nodes)
    {
        m_outside->AddDirectRoute(*m_ports.at(node), latency, m_cuts[node]);
        m_ports.at(node)->AddDirectRoute(*m_outside, latency, m_cuts[node]);
    }
    m_outside->Start(host);
}

std::function<void()>
EmulatedWan::CutFromOutside(const std::string& node)
{
    ++m_cuts[node];
    return [this, node] { --m_cuts[node]; };
}

void
EmulatedWan::Run()
{
    GoFirst();
    ns3::Simulator::Stop(ns3::Days(365)); // without an event the simulation would end at once
    ns3::Simulator::Run();
}

void
EmulatedWan::ForgetLateness()
{
    m_late.clear();
}

Lateness
EmulatedWan::GetLateness() const
{
    Lateness result;
    result.packets = m_late.size();
    if (!m_late.empty())
    {
        auto late = m_late;
        std::sort(late.begin(), late.end());
        constexpr double P99 = 0.99;
        result.p99 = late[static_cast<std::size_t>(P99 * static_cast<double>(late.size() - 1))];
        result.longest = late.back();
    }
    return result;
}

} // namespace etcdlab::real
