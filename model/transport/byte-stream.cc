// SPDX-License-Identifier: GPL-2.0-only
#include "model/transport/byte-stream.h"

#include <utility>

namespace etcdlab
{

void
Chunk::Append(Chunk next)
{
    for (Mark& mark : next.marks)
    {
        marks.push_back({bytes + mark.end, std::move(mark.message)});
    }
    bytes += next.bytes;
}

Chunk
Chunk::TakeFront(std::uint32_t count)
{
    Chunk front;
    front.bytes = count;
    std::size_t moved = 0;
    for (Mark& mark : marks)
    {
        if (mark.end > count)
        {
            mark.end -= count;
            continue;
        }
        front.marks.push_back(std::move(mark));
        ++moved;
    }
    marks.RemoveFront(moved);
    bytes -= count;
    return front;
}

void
ByteStream::OnReceive(ReceiveHandler handler)
{
    m_replaced = m_receiving;
    (m_receiving ? m_nextReceive : m_receive) = std::move(handler);
}

void
ByteStream::TakeNextHandler()
{
    m_replaced = false;
    m_receive = std::exchange(m_nextReceive, nullptr);
}

void
ByteStream::OnEnd(EndHandler handler)
{
    m_end = std::move(handler);
}

StreamProgress
ByteStream::GetProgress() const
{
    return {};
}

StreamProgress
ByteStream::ProgressWith(const ByteStream* other) const
{
    if (other == nullptr)
    {
        return {.isOpen = false};
    }
    return {.end = m_identity,
            .otherEnd = other->m_identity,
            .sent = {m_bytesSent, other->m_bytesSent},
            .delivered = {other->m_bytesReceived, m_bytesReceived}};
}

} // namespace etcdlab
