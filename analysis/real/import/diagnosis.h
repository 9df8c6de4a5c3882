// SPDX-License-Identifier: GPL-2.0-only
// Tests whether the disks and links in the evidence explain the elections that were observed.
#pragma once

#include "analysis/real/import/leader-changes.h"
#include "analysis/real/import/logged-elections.h"
#include "analysis/study/batch/simulator.h"
#include "helper/scenario/scenario.h"

namespace etcdlab::real
{

/// What the model of study/advise/spurious-elections.h expects of the measured disks or links.
struct ElectionForecast
{
    double elections = 0;     //!< In the time that the evidence covers.
    double atMost = 0;        //!< If each slow fsync was the leader's.
    bool isMonthly = false;   //!< That time is unknown, so `elections` are those of 30 days.
    std::string culprit = {}; //!< The member or the link that contributes most.
    /// The shortest usual election timeout with which it expects none; 0 if even 10 s is too short.
    Duration cure{0};
};

struct Diagnosis
{
    enum class Verdict
    {
        EXPLAINED,
        NOT_EXPLAINED,
        TOO_LITTLE_EVIDENCE,
        NO_ELECTIONS
    };

    Verdict verdict = Verdict::TOO_LITTLE_EVIDENCE;
    ElectionCause cause =
        ElectionCause::UNKNOWN; //!< The most frequent one, also if it explains too few.
    /// Those with this cause. Empty if the verdict rests on counts, without the times of events.
    std::vector<LoggedElection> attributed = {};

    LoggedElections logged = {};
    bool isAboutFailed = false; //!< Whether there were only elections that no candidate won.
    CountedLeaderChanges counted = {};
    double seconds = 0; //!< That the evidence covers; 0: unknown.
    std::optional<ElectionForecast> disks = {};
    std::optional<ElectionForecast> links = {};
    std::size_t membersWithoutFsyncs = 0; //!< That have neither an unfiltered log nor a histogram.
    bool hasUnassignedFsyncs = false;     //!< Slow ones in logs that do not show their member.
    Duration heartbeat{0};
    Duration election{0};

    /// The elections that the verdict is about: those in the logs, or else the counted ones.
    double Elections() const
    {
        const auto inLogs = (isAboutFailed ? logged.failed : logged.won).size();
        return inLogs == 0 ? counted.ofCluster.value_or(0) : static_cast<double>(inLogs);
    }
};

/// @param scenario imported from the evidence  @param simulator needs `watchLinks`
Diagnosis Diagnose(const ClusterEvidence& evidence,
                   const Scenario& scenario,
                   const study::Simulator& simulator);

} // namespace etcdlab::real
