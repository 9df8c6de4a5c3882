// SPDX-License-Identifier: GPL-2.0-only
#include "model/transport/tcp/wan-link.h"

#include "model/simulator/clock.h"
#include "model/transport/packet-loss.h"
#include "model/transport/tcp/wan-line.h"

#include <ns3/data-rate.h>
#include <ns3/drop-tail-queue.h>
#include <ns3/error-model.h>
#include <ns3/ipv4-header.h>
#include <ns3/mac48-address.h>
#include <ns3/pointer.h>
#include <ns3/ppp-header.h>
#include <ns3/queue-size.h>
#include <ns3/simulator.h>

#include <algorithm>
#include <utility>

namespace etcdlab
{

using namespace ns3;

WanChannel::WanChannel()
    : m_random(Create<RandomStream>())
{
}

void
WanChannel::SetDelay(std::size_t direction, Time delay)
{
    m_directions.at(direction).delay = delay;
    // The parent adds its own delay and reports it to NetAnim. It gets the smaller of the two.
    m_base = std::min(m_directions[0].delay, m_directions[1].delay);
    SetAttribute("Delay", TimeValue(m_base));
}

void
WanChannel::SetJitter(std::size_t direction, Time jitter)
{
    m_directions.at(direction).jitter = jitter;
}

void
WanChannel::SetJitterDistribution(const std::string& name)
{
    m_jitters = DistributionRegistry::Make(name);
}

void
WanChannel::SetBlocked(std::shared_ptr<const BlockedPairs> blocked)
{
    m_blocked = std::move(blocked);
}

void
WanChannel::SetDown(std::size_t direction, bool down)
{
    m_directions.at(direction).down = down;
}

bool
WanChannel::IsDown(std::size_t direction) const
{
    return m_directions.at(direction).down;
}

const LinkCount&
WanChannel::GetTraffic(std::size_t direction) const
{
    return m_directions.at(direction).traffic;
}

std::uint64_t
WanChannel::Lost() const
{
    return m_lost;
}

std::int64_t
WanChannel::AssignStreams(std::int64_t stream)
{
    m_random->SetStream(stream);
    return 1;
}

namespace
{

/// Whether a packet goes between blocked addresses.
bool
IsBlocked(const Packet& packet, const BlockedPairs& blocked)
{
    const auto copy = packet.Copy();
    PppHeader ppp;
    Ipv4Header ip;
    copy->RemoveHeader(ppp);
    copy->PeekHeader(ip);
    return blocked.contains({ip.GetSource(), ip.GetDestination()});
}

} // namespace

/// A packet that passes the stages of a direction.
class WanChannel::Transit : public LinePacket
{
  public:
    Transit(const Packet& packet, WanChannel& channel, std::size_t direction)
        : LinePacket(packet.Copy()),
          m_channel(channel),
          m_direction(direction)
    {
    }

    void Sent(Duration end) override
    {
        auto& direction = m_channel.m_directions[m_direction];
        const auto& stages = direction.stages;
        if (m_stage < stages.size() && stages[m_stage] == nullptr)
        {
            if (m_channel.Loses(direction, *GetPacket()))
            {
                return;
            }
            end = ToDuration(m_channel.Arrival(direction, ToTime(end)));
            ++m_stage;
        }
        if (m_stage < stages.size())
        {
            RunAt(end,
                  [line = stages[m_stage++], self = Ptr<LinePacket>(this)] { line->Send(self); });
            return;
        }
        const auto device = m_channel.GetDestination(static_cast<std::uint32_t>(m_direction));
        Simulator::ScheduleWithContext(device->GetNode()->GetId(),
                                       ToTime(end - etcdlab::Now()),
                                       &PointToPointNetDevice::Receive,
                                       device,
                                       GetPacket());
    }

