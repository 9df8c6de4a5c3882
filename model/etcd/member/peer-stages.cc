// SPDX-License-Identifier: GPL-2.0-only
#include "model/etcd/member/peer-stages.h"

#include <algorithm>
#include <utility>

namespace etcdlab
{

namespace
{

// rafthttp/peer.go: recvBufSize
constexpr std::size_t RECEIVE_BUFFER_MESSAGES = 4096;

} // namespace

PeerStages::PeerStages(const MemberConfig& config, ProcessCpu& cpu, Handlers handlers)
    : m_config(config),
      m_costs(config.cpu),
      m_cpu(cpu),
      m_handlers(std::move(handlers))
{
}

PeerStages::Stages&
PeerStages::Of(raft::NodeId peer)
{
    return m_stages.try_emplace(peer, m_cpu).first->second;
}

Duration
PeerStages::WorkOf(const raft::Message& message) const
{
    std::uint64_t bytes = 0;
    for (const auto& entry : message.entries)
    {
        bytes += entry.bytes;
    }
    return m_costs.PeerMessage(bytes, m_config.peerTls.value_or(false));
}

bool
PeerStages::Receive(const raft::Message& message)
{
    if (m_config.cpu.IsIdeal())
    {
        StepAfter(m_cpu.Run(Now(), Duration{0}, "message"), message);
        return true;
    }
    auto& reader = Of(message.from).reader;
    if (reader.Waiting() >= RECEIVE_BUFFER_MESSAGES)
    {
        return false;
    }
    // A plain capture would be const, so that each move of the function would copy the entries.
    reader.Add(m_wakeup, WorkOf(message), [this, copy = message] { StepAfter(Now(), copy); });
    return true;
}

void
PeerStages::StepAfter(Duration read, const raft::Message& message)
{
    const auto start = read + m_config.cpu.messageWakeup;
    if (start <= Now())
    {
        m_handlers.step(message); // spares a copy
        return;
    }
    RunAt(start, m_life.Guard([this, copy = message] { m_handlers.step(copy); }));
}

void
PeerStages::Send(std::vector<raft::Message>& messages)
{
    // Each peer gets one batch. The last peer, which is a follower's only one, gets the vector itself.
    while (!messages.empty())
    {
        const auto peer = messages.front().to;
        const auto isForPeer = [peer](const raft::Message& message) { return message.to == peer; };
        std::vector<raft::Message> batch;
        if (std::ranges::all_of(messages, isForPeer))
        {
            batch.swap(messages);
        }
        else
        {
            std::copy_if(std::move_iterator(messages.begin()),
                         std::move_iterator(messages.end()),
                         std::back_inserter(batch),
                         isForPeer);
            std::erase_if(messages, isForPeer);
        }
        Duration work{0};
        for (const auto& message : batch)
        {
            work += WorkOf(message);
        }
        Of(peer).writer.Add(m_wakeup, work, [this, batch = std::move(batch)]() mutable {
            m_handlers.write(batch);
        });
    }
}

void
PeerStages::AfterSending(raft::NodeId peer, std::function<void()> then)
{
    auto& writer = Of(peer).writer;
    writer.Waiting() == 0 ? then() : writer.Add({}, {}, std::move(then));
}

void
PeerStages::Stop()
{
    m_life.End();
    m_stages.clear();
}

} // namespace etcdlab
