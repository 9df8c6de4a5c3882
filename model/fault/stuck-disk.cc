// SPDX-License-Identifier: GPL-2.0-only
// No write completes until the disk recovers.
#include "model/fault/fault-type.h"

namespace etcdlab
{

namespace
{

const bool stuckDiskRegistered =
    AddProcessFault("stuck-disk",
                    "stalls a member's disk, so that no write completes",
                    {.effects = {FaultEffect::STALLS_DISK},
                     .clause = "% had a stalled disk",
                     .mark = "disk stalled",
                     .ending = "disk recovered",
                     .narration = {"%'s disk stops responding. % will block on its next write.",
                                   "%'s disk responds again."},
                     .isOnlySimulated = true},
                    &FaultSite::StickDisk);

} // namespace

} // namespace etcdlab
