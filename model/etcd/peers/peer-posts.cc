// SPDX-License-Identifier: GPL-2.0-only
// The part of PeerStreams that sends and serves POSTs while a peer has no stream.
#include "model/etcd/peers/peer-connection.h"

namespace etcdlab
{

namespace
{

/// The member that posts is unknown, or belongs to another cluster.
struct PostRefused : Message
{
};

} // namespace

bool
PeerStreams::CanPostTo(raft::NodeId peer) const
{
    const auto* connection = Find(peer);
    return connection != nullptr && connection->mayPost && !connection->pipeline.IsFailing();
}

/// @return false if the message is dropped
bool
PeerStreams::Post(Connection& connection, raft::Message& message)
{
    if (!connection.mayPost || connection.pipeline.IsFull())
    {
        return false;
    }
    auto post = std::make_shared<RaftPost>();
    post->clusterId = m_options.clusterId;
    post->batch.protobufBytes = RaftMessageBytes(message, m_options.coding);
    post->batch.messages.push_back(std::move(message));
    connection.pipeline.Post(std::move(post));
    return true;
}

/// rafthttp/pipeline.go: handle
void
PeerStreams::Posted(raft::NodeId to, const RaftPost& post, const PeerHttpAnswer* response)
{
    auto* connection = Find(to);
    if (connection == nullptr)
    {
        return;
    }
    if (response != nullptr && response->body == nullptr)
    {
        connection->Activate();
        ++connection->sent.messages;
        connection->sent.protobufBytes += post.batch.protobufBytes;
        return;
    }
    connection->Deactivate();
    Drop(*connection, post.batch.messages.front());
    if (response != nullptr && As<StreamGone>(response->body) != nullptr)
    {
        m_handlers.gone();
    }
}

/// rafthttp/http.go: pipelineHandler
void
PeerStreams::Serve(const MessagePtr& body, const PeerHttpResponder& respond)
{
    const auto* post = As<RaftPost>(body);
    if (post == nullptr)
    {
        m_handlers.request(body, respond);
        return;
    }
    const auto from = post->batch.messages.front().from;
    const bool isOwnCluster = post->clusterId == m_options.clusterId;
    if (isOwnCluster && m_handlers.isRemoved(from))
    {
        respond(POST_ANSWER_BYTES, std::make_shared<StreamGone>());
    }
    else if (auto* connection = Find(from); isOwnCluster && connection != nullptr)
    {
        respond(POST_ANSWER_BYTES, nullptr);
        Deliver(*connection, post->batch);
    }
    else
    {
        respond(POST_ANSWER_BYTES, std::make_shared<PostRefused>());
    }
}

} // namespace etcdlab
