// SPDX-License-Identifier: GPL-2.0-only
// Computes statistics of latencies.
#pragma once

#include "model/base/units.h"

#include <cstdint>
#include <limits>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace etcdlab
{

/// Statistics in milliseconds. All are 0 without samples.
struct LatencyStatistics
{
    std::uint64_t count = 0;
    double mean = 0;
    double p50 = 0;
    double p90 = 0;
    double p99 = 0;
    double min = 0;
    double max = 0;
    std::map<std::string, double> quantiles = {}; //!< further ones that were asked for: "p95"
    bool operator==(const LatencyStatistics&) const = default;
};

/// Compute the statistics of samples. Their order does not change a bit of the result, because the
/// sum uses whole nanoseconds.
/// @param quantiles the names of further quantiles
LatencyStatistics MakeStatistics(std::vector<Duration> samples,
                                 const std::vector<std::string>& quantiles = {});

/// The value of a statistic that a failed request decides. It is worse than any number.
inline constexpr double FAILED_LATENCY = std::numeric_limits<double>::infinity();
inline constexpr const char* FAILED_LATENCY_TEXT = "failed";

/// The same, but quantiles rank further requests that failed after all samples.
LatencyStatistics MakeStatisticsWithFailures(std::vector<Duration> samples,
                                             std::uint64_t failed,
                                             const std::vector<std::string>& quantiles);

/// The share that a quantile's name stands for: 0.999 for "p99.9". Empty if it is no such name.
std::optional<double> QuantileShare(std::string_view name);

/// Into ascending order. It avoids the mispredicted branches that slow std::sort down on random samples.
void SortSamples(std::vector<Duration>& samples);
void SortSamples(std::vector<double>& samples);

/**
 * The p-quantile in milliseconds, by type 7 of Hyndman and Fan (1996), the default of R and NumPy.
 * With n samples x[0..n-1], h = (n-1)·p and i = ⌊h⌋ it is x[i] + (h-i)·(x[i+1] - x[i]).
 *
 * @param ascending the sorted samples
 * @throws std::invalid_argument if there is no sample or p is not in [0,1]
 */
double Quantile(const std::vector<Duration>& ascending, double p);
/// The same of any numbers, in their unit.
double QuantileOfNumbers(const std::vector<double>& ascending, double p);

/// Six decimals. Rounded only once, so that a summary that is read back equals the written one.
double SixDecimals(double value);

} // namespace etcdlab
