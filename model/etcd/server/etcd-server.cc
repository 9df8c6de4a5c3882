// SPDX-License-Identifier: GPL-2.0-only
#include "model/etcd/server/etcd-server.h"

#include "model/etcd/store/errors.h"
#include "model/etcd/store/limits.h"
#include "model/raft/quorum-rule.h"
#include "model/simulator/clock.h"

#include <algorithm>
#include <utility>

namespace etcdlab
{

namespace
{

using namespace std::chrono_literals;

// etcdserver/v3_server.go: maxGapBetweenApplyAndCommitIndex
constexpr raft::Index MAX_APPLY_GAP = 5000;

// etcdserver/api/v3rpc/rpctypes/error.go
constexpr const char* ERROR_TOO_LARGE = "etcdserver: request is too large";
constexpr const char* ERROR_TOO_MANY_OPERATIONS = "etcdserver: too many operations in txn request";
constexpr const char* ERROR_LEADER_FAILED =
    "etcdserver: request timed out, possibly due to previous leader failure";
constexpr const char* ERROR_CONNECTION_LOST =
    "etcdserver: request timed out, possibly due to connection lost";

/// v3rpc/key.go: checkTxnRequest
bool
HasTooManyOperations(const Request& request)
{
    const auto* txn = std::get_if<TxnRequest>(&request);
    return txn != nullptr &&
           (txn->compare.size() > MAX_TXN_OPERATIONS || txn->success.size() > MAX_TXN_OPERATIONS ||
            txn->failure.size() > MAX_TXN_OPERATIONS);
}

} // namespace

EtcdServer::EtcdServer(
    const MemberConfig& config, raft::NodeId id, ProcessCpu& cpu, Disk& disk, RaftNode& raft)
    : m_config(config),
      m_cpu(cpu),
      m_costs(config.cpu),
      m_raft(raft),
      m_backend(config.backend,
                config.Version().indexWithEachEntry,
                disk,
                m_appliedIndex,
                [this](Duration took) { OnUnlocked(took); }),
      m_compaction(m_backend,
                   [this](auto request, const auto& result) { m_pending.Finish(request, result); }),
      m_lessor(config.electionTimeout),
      // Ids must differ from those before a restart: their proposals may still be committed.
      m_ids(id, static_cast<std::uint64_t>(Now() / 1ms)),
      m_id(id),
      m_pending(config, [this](Duration start) { return OnTimedOut(start); }),
      m_reads(
          config, raft, m_ids, m_pending, m_appliedIndex, [this](auto request, const auto& read) {
              Read(read, [this, request](const ServerResult& result) {
                  m_pending.Finish(request, result);
              });
          })
{
    if (m_costs.IsDetailed())
    {
        m_backend.SetWork([this](std::uint64_t bytes) {
            return m_cpu.RunSerial(Now(), 0ns, m_costs.BackendCommit(bytes), "commit", m_applyTime)
                .end;
        });
    }
}

EtcdServer::~EtcdServer()
{
    Stop();
}

void
EtcdServer::Stop()
{
    m_life.End();
    m_reads.Stop();
    m_compaction.Stop();
    m_backend.Stop();
    m_pending.Stop();
}

void
EtcdServer::Start(Duration phase)
{
    m_backend.Start(phase);
}

void
EtcdServer::OnDiskStuck()
{
    m_backend.OnDiskStuck();
}

void
EtcdServer::OnDiskRecovered()
{
    m_backend.OnDiskRecovered();
}

Membership
EtcdServer::MembersAfter(Membership members,
                         const raft::SnapshotPtr& snapshot,
                         const std::vector<raft::Entry>& log,
                         raft::Index applied)
{
    if (snapshot)
    {
        members = static_cast<const MemberState&>(*snapshot->payload).members;
    }
    for (const auto& entry : log)
    {
        if (entry.type == raft::EntryType::CONF_CHANGE && entry.index <= applied)
        {
            ApplyIfValid(members, raft::ConfChangeOf(entry));
        }
    }
    return members;
}

void
EtcdServer::Restore(Membership members,
                    const raft::SnapshotPtr& snapshot,
                    const std::vector<raft::Entry>& log,
                    raft::Index applied)
{
    m_members = MembersAfter(std::move(members), snapshot, log, applied);
    if (snapshot)
    {
        const auto& state = static_cast<const MemberState&>(*snapshot->payload);
        m_store = state.store;
        m_lessor = state.lessor;
        m_lessor.Demote();
        m_alarms = state.alarms;
        m_appliedTerm = snapshot->term;
    }
    for (const auto& entry : log)
    {
        if (entry.index > applied)
        {
            break;
        }
        m_appliedTerm = entry.term;
        if (entry.payload && entry.type == raft::EntryType::NORMAL)
        {
            Execute(static_cast<const Proposal&>(*entry.payload).request);
        }
    }
    m_compaction.Forget();
    m_appliedIndex = applied;
    m_counters = {}; // the process has only begun
}

raft::SnapshotPtr
EtcdServer::MakeSnapshot() const
{
    auto state = std::make_shared<MemberState>();
    state->store = m_store;
    state->lessor = m_lessor;
    state->members = m_members;
    state->alarms = m_alarms;
    return std::make_shared<raft::Snapshot>(raft::Snapshot{
        m_appliedIndex, m_appliedTerm, m_members.Conf(), m_store.FileBytes(), std::move(state)});
}

raft::SnapshotPtr
EtcdServer::MakeMark() const
{
    return std::make_shared<raft::Snapshot>(
        raft::Snapshot{m_appliedIndex, m_appliedTerm, m_members.Conf(), 0, nullptr});
}

void
EtcdServer::Install(raft::SnapshotPtr snapshot)
{
    m_toInstall = std::move(snapshot);
    ApplyNext();
}

void
EtcdServer::OnMembersChanged(std::function<void(const raft::ConfChange*)> handler)
{
    m_onMembersChanged = std::move(handler);
}

void
EtcdServer::OnApplied(std::function<void(const raft::Entry&)> handler)
{
    m_onApplied = std::move(handler);
}

void
EtcdServer::OnStateChanged(std::function<void()> handler)
{
    m_onStateChanged = std::move(handler);
}

void
EtcdServer::OnCommitted(std::function<void(Duration)> handler)
{
    m_onCommitted = std::move(handler);
}

void
EtcdServer::SetActiveSince(ActiveSince activeSince)
{
    m_activeSince = std::move(activeSince);
}

std::uint64_t
EtcdServer::Handle(const Request& request, Done done, Waits waits)
{
    const auto* grant = std::get_if<LeaseGrantRequest>(&request);
    if (grant != nullptr && grant->id == 0)
    {
        // v3_server.go: LeaseGrant; ids are positive
        const auto id = static_cast<LeaseId>(m_ids.Next() & ~(1ULL << 63));
        return Propose(LeaseGrantRequest{grant->ttl, id}, std::move(done), std::move(waits));
    }
    if (HasTooManyOperations(request))
    {
        done({GrpcCode::INVALID_ARGUMENT, ERROR_TOO_MANY_OPERATIONS, {}});
    }
    else if (IsSerializable(request))
    {
        Read(request, std::move(done));
    }
    else if (IsReadOnly(request))
    {
        const auto id = m_ids.Next();
        m_pending.AddWithoutLimit(id, std::move(done)); // its round has one
        m_reads.Add(id, request);
        return id;
    }
    else if (!HasRoomFor(request))
    {
        // v3rpc/quota.go: refuse the request before it is proposed, and raise the alarm.
        RaiseAlarm();
        done({GrpcCode::RESOURCE_EXHAUSTED, ERROR_NO_SPACE, {}});
    }
    else
    {
        return Propose(request, std::move(done), std::move(waits));
    }
    return 0;
}

// --- Writes (v3_server.go: processInternalRaftRequestOnce) ---

std::uint64_t
EtcdServer::Propose(const Request& request, Done done, Waits waits)
{
    if (m_raft.Raft().GetCommitIndex() > m_appliedIndex + MAX_APPLY_GAP)
    {
        done({GrpcCode::UNKNOWN, ERROR_TOO_MANY_REQUESTS, {}});
        return 0;
    }
    const auto id = m_ids.Next();
    const auto bytes = ProposalBytes(request, id);
    if (bytes > MAX_REQUEST_BYTES)
    {
        done({GrpcCode::INVALID_ARGUMENT, ERROR_TOO_LARGE, {}});
        return 0;
    }
    m_pending.Add(id, std::move(done));
    Offer({id,
           static_cast<std::uint32_t>(bytes),
           std::make_shared<Proposal>(id, request),
           nullptr,
           std::move(waits)});
    return id;
}

void
EtcdServer::ChangeMembers(raft::ConfChangeType type, MemberInfo member, bool promote, Done done)
{
    const auto id = m_ids.Next();
    auto context = std::make_shared<MemberContext>();
    context->request = id;
    context->member = std::move(member);
    context->promote = promote;
    const auto node = context->member.id;
    auto change = std::make_shared<raft::ConfChange>(type, node, std::move(context));
    const auto bytes = static_cast<std::uint32_t>(ConfChangeBytes(*change));
    m_pending.Add(id, std::move(done));
    Offer({id, bytes, nullptr, std::move(change)});
}

void
EtcdServer::Offer(Blocked proposal)
{
    switch (proposal.change ? m_raft.ProposeConfChange(proposal.bytes, proposal.change)
                            : m_raft.Propose(proposal.bytes, proposal.payload))
    {
    case raft::ProposeResult::ACCEPTED:
    case raft::ProposeResult::FORWARDED:
        return;
    case raft::ProposeResult::NO_LEADER:
        m_blocked.push_back(std::move(proposal));
        return;
    case raft::ProposeResult::DROPPED:
        ++m_counters.proposalsFailed;
        m_pending.Fail(proposal.id, GrpcCode::UNKNOWN, ERROR_DROPPED);
        return;
    }
}

/// A proposal has timed out. @return its error (server.go: parseProposeCtxErr)
const char*
EtcdServer::OnTimedOut(Duration start)
{
    ++m_counters.proposalsFailed;
    while (!m_blocked.empty() && !m_pending.Contains(m_blocked.front().id))
    {
        m_blocked.pop_front();
    }
    if (m_leaderElected && start < *m_leaderElected &&
        start > *m_leaderElected - 2 * m_config.electionTimeout)
    {
        return ERROR_LEADER_FAILED;
    }
    return m_leader == raft::NO_NODE || HasKeptConnection(start) ? ERROR_TIMEOUT
                                                                 : ERROR_CONNECTION_LOST;
}

/// Whether a follower has been connected to its leader all the time, or a leader to a majority.
bool
EtcdServer::HasKeptConnection(Duration since) const
{
    const auto kept = [&](raft::NodeId id) {
        return id == m_id || m_activeSince(id).value_or(since) < since;
    };
    if (!IsLeader())
    {
        return kept(m_leader);
    }
    const auto& members = m_members.Members();
    const auto connected = std::count_if(
        members.begin(), members.end(), [&kept](const auto& member) { return kept(member.id); });
    return m_config.quorum.CanCommit(connected, members.size());
}

void
EtcdServer::OnReadState(const raft::ReadState& state)
{
    m_reads.OnReadState(state);
}

void
EtcdServer::OnSoftState(const raft::SoftState& state)
{
    // etcdserver/raft.go: newLeader. Losing the leader does not count.
    const bool newLeader = state.leader != raft::NO_NODE && state.leader != m_leader;
    m_leader = state.leader;
    if (!IsLeader() && m_lessor.IsPrimary())
    {
        m_lessor.Demote();
    }
    if (m_onStateChanged)
    {
        m_onStateChanged();
    }
    if (!newLeader)
    {
        return;
    }
    m_leaderElected = Now();
    m_reads.OnNewLeader();
    if (m_blocked.empty())
    {
        return;
    }
    // Later: RaftNode is still handling the Ready that named the leader.
    ns3::Simulator::ScheduleNow(m_life.Guard([this] {
        for (auto& proposal : std::exchange(m_blocked, {}))
        {
            if (proposal.waits && !proposal.waits() && m_pending.Contains(proposal.id))
            {
                ++m_counters.proposalsFailed;
                m_pending.Fail(proposal.id, GrpcCode::CANCELLED, "context canceled");
            }
            else if (m_pending.Contains(proposal.id)) // else it has timed out
            {
                Offer(std::move(proposal));
            }
        }
    }));
}

} // namespace etcdlab
