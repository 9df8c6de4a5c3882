// SPDX-License-Identifier: GPL-2.0-only
#include "model/etcd/peers/peer-streams.h"

#include "model/etcd/peers/peer-connection.h"
#include "model/etcd/store/limits.h"
#include "model/etcd/wire/wire-size.h"
#include "model/simulator/clock.h"

#include <algorithm>
#include <utility>

namespace etcdlab
{

namespace
{

using namespace std::chrono_literals;

// rafthttp/stream.go: ConnReadTimeout / 3
constexpr Duration LINK_HEARTBEAT_INTERVAL = Duration(5s) / 3;
// rafthttp/peer.go: startPeer limits redialling to one attempt each 100 ms
constexpr Duration REDIAL_INTERVAL = 100ms;
// rafthttp/transport.go: ConnReadTimeout; the link heartbeats keep a stream within it
constexpr Duration READ_TIMEOUT = 5s;
// client/pkg/transport/transport.go: the dialer's KeepAlive
constexpr Duration KEEPALIVE_IDLE = 30s;
// Measured: GET /raft/stream/… with its headers, and the head of the long response.
constexpr std::uint32_t STREAM_REQUEST_BYTES = 322;
constexpr std::uint32_t STREAM_RESPONSE_BYTES = 147;

constexpr std::array STREAM_TYPES = {PeerStreamType::MSG_APP, PeerStreamType::MESSAGE};

/// GET /raft/stream/{msgapp,message}/ID
struct StreamRequest : Message
{
    StreamRequest(raft::NodeId id, PeerStreamType streamType, std::uint64_t cluster)
        : from(id),
          type(streamType),
          clusterId(cluster)
    {
    }

