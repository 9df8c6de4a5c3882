// SPDX-License-Identifier: GPL-2.0-only
#include "model/etcd/peers/peer-pipeline.h"

#include "model/base/precondition.h"

#include <utility>

namespace etcdlab
{

namespace
{

// rafthttp/pipeline.go: connPerPipeline, pipelineBufSize
constexpr std::size_t MAX_POSTS_IN_FLIGHT = 4;
constexpr std::size_t MAX_WAITING_POSTS = 64;

} // namespace

PeerPipeline::PeerPipeline(PeerHttpClient& client, const ns3::Ptr<ns3::Node>& peer, Done done)
    : m_client(client),
      m_peer(peer),
      m_done(std::move(done))
{
}

bool
PeerPipeline::IsFull() const
{
    return m_waiting.size() == MAX_WAITING_POSTS;
}

void
PeerPipeline::Post(std::shared_ptr<const RaftPost> post)
{
    Precondition(!IsFull(), "a full pipeline takes no message");
    m_waiting.push_back(std::move(post));
    SendWaiting();
}

void
PeerPipeline::SendWaiting()
{
    while (!m_waiting.empty() && m_inFlight < MAX_POSTS_IN_FLIGHT)
    {
        const auto post = std::move(m_waiting.front());
        m_waiting.pop_front();
        ++m_inFlight;
        m_client.Ask(m_peer,
                     POST_REQUEST_HEAD_BYTES + post->batch.protobufBytes,
                     post,
                     [this, post](const PeerHttpAnswer* response) {
                         --m_inFlight;
                         m_isFailing = response == nullptr;
                         SendWaiting();
                         m_done(*post, response);
                     });
    }
}

} // namespace etcdlab
