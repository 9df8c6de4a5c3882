// SPDX-License-Identifier: GPL-2.0-only
// The sending side of one stream between members (etcd 3.4.23 rafthttp/stream.go: streamWriter).
#pragma once

#include "model/base/ring.h"
#include "model/etcd/wire/raft-wire.h"
#include "model/raft/types.h"
#include "model/transport/byte-stream.h"

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

namespace etcdlab
{

/// One flush of a stream.
struct RaftBatch final : Message
{
    std::vector<raft::Message> messages;
    std::uint64_t protobufBytes = 0; //!< of all of them (RaftMessageBytes)
};

/// Keeps an idle stream alive; has no content.
struct LinkHeartbeat final : Message
{
};

/**
 * Sends messages on the connection that the peer has dialled. Up to 4096 wait for the socket.
 */
class PeerStreamWriter
{
  public:
    PeerStreamWriter(PeerStreamType type, RaftCoding coding);

    /// The peer has dialled: its connection replaces the one before.
    void Attach(const ByteStreamPtr& stream);
    /// Send what is queued, then close; or reset at once. Nothing happens if it is not up.
    void Close();
    void Abort();

    bool IsUp() const
    {
        return m_stream != nullptr;
    }

    /// nullptr unless it is up.
    const ByteStream* GetStream() const
    {
        return m_stream.get();
    }

    /// Add a message to the next flush. It is moved from, unless the stream is not up or its buffer is
    /// full. @return bytes of the message (RaftMessageBytes); nothing if it was not taken
    std::optional<std::uint64_t> Take(raft::Message& message);

    /// Whether Flush has something to send.
    bool HasBatch() const
    {
        return m_batch != nullptr;
    }

    /// @return bytes sent, framed and chunked
    std::uint64_t Flush();

    /// Send a link heartbeat, if it is up. @return bytes, framed and chunked
    std::uint64_t Heartbeat();

    /// When its write times out unless the socket takes more. It is unset if no write is blocked.
    std::optional<Duration> WriteDeadline();

  private:
    void Update();
    std::shared_ptr<RaftBatch> NewBatch();

    PeerStreamType m_type;
    RaftCoding m_coding;
    ByteStreamPtr m_stream; //!< nullptr while the peer has not dialled
    PeerStreamEncoder m_encoder;
    std::shared_ptr<RaftBatch> m_batch;      //!< being filled
    Ring<std::shared_ptr<RaftBatch>> m_sent; //!< to be used again when they have been read
    std::uint64_t m_batchBytes = 0;

    /// Batches that the socket has not taken: where they end on the stream, and how many messages.
    Ring<std::pair<std::uint64_t, std::size_t>> m_waiting;
    std::size_t m_waitingMessages = 0;
    std::uint64_t m_taken = 0; //!< bytes the socket had taken when last looked at
    Duration m_lastTaken{0};   //!< when m_taken last grew or nothing was waiting
};

} // namespace etcdlab
