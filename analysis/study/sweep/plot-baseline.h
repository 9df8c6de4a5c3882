// SPDX-License-Identifier: GPL-2.0-only
// Compares the points of a sweep with those of a baseline, for figures of ratios and differences.
#pragma once

#include "analysis/output/figure.h"
#include "analysis/study/metrics/paired-interval.h"
#include "analysis/study/sweep/reported-sweep.h"

namespace etcdlab::study
{

class BaselinePoints
{
  public:
    /// Take the baseline's points out of the sweep.
    /// @throws InputError if no other point differs from one of them only in its parameter
    BaselinePoints(ReportedSweep& sweep, const output::PlotBaseline& baseline);

    /// "direct / proxy"
    const std::string& Words() const
    {
        return m_words;
    }

    PairedInterval Compare(const ReportedPoint& point, std::size_t metric);

    /// Summarize the figure's rows, and warn of what they omit. @param points how many it could have
    void Describe(std::size_t points, output::SweepPlot& figure) const;

  private:
    std::vector<nlohmann::json> OtherValues(const ReportedPoint& point) const;

    std::size_t m_parameter;
    std::set<std::size_t> m_derived;
    bool m_isRatio;
    bool m_hasUnpairedRuns = false;
    std::string m_words;
    std::map<std::vector<nlohmann::json>, ReportedPoint> m_points; //!< By OtherValues.
};

} // namespace etcdlab::study
