// SPDX-License-Identifier: GPL-2.0-only
// The settings of a member's backend.
#pragma once

#include "model/base/knob.h"
#include "model/base/units.h"

#include <cstdint>

namespace etcdlab
{

/// When the backend commits applied entries to the disk (etcd 3.4.23 mvcc/backend/backend.go).
struct BackendConfig
{
    Duration batchInterval{100'000'000};
    std::uint64_t batchLimit = 10'000;
    auto operator<=>(const BackendConfig&) const = default;
};

template <class Visitor>
void
Describe(Visitor& v, BackendConfig& c)
{
    v.Field("batch_interval",
            c.batchInterval,
            {.help = "Time from the end of one backend commit to the next, if there are pending "
                     "writes (--backend-batch-interval)",
             .source = "etcd mvcc/backend/backend.go:defaultBatchInterval",
             .min = 1e6,
             .max = 3600e9});
    v.Field("batch_limit",
            c.batchLimit,
            {.help = "Number of pending operations that triggers an immediate backend commit "
                     "(--backend-batch-limit). A put counts as two operations in etcd 3.4, and as "
                     "one from 3.5 on",
             .source = "etcd mvcc/backend/backend.go:defaultBatchLimit",
             .min = 1,
             .max = 1e9});
}

} // namespace etcdlab
