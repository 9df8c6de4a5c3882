// SPDX-License-Identifier: GPL-2.0-only
// The settings by which a run finds its own length.
#pragma once

#include "model/base/knob.h"
#include "model/base/units.h"

#include <cstdint>
#include <string>

namespace etcdlab
{

/// The warm-up of a run with `until` that names none: two requests through each of three members.
inline constexpr std::uint64_t WARMUP_UNTIL = 6;

struct UntilConfig
{
    std::string metric = "mean";
    Share within{0.01};
    double confidence = 0.95;
    std::uint64_t atLeast = 0;
    bool operator==(const UntilConfig&) const = default;
};

template <class Visitor>
void
Describe(Visitor& v, UntilConfig& c)
{
    v.Field("metric",
            c.metric,
            {.help = "The latency statistic to estimate for each operation",
             .choices = {"mean", "p50", "p90", "p95", "p99", "p99.9"}});
    v.Field("within",
            c.within,
            {.help = "Required precision: the half-width of the confidence interval, relative to "
                     "the estimate",
             .min = 1e-6,
             .max = 1});
    v.Field("confidence",
            c.confidence,
            {.help = "Confidence level of the interval", .min = 0.5, .max = 0.9999});
    v.Field("at_least",
            c.atLeast,
            {.help = "Minimum number of measured requests per API server", .max = 1e8});
}

/// Which of a workload's lengths RunScenario raises until the statistics are stable.
struct AutomaticConfig
{
    bool count = false;
    bool warmup = false;
    /// For how long a run measures at least, after its last change if it has scheduled events. A study
    /// may set it, and sets 0 if it asks only about outages. Not in files.
    std::optional<Duration> window = {};
    bool operator==(const AutomaticConfig&) const = default;
};

template <class Visitor>
void
Describe(Visitor& v, AutomaticConfig& c)
{
    v.Field("count",
            c.count,
            {.help = "Whether the number of requests is chosen automatically, starting from "
                     "workload.count. It applies only while workload.count has its default value"});
    v.Field("warmup",
            c.warmup,
            {.help = "Whether the warm-up is chosen automatically, starting from workload.warmup. "
                     "It applies only while workload.warmup has its default value"});
}

} // namespace etcdlab
