// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/review/percentile.h"

#include "analysis/study/batch/batch.h"
#include "analysis/study/leaders/every-leader.h"
#include "analysis/study/review/failure-run.h"

#include <boost/math/distributions/binomial.hpp>

#include <algorithm>
#include <cmath>
#include <numeric>

namespace etcdlab::study
{

namespace
{

constexpr double PERCENTILE_SHARE = 0.9;
/// The chance that the percentile is beyond one end of its interval.
constexpr double ERROR_PROBABILITY = 0.05;
/// Two runs are then above the percentile.
constexpr std::size_t RUNS_OF_SCORE = 20;

/// The interval then spans about the 88th to the 92nd percentile.
constexpr std::size_t MAX_RUNS_OF_OBJECTIVE = 480;

/// The chance that at most `count` of `runs` samples are below the percentile.
double
ChanceOfAtMost(std::size_t count, std::size_t runs)
{
    return boost::math::cdf(boost::math::binomial(static_cast<double>(runs), PERCENTILE_SHARE),
                            static_cast<double>(count));
}

/// Whether the better and the worse end of a reading's interval meet an objective.
std::pair<bool, bool>
EndsThatMeet(const Reading& reading, const Objective& objective)
{
    auto low = reading;
    auto high = reading;
    low.value -= reading.below;
    high.value += reading.above;
    return {objective.IsMetBy(low) || objective.IsMetBy(high),
            objective.IsMetBy(low) && objective.IsMetBy(high)};
}

std::size_t
NeededRuns(const Percentile& percentile, const std::optional<Objective>& objective)
{
    if (!objective)
    {
        return RUNS_OF_SCORE;
    }
    const auto [mayMeet, meets] = EndsThatMeet(percentile.reading, *objective);
    return percentile.runs >= MIN_RUNS_OF_OBJECTIVE && mayMeet && !meets
               ? std::min(2 * percentile.runs, MAX_RUNS_OF_OBJECTIVE)
               : MIN_RUNS_OF_OBJECTIVE;
}

} // namespace

bool
Percentile::Meets(const Objective& objective) const
{
    return hasInterval && EndsThatMeet(reading, objective).second;
}

Percentile
PercentileOf(const std::vector<Reading>& samples, const MetricInfo& metric)
{
    const auto runs = samples.size();
    std::vector<std::size_t> order(runs);
    std::iota(order.begin(), order.end(), 0);
    std::ranges::stable_sort(order, {}, [&](auto i) { return Badness(samples[i], metric); });
    const auto middle =
        static_cast<std::size_t>(std::ceil(PERCENTILE_SHARE * static_cast<double>(runs))) - 1;
    auto first = middle;
    while (first > 0 && ChanceOfAtMost(first, runs) > ERROR_PROBABILITY)
    {
        --first;
    }
    auto last = middle;
    while (last < runs && ChanceOfAtMost(last, runs) < 1 - ERROR_PROBABILITY)
    {
        ++last;
    }
    const auto& better = samples[order[first]];
    const auto& worse = samples[order[std::min(last, runs - 1)]];
    Percentile percentile{
        order[middle], runs, samples[order[middle]], last < runs && worse.IsBounded()};
    auto& reading = percentile.reading;
    reading.isRandom = false;
    reading.below = std::max(0.0, reading.value - std::min(better.value, worse.value));
    reading.above = std::max(0.0, std::max(better.value, worse.value) - reading.value);
    return percentile;
}

std::optional<WorstGroup>
WorstGroupOf(const std::vector<std::vector<Reading>>& groups,
             const MetricInfo& metric,
             const std::optional<Objective>& objective)
{
    std::optional<WorstGroup> worst;
    for (std::size_t group = 0; group < groups.size(); ++group)
    {
        if (groups[group].empty())
        {
            continue;
        }
        const auto own = PercentileOf(groups[group], metric);
        if (!worst || Badness(own.reading, metric) > Badness(worst->percentile.reading, metric))
        {
            worst = {group, own, std::max(NeededRuns(own, objective), own.runs) - own.runs};
        }
    }
    return worst;
}

Percentile
RepeatWorstLeader(const Scenario& scenario,
                  const std::map<std::string, std::vector<Reading>>& samples,
                  const Objective& objective,
                  const Repeater& repeater)
{
    const auto& metric = objective.metric;
    std::vector<std::string> leaders;
    std::vector<std::vector<Reading>> groups;
    for (const auto& [leader, readings] : samples)
    {
        leaders.push_back(leader.empty() ? PossibleLeaders(scenario).front().leader : leader);
        groups.push_back(readings);
    }
    for (;;)
    {
        const auto worst = WorstGroupOf(groups, metric, objective).value();
        // A few elections do not show which leader is worst.
        const auto few = std::ranges::find_if(groups, [](const auto& runs) {
            return !runs.empty() && runs[0].isRandom && runs.size() < MIN_RUNS_OF_OBJECTIVE;
        });
        const auto group =
            few == groups.end() ? worst.group : static_cast<std::size_t>(few - groups.begin());
        const auto done = groups[group].size();
        const auto missing = few == groups.end() ? worst.missingRuns : MIN_RUNS_OF_OBJECTIVE - done;
        if (missing == 0 || !repeater.simulate)
        {
            return worst.percentile;
        }
        RunBatch(
            missing,
            {.jobs = repeater.jobs, .title = "repeating"},
            [&](std::size_t i) {
                auto again = scenario;
                again.leader = leaders[group];
                again.seed += done + i;
                auto readings =
                    ReadingsOfRun(MakeSummary(repeater.simulate(again)), {metric}).byPath;
                return nlohmann::ordered_json(nlohmann::json(readings[metric.path]));
            },
            [&](std::size_t, const TaskOutcome& run) {
                run.ThrowFailure(scenario.name);
                groups[group].push_back(nlohmann::json(run.value).get<Reading>());
                return true;
            });
    }
}

} // namespace etcdlab::study
