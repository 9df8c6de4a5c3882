// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/compare/figures.h"

#include "analysis/results/text.h"

#include <algorithm>
#include <cmath>
#include <iterator>

namespace etcdlab::study
{

namespace
{

using Replications = std::vector<Summary>;

/// Values by seed; nothing if a run has none.
std::optional<std::vector<double>>
ValuesOf(const Replications& runs, const RunFigure& figure)
{
    std::vector<double> values;
    for (const Summary& run : runs)
    {
        const auto value = figure(run);
        if (!value)
        {
            return {};
        }
        values.push_back(*value);
    }
    return values;
}

std::optional<MeanInterval>
OfPairs(const Replications& one,
        const Replications& other,
        const RunFigure& figure,
        double (*combine)(double, double))
{
    const auto a = ValuesOf(one, figure);
    const auto b = ValuesOf(other, figure);
    if (!a || !b)
    {
        return {};
    }
    std::vector<double> combined;
    std::transform(a->begin(), a->end(), b->begin(), std::back_inserter(combined), combine);
    const bool finite = std::all_of(
        combined.begin(), combined.end(), [](double value) { return std::isfinite(value); });
    return finite ? std::optional(IntervalOfMean(combined, COMPARISON_CONFIDENCE)) : std::nullopt;
}

} // namespace

std::string
IntervalText(const MeanInterval& interval)
{
    return FixedNumber(interval.mean, 2) + " +- " + FixedNumber(interval.halfWidth, 2);
}

std::optional<MeanInterval>
MeanOf(const Replications& runs, const RunFigure& figure)
{
    const auto values = ValuesOf(runs, figure);
    return values ? std::optional(IntervalOfMean(*values, COMPARISON_CONFIDENCE)) : std::nullopt;
}

std::optional<MeanInterval>
DifferenceOf(const Replications& one, const Replications& other, const RunFigure& figure)
{
    return OfPairs(one, other, figure, [](double a, double b) { return a - b; });
}

std::optional<MeanInterval>
RatioOf(const Replications& one, const Replications& other, const RunFigure& figure)
{
    return OfPairs(one, other, figure, [](double a, double b) { return a / b; });
}

} // namespace etcdlab::study
