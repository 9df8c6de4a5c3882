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
struct LonePacket final : ModelEvent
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
            ScheduleAt(path.target, Duration(0), *this);
            return;
        }
        const auto& [link, direction] = path.hops[hop++];
        const auto now = Now();
        const auto passage = link->Pass(direction, packet, now, wan.IsBlocked(path));
        if (passage.lost.empty())
        {
            ScheduleAt(path.target, passage.arrival - now, *this);
        }
    }

    void Run() override
    {
        hop < path.hops.size() ? Forward() : arrived();
    }
};

} // namespace

MessageBurstPtr
MessageBurst::TakeFront(std::uint32_t count, std::uint32_t segment)
{
    MessageBurstPtr front = new MessageBurst(from, chunk.TakeFront(count * segment));
    static_cast<MessageSegments&>(*front) = *this;
    front->end = start + std::uint64_t{count} * segment;
    front->packets = count;
    front->fin = false;
    start = front->end;
    packets -= count;
    return front;
}

void
MessageBurst::Run()
{
    from->Travel(*this);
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
    boost::intrusive_ptr<LonePacket>(new LonePacket(wan, path, packet, std::move(arrived)))
        ->Forward();
}

} // namespace etcdlab
