// SPDX-License-Identifier: GPL-2.0-only
#include "model/etcd/member/peer-stages.h"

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
    for (const auto& stages : m_stages)
    {
        if (stages->peer == peer)
        {
            return *stages;
        }
    }
    return *m_stages.emplace_back(std::make_unique<Stages>(peer, m_cpu));
}

Duration
PeerStages::WorkOf(const raft::Message& message) const
{
    if (message.entries.empty())
    {
        return m_workWithoutEntries;
    }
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
    auto& stages = Of(message.from);
    if (stages.unread.size() >= RECEIVE_BUFFER_MESSAGES)
    {
        return false;
    }
    stages.unread.push_back(message);
    stages.reader.Add(m_wakeup, WorkOf(message), [this, &stages] { Read(stages); });
    return true;
}

void
PeerStages::Read(Stages& stages)
{
    const auto message = std::move(stages.unread.front()); // Its step may stop the member.
    stages.unread.pop_front();
    StepAfter(Now(), message);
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
    for (auto& message : messages)
    {
        auto& stages = Of(message.to);
        if (stages.nextBatch++ == 0)
        {
            m_recipients.push_back(&stages);
        }
        stages.nextWork += WorkOf(message);
        stages.unwritten.push_back(std::move(message));
    }
    for (auto* stages : m_recipients)
    {
        stages->batches.push_back(std::exchange(stages->nextBatch, 0));
        stages->writer.Add(
            m_wakeup, std::exchange(stages->nextWork, {}), [this, stages] { Write(*stages); });
    }
    m_recipients.clear();
}

void
PeerStages::Write(Stages& stages) const
{
    const auto count = stages.batches.front();
    stages.batches.pop_front();
    m_handlers.write(stages.unwritten, count);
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
