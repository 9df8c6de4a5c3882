// SPDX-License-Identifier: GPL-2.0-only
#include "model/etcd/member/start-time.h"

#include "model/etcd/cpu/cpu-costs.h"
#include "model/storage/backend.h"

namespace etcdlab
{

namespace
{

using namespace std::chrono_literals;

// Measured of etcd 3.4.23 on one machine, from the process' start to "starting etcd server" in its
// log: an empty member takes 17 ms. With 20 000 puts of 100 B it takes 93 ms if only the log has
// them, 97 ms if only the store has them. With 128 puts of 500 kB it takes 220 and 155 ms.
constexpr Duration PROCESS = 17ms;
constexpr Duration PER_RECORD = 4us;
constexpr Duration PER_LOGGED_BYTE = 3ns;

/// mvcc/kvstore.go: NewStore, lease/lessor.go: initAndRecover, auth/store.go: NewAuthStore,
/// etcdserver/api/membership/store.go: mustCreateBackendBuckets, etcdserver/api/v3alarm/alarms.go.
/// strace shows two syncs for each.
constexpr int COMMITS = 5;

} // namespace

StartLoad
LoadOf(const DurableLog& log, const KvStore& store)
{
    StartLoad load;
    for (const auto& entry : log.Entries())
    {
        ++load.entries;
        load.logBytes += raft::EntrySize(entry);
    }
    store.VisitVersions([&load](const KeyValue&) { ++load.versions; });
    load.storeBytes = store.BytesInUse();
    return load;
}

Duration
StartWork(const StartLoad& load)
{
    return PROCESS + static_cast<std::int64_t>(load.entries + load.versions) * PER_RECORD +
           static_cast<std::int64_t>(load.logBytes) * PER_LOGGED_BYTE +
           CpuCosts(CpuConfig()).Load(load.storeBytes);
}

Duration
StartedAt(Duration now, const CpuConfig& cpu, MemberStorage& storage, const KvStore& store)
{
    auto done = now;
    for (int i = 0; i < 2 * COMMITS; ++i)
    {
        done = storage.disk.Write(now, BACKEND_PAGE_BYTES, true);
    }
    return cpu.IsIdeal() ? done
                         : done + ScaledWork(StartWork(LoadOf(storage.log, store)),
                                             cpu.timeFactor.value_or(1));
}

} // namespace etcdlab
