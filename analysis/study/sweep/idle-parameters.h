// SPDX-License-Identifier: GPL-2.0-only
// Finds parameters of a plan that change nothing.
#pragma once

#include "analysis/study/sweep/axes.h"
#include "analysis/study/sweep/plan.h"

#include <set>
#include <string>
#include <vector>

namespace etcdlab
{

/**
 * A variable that neither an expression nor a variant uses: its points would all be the same. One
 * that is derived, or stands beside other parameters in a list, may be there for the table alone.
 *
 * @param used the names in all expressions
 * @return empty: there is none
 */
std::string UnusedVariable(const std::vector<SweepParameter>& parameters,
                           const std::vector<AxisTable>& tables,
                           const std::set<std::string>& used);

/// A setting of a point.
struct PointSetting
{
    std::string name;
    bool varies = false; //!< whether it is a parameter, which has a column
    auto operator<=>(const PointSetting&) const = default;
};

/**
 * Why a parameter has no effect: at every point a later setting takes its place. The other one has the
 * same path, or says a link's round trip where this one says its delay.
 *
 * @param points the settings of each, in the order in which they are made
 * @return empty: all have an effect somewhere
 */
std::string ReplacedParameter(const std::set<std::vector<PointSetting>>& points);

} // namespace etcdlab
