// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/metrics/paired-interval.h"

#include "analysis/results/numbers/mean-interval.h"

#include <algorithm>
#include <cmath>

namespace etcdlab::study
{

namespace
{

/// The mean of ofVariant * variant + ofBaseline * baseline. With one pair, its interval has no width.
MeanInterval
WeightedMean(const ResultPairs& pairs,
             double ofVariant,
             double ofBaseline,
             double confidence = CONFIDENCE_LEVEL)
{
    std::vector<double> values;
    values.reserve(pairs.size());
    for (const auto& [variant, baseline] : pairs)
    {
        values.push_back(ofVariant * variant + ofBaseline * baseline);
    }
    auto mean = IntervalOfMean(values, confidence);
    mean.halfWidth = mean.count > 1 ? mean.halfWidth : 0;
    return mean;
}

} // namespace

PairedInterval
PairedDifference(const ResultPairs& pairs, double confidence)
{
    const auto [count, mean, halfWidth] = WeightedMean(pairs, 1, -1, confidence);
    return {count, mean, mean - halfWidth, mean + halfWidth};
}

PairedInterval
PairedRatio(const ResultPairs& pairs)
{
    const auto baseline = WeightedMean(pairs, 0, 1);
    if (baseline.mean == 0)
    {
        return {};
    }
    const double ratio = WeightedMean(pairs, 1, 0).mean / baseline.mean;
    // The interval has all ratio + d for which that of variant - (ratio + d) * baseline contains 0.
    // Its mean is -d * baseline.mean, and its squared half-width is a quadratic function of d.
    const auto squared = [&](double d) {
        return std::pow(WeightedMean(pairs, 1, -(ratio + d)).halfWidth, 2);
    };
    const double a = std::pow(baseline.mean, 2) - std::pow(baseline.halfWidth, 2);
    if (a <= 0)
    {
        return {pairs.size(), ratio, -HUGE_VAL, HUGE_VAL};
    }
    const double centre = (squared(1) - squared(-1)) / (4 * a);
    const double half = std::sqrt(centre * centre + squared(0) / a);
    return {pairs.size(), ratio, ratio + centre - half, ratio + centre + half};
}

} // namespace etcdlab::study
