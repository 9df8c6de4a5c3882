// SPDX-License-Identifier: GPL-2.0-only
#include "model/transport/message/message-wan.h"

#include "model/simulator/clock.h"
#include "model/transport/message/message-burst.h"

#include <algorithm>
#include <cmath>
#include <stdexcept>
#include <utility>

namespace etcdlab
{

namespace
{

constexpr std::uint64_t PPP_HEADER = 2;
constexpr std::uint32_t FULL_PACKET = 1502;   //!< with PPP's header
constexpr std::uint32_t ACKNOWLEDGEMENT = 52; //!< IP 20, TCP 20, timestamps 12

} // namespace

MessageLink::MessageLink(NodePair names, const LinkConfig& settings)
    : Link(std::move(names), settings),
      m_random(ns3::Create<RandomStream>())
{
    for (const std::size_t end : {0, 1})
    {
        Direction& direction = m_directions[end];
        direction.delay = config.DelayFrom(end == 0);
        direction.jitter = config.jitter;
        direction.loss = config.loss.value;
        direction.losses = PacketLoss(config.lossBurst);
        direction.rate = config.rate.bitsPerSecond;
        direction.queueLength = config.QueueLength();
        direction.random = ns3::Create<RandomStream>();
    }
    m_jitters = DistributionRegistry::Make(config.jitterDistribution);
}

void
MessageLink::SetDelay(std::size_t direction, Duration delay)
{
    m_directions.at(direction).delay = delay;
}

void
MessageLink::SetJitter(std::size_t direction, Duration jitter)
{
    m_directions.at(direction).jitter = jitter;
}

void
MessageLink::SetLoss(std::size_t direction, double share)
{
    m_directions.at(direction).loss = share;
}

void
MessageLink::SetRate(std::size_t direction, DataRate rate)
{
    m_directions.at(direction).rate = rate.bitsPerSecond;
}

void
MessageLink::SetDown(std::size_t direction, bool down)
{
    Direction& changed = m_directions.at(direction);
    if (changed.down != down)
    {
        changed.down = down;
        changed.changed = Now();
    }
}

LinkCount
MessageLink::GetCount(std::size_t direction) const
{
    return m_directions.at(direction).count;
}

std::uint64_t
MessageLink::Lost() const
{
    return m_lost;
}

std::uint64_t
MessageLink::LostByChance(std::size_t direction) const
{
    return m_directions.at(direction).lostByChance;
}

bool
MessageLink::HasOverflowed() const
{
    return m_hasOverflowed;
}

void
MessageLink::AssignStreams(std::int64_t stream)
{
    m_random->SetStream(stream);
    m_directions[1].random->SetStream(stream + 1); // as WanLink's: losses at ends.first
    m_directions[0].random->SetStream(stream + 2);
}

bool
MessageLink::MayLose(std::size_t direction) const
{
    return m_directions[direction].down || m_directions[direction].loss > 0;
}

Duration
MessageLink::Delay(std::size_t direction) const
{
    return m_directions[direction].delay;
}

std::uint64_t
MessageLink::Rate(std::size_t direction) const
{
    return m_directions[direction].rate;
}

inline Duration
MessageLink::Transmission(const Direction& direction, std::uint64_t bytes) const
{
    return Duration(direction.rate == 0
                        ? 0
                        : static_cast<std::int64_t>(bytes * 8'000'000'000 / direction.rate));
}

inline Duration
MessageLink::Jitter(const Direction& direction, std::uint32_t packets) const
{
    if (direction.jitter == Duration(0))
    {
        return direction.jitter;
    }
    const double longest =
        m_jitters->Quantile(std::pow(m_random->GetValue(0, 1), 1.0 / packets)) / 2;
    return Duration(
        static_cast<std::int64_t>(longest * static_cast<double>(direction.jitter.count())));
}

inline std::uint32_t
MessageLink::Room(const Direction& direction, const Packets& packets, Duration now) const
{
    if (direction.free <= now)
    {
        return packets.count; // bursts are far shorter than queues, and the first leaves at once
    }
    const auto queued =
        static_cast<std::uint64_t>(static_cast<double>((direction.free - now).count()) *
                                   static_cast<double>(direction.rate) / (8e9 * FULL_PACKET));
    const auto room = direction.queueLength - std::min(queued, direction.queueLength);
    return static_cast<std::uint32_t>(std::min<std::uint64_t>(packets.count, room));
}

inline void
MessageLink::DrawLost(Direction& direction, std::uint32_t packets, Passage& passage)
{
    for (std::uint32_t place = 0; direction.loss > 0 && place < packets; ++place)
    {
        if (direction.losses.LosesNext(direction.loss, direction.random->GetValue(0, 1)))
        {
            passage.lost.push_back(place);
            ++direction.lostByChance;
        }
    }
}

/// The link that follows sends an outgoing run at the same time. An incoming run is here with its last
/// packet, so the interface has been receiving it already: only a backlog beyond one run delays it.
inline Duration
MessageLink::HandOn(std::size_t index, Duration start, Duration now)
{
    Direction& direction = m_directions[index];
    direction.longestRun = std::max(direction.longestRun, direction.free - start);
    return index == 0 ? start : std::max(now, direction.free - direction.longestRun);
}

MessageLink::Passage
MessageLink::Pass(std::size_t index, const Packets& packets, Duration now, bool blocked)
{
    Direction& direction = m_directions[index];
    Passage passage;
    Packets sent = packets;
    sent.count = Room(direction, packets, now);
    if (sent.count < packets.count)
    {
        sent.bytes = packets.bytes / packets.count * sent.count;
        m_hasOverflowed = true;
    }
    if (packets.traffic != TrafficClass::BACKGROUND)
    {
        direction.count.packets += sent.count;
        direction.count.bytes += sent.bytes;
    }
    const auto start = std::max(now, direction.free);
    direction.free = start + Transmission(direction, sent.bytes + PPP_HEADER * sent.count);
    if (m_meters != nullptr)
    {
        auto& meter = (*m_meters)[index];
        if (sent.count < packets.count)
        {
            meter.Drop(packets.traffic, packets.count - sent.count, now);
        }
        if (sent.count > 0)
        {
            const auto behindOwn = (direction.free - start) * (sent.count - 1) / (2 * sent.count);
            meter.Send({packets.traffic,
                        sent.count,
                        static_cast<double>(sent.bytes),
                        start - now + behindOwn,
                        start,
                        direction.free},
                       now);
        }
        blocked = false; // the link that follows loses them, and counts that
    }
    if (direction.down || blocked)
    {
        m_lost += sent.count;
        sent.count = 0;
    }
    else if (sent.count > 0)
    {
        const auto arrival = m_isDefaultInterface
                                 ? HandOn(index, start, now)
                                 : direction.free + direction.delay + Jitter(direction, sent.count);
        direction.lastArrival = std::max(arrival, direction.lastArrival);
        DrawLost(direction, sent.count, passage);
    }
    for (auto place = sent.count; place < packets.count; ++place)
    {
        passage.lost.push_back(place);
    }
    passage.arrival = direction.lastArrival;
    return passage;
}

std::optional<Duration>
MessageLink::PassAcknowledgements(
    std::size_t index, std::uint32_t count, Duration at, Duration now, bool blocked)
{
    Direction& direction = m_directions[index];
    direction.count.packets += count;
    direction.count.bytes += std::uint64_t{ACKNOWLEDGEMENT} * count;
    const bool down = at >= direction.changed ? direction.down : !direction.down;
    if (down || blocked)
    {
        m_lost += count;
        return {};
    }
    const auto start = at == now ? std::max(at, direction.free) : at;
    const auto sent = start + Transmission(direction, ACKNOWLEDGEMENT + PPP_HEADER);
    auto arrival = sent + direction.delay + Jitter(direction, count);
    if (at == now)
    {
        direction.free = sent;
        arrival = direction.lastArrival = std::max(arrival, direction.lastArrival);
    }
    if (direction.loss > 0 &&
        direction.losses.LosesNext(direction.loss, direction.random->GetValue(0, 1)))
    {
        ++direction.lostByChance;
        return {};
    }
    return arrival;
}

Duration
MessageLink::QueueAcknowledgements(
    std::size_t index, std::uint32_t count, Duration at, Duration now, TrafficClass traffic)
{
    Direction& direction = m_directions[index];
    if (m_isDefaultInterface) // They are too small to be worth counting.
    {
        return at < now ? at : std::max(at, direction.lastArrival);
    }
    const auto takes = Transmission(direction, ACKNOWLEDGEMENT + PPP_HEADER);
    const auto start = std::max(now, direction.free);
    const auto sent = (at < now ? at : std::max(at, start)) + takes;
    // They take their time of the line now, whenever they really pass it.
    direction.free = start + count * takes;
    (*m_meters)[index].Send(
        {traffic, count, double{ACKNOWLEDGEMENT} * count, start - now, start, direction.free}, now);
    return sent;
}

void
MessageLink::MakeLine(const LineConfig& line, std::array<LineMeter, 2>& meters)
{
    m_isDefaultInterface = line.isDefaultInterface;
    m_meters = &meters;
    for (const std::size_t end : {0, 1})
    {
        m_directions[end].queueLength = line.QueueLength(end);
    }
}

MessageLine::MessageLine(const LineConfig& settings)
    : Line(settings),
      link(settings.ends, {.rate = settings.link.rate})
{
    if (settings.link.queueDiscipline != DROP_TAIL)
    {
        throw std::invalid_argument("the transport \"message\" has only drop-tail queues");
    }
    link.MakeLine(settings, meters);
}

void
MessageLine::SetRate(std::size_t direction, DataRate rate)
{
    link.SetRate(direction, rate);
}

std::unique_ptr<Line>
MessageWan::MakeLine(const LineConfig& config)
{
    return std::make_unique<MessageLine>(config);
}

std::unique_ptr<Link>
MessageWan::MakeLink(const NodePair& ends, const LinkConfig& config)
{
    GetNode(ends.first); // refuses unknown names
    GetNode(ends.second);
    return std::make_unique<MessageLink>(ends, config);
}

void
MessageWan::Install()
{
    for (const auto& name : Nodes())
    {
        m_numbers.emplace(GetNode(name)->GetId(), m_numbers.size());
    }
    FollowRoutes();
    for (auto& [ends, path] : m_paths)
    {
        const auto back = m_paths.find({ends.second, ends.first});
        path.back = back == m_paths.end() ? nullptr : &back->second;
    }
}

/// What is on its way continues on the new path, after as many hops as it has passed.
void
MessageWan::FollowRoutes()
{
    auto hosts = Nodes();
    std::erase_if(hosts, [this](const auto& name) { return IsRouter(name); });
    for (const auto& from : hosts)
    {
        for (const auto& to : hosts)
        {
            if (const auto names = CurrentRoutes().Path(from, to); !names.empty())
            {
                const auto ends = Numbers(from, to);
                auto& path = m_paths[ends];
                path = {ends, GetNode(to)->GetId(), HopsThrough(names), path.back};
            }
        }
    }
}

std::vector<MessagePath::Hop>
MessageWan::HopsThrough(const std::vector<std::string>& nodes) const
{
    std::vector<MessagePath::Hop> hops;
    const auto add = [&hops](const LinesOfLink::Way& way) {
        if (way.line != nullptr)
        {
            hops.push_back({&static_cast<MessageLine*>(way.line)->link, way.direction});
        }
    };
    for (std::size_t i = 0; i + 1 < nodes.size(); ++i)
    {
        auto& link = static_cast<MessageLink&>(GetLink(nodes[i], nodes[i + 1]));
        const auto lines = LinesBetween(nodes[i], nodes[i + 1]);
        add(lines.out);
        add(lines.shared);
        hops.push_back({&link, link.ends.first == nodes[i] ? 0U : 1U});
        add(lines.in);
    }
    return hops;
}

std::function<void()>
MessageWan::UdpSender(const std::string& from,
                      const std::string& to,
                      std::uint16_t port,
                      std::uint32_t bytes)
{
    return [this, &path = m_paths.at(Numbers(from, to)), bytes, traffic = TrafficClassOf(port)] {
        SendPacket(*this, path, {1, bytes, traffic}, [] {});
    };
}

std::pair<std::size_t, std::size_t>
MessageWan::Numbers(const std::string& from, const std::string& to) const
{
    return {m_numbers.at(GetNode(from)->GetId()), m_numbers.at(GetNode(to)->GetId())};
}

const MessagePath*
MessageWan::FindPath(const ns3::Ptr<ns3::Node>& from, const ns3::Ptr<ns3::Node>& to) const
{
    const auto first = m_numbers.find(from->GetId());
    const auto last = m_numbers.find(to->GetId());
    if (first == m_numbers.end() || last == m_numbers.end())
    {
        return nullptr;
    }
    const auto found = m_paths.find({first->second, last->second});
    return found == m_paths.end() || found->second.back == nullptr ? nullptr : &found->second;
}

void
MessageWan::Block(const std::string& from, const std::string& to)
{
    ++m_blocked[Numbers(from, to)];
}

void
MessageWan::Unblock(const std::string& from, const std::string& to)
{
    const auto found = m_blocked.find(Numbers(from, to));
    if (found != m_blocked.end() && --found->second == 0)
    {
        m_blocked.erase(found);
    }
}

void
MessageWan::Capture(const std::filesystem::path&)
{
    throw std::invalid_argument(
        "the transport \"message\" has no packets to capture: expected \"tcp\"");
}

} // namespace etcdlab
