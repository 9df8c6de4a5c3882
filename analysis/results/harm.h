// SPDX-License-Identifier: GPL-2.0-only
// The two parts of the harm that a run shows: a share that lasts, and seconds that pass.
//
// A run with scheduled events goes on until it has settled. The share of its last horizon in which
// something was down is what a longer run would go on to show, so it lasts until a repair. What exceeded
// that share before is a number of seconds. Neither depends on how long the user chose to measure.
#pragma once

#include "analysis/results/timelines.h"

#include <optional>

namespace etcdlab
{

struct RunFacts;

/// How a run ended that went on until its answer was known.
struct Settling
{
    /// The stretch that showed it. Totals of harm count up to its end, even if the measurement went on.
    Window lastHorizon;
    bool keepsChanging = false; //!< Whether elections, restarts or outages kept recurring.
    bool isOverloaded = false;
    bool operator==(const Settling&) const = default;
};

inline constexpr const char* UNSETTLED_CODE = "unsettled";

/// Whether something else ended the run first, so that its metrics of harm have no values.
bool IsUnsettled(const RunFacts& facts);

/// The shares of the time that a cluster loses even without faults, as to a stalling disk.
struct HealthyHarm
{
    double bad = 0;      //!< Of the offered load.
    double noCommit = 0; //!< Of the time.
    bool operator==(const HealthyHarm&) const = default;
};

/// Whether a lasting share is more than that of the healthy cluster, which varies much between two runs.
inline bool
ExceedsHealthyShare(double lasting, double healthy)
{
    return lasting > 2 * healthy;
}

/// The time up to which totals of harm count.
Duration HarmEnd(const std::optional<Settling>& settling);

/// What is left of a timeline if the run ends at this time.
Timeline TimelineUntil(Timeline timeline, Duration end);

struct Harm
{
    double lastingShare = 0;
    Duration since{0};   //!< When the lasting share began, if there is one.
    Duration passing{0}; //!< The time by which the harm exceeded that share.
};

/// Without settling, the lasting share is that with which the timeline ends.
Harm HarmOf(const Timeline& timeline, const std::optional<Settling>& settling);

/// The same if the lasting share is known.
Harm HarmWithShare(const Timeline& timeline,
                   double lastingShare,
                   const std::optional<Settling>& settling);

} // namespace etcdlab
