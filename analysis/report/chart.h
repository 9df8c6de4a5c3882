// SPDX-License-Identifier: GPL-2.0-only
// A chart of series over a number.
#pragma once

#include "analysis/report/report.h"

#include <string>
#include <utility>
#include <vector>

namespace etcdlab
{

struct ChartSeries
{
    std::string name;

    /// x and y; a y of NaN is a gap.
    std::vector<std::pair<double, double>> points = {};

    /// Half of the interval around each y. Empty: no intervals.
    std::vector<double> halfWidths = {};

    /// Series with the same hue have the same colour on the whole page. Empty: the name is the hue.
    std::string hue = {};
};

struct Chart
{
    enum class Kind
    {
        LINES,  //!< joins the points
        STEPS,  //!< holds each value until the next point
        POINTS, //!< a mark for each point
        AREAS   //!< steps on top of each other
    };

    std::string title;
    Kind kind = Kind::LINES;
    std::string x; //!< the axis' name, with its unit
    std::string y;
    std::vector<ChartSeries> series;
    std::string text; //!< says what the chart shows, below it

    /// The series of this name, which is added if there is none.
    ChartSeries& Series(const std::string& name);
};

/// Null without any point.
ReportPart ChartPart(const Chart& chart);

} // namespace etcdlab
