// SPDX-License-Identifier: GPL-2.0-only
// The process stops running. Its connections stay open, and arriving data wait.
#include "model/fault/fault-type.h"

namespace etcdlab
{

namespace
{

const bool pauseRegistered =
    AddProcessFault("pause",
                    "freezes a member (SIGSTOP); with `for`, it resumes after that time",
                    {.effects = {FaultEffect::PAUSES_MEMBER},
                     .clause = "% was paused",
                     .mark = "paused",
                     .ending = "resumed",
                     .narration = {"%'s process is paused.",
                                   "% resumes and processes the messages that have queued up."}},
                    &FaultSite::Pause);

} // namespace

} // namespace etcdlab
