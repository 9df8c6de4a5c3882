// SPDX-License-Identifier: GPL-2.0-only
// Computes means with their confidence intervals.
#pragma once

#include <cstddef>
#include <vector>

namespace etcdlab
{

/// A mean and its confidence interval: mean ± halfWidth.
struct MeanInterval
{
    std::size_t count = 0;
    double mean = 0;      //!< in the values' unit; 0 without values
    double halfWidth = 0; //!< infinite for fewer than two values
};

/**
 * The mean of independent values (replications), with an interval by Student's t distribution. The
 * interval is exact for normally distributed values, and good for means of many requests.
 *
 * @param confidence between 0 and 1, e.g. 0.95
 */
MeanInterval IntervalOfMean(const std::vector<double>& values, double confidence);

} // namespace etcdlab
