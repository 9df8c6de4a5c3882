// SPDX-License-Identifier: GPL-2.0-only
// The goroutines that read and write each peer's Raft messages (rafthttp/stream.go).
#pragma once

#include "model/base/lifetime.h"
#include "model/etcd/cpu/cpu-costs.h"
#include "model/etcd/member-config.h"
#include "model/etcd/server/cpu-stage.h"
#include "model/raft/raft.h"

#include <memory>
#include <vector>

namespace etcdlab
{

/// Stands between PeerStreams and RaftNode.
class PeerStages
{
  public:
    struct Handlers
    {
        std::function<void(const raft::Message&)> step;
        /// Write and flush the first messages of a queue, which are for one peer, and remove them.
        std::function<void(Ring<raft::Message>&, std::size_t count)> write;
    };

    PeerStages(const MemberConfig& config, ProcessCpu& cpu, Handlers handlers);

    /// @return false if it is dropped, because too many wait
    bool Receive(const raft::Message& message);

    /// Not for an ideal CPU, which sends at once. @param messages may be moved from
    void Send(std::vector<raft::Message>& messages);

    /// Call a function once the messages that wait for this peer are written.
    void AfterSending(raft::NodeId peer, std::function<void()> then);

    /// The process ends, and all waiting messages are lost.
    void Stop();

  private:
    struct Stages
    {
        Stages(raft::NodeId id, ProcessCpu& cpu)
            : peer(id),
              reader(cpu, "message"),
              writer(cpu, "send")
        {
        }

        raft::NodeId peer;
        CpuStage reader;
        Ring<raft::Message> unread; //!< One for each item of the reader.
        CpuStage writer;
        Ring<raft::Message> unwritten;
        Ring<std::size_t> batches; //!< How many of them each item of the writer takes.
        std::size_t nextBatch = 0; //!< Only during Send: its messages and their work so far.
        Duration nextWork{0};
    };

    Stages& Of(raft::NodeId peer);
    Duration WorkOf(const raft::Message& message) const;
    void Read(Stages& stages);
    void Write(Stages& stages) const;
    void StepAfter(Duration read, const raft::Message& message);

    const MemberConfig& m_config;
    CpuCosts m_costs;
    Duration m_wakeup = m_costs.PeerWakeup();
    Duration m_workWithoutEntries = m_costs.PeerMessage(0, false);
    ProcessCpu& m_cpu;
    Handlers m_handlers;
    std::vector<std::unique_ptr<Stages>> m_stages;
    std::vector<Stages*> m_recipients; //!< Only during Send, in the order of their first messages.
    Lifetime m_life;
};

} // namespace etcdlab
