// SPDX-License-Identifier: GPL-2.0-only
// What PeerStreams keeps for each peer. Only its own source files include this.
#pragma once

#include "model/etcd/peers/peer-streams.h"
#include "model/simulator/clock.h"

#include <algorithm>
#include <utility>

namespace etcdlab
{

/// 410 or 403: the member that dials or posts has left the cluster (rafthttp/http.go).
struct StreamGone : Message
{
};

/// The receiving side of one stream.
struct PeerStreams::Reader
{
    ByteStreamPtr stream; //!< nullptr until it is dialled
    Duration lastByte{0}; //!< when something last arrived on it
};

struct PeerStreams::Connection
{
    Connection(Peer to, RaftCoding coding, PeerHttpClient& posts, PeerPipeline::Done posted)
        : peer(std::move(to)),
          pipeline(posts, peer.node, std::move(posted)),
          writers{PeerStreamWriter(PeerStreamType::MSG_APP, coding),
                  PeerStreamWriter(PeerStreamType::MESSAGE, coding)}
    {
    }

    Peer peer;
    PeerPipeline pipeline;
    std::array<PeerStreamWriter, 2> writers;
    std::array<Reader, 2> readers;
    PeerCounters sent;
    PeerCounters received;
    std::uint64_t disconnects = 0;
    std::optional<Duration> activeSince; //!< see PeerStreams::ActiveSince
    bool removed = false;
    bool mayPost = false; //!< see Options::isRestart

    PeerStreamWriter& WriterOf(PeerStreamType type)
    {
        return writers[static_cast<std::size_t>(type)];
    }

    /// rafthttp/peer.go: pick. If this one is not up either, the message takes the pipeline.
    PeerStreamWriter& PickWriter(PeerStreamType type)
    {
        return WriterOf(WriterOf(type).IsUp() ? type : PeerStreamType::MESSAGE);
    }

    void Flush()
    {
        for (auto& writer : writers)
        {
            sent.streamBytes += writer.HasBatch() ? writer.Flush() : 0;
        }
    }

    void Activate()
    {
        activeSince = activeSince.value_or(Now());
    }

    void Deactivate()
    {
        disconnects += activeSince ? 1 : 0;
        activeSince.reset();
    }

    Reader& ReaderOf(PeerStreamType type)
    {
        return readers[static_cast<std::size_t>(type)];
    }

    bool Up() const
    {
        return std::all_of(
                   writers.begin(), writers.end(), [](const auto& w) { return w.IsUp(); }) &&
               std::all_of(
                   readers.begin(), readers.end(), [](const Reader& r) { return r.stream; });
    }
};

} // namespace etcdlab
