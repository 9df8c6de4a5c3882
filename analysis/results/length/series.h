// SPDX-License-Identifier: GPL-2.0-only
// Statistics of autocorrelated latencies: batch means, trends, and the start-up transient.
#pragma once

#include "analysis/results/run-result.h"

#include <cstddef>
#include <vector>

namespace etcdlab
{

/// Values of several clients, those of each in the order of its requests.
struct Series
{
    std::vector<std::vector<double>> clients = {};
    /// Round robin repeats after so many requests. Batches are multiples of it.
    std::size_t round = 1;
    /// Whether the level changes when the fastest clients finish. That is then not taken for noise.
    bool shifts = false;

    std::size_t Size() const;
    double Mean() const;
    std::vector<double> Sorted() const;

    /// The means of up to 20 batches. Each has the same part of every client's values.
    /// @param weights by client; empty: their shares of the values
    std::vector<double> BatchMeans(const std::vector<double>& weights = {}) const;

    /// Half of the 95 % confidence interval of the mean, by batch means (Schmeiser, "Batch size
    /// effects in the analysis of simulation output", 1982). Infinite with fewer than two batches.
    double HalfWidth(const std::vector<double>& weights = {}) const;

    /// The 95 % confidence interval of a quantile, from the batch means of how often it is exceeded
    /// (Woodruff, "Confidence intervals for medians and other position measures", 1952).
    /// @param sorted the result of Sorted
    Bounds QuantileBounds(double share, const std::vector<double>& sorted) const;

    /// How much the values rise from the first to the last; 0 if chance explains it.
    double Trend() const;

    /**
     * How many values of each client belong to a start-up transient, by MSER-5 (White, Cobb and
     * Spratt, "A comparison of five steady-state truncation heuristics for simulation", 2000).
     *
     * @param matters 0 is returned unless leaving them out changes the mean by this share, or the p99
     *        by three times as much
     */
    std::size_t Transient(double matters) const;
};

} // namespace etcdlab
