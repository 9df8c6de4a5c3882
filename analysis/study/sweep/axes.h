// SPDX-License-Identifier: GPL-2.0-only
// Reads the axes of a sweep's plan as tables.
#pragma once

#include "analysis/study/sweep/plan-value.h"
#include "helper/scenario/plan-reader.h"

#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace etcdlab
{

using PathSettings = std::vector<std::pair<std::string, PlanValue>>;

/// The values of some parameters, row by row.
struct AxisTable
{
    struct Row
    {
        std::vector<std::optional<PlanValue>> values; //!< by parameter
        PathSettings further; //!< for a variant's name: the settings that it stands for
    };

    std::vector<std::string> parameters;
    std::vector<Row> rows;
    std::uint64_t saltelliSamples = 0; //!< 0 if it is no Saltelli design
};

/// The largest number of points in a plan.
inline constexpr std::uint64_t MOST_POINTS = 1'000'000;

/// Read one element of `axes`. @throws InputError
AxisTable ReadAxis(const PlanReader& axis);

/// The keys and values of a `settings` object.
PathSettings ReadSettings(const PlanReader& settings);

} // namespace etcdlab
