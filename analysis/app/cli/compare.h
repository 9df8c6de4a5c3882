// SPDX-License-Identifier: GPL-2.0-only
// The part of `etcdlab compare` that `etcdlab run --replications` shares.
#pragma once

#include "analysis/study/compare/compare.h"

namespace etcdlab::app
{

/// What to print of a comparison.
struct ComparisonOutput
{
    bool json = false;
    bool details = false;
    std::string by = {};
    std::vector<std::string> objectives = {};
};

/// Run or read the inputs, print the comparison, and save the results.
void CompareRuns(const study::CompareOptions& inputs, const ComparisonOutput& options);

} // namespace etcdlab::app
