// SPDX-License-Identifier: GPL-2.0-only
// The settings of a member's disk.
#pragma once

#include "model/base/knob.h"
#include "model/base/units.h"

#include <optional>
#include <string>

namespace etcdlab
{

/**
 * A disk as etcd's write-ahead log sees it: each sync costs a latency, and each written byte costs
 * 1/bandwidth. The latency is drawn from `syncTimes`, or uniformly from [syncMin, syncMax].
 *
 * A scenario names a profile and may change single figures of it.
 */
struct DiskConfig
{
    std::string profile = "ssd";
    Duration syncMin{800'000};
    Duration syncMax{2'500'000};
    DataRate bandwidth{4'000'000'000}; //!< 0: unlimited
    std::string syncTimes = {}; //!< quantiles, see SyncTimes; empty: syncMin and syncMax apply
    auto operator<=>(const DiskConfig&) const = default;
};

/// What a member keeps on a disk. Both may be on the same one.
enum class DiskRole
{
    DATA, //!< The database and the snapshots (--data-dir).
    WAL,
};

/// In a scenario, a disk can be just a profile's name. A profile sets all figures.
template <class Visitor>
void
Describe(Visitor& v, DiskConfig& c)
{
    v.Field("profile",
            c.profile,
            {.help = "The disk profile, which provides every value that is not specified here",
             .kind = "disk"});
    v.Field("sync_min", c.syncMin, {.help = "Minimum fsync latency", .max = 60e9});
    v.Field("sync_max",
            c.syncMax,
            {.help = "Maximum fsync latency. Latencies are uniformly distributed between sync_min "
                     "and sync_max",
             .max = 60e9});
    v.Field("sync_times",
            c.syncTimes,
            {.help = "Percentiles of the fsync latency, for example from fio's fdatasync results: "
                     "\"p50 1ms, p99 40ms\". If set, sync_min and sync_max are ignored"});
    v.Field("bandwidth",
            c.bandwidth,
            {.help = "Write bandwidth. The transfer time is added to the fsync latency. 0bps means "
                     "unlimited",
             .max = 1e15});
}

} // namespace etcdlab
