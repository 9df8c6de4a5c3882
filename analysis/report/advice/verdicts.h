// SPDX-License-Identifier: GPL-2.0-only
// What both the text and the JSON of an advice say of a choice.
#pragma once

#include "analysis/study/advise/advice.h"

namespace etcdlab::report
{

/// A few words on its rank: "best", "cannot lose dc2", "milan is 9.8 ms from the nearest other member".
std::string ReasonOfRank(const study::Choice& choice, const study::Choice& best);

struct PassedLimit
{
    study::SiteTrip trip;
    std::string says;
};

/// The ways between members that are beyond a published limit, the longest first.
std::vector<PassedLimit> LimitsPassedBy(const study::Choice& choice);

/// Whether these are the timers that etcd has anyway.
bool AreDefaults(const study::TimerFacts& timers);

/// "an RTT of 42 ms between dc2 and witness", or "a single member".
std::string LongestPathText(const study::TimerFacts& timers);

/// A sentence on how to write again if a site never comes back. @param loss one that stops writes
std::string RecoveryAdvice(const study::Choice& choice, const study::LossFigures& loss);

} // namespace etcdlab::report
