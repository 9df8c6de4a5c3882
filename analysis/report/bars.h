// SPDX-License-Identifier: GPL-2.0-only
// A chart of bars on one scale: the ways of a request, or any figures.
#pragma once

#include "analysis/closed-form/closed-form.h"
#include "analysis/report/report.h"

#include <optional>
#include <string>
#include <vector>

namespace etcdlab
{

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

/// Null without any bar.
ReportPart BarsPart(const Bars& bars);

} // namespace etcdlab
