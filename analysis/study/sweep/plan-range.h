// SPDX-License-Identifier: GPL-2.0-only
// Reads the possible values of a sweep's parameter: a list, or a range.
#pragma once

#include "analysis/study/sweep/plan-value.h"
#include "helper/scenario/plan-reader.h"

#include <string>
#include <vector>

namespace etcdlab
{

struct PlanRange
{
    std::vector<PlanValue> values; //!< the possible values; empty: all from low to high
    PlanValue low;
    PlanValue high;
    bool logarithmic = false;
    bool whole = false; //!< only whole numbers, each equally likely
    double step = 0;    //!< see SettingStep

    /// @param u from 0 to 1; 1 itself only for ranges
    PlanValue At(double u) const;
};

/// Read the values of a parameter in a grid or a zip: a list, or {"from", "to", "count", "scale"}.
/// @throws InputError
std::vector<PlanValue> ReadValues(const PlanReader& reader, const std::string& key);

/// Read the values of a parameter that is sampled: a list, or {"from", "to", "scale", "whole"}.
/// @throws InputError
PlanRange ReadRange(const PlanReader& reader, const std::string& key);

} // namespace etcdlab
