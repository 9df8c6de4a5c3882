// SPDX-License-Identifier: GPL-2.0-only
#include "model/transport/message/message-burst.h"

#include "model/simulator/clock.h"
#include "model/transport/message/message-stream.h"

#include <utility>

namespace etcdlab
{

namespace
{

/// A packet without data, and the event of its arrival at the next node.
struct LonePacket final : ns3::EventImpl
{
    const MessageWan& wan;
    const MessagePath& path;
    MessageLink::Packets packet;
    std::function<void()> arrived;
    std::size_t hop = 0;

    LonePacket(const MessageWan& w,
               const MessagePath& p,
               const MessageLink::Packets& what,
               std::function<void()> a)
        : wan(w),
          path(p),
          packet(what),
          arrived(std::move(a))
    {
    }

    void Forward()
    {
        if (path.hops.empty())
        {
            ScheduleArrival(path, Duration(0), this);
            return;
        }
        const auto& [link, direction] = path.hops[hop++];
        const auto now = Now();
        const auto passage = link->Pass(direction, packet, now, wan.IsBlocked(path));
        if (passage.lost.empty())
        {
            ScheduleArrival(path, passage.arrival - now, this);
        }
    }

  protected:
    void Notify() override
    {
        hop < path.hops.size() ? Forward() : arrived();
    }
};

} // namespace

MessageBurstPtr
MessageBurst::TakeFront(std::uint32_t count, std::uint32_t segment)
{
    const auto front = from->GetContext().spare.Take(from, chunk.TakeFront(count * segment));
    static_cast<MessageSegments&>(*front) = *this;
    front->end = start + std::uint64_t{count} * segment;
    front->packets = count;
    front->fin = false;
    start = front->end;
    packets -= count;
    return front;
}

void
MessageBurst::Notify()
{
    const auto sender = from;
    sender->Travel(*this);
    if (GetReferenceCount() == 1) // nobody but the simulator has it: it has arrived, or is lost
    {
        from = nullptr;
        sender->GetContext().spare.Add(*this);
    }
}

SpareBursts::~SpareBursts()
{
    for (auto* burst : m_bursts)
    {
        burst->Unref();
    }
}

MessageBurstPtr
SpareBursts::Take(std::shared_ptr<MessageStream> sender, Chunk&& data)
{
    if (m_bursts.empty())
    {
        return ns3::Create<MessageBurst>(std::move(sender), std::move(data));
    }
    const MessageBurstPtr burst(m_bursts.back(), false);
    m_bursts.pop_back();
    static_cast<MessageSegments&>(*burst) = {};
    burst->from = std::move(sender);
    burst->chunk = std::move(data);
    return burst;
}

void
SpareBursts::Add(MessageBurst& burst)
{
    burst.chunk = {};
    burst.Ref();
    m_bursts.push_back(&burst);
}

void
ScheduleArrival(const MessagePath& path, Duration delay, ns3::EventImpl* event)
{
    event->Ref(); // the simulator takes it over
    ScheduleAt(path.target, delay, event);
}

void
SendPacket(const MessageWan& wan,
           const MessagePath& path,
           std::uint32_t bytes,
           std::function<void()> arrived)
{
    SendPacket(wan, path, MessageLink::Packets{1, bytes}, std::move(arrived));
}

void
SendPacket(const MessageWan& wan,
           const MessagePath& path,
           const MessageLink::Packets& packet,
           std::function<void()> arrived)
{
    ns3::Create<LonePacket>(wan, path, packet, std::move(arrived))->Forward();
}

} // namespace etcdlab