  private:
    WanChannel& m_channel;
    std::size_t m_direction;
    std::size_t m_stage = 0; //!< The next one.
};

void
WanChannel::SetLines(std::size_t direction, const LinesOfLink& lines)
{
    std::vector<Transmitter*> stages;
    const auto add = [&stages](const LinesOfLink::Way& way) {
        if (way.line != nullptr)
        {
            stages.push_back(&static_cast<WanLine*>(way.line)->transmitters.at(way.direction));
        }
    };
    add(lines.out);
    add(lines.shared);
    stages.push_back(nullptr);
    add(lines.in);
    m_directions.at(direction).stages = stages.size() > 1 ? stages : std::vector<Transmitter*>();
}

inline bool
WanChannel::Loses(const Direction& direction, const Packet& packet)
{
    const bool lost =
        direction.down || (m_blocked && !m_blocked->empty() && IsBlocked(packet, *m_blocked));
    m_lost += lost ? 1 : 0;
    return lost;
}

inline Time
WanChannel::Arrival(Direction& direction, const Time& sent)
{
    Time delay = direction.delay;
    if (direction.jitter.IsStrictlyPositive())
    {
        const double part = m_jitters->Quantile(m_random->GetValue(0, 1)) / 2;
        delay += NanoSeconds(static_cast<std::int64_t>(
            part * static_cast<double>(direction.jitter.GetNanoSeconds())));
    }
    return direction.lastArrival = std::max(sent + delay, direction.lastArrival);
}

bool
WanChannel::TransmitStart(Ptr<const Packet> packet, Ptr<PointToPointNetDevice> source, Time txTime)
{
    constexpr std::uint32_t PPP_HEADER = 2;
    const std::size_t index = source == GetSource(0) ? 0 : 1;
    Direction& direction = m_directions[index];
    const auto transit =
        direction.stages.empty() ? nullptr : Create<Transit>(*packet, *this, index);
    if (!transit || transit->traffic != TrafficClass::BACKGROUND)
    {
        ++direction.traffic.packets;
        direction.traffic.bytes += packet->GetSize() - PPP_HEADER;
    }
    if (Loses(direction, *packet))
    {
        return true;
    }
    const Time now = ToTime(etcdlab::Now());
    if (transit)
    {
        transit->Sent(ToDuration(now + txTime));
        return true;
    }
    // The parent adds m_base. The rest is passed as transmission time.
    return PointToPointChannel::TransmitStart(
        packet, source, Arrival(direction, now + txTime) - now - m_base);
}

namespace
{

ns3::DataRate
DeviceRate(DataRate rate)
{
    // Unlimited: so fast that a packet takes less than a nanosecond.
    return ns3::DataRate(rate.bitsPerSecond == 0 ? 1'000'000'000'000'000 : rate.bitsPerSecond);
}

/// ns-3's BurstErrorModel is given how often a burst begins, not the share that is lost.
class LossesInRows : public RateErrorModel
{
  public:
    static Ptr<RateErrorModel> Make(double burst)
    {
        auto model = CreateObject<LossesInRows>();
        model->m_losses = PacketLoss(burst);
        model->SetRandomVariable(model->m_random); // so it gets its stream
        return model;
    }

  private:
    bool DoCorrupt(Ptr<Packet> /*packet*/) override
    {
        return IsEnabled() && m_losses.LosesNext(GetRate(), m_random->GetValue());
    }

    PacketLoss m_losses;
    Ptr<UniformRandomVariable> m_random = CreateObject<UniformRandomVariable>();
};

/// One end of a link: a device with a packet queue and an error model. Nothing above it queues.
Ptr<PointToPointNetDevice>
MakeDevice(const Ptr<Node>& node, const Ptr<WanChannel>& channel, const LinkConfig& config)
{
    auto queue = CreateObject<DropTailQueue<Packet>>();
    queue->SetMaxSize(
        QueueSize(QueueSizeUnit::PACKETS, static_cast<std::uint32_t>(config.QueueLength())));

    auto errors = config.lossBurst > 1 ? LossesInRows::Make(config.lossBurst)
                                       : CreateObject<RateErrorModel>();
    errors->SetUnit(RateErrorModel::ERROR_UNIT_PACKET);

    auto device = CreateObject<PointToPointNetDevice>();
    device->SetAddress(Mac48Address::Allocate());
    device->SetDataRate(DeviceRate(config.rate));
    device->SetQueue(queue);
    device->SetReceiveErrorModel(errors);
    node->AddDevice(device);
    device->Attach(channel);
    return device;
}

std::string
Way(const NodePair& ends, std::size_t direction)
{
    return direction == 0 ? ends.first + " to " + ends.second : ends.second + " to " + ends.first;
}

} // namespace

LogComponent WanLink::g_log("WanLink", __FILE__);

WanLink::WanLink(NodePair names,
                 const LinkConfig& settings,
                 const std::array<Ptr<Node>, 2>& nodes,
                 std::shared_ptr<const BlockedPairs> blocked)
    : Link(std::move(names), settings),
      channel(CreateObject<WanChannel>())
{
    NS_LOG_INFO(ends.first << " (node " << nodes[0]->GetId() << ") and " << ends.second << " (node "
                           << nodes[1]->GetId() << ") are connected");
    for (const std::size_t end : {0, 1})
    {
        devices[end] = MakeDevice(nodes[end], channel, config);
        WanLink::SetDelay(end, config.DelayFrom(end == 0));
        WanLink::SetJitter(end, config.jitter);
    }
    channel->SetJitterDistribution(config.jitterDistribution);
    channel->SetBlocked(std::move(blocked));
    SetLoss(config.loss.value);
}

void
WanLink::SetDelay(std::size_t direction, Duration delay)
{
    NS_LOG_INFO(Way(ends, direction) << ": " << Milliseconds(delay) << " ms");
    channel->SetDelay(direction, ToTime(delay));
}

void
WanLink::SetJitter(std::size_t direction, Duration jitter)
{
    channel->SetJitter(direction, ToTime(jitter));
}

void
WanLink::SetLoss(double share)
{
    WanLink::SetLoss(0, share);
    WanLink::SetLoss(1, share);
}

void
WanLink::SetLoss(std::size_t direction, double share)
{
    PointerValue value;
    devices.at(1 - direction)->GetAttribute("ReceiveErrorModel", value);
    value.Get<RateErrorModel>()->SetRate(share);
    share > 0 ? value.Get<RateErrorModel>()->Enable() : value.Get<RateErrorModel>()->Disable();
}

void
WanLink::SetRate(std::size_t direction, DataRate rate)
{
    devices.at(direction)->SetDataRate(DeviceRate(rate));
}

void
WanLink::SetDown(std::size_t direction, bool down)
{
    NS_LOG_INFO(Way(ends, direction) << ": " << (down ? "down" : "up"));
    channel->SetDown(direction, down);
}

LinkCount
WanLink::GetCount(std::size_t direction) const
{
    return channel->GetTraffic(direction);
}

std::uint64_t
WanLink::Lost() const
{
    return channel->Lost();
}

void
WanLink::AssignStreams(std::int64_t stream)
{
    stream += channel->AssignStreams(stream);
    for (const auto& device : devices)
    {
        PointerValue value;
        device->GetAttribute("ReceiveErrorModel", value);
        stream += value.Get<RateErrorModel>()->AssignStreams(stream);
    }
}

} // namespace etcdlab
