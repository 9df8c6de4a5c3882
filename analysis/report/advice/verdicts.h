// SPDX-License-Identifier: GPL-2.0-only
// What both the text and the JSON of an advice say of a choice.
#pragma once

#include "analysis/study/advise/advice.h"

namespace etcdlab::report
{

/// Advice is for etcd 3.6 unless the scenario has another version. Source: Kubernetes pull request 141032.
inline constexpr const char* KUBEADM_ETCD_REMARK =
    "kubeadm 1.37 installs etcd 3.7.0, whose writes under load are slower over long links than "
    "those of 3.6. To see by how much, simulate with member.version 3.7.0.";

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

/// When Kubernetes works again after the worst losses that writes survive, and what that assumes.
/// Empty if none of them has an estimate that includes a change of lease holders.
/// @param unit see AdviceQuestion
std::string KubernetesRemark(const study::Choice& choice, const std::string& unit);

/// A sentence on how to write again if a site never comes back. @param loss one that stops writes
std::string RecoveryAdvice(const study::Choice& choice, const study::LossFigures& loss);

} // namespace etcdlab::report
