// SPDX-License-Identifier: GPL-2.0-only
// Computes Sobol indices, which show how much each parameter matters.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

namespace etcdlab::study
{

/// An estimate with its 95 % interval.
struct IndexEstimate
{
    double value = 0;
    double low = 0;
    double high = 0;
};

/// Shares of a metric's variance that come from the parameters.
struct SobolIndices
{
    std::size_t samples = 0;          //!< complete samples
    std::size_t lacking = 0;          //!< samples with a missing value: they are left out
    double mean = 0;                  //!< the metric's, in its unit
    double variance = 0;              //!< 0: the metric is constant, and indices have no meaning
    std::vector<IndexEstimate> first; //!< by parameter: what disappears if only it is known
    std::vector<IndexEstimate>
        total; //!< by parameter: what remains if only it is unknown, with interactions
};

/**
 * Estimate the indices from a Saltelli design: first-order ones by Saltelli et al. 2010 (table 2,
 * b), total ones by Jansen 1999. The intervals come from a bootstrap over the samples (percentiles
 * of 1000 resamples with a fixed seed). Samples with a missing value are left out.
 *
 * @param values in the design's order: for each sample A, B, AB_1, ..., AB_k
 * @param dimensions k
 */
SobolIndices EstimateSobolIndices(const std::vector<std::optional<double>>& values,
                                  std::size_t dimensions);

} // namespace etcdlab::study
