// SPDX-License-Identifier: GPL-2.0-only
// The difference and the ratio between the means of two variants, with confidence intervals.
//
// Runs are paired by replication. With common random numbers, a pair shares its seed, and the noise
// that its runs have in common cancels out. The intervals also hold for independent seeds.
#pragma once

#include <cstddef>
#include <utility>
#include <vector>

namespace etcdlab::study
{

inline constexpr double CONFIDENCE_LEVEL = 0.95;

/// The results of a variant and of the baseline in one replication.
using ResultPairs = std::vector<std::pair<double, double>>;

struct PairedInterval
{
    std::size_t count = 0; //!< Of pairs. 0: there is no estimate.
    double estimate = 0;
    double low =
        0; //!< Both are the estimate if there is one pair, and infinite if it is unbounded.
    double high = 0;
};

/// Variant minus baseline, with Student's t interval.
PairedInterval PairedDifference(const ResultPairs& pairs, double confidence = CONFIDENCE_LEVEL);

/// The ratio of the means, with Fieller's interval (Fieller 1954, "Some problems in interval
/// estimation"). It is unbounded if the interval of the baseline's mean contains zero. If that mean
/// is zero, there is no estimate.
PairedInterval PairedRatio(const ResultPairs& pairs);

} // namespace etcdlab::study
