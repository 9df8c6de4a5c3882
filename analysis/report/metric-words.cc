// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/metric-words.h"

#include "analysis/output/text.h"
#include "analysis/results/numbers/mean-interval.h"
#include "analysis/results/phases.h"

#include <algorithm>
#include <cmath>

namespace etcdlab::report
{

namespace
{

MeanInterval
MeanReading(const std::vector<Reading>& readings, double Reading::*field)
{
    std::vector<double> values;
    std::ranges::transform(readings, std::back_inserter(values), field);
    return IntervalOfMean(values, study::CONFIDENCE_LEVEL);
}

struct ValueWording
{
    std::string cell;
    std::string spoken;
};

ValueWording
WordingOf(const study::MetricInfo& metric, const study::Runs& runs)
{
    auto readings = study::ReadingsIn(runs, metric);
    const auto [count, mean, halfWidth] = MeanReading(readings, &Reading::value);
    if (count == 0)
    {
        return {"-", "unknown"};
    }
    std::erase_if(readings, [](const Reading& each) { return each.IsBounded(); });
    if (readings.empty())
    {
        return {AmountText(metric, mean, count > 1 ? halfWidth : 0), AmountText(metric, mean)};
    }
    ValueWording words{"failed", "unbounded (it fails)"};
    if (readings.front().unbounded == Unbounded::OVERLOADED)
    {
        words = {"overloaded", "unbounded (overloaded)"};
    }
    else if (readings.front().unbounded == Unbounded::LASTING)
    {
        const auto share = MeanReading(readings, &Reading::severity).mean;
        const auto percent = TrimmedNumber(100 * share, share < 0.1 ? 1 : 0);
        const auto since = std::lround(MeanReading(readings, &Reading::since).mean);
        words = percent != "100"
                    ? ValueWording{fmt::format("{} % from {} s", percent, since),
                                   fmt::format("{} % of the time from {} s on", percent, since)}
                    : ValueWording{fmt::format("from {} s on", since),
                                   fmt::format("the whole time from {} s on", since)};
    }
    if (readings.size() < count)
    {
        words.cell += fmt::format(" ({}/{})", readings.size(), count);
        words.spoken += fmt::format(" with {} of {} seeds", readings.size(), count);
    }
    return words;
}

} // namespace

std::string
AmountText(const study::MetricInfo& metric, double value, double halfWidth)
{
    const bool isLong = metric.unit == "ms" && (value >= 1000 || value == 0);
    const double scale = isLong ? 1000 : 1;
    const auto unit = isLong ? "s" : metric.unit;
    const int decimals =
        value == 0 || !std::isfinite(value)
            ? 0
            : std::max(0, 2 - static_cast<int>(std::floor(std::log10(std::abs(value / scale)))));
    const auto half = TrimmedNumber(halfWidth / scale, decimals);
    return output::Grouped(ThreeDigits(value / scale)) + (half == "0" ? "" : " ± " + half) +
           (unit.empty() || unit.starts_with('/') ? "" : " ") + unit;
}

std::string
AmountSpan(const study::MetricInfo& metric, double least, double most)
{
    const auto low = AmountText(metric, least);
    const auto high = AmountText(metric, most);
    const auto unit = low.find_last_of("0123456789") + 1;
    return low != high && high.ends_with(low.substr(unit)) ? low.substr(0, unit) + " to " + high
                                                           : output::SpanText(low, high);
}

std::string
MetricSentence(const study::MetricInfo& metric, const std::string& amount)
{
    const bool isPercentile =
        QuantileShare(metric.clause.substr(0, metric.clause.find(' '))).has_value();
    return (isPercentile ? "The " + metric.clause : Capitalized(metric.clause)) + " " + amount;
}

std::string
MetricCell(const study::MetricInfo& metric, const study::Runs& runs)
{
    return WordingOf(metric, runs).cell;
}

std::string
MetricValue(const study::MetricInfo& metric, const study::Runs& runs)
{
    return WordingOf(metric, runs).spoken;
}

study::MetricInfo
AsShownWith(study::MetricInfo metric, const std::vector<study::Contender>& all)
{
    if (std::ranges::none_of(all, [](const study::Contender& each) {
            return HadFaults(each.runs.begin()->second.facts);
        }))
    {
        return metric;
    }
    if (metric.name == "tolerated_failures")
    {
        metric.label = "Failures tolerated at the end";
        metric.clause.insert(metric.clause.rfind(' '), " at the end");
    }
    return study::WithPhase(metric);
}

std::vector<const study::Runs*>
RunsOfAll(const std::vector<study::Contender>& all)
{
    std::vector<const study::Runs*> runs;
    std::ranges::transform(
        all, std::back_inserter(runs), [](const auto& each) { return &each.runs; });
    return runs;
}

} // namespace etcdlab::report
