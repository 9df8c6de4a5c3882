// SPDX-License-Identifier: GPL-2.0-only
// The member closes its client connections, hands over leadership if it leads, and exits.
#include "model/fault/fault-type.h"

namespace etcdlab
{

namespace
{

const bool gracefulStopRegistered = AddProcessFault(
    "graceful-stop",
    "sends SIGTERM to a member, which transfers leadership and exits; with `for`, it restarts",
    {.effects = {FaultEffect::STOPS_MEMBER, FaultEffect::SHUTS_DOWN},
     .clause = "% was stopped",
     .mark = "stopped",
     .ending = "restarted",
     .narration = {"% begins a graceful shutdown."}},
    &FaultSite::StopGracefully);

} // namespace

} // namespace etcdlab
