// SPDX-License-Identifier: GPL-2.0-only
// What a chart of a report shows. The page's script (report.js) draws it.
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

    /// x and y; a y of NaN is a gap. Of STACKS: the number of a category, and the value there.
    std::vector<std::pair<double, double>> points = {};

    /// Of LINES and STACKS: half of the interval around each y. Empty: no intervals.
    std::vector<double> halfWidths = {};

    /// Series with the same hue have the same colour on the whole page. Empty: the name is the hue.
    std::string hue = {};

    /// Of STACKS: the values are ticks across the bars, not parts of them.
    bool isTicks = false;
};

/// A span of x with a name, such as a fault.
struct ChartBand
{
    double from = 0;
    double to = 0;
    std::string label;
};

struct Chart
{
    enum class Kind
    {
        LINES,  //!< joins the points
        STEPS,  //!< holds each value until the next point
        POINTS, //!< a mark for each point
        AREAS,  //!< steps on top of each other
        STACKS  //!< a bar for each category; the series' values stand end to end
    };

    std::string title;
    Kind kind = Kind::LINES;
    std::string x; //!< the axis' name, with its unit
    std::string y;
    std::vector<ChartSeries> series;
    std::vector<ChartBand> bands = {};        //!< shaded behind the marks
    std::vector<ChartBand> leaders = {};      //!< a strip above the marks; labels are members
    std::vector<std::string> categories = {}; //!< of STACKS
    std::string text;                         //!< says what the chart shows, below it

    /// The series of this name, which is added if there is none.
    ChartSeries& Series(const std::string& name);
};

/**
 * A chart as HTML; nothing if it has no points. Its data, with six significant digits:
 *
 *     {"kind": "lines" | "steps" | "points" | "areas" | "stacks", "x", "y", "series": [{"name", "points": [[x, y], …],
 *      "half_widths": […], "hue", "ticks"}, …], "bands": [{"from", "to", "label"}, …], "leaders": as bands,
 *      "categories": ["…", …], "title", "text"}
 */
std::string ChartElement(const Chart& chart);

/// Null without any point.
ReportPart ChartPart(const Chart& chart);

} // namespace etcdlab
