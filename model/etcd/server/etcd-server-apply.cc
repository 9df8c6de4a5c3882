// SPDX-License-Identifier: GPL-2.0-only
// The applying half of EtcdServer: committed entries are carried out one at a time, in order (etcd
// 3.4.23 etcdserver/server.go: applyEntries; apply.go).
#include "model/etcd/server/etcd-server.h"
#include "model/etcd/store/errors.h"
#include "model/simulator/clock.h"

#include <algorithm>
#include <utility>

namespace etcdlab
{

namespace
{

using namespace std::chrono_literals;

// etcdserver/api/v3rpc/rpctypes/error.go
constexpr const char* ERROR_FUTURE_REVISION =
    "etcdserver: mvcc: required revision is a future revision";

} // namespace

void
EtcdServer::Apply(std::vector<raft::Entry> entries)
{
    for (auto& entry : entries)
    {
        m_toApply.push_back(std::move(entry));
    }
    ApplyNext();
}

void
EtcdServer::ApplyNext()
{
    while (!m_applying && !m_applyPaused && !m_backend.IsLocked() &&
           (!m_toApply.empty() || m_toInstall))
    {
        const auto now = Now();
        if (m_toInstall && (m_toApply.empty() || m_toApply.front().index > m_toInstall->index))
        {
            BeginInstall();
            continue;
        }
        if (m_scheduled == 0)
        {
            TakeCore();
        }
        m_applying = true;
        if (m_nextApply > now)
        {
            RunAfter(m_nextApply - now, m_life.Guard([this] {
                m_applying = false;
                ApplyNext();
            }));
            return;
        }
        const auto entry = std::move(m_toApply.front());
        m_toApply.pop_front();
        --m_scheduled;
        m_nextApply = m_scheduled == 0
                          ? now
                          : now + ScaledWork(m_costs.Apply(m_toApply.front().bytes), m_applyPace);
        ApplyEntry(entry);
        m_applying = false;
    }
}

/// One goroutine applies all there is without giving up its core (server.go: applyAll).
void
EtcdServer::TakeCore()
{
    m_scheduled = m_toApply.size();
    m_nextApply = Now();
    Duration work{0};
    for (std::size_t i = 0; i < m_toApply.size(); ++i)
    {
        work += m_costs.Apply(m_toApply[i].bytes);
    }
    if (work > 0ns)
    {
        const auto batch = m_cpu.RunSerial(Now(), 0ns, work, "apply", m_applyTime);
        m_applyPace = ToSeconds(batch.end - batch.begin) / ToSeconds(work);
        m_nextApply = batch.begin + ScaledWork(m_costs.Apply(m_toApply.front().bytes), m_applyPace);
    }
}

/// The member reads the whole new database, to rebuild the index of its keys.
void
EtcdServer::BeginInstall()
{
    const auto snapshot = std::exchange(m_toInstall, nullptr);
    const auto work =
        m_costs.Load(static_cast<const MemberState&>(*snapshot->payload).store.BytesInUse());
    if (work == 0ns)
    {
        InstallNow(*snapshot);
        return;
    }
    m_applying = true;
    RunAt(m_cpu.RunSerial(Now(), 0ns, work, "apply", m_applyTime).end,
          m_life.Guard([this, snapshot] {
              InstallNow(*snapshot);
              m_applying = false;
              ApplyNext();
          }));
}

void
EtcdServer::Hold()
{
    m_applyPaused = true;
    if (!m_backend.IsLocked())
    {
        m_backend.Commit();
    }
}

void
EtcdServer::Resume()
{
    m_applyPaused = false;
    ApplyNext();
}

void
EtcdServer::Defragment(std::optional<Duration> takes)
{
    // 3.8 GB took 17 to 21 s (etcd issue 15477). A slower disk takes longer.
    constexpr double BYTES_PER_SECOND = 200e6;
    constexpr double BITS = 8;
    const auto disk = static_cast<double>(m_config.disk.bandwidth.bitsPerSecond) / BITS;
    const auto rate = disk > 0 ? std::min(disk, BYTES_PER_SECOND) : BYTES_PER_SECOND;
    const auto own = static_cast<double>(m_store.BytesInUse()) / rate;
    m_store.Defragment();
    m_backend.Defragment(takes.value_or(Duration(static_cast<std::int64_t>(own * 1e9))));
}

void
EtcdServer::ApplyEntry(const raft::Entry& entry)
{
    m_appliedIndex = entry.index;
    m_appliedTerm = entry.term;
    if (m_onApplied)
    {
        m_onApplied(entry);
    }
    if (entry.type == raft::EntryType::CONF_CHANGE)
    {
        ApplyConfChange(raft::ConfChangeOf(entry));
    }
    else if (entry.payload)
    {
        const auto& proposal = static_cast<const Proposal&>(*entry.payload);
        const auto revision = m_store.CurrentRevision();
        const auto result = Execute(proposal.request);
        const auto* txn = std::get_if<TxnResponse>(&result.response);
        if (result.code != GrpcCode::OK ||
            (txn != nullptr && m_store.CurrentRevision() == revision))
        {
            m_backend.Applied(0, 0); // a refused or conflicting write is only in the WAL
        }
        else
        {
            m_backend.Applied(txn == nullptr ? 1 : txn->responses.size(), entry.bytes);
        }
        if (std::holds_alternative<LeaseRevokeRequest>(proposal.request) &&
            m_config.Version().revokeCommits && !m_backend.IsLocked())
        {
            m_backend.Commit();
        }
        const auto* compaction = std::get_if<CompactionRequest>(&proposal.request);
        if (compaction != nullptr && result.code == GrpcCode::OK)
        {
            m_compaction.Begin(proposal.id, compaction->physical, result);
        }
        else
        {
            m_pending.Finish(proposal.id, result);
        }
        if (result.code == GrpcCode::RESOURCE_EXHAUSTED && m_alarms.empty())
        {
            RaiseAlarm(); // server.go: applyEntryNormal
        }
    }
    else if (entry.bytes == 0) // else a member has published itself
    {
        OnTermBegun();
    }
    m_reads.OnApplied();
    if (m_onStateChanged)
    {
        m_onStateChanged();
    }
}

/// The first entry of a term, an empty one, has been applied (server.go: applyEntryNormal).
void
EtcdServer::OnTermBegun()
{
    if (IsLeader())
    {
        m_lessor.Promote(Now(), m_config.electionTimeout); // earlier terms are fully applied
    }
    m_reads.OnTermBegun();
}

/// Change store and leases, and tell the watchers.
ServerResult
EtcdServer::Carry(const Request& request)
{
    if (!m_watchers.HasWatchers())
    {
        return ResultOf(etcdlab::Apply(m_store, m_lessor, request, Now(), nullptr));
    }
    std::vector<KeyValue> changes;
    auto applied = etcdlab::Apply(m_store, m_lessor, request, Now(), &changes);
    if (!changes.empty())
    {
        m_watchers.Notify(changes);
    }
    return ResultOf(std::move(applied));
}

ServerResult
EtcdServer::Execute(const Request& request)
{
    switch (m_store.Check(request))
    {
    case KvStore::Refusal::COMPACTED:
        return {GrpcCode::OUT_OF_RANGE, ERROR_COMPACTED, {}};
    case KvStore::Refusal::FUTURE_REVISION:
        return {GrpcCode::OUT_OF_RANGE, ERROR_FUTURE_REVISION, {}};
    case KvStore::Refusal::NONE:
        break;
    }
    if (!m_alarms.empty() && SpaceCost(request) > 0)
    {
        return {GrpcCode::RESOURCE_EXHAUSTED, ERROR_NO_SPACE, {}}; // apply.go: applierV3Capped
    }
    if (const auto* alarm = std::get_if<AlarmRequest>(&request))
    {
        if (alarm->activate)
        {
            m_alarms.insert(alarm->member);
        }
        else
        {
            m_alarms.erase(alarm->member);
        }
    }
    const bool room = HasRoomFor(request);
    if (const auto* compaction = std::get_if<CompactionRequest>(&request))
    {
        m_compaction.Add(m_store.Compact(compaction->revision));
        return {GrpcCode::OK, "", CompactionResponse{m_store.CurrentRevision()}};
    }
    auto result = Carry(request);
    if (result.code == GrpcCode::OK)
    {
        Count(request, result.response);
    }
    if (!room)
    {
        // apply.go: quotaApplierV3 applies the request and still reports an error. It was proposed
        // before the store was full, and all members must come to the same store.
        result.code = GrpcCode::RESOURCE_EXHAUSTED;
        result.error = ERROR_NO_SPACE;
    }
    return result;
}

void
EtcdServer::Count(const Request& request, const Response& response)
{
    m_counters.store.Count(request, response);
    if (std::holds_alternative<LeaseGrantRequest>(request))
    {
        ++m_counters.leasesGranted;
        m_counters.leaseTtl.Observe(
            static_cast<double>(std::get<LeaseGrantResponse>(response).ttl));
    }
    else if (std::holds_alternative<LeaseRevokeRequest>(request))
    {
        ++m_counters.leasesRevoked;
    }
}

bool
EtcdServer::HasRoomFor(const Request& request) const
{
    const auto quota = m_config.quotaBackendBytes.bytes;
    const auto cost = quota == 0 || !m_config.beyondQuota ? 0 : SpaceCost(request);
    return cost == 0 || m_store.FileBytes() + cost < quota + *m_config.beyondQuota;
}

void
EtcdServer::RaiseAlarm()
{
    const Request alarm = AlarmRequest{true, m_id};
    const auto id = m_ids.Next();
    ++m_proposedAlarms;
    m_pending.Add(id, [this](const ServerResult&) { --m_proposedAlarms; });
    Offer({id,
           static_cast<std::uint32_t>(ProposalBytes(alarm, id)),
           std::make_shared<Proposal>(id, alarm),
           nullptr});
}

// etcdserver/server.go: applyConfChange
void
EtcdServer::ApplyConfChange(const raft::ConfChange& change)
{
    const auto& context = dynamic_cast<const MemberContext&>(*change.context);
    const auto error = ApplyIfValid(m_members, change);
    const bool valid = error == MembershipError::NONE;
    m_raft.ApplyConfChange(valid ? change : raft::ConfChange(change.type, raft::NO_NODE));
    if (valid && m_onMembersChanged)
    {
        m_onMembersChanged(&change);
    }
    m_pending.Finish(context.request, ResultOf(error));
}

// etcdserver/server.go: applySnapshot
void
EtcdServer::InstallNow(const raft::Snapshot& snapshot)
{
    const auto& state = static_cast<const MemberState&>(*snapshot.payload);
    m_store = state.store;
    m_lessor = state.lessor;
    m_lessor.Demote();
    m_watchers.Restored();
    m_members = state.members;
    m_alarms = state.alarms;
    m_appliedIndex = snapshot.index;
    m_appliedTerm = snapshot.term;
    if (m_onMembersChanged)
    {
        m_onMembersChanged(nullptr);
    }
    m_reads.OnApplied();
    if (m_onStateChanged)
    {
        m_onStateChanged();
    }
}

void
EtcdServer::Read(const Request& request, Done done)
{
    if (m_backend.IsLocked())
    {
        m_lockedReads.push_back({request, std::move(done)});
        return;
    }
    done(Execute(request));
}

void
EtcdServer::OnUnlocked(Duration took)
{
    if (m_onCommitted)
    {
        m_onCommitted(took);
    }
    for (const auto& read : std::exchange(m_lockedReads, {}))
    {
        Read(read.request, read.done);
    }
    m_compaction.OnUnlocked();
    ApplyNext();
}

} // namespace etcdlab
