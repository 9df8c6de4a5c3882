// SPDX-License-Identifier: GPL-2.0-only
// When a cluster was available, according to the state of the simulation.
//
// There are three kinds of timeline, and each implies the one before it: a quorum can communicate, a
// leader can commit, and an API server or a group of kubelets can reach that leader. They do not
// depend on the load. docs/concepts/faults.md defines them, and TimelineObserver records them.
#pragma once

#include "analysis/results/outcomes.h"

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace etcdlab
{

/// Why a timeline is not fully true. If connections differ, the last of their reasons counts.
enum class OutageReason
{
    NO_QUORUM,
    ELECTION,      //!< There is no leader, it is handing over, or a member does not follow it yet.
    NO_SPACE,      //!< The NOSPACE alarm is raised.
    DEAD_ENDPOINT, //!< A connection is down, or leads to something that serves no writes.
    CUT_OFF,       //!< A path is missing, or a connection has delivered nothing since it returned.
    NOT_RUNNING,   //!< The API server or the kubelets themselves are down.
};

/// A time in which a timeline was not fully true, for one reason.
struct Period
{
    Window time;
    OutageReason reason = OutageReason::NO_QUORUM;
    double share = 0; //!< Of the connections that led to the leader, as a mean over the time.
    /// The fault whose start or end made the timeline false, as an index in RunFacts::faults.
    std::optional<std::size_t> cause = {};
    bool downAtEnd = false; //!< If so, its length only shows how long the run was observed.
    bool isAbsence =
        false; //!< Whether an API server had yet to join, or had left. That is no outage.
    bool operator==(const Period&) const = default;

    /// Whether the leader could commit, and something that ran could not use it.
    bool IsLocal() const
    {
        return reason == OutageReason::DEAD_ENDPOINT || reason == OutageReason::CUT_OFF;
    }
};

/// In the order of time. It is true outside these periods.
using Timeline = std::vector<Period>;

struct Timelines
{
    Duration end{0}; //!< Up to which they were observed.
    Timeline quorum;
    Timeline commit;
    std::map<std::string, Timeline> apiServers;
    std::map<std::string, Timeline> kubelets; //!< By site, or UNPLACED_KUBELETS.
    std::vector<Window> twoClusters;          //!< When leaders of different clusters could commit.
    /// How many further members may fail at the end. It is unset unless one leader can commit then.
    std::optional<std::uint64_t> toleratedFailures;
    std::optional<Duration> recovery; //!< See RecoveryTime.
    bool isInferred = false;          //!< See InferTimelines.
    bool operator==(const Timelines&) const = default;
};

/// The group of the kubelets that are in no site.
inline constexpr const char* UNPLACED_KUBELETS = "all";

using PeriodFilter = std::function<bool(const Period&)>;

/// The periods that pass the filter, with adjacent ones joined. Each keeps the local reason that lasted
/// longest in it, or else its first reason.
Timeline JoinedPeriods(const Timeline& timeline, const PeriodFilter& passes = {});

std::vector<Window> WindowsOf(const Timeline& timeline);

bool IsDownAtEnd(const Timeline& timeline);

/// When all API servers were in periods that pass the filter.
Timeline CommonPeriods(const Timelines& timelines, const PeriodFilter& passes);

/// An API server's outages: it ran, and none of its connections led to the leader.
Timeline OwnOutages(const Timeline& timeline);

bool IsTrueThroughout(const Timeline& timeline, Window time);

/// The name in summary.json.
std::string NameOf(OutageReason reason);

} // namespace etcdlab