    raft::NodeId from;
    PeerStreamType type;
    std::uint64_t clusterId;
};

} // namespace

PeerStreams::PeerStreams(
    Network& network, Peer self, std::vector<Peer> peers, Options options, Handlers handlers)
    : m_network(network),
      m_self(std::move(self)),
      m_options(options),
      m_handlers(std::move(handlers)),
      m_posts(network, m_self.node, {.dialTimeout = options.dialTimeout}),
      m_port(network,
             m_self.node,
             {[this](const auto& body, const auto& respond) { Serve(body, respond); },
              [this](const ByteStreamPtr& stream, const Message& message) {
                  const auto* request = dynamic_cast<const StreamRequest*>(&message);
                  // rafthttp/http.go: checkClusterCompatibilityFromHeader
                  if (request != nullptr && request->clusterId == m_options.clusterId)
                  {
                      Attach(request->from, request->type, stream);
                      return;
                  }
                  stream->Abort();
              }})
{
    std::sort(peers.begin(), peers.end(), [](const Peer& a, const Peer& b) { return a.id < b.id; });
    for (auto& peer : peers)
    {
        m_peers.push_back(ConnectionTo(std::move(peer)));
    }
}

std::unique_ptr<PeerStreams::Connection>
PeerStreams::ConnectionTo(Peer peer)
{
    const auto posted = [this, id = peer.id](const auto& post, const auto* response) {
        Posted(id, post, response);
    };
    auto connection =
        std::make_unique<Connection>(std::move(peer), m_options.coding, m_posts, posted);
    connection->mayPost = m_options.isRestart;
    return connection;
}

PeerStreams::~PeerStreams()
{
    Stop();
}

void
PeerStreams::Start()
{
    m_life = Lifetime();
    m_port.Listen();
    for (auto& connection : m_peers)
    {
        for (const auto type : STREAM_TYPES)
        {
            Dial(*connection, type);
        }
    }
    m_heartbeat.Set(Now() + LINK_HEARTBEAT_INTERVAL);
}

void
PeerStreams::Stop()
{
    if (!m_life.Lasts())
    {
        return;
    }
    m_life.End();
    m_heartbeat.Cancel();
    m_port.Stop();
    m_posts.Stop();
    for (auto& connection : m_peers)
    {
        for (const auto type : STREAM_TYPES)
        {
            connection->WriterOf(type).Abort();
            if (auto& stream = connection->ReaderOf(type).stream)
            {
                std::exchange(stream, nullptr)->Abort();
            }
        }
    }
}

void
PeerStreams::AddPeer(Peer peer)
{
    if (Find(peer.id) != nullptr)
    {
        return;
    }
    const auto place = std::find_if(
        m_peers.begin(), m_peers.end(), [&](const auto& c) { return c->peer.id > peer.id; });
    auto& connection = **m_peers.insert(place, ConnectionTo(std::move(peer)));
    if (m_life.Lasts())
    {
        for (const auto type : STREAM_TYPES)
        {
            Dial(connection, type);
        }
    }
}

void
PeerStreams::RemovePeer(raft::NodeId id)
{
    const auto found = std::find_if(
        m_peers.begin(), m_peers.end(), [id](const auto& c) { return c->peer.id == id; });
    if (found == m_peers.end())
    {
        return;
    }
    auto& connection = **found;
    connection.removed = true;
    for (const auto type : STREAM_TYPES)
    {
        connection.WriterOf(type).Close();
        if (auto& stream = connection.ReaderOf(type).stream)
        {
            std::exchange(stream, nullptr)->Close();
        }
    }
    m_formerPeers.push_back(std::move(*found));
    m_peers.erase(found);
}

void
PeerStreams::SetPeers(const std::vector<Peer>& peers)
{
    std::vector<raft::NodeId> surplus;
    for (const auto& connection : m_peers)
    {
        const auto id = connection->peer.id;
        if (std::none_of(peers.begin(), peers.end(), [id](const Peer& p) { return p.id == id; }))
        {
            surplus.push_back(id);
        }
    }
    std::for_each(surplus.begin(), surplus.end(), [this](auto id) { RemovePeer(id); });
    std::for_each(peers.begin(), peers.end(), [this](const Peer& peer) { AddPeer(peer); });
}

PeerStreams::Connection*
PeerStreams::Find(raft::NodeId id) const
{
    const auto found =
        std::lower_bound(m_peers.begin(), m_peers.end(), id, [](const auto& c, auto wanted) {
            return c->peer.id < wanted;
        });
    return found == m_peers.end() || (*found)->peer.id != id ? nullptr : found->get();
}

std::optional<Duration>
PeerStreams::ActiveSince(raft::NodeId peer) const
{
    const auto* connection = Find(peer);
    return connection == nullptr ? std::nullopt : connection->activeSince;
}

const ByteStream*
PeerStreams::StreamTo(raft::NodeId peer, PeerStreamType type) const
{
    auto* connection = Find(peer);
    return connection == nullptr ? nullptr : connection->PickWriter(type).GetStream();
}

void
PeerStreams::Dial(Connection& connection, PeerStreamType type)
{
    const auto pending = std::make_shared<bool>(true);
    auto giveUp = ns3::Simulator::Schedule(
        ToTime(m_options.dialTimeout), [this, alive = m_life.Watch(), &connection, type, pending] {
            if (std::exchange(*pending, false) && alive)
            {
                Redial(connection, type);
            }
        });
    const auto connected = [this, alive = m_life.Watch(), &connection, type, pending, giveUp](
                               ByteStreamPtr stream) mutable {
        giveUp.Cancel();
        const bool inTime = std::exchange(*pending, false);
        if (inTime && alive && !connection.removed)
        {
            Dialled(connection, type, std::move(stream));
        }
        else if (stream)
        {
            stream->Abort();
        }
    };
    m_network.Connect(m_self.node,
                      connection.peer.node,
                      ETCD_PEER_PORT,
                      {.keepalive = KEEPALIVE_IDLE},
                      connected);
}

void
PeerStreams::Dialled(Connection& connection, PeerStreamType type, ByteStreamPtr stream)
{
    if (!stream)
    {
        Redial(connection, type);
        return;
    }
    stream->OnReceive([this, &connection, type](const Chunk& chunk) {
        connection.ReaderOf(type).lastByte = Now();
        Receive(connection, chunk);
    });
    stream->OnEnd([this, &connection, type](StreamEnd) { Redial(connection, type); });
    stream->Send({STREAM_REQUEST_BYTES,
                  std::make_shared<StreamRequest>(m_self.id, type, m_options.clusterId)});
    connection.ReaderOf(type) = {std::move(stream), Now()};
    connection.Activate();
    m_handlers.connected();
}

void
PeerStreams::Redial(Connection& connection, PeerStreamType type)
{
    connection.ReaderOf(type).stream = nullptr;
    connection.Deactivate();
    RunAfter(REDIAL_INTERVAL, m_life.Guard([this, &connection, type] {
        if (!connection.removed)
        {
            Dial(connection, type);
        }
    }));
}

void
PeerStreams::Attach(raft::NodeId from, PeerStreamType type, const ByteStreamPtr& stream)
{
    auto* connection = Find(from);
    if (connection == nullptr)
    {
        if (m_handlers.isRemoved(from))
        {
            stream->Send({STREAM_RESPONSE_BYTES, std::make_shared<StreamGone>()});
            stream->Close();
            return;
        }
        stream->Abort(); // 404: this member may not know of it yet
        return;
    }
    connection->WriterOf(type).Attach(stream);
    connection->mayPost = true;
    connection->Activate();
    stream->Send({STREAM_RESPONSE_BYTES, nullptr});
    m_handlers.connected();
}

/// rafthttp/peer.go: send. @return false if the message is dropped
bool
PeerStreams::Take(Connection& connection, raft::Message& message)
{
    if (auto& writer = connection.PickWriter(StreamOf(message)); writer.IsUp())
    {
        const auto bytes = writer.Take(message);
        connection.sent.messages += bytes ? 1 : 0;
        connection.sent.protobufBytes += bytes.value_or(0);
        return bytes.has_value();
    }
    return Post(connection, message);
}

void
PeerStreams::Drop(Connection& connection, const raft::Message& message)
{
    ++connection.sent.failures;
    m_handlers.unreachable(message.to);
    if (m_handlers.dropped)
    {
        m_handlers.dropped(message);
    }
}

/// @param connection nullptr if the peer is unknown
void
PeerStreams::TakeOrDrop(Connection* connection, raft::Message& message)
{
    if (connection != nullptr && !Take(*connection, message))
    {
        Drop(*connection, message);
    }
}

void
PeerStreams::Send(std::vector<raft::Message>& messages)
{
    for (auto& message : messages)
    {
        TakeOrDrop(Find(message.to), message);
    }
    for (auto& connection : m_peers)
    {
        connection->Flush();
    }
}

void
PeerStreams::SendFirst(Ring<raft::Message>& queue, std::size_t count)
{
    auto* connection = Find(queue.front().to);
    for (; count > 0; --count)
    {
        TakeOrDrop(connection, queue.front());
        queue.pop_front();
    }
    if (connection != nullptr)
    {
        connection->Flush();
    }
}

void
PeerStreams::Heartbeat()
{
    for (auto& connection : m_peers)
    {
        for (auto& writer : connection->writers)
        {
            if (writer.IsUp())
            {
                connection->sent.protobufBytes += m_linkHeartbeatBytes;
                connection->sent.streamBytes += writer.Heartbeat();
            }
        }
    }
    m_heartbeat.Set(Now() + LINK_HEARTBEAT_INTERVAL);
    CheckDeadlines();
}

/// Each link heartbeat calls it. It calls itself again if a deadline comes before the next one.
void
PeerStreams::CheckDeadlines()
{
    auto next = Duration::max();
    const auto hasPassed = [&next](Duration deadline) {
        next = deadline > Now() ? std::min(next, deadline) : next;
        return deadline <= Now();
    };
    for (auto& connection : m_peers)
    {
        for (const auto type : STREAM_TYPES)
        {
            const auto& reader = connection->ReaderOf(type);
            if (m_options.hasReadDeadline && reader.stream &&
                hasPassed(reader.lastByte + READ_TIMEOUT))
            {
                reader.stream->Abort();
                Redial(*connection, type);
            }
            auto& writer = connection->WriterOf(type);
            if (const auto deadline = writer.WriteDeadline(); deadline && hasPassed(*deadline))
            {
                writer.Abort();
                connection->Deactivate();
                m_handlers.unreachable(connection->peer.id); // what waited is lost
            }
        }
    }
    if (next < Now() + m_heartbeat.TimeLeft())
    {
        RunAt(next, m_life.Guard([this] { CheckDeadlines(); }));
    }
}

void
PeerStreams::Receive(Connection& from, const Chunk& chunk)
{
    for (const auto& mark : chunk.marks)
    {
        const auto* batch = As<RaftBatch>(mark.message);
        if (batch == nullptr)
        {
            if (As<LinkHeartbeat>(mark.message) != nullptr)
            {
                ++m_linkHeartbeats.messages;
                m_linkHeartbeats.protobufBytes += m_linkHeartbeatBytes;
            }
            else if (As<StreamGone>(mark.message) != nullptr)
            {
                m_handlers.gone();
                return;
            }
            continue;
        }
        if (!Deliver(from, *batch))
        {
            return;
        }
    }
}

/// @return false if a message has stopped the member
bool
PeerStreams::Deliver(Connection& from, const RaftBatch& batch)
{
    const auto alive = m_life.Watch();
    from.received.messages += batch.messages.size();
    from.received.protobufBytes += batch.protobufBytes;
    for (const auto& message : batch.messages)
    {
        m_handlers.receive(message);
        if (!alive)
        {
            return false;
        }
    }
    return true;
}

std::size_t
PeerStreams::ActivePeers() const
{
    return static_cast<std::size_t>(
        std::count_if(m_peers.begin(), m_peers.end(), [](const auto& c) {
            return std::any_of(c->readers.begin(), c->readers.end(), [](const auto& r) {
                return r.stream != nullptr;
            });
        }));
}

std::size_t
PeerStreams::ConnectedPeers() const
{
    return static_cast<std::size_t>(
        std::count_if(m_peers.begin(), m_peers.end(), [](const auto& c) { return c->Up(); }));
}

const PeerCounters&
PeerStreams::SentTo(raft::NodeId peer) const
{
    for (const auto* known : {&m_peers, &m_formerPeers})
    {
        for (const auto& connection : *known)
        {
            if (connection->peer.id == peer)
            {
                return connection->sent;
            }
        }
    }
    static const PeerCounters none;
    return none;
}

const PeerCounters&
PeerStreams::ReceivedFrom(raft::NodeId peer) const
{
    static const PeerCounters none;
    const auto* connection = Find(peer);
    return peer == raft::NO_NODE   ? m_linkHeartbeats
           : connection != nullptr ? connection->received
                                   : none;
}

std::uint64_t
PeerStreams::Disconnects(raft::NodeId peer) const
{
    const auto* connection = Find(peer);
    return connection != nullptr ? connection->disconnects : 0;
}

} // namespace etcdlab
