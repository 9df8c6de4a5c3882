// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/results/reading.h"

#include "analysis/results/summary-visitor.h"

#include <algorithm>
#include <array>

namespace etcdlab
{

Reading
MeanOfReadings(const WeightedReadings& readings)
{
    auto mean = readings.at(0).first;
    double weights = 0;
    double harm = 0;
    for (const auto& [next, weight] : readings)
    {
        weights += weight;
        for (const auto field : {&Reading::value,
                                 &Reading::below,
                                 &Reading::above,
                                 &Reading::severity,
                                 &Reading::lasting,
                                 &Reading::failedShare})
        {
            mean.*field += (next.*field - mean.*field) * weight / weights;
        }
        if (next.severity > 0)
        {
            harm += next.severity * weight;
            mean.since += (next.since - mean.since) * next.severity * weight / harm;
        }
        mean.isRandom |= next.isRandom;
        mean.unbounded = std::max(mean.unbounded, next.unbounded);
    }
    return mean;
}

std::map<std::string, Reading>
MeanOverLeaders(const std::vector<LeaderReadings>& leaders)
{
    std::map<std::string, WeightedReadings> byMetric;
    for (const auto& each : leaders)
    {
        for (const auto& [metric, reading] : each.metrics)
        {
            byMetric[metric].emplace_back(reading, each.Weight());
        }
    }
    std::map<std::string, Reading> means;
    for (const auto& [metric, readings] : byMetric)
    {
        means[metric] = MeanOfReadings(readings);
    }
    return means;
}

void
Describe(SummaryVisitor& v, Reading& r)
{
    const auto unlessZero = [&v](const ResultKey& key, auto& field) {
        v.Field(key, field, OnlyIf(field != 0));
    };
    v.Field({"value", "", "in the metric's unit"}, r.value);
    unlessZero({"below", "", "distance to the lower bound of its 95 % interval; absent if 0"},
               r.below);
    unlessZero({"above", "", "distance to the upper bound; absent if 0"}, r.above);
    unlessZero({"random", "", "present if an election or another random event decides it"},
               r.isRandom);
    const std::array<std::string, 4> kinds = {"", "lasting", "overloaded", "failed"};
    auto kind = kinds.at(static_cast<std::size_t>(r.unbounded));
    v.Field(
        {"unbounded", "", "present if a longer run has more: `lasting`, `overloaded` or `failed`"},
        kind,
        OnlyIf(!r.IsBounded()));
    r.unbounded = static_cast<Unbounded>((std::ranges::find(kinds, kind) - kinds.begin()) %
                                         std::ssize(kinds));
    unlessZero({"share", "", "if it is unbounded: the fraction that is affected"}, r.severity);
    unlessZero({"since_s", "s", "if it is lasting: when that began, from the start of the load"},
               r.since);
    unlessZero({"lasting", "", "if it is lasting: the part of `value` that `share` accounts for"},
               r.lasting);
    unlessZero({"stands_in", "", "present if it is the healthy latency of a run without faults"},
               r.standsIn);
    unlessZero({"failed_share", "", "fraction of the requests behind a latency that failed"},
               r.failedShare);
    unlessZero({"basis", "", "the deadline or the number of API servers, if that defines it"},
               r.basis);
    unlessZero({"workers", "", "the Kubernetes workers behind a latency"}, r.workers);
}

void
Describe(SummaryVisitor& v, LeaderReadings& l)
{
    v.Field({"equivalent", "", "further members that differ from it only in their names"},
            l.equivalent);
    v.Map(
        "metrics",
        {"<metric>", "", "a [metric](metrics.md) of the run with this leader, by name or by path"},
        l.metrics);
}

} // namespace etcdlab
