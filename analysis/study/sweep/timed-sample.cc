// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/sweep/timed-sample.h"

#include "analysis/study/leaders/every-leader.h"
#include "model/base/errors.h"

#include <algorithm>
#include <fmt/core.h>
#include <numeric>

namespace etcdlab::study
{

namespace
{

/// No further run is timed after so many seconds.
constexpr double TIMING_BUDGET_S = 5;
/// Starting a cluster and summing up its run costs about as much as so many requests.
constexpr double START_IN_REQUESTS = 300;

double
WeightOf(const Scenario& scenario)
{
    const auto& load = scenario.workload;
    const auto seconds = ToSeconds(std::max(load.duration, scenario.LastScheduledEvent()));
    const double requests =
        scenario.kubernetes
            ? static_cast<double>(scenario.Workers()) * ToSeconds(scenario.kubernetes->duration) /
                  ToSeconds(scenario.kubernetes->kubelet.leaseRenewal)
            : static_cast<double>(scenario.ClientNodes().size()) *
                  std::max(load.rate * seconds, seconds > 0 ? 0 : static_cast<double>(load.count));
    return (START_IN_REQUESTS + requests) *
           static_cast<double>(scenario.topology.members.size() * PossibleLeaders(scenario).size());
}

} // namespace

TimedSample
TimeSample(const Sweep& sweep, const SweepSimulation& simulate)
{
    const auto points = sweep.plan.points.size();
    std::vector<double> weights;
    for (std::size_t point = 0; point < points; ++point)
    {
        weights.push_back(WeightOf(sweep.ScenarioOf({point, 0})));
    }
    std::vector<double> sums;
    std::partial_sum(weights.begin(), weights.end(), std::back_inserter(sums));
    TimedSample sample;
    std::map<std::size_t, double> seconds; // by point
    double spent = 0;
    std::vector<double> rates;
    // The middle comes first, because the first and the last points are often extreme.
    for (const double share : {0.5, 0.3, 0.7, 0.1, 0.9})
    {
        const auto point = static_cast<std::size_t>(
            std::ranges::lower_bound(sums, share * sums.back()) - sums.begin());
        if (!seconds.contains(point) && spent < TIMING_BUDGET_S)
        {
            const auto row = RunOnce(sweep, {point, 0}, simulate);
            if (row.status != RunStatus::OK)
            {
                throw RunError(
                    fmt::format("the run that was timed did not succeed: {}: {}\nTo repeat it: {}",
                                NameOf(row.status),
                                row.message,
                                row.command));
            }
            sample.row = seconds.empty() ? row : sample.row;
            spent += seconds[point] = row.wall;
        }
        if (seconds.contains(point))
        {
            rates.push_back(seconds.at(point) / weights[point]);
        }
    }
    sample.secondsEach = std::reduce(rates.begin(), rates.end()) /
                         static_cast<double>(rates.size()) * sums.back() /
                         static_cast<double>(points);
    return sample;
}

} // namespace etcdlab::study
