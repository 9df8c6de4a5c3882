// SPDX-License-Identifier: GPL-2.0-only
// What both the text and the JSON of an advice say of a choice.
#pragma once

#include "analysis/study/advise/advice.h"

namespace etcdlab::study
{

/// A choice that is slower by at most this share is a tie. The figure is our own convention.
inline constexpr double AS_GOOD_WITHIN = 0.05;

/// Whether a choice survives as much as the best one, and is about as fast.
bool IsAsGood(const Choice& choice, const Choice& best);

/// A few words on its rank: "best", "dc2 must not die", "milan is 9.8 ms from the next".
std::string ReasonOfRank(const Choice& choice, const Choice& best);

struct PassedLimit
{
    SiteTrip trip;
    std::string says;
};

/// The ways between members that are beyond a published limit, the longest first.
std::vector<PassedLimit> LimitsPassedBy(const Choice& choice);

/// Whether these are the timers that etcd has anyway.
bool AreDefaults(const TimerFacts& timers);

/// "42 ms between dc2 and witness", or "a single member".
std::string LongestPathText(const TimerFacts& timers);

/// A sentence on how to write again if a site never comes back. @param loss one that stops writes
std::string RecoveryAdvice(const Choice& choice, const LossFigures& loss);

} // namespace etcdlab::study
