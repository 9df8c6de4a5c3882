// SPDX-License-Identifier: GPL-2.0-only
// One metric of a sweep: its extremes, and what it depends on.
#pragma once

#include "analysis/study/sweep/sweep-metrics.h"

#include <map>
#include <optional>
#include <string>
#include <vector>

namespace etcdlab::study
{

struct SweepView
{
    const ReportedSweep& sweep;
    std::size_t metric;
    MetricInfo info;
    std::vector<std::size_t> free; //!< parameters to show, the one with the most values first
    std::map<std::size_t, double> shares; //!< of the variance, by free parameter
    const ReportedPoint* least = nullptr; //!< where the metric is least; null: no run has it
    const ReportedPoint* most = nullptr;

    MeanInterval At(const ReportedPoint* point) const
    {
        return MetricAt(*point, metric);
    }
};

SweepView ViewOfMetric(const ReportedSweep& sweep, std::size_t metric);

/// The first metric that differs between points, else the first that a run has as a number.
std::optional<SweepView> LeadingView(const ReportedSweep& sweep);

/// The free parameters that are numbers.
std::vector<std::size_t> NumericParameters(const SweepView& view);

/// The free parameters without some of them, in the plan's order.
std::vector<std::size_t> OtherParameters(const SweepView& view,
                                         const std::vector<std::size_t>& taken);

/// The free parameters, the one with the largest share of the variance first.
std::vector<std::size_t> ParametersByShare(const SweepView& view);

/// As the plan has it, if that is known; else as the table has it.
std::string ParameterName(const ReportedSweep& sweep, std::size_t parameter);
std::string ParameterValue(const ReportedPoint& point, std::size_t parameter);

/// The unit in which the plan writes a numeric parameter.
struct ParameterUnit
{
    std::string name = {}; //!< "s", "%"; empty for a plain number, or if the plan is not known.
    double perCell = 1;    //!< What 1 in the parameter's column is in that unit.
};

ParameterUnit UnitOfParameter(const ReportedSweep& sweep, std::size_t parameter);

/// "leader=e2, route=round robin"
std::string ChoiceText(const ReportedSweep& sweep,
                       const ReportedPoint& point,
                       const std::vector<std::size_t>& parameters);

/// Groups of points that agree in some parameters, with the text of that choice.
std::vector<std::pair<std::string, std::vector<const ReportedPoint*>>> PointsBy(
    const SweepView& view, const std::vector<std::size_t>& parameters);

/// The highest point against the lowest. The confidence applies to all pairs of points together (Bonferroni).
Contrast ContrastOfExtremes(const SweepView& view);

} // namespace etcdlab::study
