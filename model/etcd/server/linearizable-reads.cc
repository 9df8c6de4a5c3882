// SPDX-License-Identifier: GPL-2.0-only
#include "model/etcd/server/linearizable-reads.h"

#include "model/etcd/store/errors.h"
#include "model/simulator/clock.h"

#include <utility>

namespace etcdlab
{

namespace
{

using namespace std::chrono_literals;

// etcdserver/v3_server.go: readIndexRetryTime (3.4.20 and later)
constexpr Duration READ_INDEX_RETRY = 500ms;

} // namespace

LinearizableReads::LinearizableReads(const MemberConfig& config,
                                     RaftNode& raft,
                                     RequestIds& ids,
                                     PendingRequests& pending,
                                     const raft::Index& applied,
                                     Serve serve)
    : m_config(config),
      m_raft(raft),
      m_ids(ids),
      m_pending(pending),
      m_applied(applied),
      m_serve(std::move(serve))
{
}

LinearizableReads::~LinearizableReads()
{
    Stop();
}

void
LinearizableReads::Stop()
{
    m_life.End();
    m_retry.Cancel();
}

void
LinearizableReads::Add(std::uint64_t id, const Request& request)
{
    m_nextReads.push_back({id, request});
    if (m_round == 0)
    {
        StartRound();
    }
}

void
LinearizableReads::OnApplied()
{
    Release();
}

void
LinearizableReads::OnTermBegun()
{
    if (m_round != 0 && m_roundIndex == 0)
    {
        ns3::Simulator::ScheduleNow(m_life.Guard([this, round = m_round] {
            if (m_round == round && m_roundIndex == 0)
            {
                AskAgain();
            }
        }));
    }
}

void
LinearizableReads::OnNewLeader()
{
    if (m_roundIndex == 0)
    {
        m_failedRounds += m_round != 0 ? 1 : 0;
        FailRound(GrpcCode::UNAVAILABLE, ERROR_LEADER_CHANGED);
    }
}

void
LinearizableReads::StartRound()
{
    m_roundReads = std::exchange(m_nextReads, {});
    m_round = m_asked = m_ids.Next();
    m_roundIndex = 0;
    m_retry.Set(Now() + READ_INDEX_RETRY);
    m_roundDeadline = Now() + m_config.RequestTimeout();
    m_raft.ReadIndex(m_round);
}

void
LinearizableReads::Retry()
{
    if (m_roundIndex != 0)
    {
        return;
    }
    if (Now() >= m_roundDeadline)
    {
        ++m_slowRounds;
        FailRound(GrpcCode::UNAVAILABLE, ERROR_TIMEOUT);
        return;
    }
    m_retry.Set(Now() + READ_INDEX_RETRY);
    AskAgain();
}

void
LinearizableReads::AskAgain()
{
    if (m_config.Version().freshReadIds)
    {
        m_asked = m_ids.Next();
    }
    m_raft.ReadIndex(m_asked);
}

void
LinearizableReads::OnReadState(const raft::ReadState& state)
{
    if (m_round != 0 && state.context >= m_round && state.context <= m_asked) // ids ascend
    {
        m_roundIndex = state.index;
        Release();
    }
}

void
LinearizableReads::Release()
{
    if (m_roundIndex == 0 || m_applied < m_roundIndex)
    {
        return;
    }
    m_retry.Cancel();
    m_round = 0;
    m_roundIndex = 0;
    for (const auto& read : std::exchange(m_roundReads, {}))
    {
        m_serve(read.id, read.request);
    }
    if (m_round == 0 && !m_nextReads.empty())
    {
        StartRound();
    }
}

void
LinearizableReads::FailRound(GrpcCode code, const char* error)
{
    m_retry.Cancel();
    m_round = 0;
    m_roundIndex = 0;
    for (const auto& read : std::exchange(m_roundReads, {}))
    {
        m_pending.Fail(read.id, code, error);
    }
    if (m_round == 0 && !m_nextReads.empty())
    {
        StartRound();
    }
}

} // namespace etcdlab
