// SPDX-License-Identifier: GPL-2.0-only
// The one comparison: of two variants in one metric, and in all primary metrics together.
//
// A variant wins only if it is better in some primary metric and worse in none. Metrics are never weighed
// against each other. docs/concepts/comparisons.md has the definitions.
#pragma once

#include "analysis/study/metrics/paired-interval.h"
#include "analysis/study/metrics/readings.h"

#include <optional>
#include <string>
#include <vector>

namespace etcdlab::study
{

/// The repetitions of a comparison. With five, a t-interval is less than twice as wide as with very many.
inline constexpr std::uint64_t DEFAULT_REPLICATIONS = 5;

/// A variant against a baseline in one metric.
struct Contrast
{
    enum Outcome
    {
        BETTER, //!< The interval excludes zero, and the difference is large enough to matter.
        WORSE,
        SAME, //!< No difference in the interval is large enough to matter.
        UNRESOLVED,
        NOT_COMPARABLE,
    };

    const MetricInfo* metric = nullptr;
    Outcome outcome = NOT_COMPARABLE;
    Outcome tendency = SAME;        //!< What the estimate alone would give.
    PairedInterval difference = {}; //!< Variant minus baseline. There is none of unbounded values.
    PairedInterval ratio = {};      //!< Variant to baseline. Likewise.
    /// Whether it is a latency after a failover, which depends on the member that won the election.
    bool dependsOnSuccessor = false;

    bool IsClear() const
    {
        return outcome == BETTER || outcome == WORSE;
    }
};

/// The interval is Student's t over the pairs of repetitions. With one pair, it is the sum of their own
/// intervals, and unbounded if a random event decides the metric.
Contrast ContrastOf(const Runs& baseline,
                    const Runs& variant,
                    const MetricInfo& metric,
                    double confidence = CONFIDENCE_LEVEL);

struct Verdict
{
    enum Kind
    {
        BETTER,
        WORSE,
        TRADE_OFF,
        NO_DIFFERENCE,
        DIFFERENT_LOADS,
    };

    Kind kind = NO_DIFFERENCE;
    std::vector<Contrast> contrasts = {}; //!< In the order of the table.
    double confidence = CONFIDENCE_LEVEL; //!< Of each contrast.

    /// nullptr if no metric has this outcome.
    const Contrast* First(Contrast::Outcome outcome) const;

    /// Whether a gain or a loss is indicated only by metrics that are unresolved or depend on the
    /// successor. A few repetitions may all elect the same one, and their interval then misses the others.
    bool IsOpen() const;
};

/// The one metric that decides instead of the primary ones, if the user names one.
using DecidingMetric = std::optional<MetricInfo>;

/// Its intervals hold together at CONFIDENCE_LEVEL (Bonferroni).
Verdict VerdictIn(const Runs& baseline,
                  const Runs& variant,
                  const std::vector<const MetricInfo*>& metrics);

/// In the primary metrics, if the loads are the same. @param by must outlive the result
Verdict VerdictOf(const Runs& baseline, const Runs& variant, const DecidingMetric& by = {});

/// Whether each API server, or all of them together, get the same load.
bool HaveSameLoad(const Runs& one, const Runs& other);

/// A variant in a comparison of any number of them.
struct Contender
{
    std::string name;        //!< "topology.members=5", "optimised"
    std::string mark;        //!< What begins a sentence about it: "with the proxy".
    Runs runs;               //!< At least one.
    std::string keys = {};   //!< If it is a variant of one scenario: "topology.members".
    std::string values = {}; //!< And "5".
};

/// One that is named after its settings, and has no runs yet.
Contender ContenderWith(const std::vector<std::pair<std::string, std::string>>& settings);

/// For variants that differ only in their fault. They are the same cluster before it, so all get the healthy
/// latency of the one that measured it most precisely.
void ShareHealthyLatency(std::vector<Contender>& all);

/// The indices of those that no other one beats. Small differences can add up to a circle, in which all count.
std::vector<std::size_t> Unbeaten(const std::vector<Contender>& all, const DecidingMetric& by = {});

/// Their names in JSON and in tables.
std::string NameOf(Contrast::Outcome outcome);
std::string NameOf(Verdict::Kind kind);

} // namespace etcdlab::study
