// SPDX-License-Identifier: GPL-2.0-only
// What happens to a member from outside: signals, an operator's commands, faults of its disk.
#include "model/etcd/member/etcd-member.h"
#include "model/etcd/store/member-id.h"
#include "model/simulator/clock.h"

#include <ns3/simulator.h>

#include <memory>
#include <utility>

namespace etcdlab
{

void
EtcdMember::StopGracefully()
{
    if (!IsRunning())
    {
        StopApplication(); // etcd handles signals once it has started
        return;
    }
    if (std::exchange(m_stopping, true))
    {
        return;
    }
    // embed/etcd.go: Close ends the client servers. Then server.go: Stop transfers leadership.
    if (!m_config.drainClients)
    {
        // stopServers calls GracefulStop, which closes the listener. Then cmux's Serve returns an
        // error to embed/serve.go: serve, and serve's deferred function calls Stop. Most
        // connections have got no GOAWAY by then.
        HandOver();
        return;
    }
    // Called when the last call has ended, or after RequestTimeout.
    const auto handOver = m_life.Guard([this, done = std::make_shared<bool>(false)] {
        if (!std::exchange(*done, true))
        {
            HandOver();
        }
    });
    m_grpc.StopGracefully(handOver);
    m_transfer = ns3::Simulator::Schedule(ToTime(m_config.RequestTimeout()), handOver);
}

void
EtcdMember::InstallVersion(const std::string& version)
{
    m_installed = version;
}

void
EtcdMember::HandOver()
{
    m_transfer.Cancel();
    m_grpc.Stop();
    m_service->CloseStreams();
    const auto to = m_raft->Raft().IsLeader() ? LongestConnected() : raft::NO_NODE;
    if (to == raft::NO_NODE)
    {
        Exit();
        return;
    }
    m_raft->TransferLeadership(to);
    AwaitTransfer(to, Now() + m_config.RequestTimeout());
}

/// etcdserver/server.go: moveLeader looks every tick; it gives up after the request timeout.
void
EtcdMember::AwaitTransfer(raft::NodeId to, Duration deadline)
{
    if (m_leader == to || Now() >= deadline)
    {
        Exit();
        return;
    }
    m_transfer = ns3::Simulator::Schedule(
        ToTime(m_config.heartbeatInterval), &EtcdMember::AwaitTransfer, this, to, deadline);
}

/// etcdserver/util.go: longestConnected
raft::NodeId
EtcdMember::LongestConnected() const
{
    raft::NodeId longest = raft::NO_NODE;
    std::optional<Duration> since;
    for (const auto& member : m_server->Members().Members())
    {
        const bool candidate = member.id != m_id && !member.learner;
        const auto active = candidate ? m_peers->ActiveSince(member.id) : std::nullopt;
        if (active && (!since || *active < *since))
        {
            since = active;
            longest = member.id;
        }
    }
    return longest;
}

void
EtcdMember::Exit()
{
    m_storage->log.Sync();                          // wal/wal.go: Close
    m_storage->consistentIndex = GetAppliedIndex(); // mvcc/backend/backend.go: Close
    StopApplication();
}

bool
EtcdMember::MoveLeader(const std::string& to)
{
    if (!IsRunning() || !m_raft->Raft().IsLeader() || to == m_setup.name)
    {
        return false;
    }
    m_raft->TransferLeadership(MemberId(to));
    return true;
}

void
EtcdMember::Pause()
{
    if (IsRunning() && !IsPaused())
    {
        m_process->Pause();
        m_raft->Pause();
        m_tick.Cancel();
        m_changedTrace();
    }
}

void
EtcdMember::Resume()
{
    if (!IsPaused())
    {
        return;
    }
    const auto alive = m_life.Watch();
    m_process->Resume();
    if (!alive)
    {
        return;
    }
    m_raft->Resume();
    if (!alive)
    {
        return;
    }
    m_changedTrace();
    if (m_nextTick > Now())
    {
        ScheduleTick(m_nextTick);
        return;
    }
    // Go's ticker delivers one of the missed ticks, drops the others, and keeps its phase.
    const auto interval = TickInterval();
    const auto missed = (Now() - m_nextTick) / interval;
    const auto next = m_nextTick + (missed + 1) * interval;
    Tick();
    ScheduleTick(next);
}

bool
EtcdMember::IsPaused() const
{
    return m_process && m_process->IsPaused();
}

void
EtcdMember::SetClockRate(double rate)
{
    m_clockRate = rate;
}

Duration
EtcdMember::TickInterval() const
{
    return m_clockRate == 1
               ? m_config.heartbeatInterval
               : Duration(static_cast<std::int64_t>(
                     static_cast<double>(m_config.heartbeatInterval.count()) / m_clockRate));
}

void
EtcdMember::ScheduleTick(Duration when)
{
    m_nextTick = when;
    m_tick.Set(when);
}

void
EtcdMember::SetDiskSlowdown(DiskRole role, double factor, Duration latency)
{
    m_storage->DiskOf(role).SetSlowdown(factor, latency);
}

void
EtcdMember::SetDiskStuck(DiskRole role, bool stuck)
{
    auto& disk = m_storage->DiskOf(role);
    if (stuck == disk.IsStuck())
    {
        return;
    }
    disk.SetStuck(Now(), stuck);
    if (IsRunning() && &disk == &GetDisk(DiskRole::WAL))
    {
        stuck ? m_raft->OnDiskStuck() : m_raft->OnDiskRecovered();
    }
    if (IsRunning() && &disk == &GetDisk(DiskRole::DATA))
    {
        stuck ? m_server->OnDiskStuck() : m_server->OnDiskRecovered();
    }
}

void
EtcdMember::SetDiskFull(bool full)
{
    m_storage->DiskOf(DiskRole::WAL).SetFull(full);
}

} // namespace etcdlab
