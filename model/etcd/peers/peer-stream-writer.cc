// SPDX-License-Identifier: GPL-2.0-only
#include "model/etcd/peers/peer-stream-writer.h"

#include "model/etcd/wire/wire-size.h"
#include "model/simulator/clock.h"

namespace etcdlab
{

namespace
{

using namespace std::chrono_literals;

// rafthttp/transport.go: ConnWriteTimeout
constexpr Duration WRITE_TIMEOUT = 5s;
// rafthttp/stream.go: streamBufSize
constexpr std::size_t SEND_BUFFER_MESSAGES = 4096;
/// So many batches are kept to be used again: as many as are on their way at the same time.
constexpr std::size_t MOST_KEPT = 16;

} // namespace

PeerStreamWriter::PeerStreamWriter(PeerStreamType type, RaftCoding coding)
    : m_type(type),
      m_coding(coding),
      m_encoder(type, coding)
{
}

void
PeerStreamWriter::Attach(const ByteStreamPtr& stream)
{
    Close(); // the newest request wins (stream.go: streamWriter.run)
    *this = PeerStreamWriter(m_type, m_coding);
    m_stream = stream;
    m_lastTaken = Now();
    stream->OnReceive([](const Chunk&) {});
    stream->OnEnd([this](StreamEnd) { m_stream = nullptr; });
}

void
PeerStreamWriter::Close()
{
    if (const auto stream = std::exchange(m_stream, nullptr))
    {
        stream->Close();
    }
}

void
PeerStreamWriter::Abort()
{
    if (const auto stream = std::exchange(m_stream, nullptr))
    {
        stream->Abort();
    }
}

/// Look at what the socket has taken.
void
PeerStreamWriter::Update()
{
    const auto queued = m_stream->Queued();
    const auto taken = m_stream->BytesSent() - queued;
    if (taken > m_taken || queued == 0)
    {
        m_taken = taken;
        m_lastTaken = Now();
    }
    while (!m_waiting.empty() && m_waiting.front().first <= taken)
    {
        m_waitingMessages -= m_waiting.front().second;
        m_waiting.pop_front();
    }
}

std::optional<std::uint64_t>
PeerStreamWriter::Take(raft::Message& message)
{
    if (!m_stream)
    {
        return {};
    }
    if (!m_batch)
    {
        Update();
        m_batch = NewBatch();
    }
    if (m_waitingMessages + m_batch->messages.size() >= SEND_BUFFER_MESSAGES)
    {
        return {};
    }
    const auto size = RaftMessageBytes(message, m_coding);
    m_batchBytes += m_encoder.Encode(message, size);
    m_batch->protobufBytes += size;
    m_batch->messages.push_back(std::move(message));
    return size;
}

std::uint64_t
PeerStreamWriter::Flush()
{
    auto batch = std::exchange(m_batch, nullptr);
    if (!batch || batch->messages.empty() || !m_stream)
    {
        return 0;
    }
    const auto bytes = ChunkedBytes(std::exchange(m_batchBytes, 0));
    m_stream->Send({static_cast<std::uint32_t>(bytes), batch});
    if (m_stream->Queued() > 0)
    {
        m_waiting.push_back({m_stream->BytesSent(), batch->messages.size()});
        m_waitingMessages += batch->messages.size();
        Update();
    }
    if (m_sent.size() < MOST_KEPT)
    {
        m_sent.push_back(std::move(batch));
    }
    return bytes;
}

/// An empty batch. It uses the memory of the oldest one that was sent, if that has been read.
std::shared_ptr<RaftBatch>
PeerStreamWriter::NewBatch()
{
    if (m_sent.empty() || m_sent.front().use_count() > 1)
    {
        return std::make_shared<RaftBatch>();
    }
    auto batch = std::move(m_sent.front());
    m_sent.pop_front();
    batch->messages.clear();
    batch->protobufBytes = 0;
    return batch;
}

std::uint64_t
PeerStreamWriter::Heartbeat()
{
    if (!m_stream)
    {
        return 0;
    }
    const auto bytes = ChunkedBytes(m_encoder.LinkHeartbeat());
    static const auto heartbeat = std::make_shared<LinkHeartbeat>();
    m_stream->Send({static_cast<std::uint32_t>(bytes), heartbeat});
    return bytes;
}

std::optional<Duration>
PeerStreamWriter::WriteDeadline()
{
    if (!m_stream || m_stream->Queued() == 0)
    {
        return std::nullopt;
    }
    Update();
    return m_lastTaken + WRITE_TIMEOUT;
}

} // namespace etcdlab
