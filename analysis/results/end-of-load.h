// SPDX-License-Identifier: GPL-2.0-only
// Whether the harm in a run is complete, never ends, or is only a lower bound because the run ended too early.
#pragma once

#include "analysis/results/summary.h"

namespace etcdlab
{

/// What a longer load would add to the bad seconds. If no field is set, it would add nothing.
struct EndOfLoad
{
    Timeline cutOff = {};    //!< The mean of the senders, if some of them stay cut off.
    double furtherShare = 0; //!< The share of the time that stays bad in addition to that.
    bool isTooEarly = false; //!< Neither applies, and the load ended before the run could tell.

    bool NeverEnds() const
    {
        return !cutOff.empty() || furtherShare > 0;
    }
};

/// @param facts with the clients' view
EndOfLoad JudgeEndOfLoad(const RunFacts& facts, bool isKubernetes);

/// Whether the run has the warning of that, which an ns-3 program that stops early also gets.
bool LoadEndedTooEarly(const RunFacts& facts);

/// Whether a longer run could mark further workers as NotReady, or evict further pods.
bool MayStillEvict(const Summary& run);

} // namespace etcdlab
