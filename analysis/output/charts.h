// SPDX-License-Identifier: GPL-2.0-only
// The charts of documents: series over a number, and bars on one scale.
#pragma once

#include "analysis/closed-form/closed-form.h"
#include "analysis/output/document.h"

#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace etcdlab::output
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

/// Empty without any point.
Part ChartPart(const Chart& chart);

struct Bar
{
    std::string name;
    double value = 0;
    std::optional<double> halfWidth = {}; //!< of its interval
    std::vector<Hop> hops = {};           //!< what they leave of the value is waiting
    std::string shortName = {};           //!< For narrow screens; empty: the name.
};

struct BarGroup
{
    std::string name;
    std::string says;
    std::vector<Bar> bars = {};
    std::optional<double> mean = {};
};

struct Bars
{
    std::string unit;
    std::string text; //!< says what the chart shows
    std::vector<BarGroup> groups = {};
    std::string factor = {};      //!< "2.14 times as fast": stands between the means of two groups
    std::string shortFactor = {}; //!< The same for narrow screens.
};

/// Empty without any bar.
Part BarsPart(const Bars& bars);

} // namespace etcdlab::output
