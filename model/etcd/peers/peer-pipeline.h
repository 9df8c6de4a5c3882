// SPDX-License-Identifier: GPL-2.0-only
// The POSTs that carry Raft messages to a peer which has not dialled a stream (etcd 3.4.23 rafthttp/pipeline.go).
#pragma once

#include "model/etcd/peers/peer-http.h"
#include "model/etcd/peers/peer-stream-writer.h"

#include <deque>
#include <functional>
#include <memory>

namespace etcdlab
{

/// POST /raft. A response with a body refuses it.
struct RaftPost final : Message
{
    RaftBatch batch; //!< It has one message.
    std::uint64_t clusterId = 0;
};

/// Up to four POSTs are in flight, and 64 more wait.
class PeerPipeline
{
  public:
    /// Called when a POST has ended. The response is nullptr if its connection failed.
    using Done = std::function<void(const RaftPost& post, const PeerHttpAnswer* response)>;

    /// @param client must be stopped before this is destroyed
    PeerPipeline(PeerHttpClient& client, const ns3::Ptr<ns3::Node>& peer, Done done);

    bool IsFull() const;

    /// It must not be full.
    void Post(std::shared_ptr<const RaftPost> post);

    /// Whether the connection of the last POST that ended had failed.
    bool IsFailing() const
    {
        return m_isFailing;
    }

  private:
    void SendWaiting();

    PeerHttpClient& m_client;
    ns3::Ptr<ns3::Node> m_peer;
    Done m_done;
    std::deque<std::shared_ptr<const RaftPost>> m_waiting;
    std::size_t m_inFlight = 0;
    bool m_isFailing = false;
};

} // namespace etcdlab
