// SPDX-License-Identifier: GPL-2.0-only
#include "model/etcd/member/restored-snapshot.h"

#include "model/etcd/server/etcd-server.h"

namespace etcdlab
{

raft::SnapshotPtr
RestoredSnapshot(const raft::Snapshot& saved, const std::vector<Peer>& cluster, std::uint64_t raise)
{
    auto state =
        std::make_shared<MemberState>(static_cast<const MemberState&>(*saved.payload)); // a copy
    if (raise > 0)
    {
        state->store.Compact(state->store.CurrentRevision() + static_cast<Revision>(raise));
    }
    std::vector<MemberInfo> members;
    for (const auto& peer : cluster)
    {
        members.push_back({peer.id, peer.name, false});
    }
    state->members = Membership(std::move(members));
    const auto conf = state->members.Conf();
    const auto bytes = state->store.FileBytes();
    return std::make_shared<raft::Snapshot>(
        raft::Snapshot{cluster.size(), 1, conf, bytes, std::move(state)});
}

const KvStore&
StoreIn(const raft::Snapshot& snapshot)
{
    return static_cast<const MemberState&>(*snapshot.payload).store;
}

} // namespace etcdlab
