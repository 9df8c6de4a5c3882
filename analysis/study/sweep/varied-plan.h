// SPDX-License-Identifier: GPL-2.0-only
// The sweep that the arguments of `etcdlab sweep` stand for.
#pragma once

#include "analysis/study/batch/shorthand.h"
#include "analysis/study/sweep/sweep.h"

#include <cstdint>
#include <string>
#include <vector>

namespace etcdlab::study
{

/// An option that is empty or 0 was not given.
struct SweepArguments
{
    std::vector<std::string> files = {}; //!< Scenarios or one plan, as files or built-in names.
    std::vector<std::string> vary = {};
    std::vector<std::string> settings = {};
    Shorthand shorthand = {};
    std::uint64_t replications = 0;
    std::vector<std::string> keep = {};
    std::string compare = {};

    bool IsPlan() const
    {
        return files.size() == 1 && vary.empty();
    }
};

/// A sweep with a point for each scenario and variant. Its columns are their UsualMetrics.
/// @throws InputError
Sweep VariedSweep(const SweepArguments& arguments);

/// The sweep of a plan, in which the options replace what the plan says. @throws InputError
Sweep AmendedSweep(const SweepArguments& arguments);

} // namespace etcdlab::study
