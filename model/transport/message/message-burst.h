// SPDX-License-Identifier: GPL-2.0-only
// What travels over a MessageWan: bursts of segments, and single TCP packets without data.
#pragma once

#include "model/simulator/event-loop.h"
#include "model/transport/byte-stream.h"
#include "model/transport/message/message-wan.h"

#include <functional>
#include <memory>

namespace etcdlab
{

class MessageStream;

/// Segments of a stream that were sent together.
struct MessageSegments
{
    std::uint64_t start = 0; //!< place in the stream
    std::uint64_t end = 0;   //!< the FIN counts as a byte
    std::uint64_t acknowledged = 0;
    std::uint32_t packets = 1;
    std::uint32_t hop = 0;   //!< links passed
    bool fin = false;        //!< the last segment has a FIN
    bool again = false;      //!< sent again after a loss
    bool repetition = false; //!< the other side has it already
};

/// Such segments on their way, and the event of their arrival at the next node.
struct MessageBurst final : ModelEvent, MessageSegments
{
    MessageBurst(std::shared_ptr<MessageStream> sender, Chunk&& data)
        : from(std::move(sender)),
          chunk(std::move(data))
    {
    }

    std::shared_ptr<MessageStream> from;
    Chunk chunk;

    /// Split off the first segments. @param count below `packets` @param segment a full one's bytes
    boost::intrusive_ptr<MessageBurst> TakeFront(std::uint32_t count, std::uint32_t segment);

    void Run() override;
};

using MessageBurstPtr = boost::intrusive_ptr<MessageBurst>;

/// Send a packet without data. @param bytes at IP level @param arrived called if it arrives
void SendPacket(const MessageWan& wan,
                const MessagePath& path,
                std::uint32_t bytes,
                std::function<void()> arrived);
void SendPacket(const MessageWan& wan,
                const MessagePath& path,
                const MessageLink::Packets& packet,
                std::function<void()> arrived);

inline constexpr std::uint32_t TCP_HEADERS = 52; //!< IP 20, TCP 20, timestamps 12
inline constexpr std::uint32_t SYN_PACKET = 56;  //!< maximum segment size, window scale and so on
inline constexpr std::uint32_t REFUSAL_PACKET = 40; //!< RST: the node knows no such connection

} // namespace etcdlab
