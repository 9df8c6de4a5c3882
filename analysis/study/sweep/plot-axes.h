// SPDX-License-Identifier: GPL-2.0-only
// Assigns a sweep's parameters to the x axis, the panels and the lines of a figure, and labels them.
#pragma once

#include "analysis/output/figure.h"
#include "analysis/study/sweep/reported-sweep.h"

namespace etcdlab::study
{

/// @param name of its column, or as the plan has it
/// @param others further columns that the message may suggest
/// @throws InputError with the most similar one
std::size_t FindParameter(const ReportedSweep& sweep,
                          const std::string& name,
                          const std::vector<std::string>& others = {});

/// @throws InputError with the most similar one
std::size_t FindMetric(const ReportedSweep& sweep, const std::string& name);

bool IsNumericParameter(const ReportedSweep& sweep, std::size_t parameter);

/// A parameter's DistinctValues as text.
std::vector<std::string> ValueTexts(const ReportedSweep& sweep, std::size_t parameter);

/// One of a parameter's ValueTexts. @throws InputError with the most similar one
/// @param wanted as the table has it, or as a plan would: "20" or "20ms"
std::string FindValue(const ReportedSweep& sweep,
                      const std::string& name,
                      const std::string& wanted);

struct PlotAxes
{
    std::vector<std::size_t> free;     //!< See FreeParameters, which looks at every point.
    std::optional<std::size_t> x = {}; //!< The parameter that changes along a line. A CDF has none.
    std::vector<std::size_t> panels = {};
    std::vector<std::size_t> lines = {};
};

/**
 * By default, x is the numeric parameter with the most values. Of two or more other parameters, the
 * one with the fewest values makes the panels, unless several metrics do. More join it while there
 * are too many lines. Sampled numbers and generated topologies make neither lines nor panels.
 *
 * @param x the name of PlotAxes::x; empty: the default
 */
PlotAxes ChooseAxes(const ReportedSweep& sweep,
                    const output::PlotChoice& choice,
                    const std::string& x);

/// A point's value as people write it: "3 members", "0.5 % loss".
std::string ChoiceWords(const ReportedSweep& sweep,
                        const ReportedPoint& point,
                        std::size_t parameter);

/// Label a parameter's column with the unit of the plan. @return see SweepPlot::xScale
double LabelParameter(const ReportedSweep& sweep, std::size_t parameter, output::SweepPlot& figure);

/// The mean of a metric at a point, with its interval.
PairedInterval PlainMean(const ReportedPoint& point, std::size_t metric);

/// A row with the point's panel, line, x and parameters.
output::PlotRow RowOfPoint(const ReportedSweep& sweep,
                           const ReportedPoint& point,
                           const PlotAxes& axes);

} // namespace etcdlab::study
