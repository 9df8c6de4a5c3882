// SPDX-License-Identifier: GPL-2.0-only
// The process dies at once. A member loses the data that it had not synced.
#include "model/fault/fault-type.h"

namespace etcdlab
{

namespace
{

const bool crashRegistered =
    AddProcessFault("crash",
                    "kills a member or a proxy (kill -9); with `for`, it restarts after that time",
                    {.effects = {FaultEffect::STOPS_MEMBER},
                     .clause = "% crashed",
                     .mark = "crashed",
                     .ending = "restarted",
                     .narration = {"% crashes."}},
                    &FaultSite::Crash,
                    true);

} // namespace

} // namespace etcdlab
