// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/review/checked-value.h"

#include "analysis/results/phases.h"
#include "analysis/study/metrics/verdict.h"
#include "analysis/study/review/review-plan.h"

namespace etcdlab::study
{

namespace
{

Reading
SurvivalByRule(const Scenario& scenario, const MetricInfo& metric)
{
    const LayoutFailures failures(scenario);
    std::vector<SurvivalCount> counts;
    for (const auto& kind : FailureKinds())
    {
        auto sets = failures.OfKind(kind);
        counts.push_back({sets.size(), std::erase_if(sets, [&failures](const auto& set) {
                              return failures.KeepsQuorum(set);
                          })});
    }
    return SurvivalReadings(counts).at(metric.path);
}

/// With the worst leader.
CheckedValue
CheckMetric(const Objective& objective,
            const Side& side,
            const Runs& runs,
            const Repeater& repeater)
{
    const auto& metric = objective.metric;
    std::vector<Reading> means;
    std::map<std::string, std::vector<Reading>> random;
    for (const auto& [leader, own] : RunsByLeader(runs))
    {
        const auto mean = MeanIn(own, metric);
        if (mean && mean->isRandom && mean->IsBounded() && side.scenario)
        {
            random[leader] = ReadingsIn(own, metric);
        }
        else if (mean)
        {
            means.push_back(*mean);
        }
    }
    const auto worst = WorstReading(means, metric);
    if (random.empty() || (worst && !objective.IsMetBy(*worst)))
    {
        return worst ? CheckedValue{worst, objective.IsMetBy(*worst)} : CheckedValue();
    }
    const auto percentile = RepeatWorstLeader(
        side.scenario.value(), random, objective, side.isStored ? Repeater() : repeater);
    if (!percentile.hasInterval && objective.IsMetBy(percentile.reading) && side.isStored)
    {
        return {};
    }
    means.push_back(percentile.reading);
    const auto shown = WorstReading(means, metric);
    return {shown, percentile.Meets(objective), shown == percentile.reading ? percentile.runs : 0};
}

} // namespace

CheckedValue
CheckObjective(const Objective& objective,
               const Side& side,
               const Runs& runs,
               const Repeater& repeater)
{
    const auto& metric = objective.metric;
    if (IsSurvival(metric) && side.scenario)
    {
        const auto survival = SurvivalByRule(*side.scenario, metric);
        return {survival, objective.IsMetBy(survival)};
    }
    const bool applies = IsOfHealthyCluster(metric) || HadFaults(side.seeds.front().facts);
    if (applies && metric.source == MetricSource::LATENCY &&
        ReadingsIn(runs, metric).size() < runs.size())
    {
        return {.isMet = false}; // The phase has no such request.
    }
    const auto value = CheckMetric(objective, side, runs, repeater);
    return applies || value.isMet == false ? value : CheckedValue();
}

} // namespace etcdlab::study
