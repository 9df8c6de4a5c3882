// SPDX-License-Identifier: GPL-2.0-only
#include "model/transport/tcp/wan-line.h"

#include "model/simulator/clock.h"

#include <ns3/fifo-queue-disc.h>
#include <ns3/fq-codel-queue-disc.h>
#include <ns3/ipv4-l3-protocol.h>
#include <ns3/packet-filter.h>
#include <ns3/prio-queue-disc.h>
#include <ns3/socket.h>

#include <algorithm>

namespace etcdlab
{

namespace
{

constexpr std::uint32_t PPP_BYTES = 2;
constexpr std::uint32_t MTU = 1500;

/// Selects the first band for peer traffic, as a tc filter on port 2380 does.
class PeerFilter : public ns3::PacketFilter
{
    bool CheckProtocol(ns3::Ptr<ns3::QueueDiscItem>) const override
    {
        return true;
    }

    std::int32_t DoClassify(ns3::Ptr<ns3::QueueDiscItem> item) const override
    {
        const auto traffic = static_cast<const LinePacket&>(*item).traffic;
        return traffic == TrafficClass::RAFT || traffic == TrafficClass::SNAPSHOTS ? 0 : 1;
    }
};

ns3::Ptr<ns3::QueueDisc>
MakeQueueDisc(const std::string& discipline, std::uint64_t packets)
{
    const ns3::QueueSizeValue limit(
        ns3::QueueSize(ns3::QueueSizeUnit::PACKETS, static_cast<std::uint32_t>(packets)));
    ns3::Ptr<ns3::QueueDisc> disc;
    if (discipline == FQ_CODEL)
    {
        const auto fair = ns3::CreateObjectWithAttributes<ns3::FqCoDelQueueDisc>("MaxSize", limit);
        fair->SetQuantum(MTU + PPP_BYTES);
        disc = fair;
    }
    else if (discipline == PEER_PRIORITY)
    {
        disc = ns3::CreateObject<ns3::PrioQueueDisc>();
        disc->AddPacketFilter(ns3::CreateObject<PeerFilter>());
        while (disc->GetNQueueDiscClasses() < 2)
        {
            const auto band = ns3::CreateObject<ns3::QueueDiscClass>();
            band->SetQueueDisc(MakeQueueDisc(DROP_TAIL, packets));
            disc->AddQueueDiscClass(band);
        }
    }
    else
    {
        disc = ns3::CreateObjectWithAttributes<ns3::FifoQueueDisc>("MaxSize", limit);
    }
    disc->Initialize();
    return disc;
}

} // namespace

LinePacket::LinePacket(const ns3::Ptr<ns3::Packet>& packet)
    : QueueDiscItem(packet, ns3::Address(), ns3::Ipv4L3Protocol::PROT_NUMBER)
{
    // The addresses end an IP header without options, and the ports follow it (RFC 791, RFC 9293).
    std::array<std::uint8_t, PPP_BYTES + 24> head{};
    packet->CopyData(head.data(), head.size());
    std::copy(head.end() - ends.size(), head.end(), ends.begin());
    const auto portAt = [this](std::size_t at) {
        return static_cast<std::uint16_t>(ends[at] << 8 | ends[at + 1]);
    };
    ns3::SocketPriorityTag tag;
    const bool isSnapshot = packet->PeekPacketTag(tag) && tag.GetPriority() == SNAPSHOT_PRIORITY;
    // A client's port is an ephemeral one, which is higher than the server's.
    traffic =
        isSnapshot ? TrafficClass::SNAPSHOTS : TrafficClassOf(std::min(portAt(8), portAt(10)));
}

Transmitter::Transmitter(const LineConfig& config, std::size_t direction, LineMeter& meter)
    : rate(config.link.rate),
      m_config(config),
      m_queueLength(config.QueueLength(direction)),
      m_meter(meter)
{
}

Transmitter::~Transmitter()
{
    if (m_queue)
    {
        m_queue->Dispose();
    }
}

void
Transmitter::Send(const ns3::Ptr<LinePacket>& packet)
{
    if (const auto now = Now(); !m_draining && m_free <= now)
    {
        Transmit(*packet, now); // as Linux bypasses an empty queue (TCQ_F_CAN_BYPASS)
        return;
    }
    if (!m_queue)
    {
        using Item = ns3::Ptr<const ns3::QueueDiscItem>;
        m_queue = MakeQueueDisc(m_config.link.queueDiscipline, m_queueLength);
        m_queue->TraceConnectWithoutContext(
            "Drop", ns3::Callback<void, Item>([this](Item item) {
                m_meter.Drop(static_cast<const LinePacket&>(*item).traffic, 1, Now());
            }));
    }
    if (m_config.link.queueDiscipline == FQ_CODEL)
    {
        const auto next = static_cast<std::uint32_t>(m_flows.size());
        packet->flow = m_flows.try_emplace(packet->ends, next).first->second;
    }
    m_queue->Enqueue(packet);
    if (!m_draining)
    {
        SendNextWhenFree();
    }
}

void
Transmitter::SendNextWhenFree()
{
    m_draining = true;
    ns3::Simulator::Schedule(ToTime(std::max(m_free - Now(), Duration{0})), [this] {
        if (const auto item = m_queue->Dequeue())
        {
            Transmit(static_cast<LinePacket&>(*item), ToDuration(item->GetTimeStamp()));
        }
        m_draining = false;
        if (m_queue->GetNPackets() > 0)
        {
            SendNextWhenFree();
        }
    });
}

void
Transmitter::Transmit(LinePacket& packet, Duration queued)
{
    const auto now = Now();
    const std::uint64_t bytes = packet.GetSize();
    m_free = now + Duration(bytes * 8'000'000'000 / rate.bitsPerSecond);
    m_meter.Send(
        {packet.traffic, 1, static_cast<double>(bytes - PPP_BYTES), now - queued, now, m_free},
        now);
    packet.Sent(m_config.isDefaultInterface ? now : m_free);
}

WanLine::WanLine(const LineConfig& settings)
    : Line(settings),
      transmitters{{{config, 0, meters[0]}, {config, 1, meters[1]}}}
{
}

void
WanLine::SetRate(std::size_t direction, DataRate rate)
{
    transmitters.at(direction).rate = rate;
}

} // namespace etcdlab
