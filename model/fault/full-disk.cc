// SPDX-License-Identifier: GPL-2.0-only
// Each write to the log fails (ENOSPC). The member dies of it, as etcd does.
#include "model/fault/fault-type.h"

namespace etcdlab
{

namespace
{

const bool fullDiskRegistered = AddProcessFault(
    "full-disk",
    "fills a member's disk: the member exits at its next WAL write, also after a restart",
    {.effects = {FaultEffect::STOPS_MEMBER, FaultEffect::FILLS_DISK},
     .clause = "% ran out of disk space",
     .mark = "disk full",
     .ending = "space freed",
     .narration = {"%'s disk is full. % will crash on its next write.",
                   "%'s disk has free space again."},
     .isOnlySimulated = true},
    &FaultSite::FillDisk);

} // namespace

} // namespace etcdlab
