// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/sweep/sweep-comparison.h"

#include "analysis/results/numbers/statistics.h"
#include "analysis/study/sweep/plot-axes.h"
#include "analysis/study/sweep/sweep-view.h"
#include "model/base/errors.h"

#include <algorithm>
#include <cmath>
#include <fmt/core.h>

namespace etcdlab::study
{

namespace
{

using PairedPoints = std::vector<std::pair<const ReportedPoint*, const ReportedPoint*>>;

/// Each point that has a partner, and that partner.
PairedPoints
PairPoints(const ReportedSweep& sweep, const ComparedParameter& compared)
{
    std::map<std::vector<nlohmann::json>, const ReportedPoint*> baselines;
    for (const auto& point : sweep.points)
    {
        if (compared.IsBaseline(point))
        {
            baselines.emplace(compared.ConditionsAt(point), &point);
        }
    }
    PairedPoints pairs;
    for (const auto& point : sweep.points)
    {
        const auto partner = baselines.find(compared.ConditionsAt(point));
        if (!compared.IsBaseline(point) && partner != baselines.end())
        {
            pairs.emplace_back(&point, partner->second);
        }
    }
    return pairs;
}

/// The mean of a metric with each member as the leader.
std::map<std::string, double>
MeansByLeader(const Runs& runs, const MetricInfo& metric)
{
    std::map<std::string, double> means;
    const auto key = KeyOfMetric(metric.path);
    for (const auto& [replication, run] : runs)
    {
        for (auto [leader, members, metrics] : run.facts.leaders)
        {
            const auto found = metrics.find(key);
            if (found == metrics.end() || !found->second.IsBounded())
            {
                return {};
            }
            members.push_back(leader);
            for (const auto& member : members)
            {
                means[member] += found->second.value / static_cast<double>(runs.size());
            }
        }
    }
    return means;
}

PointPair
CompareRunsOfPair(PointPair pair, const std::vector<Contender>& both, const MetricInfo& metric)
{
    const auto& baseline = both[0].runs;
    const auto& variant = both[1].runs;
    const auto contrast = ContrastOf(baseline, variant, metric);
    pair.outcome = contrast.outcome;
    pair.difference = contrast.difference;
    pair.ratio = contrast.ratio;
    const auto divisors = MeansByLeader(baseline, metric);
    for (const auto& [leader, mean] : MeansByLeader(variant, metric))
    {
        if (divisors.contains(leader) && divisors.at(leader) > 0)
        {
            pair.ratiosByLeader.push_back(mean / divisors.at(leader));
        }
    }
    return pair;
}

std::optional<std::size_t>
BreakEvenAxis(const ReportedSweep& sweep, std::vector<std::size_t> free)
{
    std::erase_if(free, [&sweep](std::size_t each) {
        return !IsNumericParameter(sweep, each) || sweep.sampled.contains(each);
    });
    if (free.empty())
    {
        return std::nullopt;
    }
    return std::ranges::max(
        free, {}, [&sweep](std::size_t each) { return DistinctValues(sweep, each).size(); });
}

/// The pairs along one parameter, by its value.
using PairLine = std::vector<std::pair<double, const PointPair*>>;

/// @param line its ends have opposite signs, and the pairs between them have no clear one
BreakEven
BreakEvenIn(const SweepComparison& comparison, const PairLine& line)
{
    const bool beginsAbove = line.front().second->Sign() > 0;
    const auto isAsFirst = [beginsAbove](const auto& each) {
        return (each.second->difference.estimate > 0) == beginsAbove;
    };
    // The estimates may cross more than once, so the interpolation spans all their crossings.
    const auto& [from, before] = *std::prev(std::ranges::find_if_not(line, isAsFirst));
    const auto& [to, after] = *std::find_if(line.rbegin(), line.rend(), isAsFirst).base();
    const auto meanAt = [&](const PointPair* pair) {
        return MetricAt(*pair->baseline, comparison.column).mean;
    };
    const double gap = before->difference.estimate;
    const double share = gap / (gap - after->difference.estimate);
    return {.before = line.front().second->variant,
            .after = line.back().second->variant,
            .x = std::lerp(from, to, share),
            .y = std::lerp(meanAt(before), meanAt(after), share),
            .span = to - from,
            .isVariantBetterBefore = beginsAbove == comparison.metric.moreIsBetter};
}

std::vector<BreakEven>
BreakEvensOf(const SweepComparison& comparison, std::size_t along, const VariantPairs& variant)
{
    auto rest = comparison.compared;
    rest.conditions = comparison.free;
    std::erase(rest.conditions, along);
    std::map<std::vector<nlohmann::json>, std::map<double, const PointPair*>> lines;
    for (const auto& pair : variant.pairs)
    {
        if (pair.difference.count > 0)
        {
            lines[rest.ConditionsAt(*pair.variant)][pair.variant->values[along]] = &pair;
        }
    }
    std::vector<BreakEven> found;
    for (const auto& [conditions, line] : lines)
    {
        PairLine sinceClear;
        for (const auto& [x, pair] : line)
        {
            sinceClear.emplace_back(x, pair);
            if (pair->Sign() * sinceClear.front().second->Sign() < 0)
            {
                found.push_back(BreakEvenIn(comparison, sinceClear));
            }
            if (pair->Sign() != 0)
            {
                sinceClear = {{x, pair}};
            }
        }
    }
    return found;
}

} // namespace

bool
ComparedParameter::IsBaseline(const ReportedPoint& point) const
{
    return ValueText(point.values[parameter]) == baseline;
}

std::vector<nlohmann::json>
ComparedParameter::ConditionsAt(const ReportedPoint& point) const
{
    std::vector<nlohmann::json> values;
    std::ranges::transform(
        conditions, std::back_inserter(values), [&point](auto each) { return point.values[each]; });
    return values;
}

ComparedParameter
FindCompared(const ReportedSweep& sweep, const std::string& text)
{
    const auto equals = text.find('=');
    const auto name = text.substr(0, equals);
    ComparedParameter compared{FindParameter(sweep, name), ""};
    compared.baseline = equals == std::string::npos
                            ? ValueText(sweep.points.at(0).values[compared.parameter])
                            : FindValue(sweep, name, text.substr(equals + 1));
    // A setting that follows from the compared one, such as each API server's share of a rate, is part
    // of it. But if all points differ in it, everything seems to follow from it.
    const bool repeats = DistinctValues(sweep, compared.parameter).size() < sweep.points.size();
    for (std::size_t i = 0; i < sweep.parameters.size(); ++i)
    {
        if (i != compared.parameter && !sweep.derived.contains(i) &&
            !(repeats && Determines(sweep, compared.parameter, i)))
        {
            compared.conditions.push_back(i);
        }
    }
    if (PairPoints(sweep, compared).empty())
    {
        throw InputError(
            fmt::format("expected points that differ from one with {0}={1} only in {0}, found "
                        "none. To compare groups of settings, name them in a `variants` axis",
                        name,
                        compared.baseline));
    }
    return compared;
}

int
PointPair::Sign() const
{
    if (difference.count == 0 || (difference.low <= 0 && 0 <= difference.high))
    {
        return 0;
    }
    return difference.estimate > 0 ? 1 : -1;
}

std::size_t
VariantPairs::Count(Contrast::Outcome outcome) const
{
    return static_cast<std::size_t>(std::ranges::count(pairs, outcome, &PointPair::outcome));
}

std::vector<const PointPair*>
VariantPairs::ByRatio() const
{
    std::vector<const PointPair*> sorted;
    for (const auto& pair : pairs)
    {
        if (pair.ratio.count > 0)
        {
            sorted.push_back(&pair);
        }
    }
    std::ranges::stable_sort(sorted, {}, [](const auto* pair) { return pair->ratio.estimate; });
    return sorted;
}

double
VariantPairs::MedianRatio() const
{
    std::vector<double> ratios;
    std::ranges::transform(ByRatio(), std::back_inserter(ratios), [](const auto* pair) {
        return pair->ratio.estimate;
    });
    return QuantileOfNumbers(ratios, 0.5);
}

SweepComparison
CompareSweep(const ReportedSweep& sweep,
             const ComparedParameter& compared,
             std::optional<std::size_t> column)
{
    std::map<std::size_t, MetricInfo> metrics;
    for (std::size_t each = 0; each < sweep.metrics.size(); ++each)
    {
        const auto has = [each](const auto& point) { return !point.metrics[each].empty(); };
        if (column ? each == *column : std::ranges::any_of(sweep.points, has))
        {
            metrics[each] = ColumnMetric(sweep, each);
        }
    }
    // Reading the runs takes the time, so all candidates for the metric are compared at once.
    std::map<std::size_t, std::vector<PointPair>> byColumn;
    for (const auto& [variant, baseline] : PairPoints(sweep, compared))
    {
        const auto both = ContendersAt(sweep, {baseline, variant}, {compared.parameter});
        if (variant->failed + baseline->failed > 0 || both.size() < 2)
        {
            continue;
        }
        const auto verdict = VerdictOf(both[0].runs, both[1].runs);
        for (const auto& [each, metric] : metrics)
        {
            auto pair = CompareRunsOfPair({variant, baseline}, both, metric);
            if (!column) // then the metric is one of several tests, as in `compare`
            {
                pair.outcome =
                    ContrastOf(both[0].runs, both[1].runs, metric, verdict.confidence).outcome;
            }
            pair.isTradeOff =
                verdict.kind == Verdict::TRADE_OFF ||
                (verdict.kind == Verdict::BETTER && pair.outcome == Contrast::WORSE) ||
                (verdict.kind == Verdict::WORSE && pair.outcome == Contrast::BETTER);
            byColumn[each].push_back(pair);
        }
    }
    SweepComparison comparison{sweep, compared};
    if (byColumn.empty())
    {
        return comparison;
    }
    const auto clear = std::ranges::find_if(byColumn, [](const auto& each) {
        return std::ranges::any_of(each.second, [](const PointPair& pair) {
            return pair.outcome == Contrast::BETTER || pair.outcome == Contrast::WORSE;
        });
    });
    comparison.column = (clear == byColumn.end() ? byColumn.begin() : clear)->first;
    comparison.metric = metrics.at(comparison.column);
    std::ranges::copy_if(
        IndependentParameters(sweep), std::back_inserter(comparison.free), [&](std::size_t each) {
            return std::ranges::count(compared.conditions, each) > 0;
        });
    comparison.along = BreakEvenAxis(sweep, comparison.free);
    std::map<nlohmann::json, std::size_t> places;
    for (const auto& pair : byColumn.at(comparison.column))
    {
        const auto place =
            places.emplace(pair.variant->values[compared.parameter], places.size()).first->second;
        comparison.variants.resize(places.size());
        comparison.variants[place].pairs.push_back(pair);
    }
    for (auto& variant : comparison.variants)
    {
        if (comparison.along)
        {
            variant.breakEvens = BreakEvensOf(comparison, *comparison.along, variant);
        }
    }
    return comparison;
}

std::optional<SweepComparison>
PlannedComparison(const ReportedSweep& sweep, std::optional<std::size_t> column)
try
{
    if (sweep.compare.empty() || sweep.points.empty())
    {
        return std::nullopt;
    }
    auto comparison = CompareSweep(sweep, FindCompared(sweep, sweep.compare), column);
    return comparison.free.empty() ? std::nullopt : std::optional(std::move(comparison));
}
catch (const InputError&)
{
    if (UnfinishedText(sweep).empty())
    {
        throw;
    }
    return std::nullopt; // A shard may have only one side of each pair.
}

} // namespace etcdlab::study
