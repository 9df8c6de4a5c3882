// SPDX-License-Identifier: GPL-2.0-only
// How a member begins anew when a majority of its cluster is lost for good: alone with its own data, or with a
// snapshot that others have, too.
#include "model/etcd/member/etcd-member.h"
#include "model/etcd/member/restored-snapshot.h"
#include "model/etcd/member/start-time.h"
#include "model/etcd/store/member-id.h"
#include "model/simulator/clock.h"

#include <ns3/simulator.h>

#include <utility>

namespace etcdlab
{

raft::SnapshotPtr
EtcdMember::SaveSnapshot() const
{
    return m_server->MakeSnapshot();
}

std::size_t
EtcdMember::GetCluster(std::uint32_t incarnation) const
{
    return incarnation < m_clusters.size() ? m_clusters[incarnation] : 0;
}

std::size_t
EtcdMember::GetCluster() const
{
    return m_setup.record == nullptr ? 0 : m_setup.record->number;
}

void
EtcdMember::ForceNewCluster(bool keepsFlag)
{
    if (IsRunning())
    {
        Exit();
    }
    m_forcesNewCluster = true;
    m_keepsFlag = keepsFlag;
    Restart();
}

/// Belong to another cluster from now on.
void
EtcdMember::JoinCluster(ClusterRecord* record)
{
    if (m_setup.record != nullptr && m_server)
    {
        m_setup.record->left[m_setup.name] = m_server->Store();
    }
    m_setup.record = record;
    m_setup.observer = record == nullptr ? nullptr : &record->checker;
}

/// Cut the log after the last entry that is known to be committed, and add and commit entries that remove all other
/// members (etcd 3.4.23 etcdserver/raft.go: restartAsStandaloneNode, createConfigChangeEnts). The cluster's id stays.
void
EtcdMember::RemoveOthers()
{
    auto& log = m_storage->log;
    auto state = log.HardState();
    if (m_config.Version().forceKeepsApplied && !log.Entries().empty())
    {
        const auto applied = std::min(m_storage->consistentIndex, log.Entries().back().index);
        state.commit = std::max(state.commit, applied);
    }
    const auto members =
        EtcdServer::MembersAfter(InitialMembers(), log.Snapshot(), log.Entries(), state.commit);
    log.Cut(state.commit);
    std::vector<raft::Entry> removals;
    for (const auto& member : members.Members())
    {
        if (member.id == m_id)
        {
            continue;
        }
        auto context = std::make_shared<MemberContext>();
        context->member = member;
        auto change = std::make_shared<raft::ConfChange>(
            raft::ConfChangeType::REMOVE_NODE, member.id, std::move(context));
        const auto bytes = static_cast<std::uint32_t>(ConfChangeBytes(*change));
        removals.push_back(
            {state.term, ++state.commit, bytes, std::move(change), raft::EntryType::CONF_CHANGE});
    }
    log.Write(removals, state);
    log.Sync();
}

void
EtcdMember::Restore(raft::SnapshotPtr data, std::vector<Peer> cluster, ClusterRecord& record)
{
    IsRunning() ? Exit() : StopApplication(); // a start may be under way
    JoinCluster(&record);
    m_setup.cluster = std::move(cluster);
    m_setup.joining = false;
    m_setup.contacts.clear();
    m_setup.restored = std::move(data);
    m_clusterId = MakeClusterId();
    m_removed = false;
    m_forcesNewCluster = false;
    ++m_incarnation;
    StartApplication();
}

/// A cluster with another token has another id (membership/cluster.go: NewClusterFromURLsMap).
std::uint64_t
EtcdMember::MakeClusterId() const
{
    std::vector<std::uint64_t> ids;
    for (const auto& peer : m_setup.cluster)
    {
        ids.push_back(peer.id);
    }
    if (m_setup.record != nullptr && m_setup.record->token > 0)
    {
        ids.push_back(m_setup.record->token);
    }
    return ClusterId(std::move(ids));
}

/// Write a new data directory (etcdutl/snapshot/v3_snapshot.go: Restore): copy the database, then write a log that
/// begins with the new members in term 1. @return when etcd has started with it
Duration
EtcdMember::WriteRestored()
{
    MakeStorage();
    const auto data = std::exchange(m_setup.restored, nullptr);
    m_storage->log = {};
    m_storage->consistentIndex = 0;
    m_storage->disk.Write(Now(), data->bytes, true);
    m_storage->SaveSnapshot(Now(), data, true);
    m_storage->log.Write({}, raft::HardState{data->term, m_setup.cluster.front().id, data->index});
    m_storage->log.Sync();
    return StartedAt(Now(), m_config.cpu, *m_storage, StoreIn(*data));
}

} // namespace etcdlab
