// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/sweep/sweep-view.h"

#include "analysis/output/text.h"

#include <algorithm>
#include <cmath>
#include <sstream>

namespace etcdlab::study
{

namespace
{

VariantContest
ContestOf(const SweepView& view, std::size_t parameter)
{
    VariantContest contest{parameter};
    for (const auto& [choice, points] : PointsBy(view, {parameter}))
    {
        contest.variants.push_back({ParameterValue(*points.front(), parameter)});
    }
    for (const auto& group : PointsBy(view, OtherParameters(view, {parameter})))
    {
        std::map<std::string, const ReportedPoint*> results;
        for (const auto* point : group.second)
        {
            if (view.At(point).mean > 0)
            {
                results.emplace(ParameterValue(*point, parameter), point);
            }
        }
        if (results.size() < contest.variants.size())
        {
            continue;
        }
        ++contest.cases;
        for (auto& variant : contest.variants)
        {
            const auto* point = variant.points.emplace_back(results.at(variant.name));
            const auto wins = [&](const auto& other) {
                return IsClearlyLess(view, other.second, point);
            };
            variant.unbeaten += std::ranges::none_of(results, wins) ? 1 : 0;
            variant.sum += view.At(point).mean;
        }
    }
    std::ranges::stable_sort(contest.variants, {}, &VariantContest::Variant::sum);
    return contest;
}

/// @param statistic as in summary.json: "mean", "p99"
void
SayLatency(const std::string& noun, const std::string& statistic, MetricWords& words)
{
    const auto nouns = noun + "s";
    if (statistic == "mean")
    {
        words.subject = "Mean " + noun + " latency is";
        words.requests = nouns;
    }
    else if (statistic == "min" || statistic == "max")
    {
        const std::string which = statistic == "min" ? "the fastest " : "the slowest ";
        words.subject = (statistic == "min" ? "Minimum " : "Maximum ") + noun + " latency is";
        words.requests = which + nouns;
    }
    else
    {
        words.subject = fmt::format("The {} {} latency is", statistic, noun);
        words.requests = nouns + " (" + statistic + ")";
    }
    words.unit = "ms";
}

} // namespace

SweepView
ViewOfMetric(const ReportedSweep& sweep, std::size_t metric)
{
    SweepView view{sweep, metric, FreeParameters(sweep), {}};
    for (const auto parameter : sweep.sampled) // no draw follows from another
    {
        if (std::ranges::count(view.free, parameter) == 0 &&
            DistinctValues(sweep, parameter).size() > 1)
        {
            view.free.push_back(parameter);
        }
    }
    std::stable_sort(view.free.begin(), view.free.end(), [&](auto a, auto b) {
        return DistinctValues(sweep, a).size() > DistinctValues(sweep, b).size();
    });
    for (const auto parameter : view.free)
    {
        view.shares[parameter] = ShareOfVariance(sweep, parameter, metric);
    }
    const auto mean = [&](const ReportedPoint* point) { return MetricAt(*point, metric).mean; };
    for (const auto& point : sweep.points)
    {
        if (MetricAt(point, metric).count > 0)
        {
            view.least = !view.least || mean(&point) < mean(view.least) ? &point : view.least;
            view.most = !view.most || mean(&point) > mean(view.most) ? &point : view.most;
        }
    }
    return view;
}

std::optional<SweepView>
LeadingView(const ReportedSweep& sweep)
{
    std::optional<SweepView> first;
    for (std::size_t metric = 0; metric < sweep.metrics.size(); ++metric)
    {
        auto view = ViewOfMetric(sweep, metric);
        // As in a comparison, one API server's outage only leads if it differs by a fifth.
        if (view.least != view.most &&
            (sweep.paths.empty() || sweep.paths[metric] != "/outcomes/longest_outage_ms" ||
             view.At(view.least).mean < 0.8 * view.At(view.most).mean))
        {
            return view;
        }
        if (view.least && !first)
        {
            first.emplace(view);
        }
    }
    return first;
}

std::vector<std::size_t>
NumericParameters(const SweepView& view)
{
    auto numbers = view.free;
    std::erase_if(numbers, [&view](auto parameter) {
        return std::any_of(
            view.sweep.points.begin(), view.sweep.points.end(), [parameter](const auto& point) {
                return !point.values[parameter].is_number();
            });
    });
    return numbers;
}

std::vector<std::size_t>
OtherParameters(const SweepView& view, const std::vector<std::size_t>& taken)
{
    auto others = view.free;
    std::erase_if(others, [&](auto parameter) {
        return std::find(taken.begin(), taken.end(), parameter) != taken.end();
    });
    std::sort(others.begin(), others.end());
    return others;
}

std::vector<std::size_t>
ParametersByShare(const SweepView& view)
{
    auto parameters = view.free;
    std::ranges::stable_sort(parameters, {}, [&](auto each) { return -view.shares.at(each); });
    return parameters;
}

std::string
ParameterName(const ReportedSweep& sweep, std::size_t parameter)
{
    return (sweep.names.empty() ? sweep.parameters : sweep.names)[parameter];
}

std::string
ParameterValue(const ReportedPoint& point, std::size_t parameter)
{
    return point.texts.empty() ? ValueText(point.values[parameter]) : point.texts[parameter];
}

std::string
ChoiceText(const SweepView& view,
           const ReportedPoint& point,
           const std::vector<std::size_t>& parameters)
{
    return output::Join(parameters, ", ", [&](const auto parameter) {
        return ParameterName(view.sweep, parameter) + "=" + ParameterValue(point, parameter);
    });
}

std::vector<std::pair<std::string, std::vector<const ReportedPoint*>>>
PointsBy(const SweepView& view, const std::vector<std::size_t>& parameters)
{
    std::vector<std::pair<std::string, std::vector<const ReportedPoint*>>> groups;
    std::map<std::string, std::size_t> places;
    for (const auto& point : view.sweep.points)
    {
        const auto choice = ChoiceText(view, point, parameters);
        const auto [place, added] = places.emplace(choice, groups.size());
        if (added)
        {
            groups.push_back({choice, {}});
        }
        groups[place->second].second.push_back(&point);
    }
    return groups;
}

std::vector<VariantContest>
VariantContests(const SweepView& view)
{
    constexpr std::size_t MOST_VARIANTS = 25; // each meets each, and a sentence may name them all
    const auto numbers = NumericParameters(view);
    std::vector<VariantContest> contests;
    for (const auto parameter : ParametersByShare(view))
    {
        if (std::ranges::count(numbers, parameter) == 0 &&
            DistinctValues(view.sweep, parameter).size() <= MOST_VARIANTS)
        {
            contests.push_back(ContestOf(view, parameter));
        }
    }
    std::erase_if(contests, [](const auto& contest) { return contest.cases == 0; });
    return contests;
}

bool
IsLessInPairs(const SweepView& view, const ReportedPoint* a, const ReportedPoint* b)
{
    std::vector<double> differences;
    for (const auto& [atA, atB] : PairsOf(*a, *b, view.metric))
    {
        differences.push_back(atB - atA);
    }
    if (a == b || differences.size() < 2)
    {
        return false;
    }
    const auto points = static_cast<double>(view.sweep.points.size());
    const auto difference = IntervalOfMean(differences, 1 - 0.05 / (points * (points - 1) / 2));
    return difference.mean > difference.halfWidth;
}

bool
IsClearlyLess(const SweepView& view, const ReportedPoint* a, const ReportedPoint* b)
{
    constexpr double TIE = 0.01; // a factor with three digits shows no less
    const auto half = [](const MeanInterval& mean) { return mean.count > 1 ? mean.halfWidth : 0; };
    const auto low = view.At(a);
    const auto high = view.At(b);
    const double gap = high.mean - low.mean;
    return gap > TIE * std::abs(low.mean) &&
           (gap > half(low) + half(high) || IsLessInPairs(view, a, b));
}

MetricWords::MetricWords(const SweepView& view)
    : subject(view.sweep.metrics[view.metric] + " is")
{
    static const std::map<std::string, std::string> NOUNS = {
        {"put", "write"},
        {"linearizable_range", "read"},
        {"serializable_range", "serializable read"}};
    static const std::map<std::string, std::pair<std::string, std::string>> FIGURES = {
        {"/throughput_per_s", {"Throughput is", "requests/s"}},
        {"/requests/failed", {"The number of failed requests is", ""}},
        {"/outcomes/failover_ms", {"Failover time is", "ms"}},
        {"/outcomes/longest_outage_ms", {"The longest outage of any API server is", "ms"}},
        {"/outcomes/unavailable/writes/total_ms", {"The total cluster-wide write outage is", "ms"}},
        {"/outcomes/unavailable/all/total_ms", {"The total cluster-wide outage is", "ms"}},
        {"/outcomes/unavailable/writes/longest_ms", {"The longest write outage is", "ms"}},
        {"/outcomes/unavailable/all/longest_ms", {"The longest outage is", "ms"}}};
    const auto path = view.sweep.paths.empty() ? "" : view.sweep.paths[view.metric];
    std::vector<std::string> keys;
    std::istringstream text(path);
    for (std::string key; std::getline(text, key, '/');)
    {
        keys.push_back(key);
    }
    if (const auto figure = FIGURES.find(path); figure != FIGURES.end())
    {
        std::tie(subject, unit) = figure->second;
    }
    else if (path.starts_with("/latency_ms/") && keys.size() == 5 && keys[3] == "all" &&
             keys[4] != "count" && !keys[4].empty())
    {
        SayLatency(
            NOUNS.contains(keys[2]) ? NOUNS.at(keys[2]) : keys[2] + " request", keys[4], *this);
    }
}

std::string
MetricWords::Amount(double value) const
{
    return ThreeDigits(value) + (unit.empty() ? "" : " " + unit);
}

std::string
MetricWords::Span(double least, double most) const
{
    return (Amount(least) == Amount(most) ? "" : ThreeDigits(least) + " to ") + Amount(most);
}

} // namespace etcdlab::study
