// SPDX-License-Identifier: GPL-2.0-only
// The connections between members (etcd 3.4.23 etcdserver/api/rafthttp: peer.go, stream.go).
#pragma once

#include "model/base/lifetime.h"
#include "model/base/ring.h"
#include "model/etcd/peers/peer-pipeline.h"
#include "model/etcd/peers/peer-port.h"
#include "model/etcd/peers/peer-stream-writer.h"
#include "model/etcd/wire/raft-wire.h"
#include "model/etcd/wire/wire-size.h"
#include "model/raft/types.h"
#include "model/simulator/timer.h"
#include "model/transport/byte-stream.h"

#include <ns3/node.h>

#include <array>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace etcdlab
{

/// What a member knows of another one.
struct Peer
{
    std::string name;
    raft::NodeId id;
    ns3::Ptr<ns3::Node> node;
};

/// Traffic to or from one peer.
struct PeerCounters
{
    std::uint64_t messages = 0;
    std::uint64_t protobufBytes = 0; //!< as etcd_network_peer_sent_bytes_total counts
    std::uint64_t streamBytes = 0;   //!< framed and chunked, as TCP gets them
    /// Messages dropped: a full buffer, or a failed POST (etcd_network_peer_sent_failures_total).
    std::uint64_t failures = 0;
};

/**
 * One member's side of all its peer connections. A member dials each peer twice, and reads the
 * peer's messages from these two streams. So a pair of members has four connections, each carrying
 * data one way. A connection attempt fails after the dial timeout. A lost stream is dialled again
 * after 100 ms. Members of another cluster are turned away.
 *
 * The writer gives a stream up if the socket's buffer stays full for 5 s, which a cut causes under load. The
 * reader does so after 5 s of silence only if it has a read deadline. Otherwise the stream survives a cut,
 * and resumes with TCP's next retransmission, unless TCP's keepalive has ended it.
 *
 * Up to 4096 messages wait in a buffer while the socket takes no more; further ones are dropped. An
 * append request uses the other stream while its own is down. If both are down, messages take the
 * PeerPipeline.
 */
class PeerStreams
{
  public:
    struct Handlers
    {
        std::function<void(const raft::Message&)> receive;
        std::function<void(raft::NodeId)> unreachable; //!< a message to it was dropped
        std::function<void()> connected;               //!< a stream came up, in either direction
        /// Whether a member has left the cluster. It is told so when it dials.
        std::function<bool(raft::NodeId)> isRemoved;
        std::function<void()> gone; //!< a peer says that this member has left the cluster
        /// A request of another kind has come to the peer port (PeerPort).
        std::function<void(const MessagePtr& body, PeerHttpResponder respond)> request;
        /// A message is dropped: its buffer is full, or its POST has failed. May be unset.
        std::function<void(const raft::Message&)> dropped = {};
    };

    struct Options
    {
        Duration dialTimeout{0};
        bool hasReadDeadline = false;
        RaftCoding coding = RaftCoding::ALL_FIELDS;
        std::uint64_t clusterId = 0;
        /// At its first start, a member posts nothing to a peer before that has dialled once. Real members
        /// do not start in the same instant, so their first votes do not race with their first dials.
        bool isRestart = false;
    };

    PeerStreams(
        Network& network, Peer self, std::vector<Peer> peers, Options options, Handlers handlers);
    ~PeerStreams();

    PeerStreams(const PeerStreams&) = delete;
    PeerStreams& operator=(const PeerStreams&) = delete;

    void Start();
    /// Close everything; no handler is called any more.
    void Stop();

    /// Dial a new peer; nothing happens if it is known.
    void AddPeer(Peer peer);

    /// Close its streams in order: what was sent to it still arrives.
    void RemovePeer(raft::NodeId id);

    /// Add and remove peers so that exactly these remain.
    void SetPeers(const std::vector<Peer>& peers);

    /// Since when a peer has been active (rafthttp/peer.go: activeSince): a stream came up or a POST
    /// succeeded, and none has failed since. Nothing if it is not active.
    std::optional<Duration> ActiveSince(raft::NodeId peer) const;

    /// The stream that would carry a message of this type to a peer. It is nullptr if none is up.
    const ByteStream* StreamTo(raft::NodeId peer, PeerStreamType type) const;

    /// Whether it knows the peer, and its last POST to it has not failed.
    bool CanPostTo(raft::NodeId peer) const;

    /// Send messages that are ready at the same moment: each stream flushes once.
    /// They are moved from.
    void Send(std::vector<raft::Message>& messages);

    /// Send the first messages of a queue for one peer in the same way, and remove them.
    void SendFirst(Ring<raft::Message>& queue, std::size_t count);

    /// Peers from whom a stream is up (rafthttp/transport.go: ActivePeers).
    std::size_t ActivePeers() const;

    /// Peers to and from whom both streams are up.
    std::size_t ConnectedPeers() const;

    const PeerCounters& SentTo(raft::NodeId peer) const;

    /// Has messages and protobufBytes only. Link heartbeats of all peers count for NO_NODE
    /// (etcd_network_peer_received_bytes_total{From="0"}).
    const PeerCounters& ReceivedFrom(raft::NodeId peer) const;

    /// How often a peer stopped being active.
    std::uint64_t Disconnects(raft::NodeId peer) const;

  private:
    struct Reader;
    struct Connection;

    void Dial(Connection& peer, PeerStreamType type);
    void Redial(Connection& peer, PeerStreamType type);
    void Dialled(Connection& peer, PeerStreamType type, ByteStreamPtr stream);
    Connection* Find(raft::NodeId id) const;
    std::unique_ptr<Connection> ConnectionTo(Peer peer);
    bool Take(Connection& peer, raft::Message& message);
    void TakeOrDrop(Connection* peer, raft::Message& message);
    void Drop(Connection& peer, const raft::Message& message);
    bool Post(Connection& peer, raft::Message& message);
    void Posted(raft::NodeId to, const RaftPost& post, const PeerHttpAnswer* response);
    void Serve(const MessagePtr& body, const PeerHttpResponder& respond);
    void Attach(raft::NodeId from, PeerStreamType type, const ByteStreamPtr& stream);
    void Receive(Connection& from, const Chunk& chunk);
    bool Deliver(Connection& from, const RaftBatch& batch);
    void Heartbeat();
    void CheckDeadlines();

    Network& m_network;
    Peer m_self;
    Options m_options;
    std::uint64_t m_linkHeartbeatBytes = LinkHeartbeatBytes(m_options.coding);
    Handlers m_handlers;
    PeerHttpClient m_posts;                           //!< Of all pipelines.
    std::vector<std::unique_ptr<Connection>> m_peers; //!< by ascending id
    /// Removed peers. Callbacks may still refer to them, and SentTo still has their counts.
    std::vector<std::unique_ptr<Connection>> m_formerPeers;
    PeerPort m_port;
    PeerCounters m_linkHeartbeats; //!< received
    Timer m_heartbeat{[this] { Heartbeat(); }};
    /// Shared with callbacks: those that come after Stop see false.
    Lifetime m_life = Lifetime::Ended();
};

} // namespace etcdlab
