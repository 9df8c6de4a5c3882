// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/sweep/plot-baseline.h"

#include "analysis/output/text.h"
#include "analysis/results/numbers/headline.h"
#include "analysis/study/sweep/plot-axes.h"

#include <algorithm>
#include <cmath>

namespace etcdlab::study
{

ComparedParameter
FindBaseline(const ReportedSweep& sweep, const output::PlotBaseline& baseline)
{
    return FindCompared(sweep, baseline.parameter + "=" + baseline.value);
}

std::string
ComparisonWords(const ReportedSweep& sweep, const output::PlotBaseline& baseline)
{
    const auto compared = FindBaseline(sweep, baseline);
    const auto wordsOf = [&](bool isBaseline) {
        const auto point = std::ranges::find(
            sweep.points, isBaseline, [&](const auto& each) { return compared.IsBaseline(each); });
        return ChoiceWords(sweep, *point, compared.parameter);
    };
    if (DistinctValues(sweep, compared.parameter).size() == 2)
    {
        return wordsOf(false) + (baseline.isRatio ? " / " : " − ") + wordsOf(true);
    }
    return (baseline.isRatio ? "ratio to " : "difference from ") + wordsOf(true);
}

BaselinePoints::BaselinePoints(ReportedSweep& sweep, const output::PlotBaseline& baseline)
    : m_compared(FindBaseline(sweep, baseline)),
      m_isRatio(baseline.isRatio)
{
    for (const auto& point : sweep.points)
    {
        if (m_compared.IsBaseline(point))
        {
            m_points.emplace(m_compared.ConditionsAt(point), point);
        }
    }
    std::erase_if(sweep.points, [this](const auto& point) { return m_compared.IsBaseline(point); });
}

PairedInterval
BaselinePoints::Compare(const ReportedPoint& point, std::size_t metric)
{
    const auto found = m_points.find(m_compared.ConditionsAt(point));
    if (found == m_points.end())
    {
        return {};
    }
    const auto& baseline = found->second;
    const auto pairs = PairsOf(point, baseline, metric);
    m_hasUnpairedRuns =
        m_hasUnpairedRuns ||
        pairs.size() < std::max(baseline.metrics[metric].size(), point.metrics[metric].size());
    return m_isRatio ? PairedRatio(pairs) : PairedDifference(pairs);
}

void
BaselinePoints::Describe(std::size_t points, output::SweepPlot& figure) const
{
    const auto& rows = figure.rows;
    for (const auto& metric : figure.choice.metrics)
    {
        std::set<double> means;
        for (const auto& row : rows)
        {
            if (row.metric == metric)
            {
                means.insert(row.mean);
            }
        }
        if (!means.empty())
        {
            figure.summary += fmt::format(
                "{}, {}: {}.\n",
                metric,
                figure.comparison,
                output::SpanText(ThreeDigits(*means.begin()), ThreeDigits(*means.rbegin())));
        }
    }
    figure.summary +=
        std::ranges::all_of(rows, [](const auto& row) { return row.runs == 1; })
            ? "There are no confidence intervals, because each point has one replication."
            : "Error bars are 95 % confidence intervals, from runs that are paired by replication.";
    const double none = m_isRatio ? 1 : 0;
    if (const auto unclear = std::ranges::count_if(
            rows, [none](const auto& row) { return row.low < none && none < row.high; });
        unclear > 0)
    {
        figure.summary += fmt::format(
            "\nThe interval includes {}{}, so the difference may be noise.",
            none,
            rows.size() == 1 ? "" : fmt::format(" at {} of {} points", unclear, rows.size()));
    }
    if (rows.size() < points)
    {
        figure.warnings.push_back(fmt::format(
            "{} of {} are omitted, because a result is missing or the baseline's is zero.",
            points - rows.size(),
            SpokenCount(points, "point")));
    }
    if (m_hasUnpairedRuns)
    {
        figure.warnings.emplace_back(
            "Some runs are omitted, because the other variant has no result for their replication. "
            "It has fewer replications, or runs without this metric.");
    }
    if (const auto unbounded = std::ranges::count(rows, HUGE_VAL, &output::PlotRow::high);
        unbounded > 0)
    {
        const auto text = "unbounded confidence interval at " +
                          SpokenCount(static_cast<std::uint64_t>(unbounded), "point");
        figure.warnings.push_back("The ratio has an " + text +
                                  ", because the baseline varies too much. Add replications.");
        figure.caveats.push_back(text);
    }
}

} // namespace etcdlab::study
