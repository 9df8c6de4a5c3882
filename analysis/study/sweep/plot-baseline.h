// SPDX-License-Identifier: GPL-2.0-only
// Compares the points of a sweep with those of a baseline, for figures of ratios and differences.
#pragma once

#include "analysis/output/figure.h"
#include "analysis/study/sweep/sweep-comparison.h"

namespace etcdlab::study
{

/// @throws InputError if no other point differs from one of the baseline's only in its parameter
ComparedParameter FindBaseline(const ReportedSweep& sweep, const output::PlotBaseline& baseline);

/// "direct / proxy", or "ratio to proxy" if the parameter has several other values.
std::string ComparisonWords(const ReportedSweep& sweep, const output::PlotBaseline& baseline);

class BaselinePoints
{
  public:
    /// Take the baseline's points out of the sweep. @throws as FindBaseline
    BaselinePoints(ReportedSweep& sweep, const output::PlotBaseline& baseline);

    PairedInterval Compare(const ReportedPoint& point, std::size_t metric);

    /// Summarize the figure's rows, and warn of what they omit. @param points how many it could have
    void Describe(std::size_t points, output::SweepPlot& figure) const;

  private:
    ComparedParameter m_compared;
    bool m_isRatio;
    bool m_hasUnpairedRuns = false;
    std::map<std::vector<nlohmann::json>, ReportedPoint> m_points; //!< By their conditions.
};

} // namespace etcdlab::study
