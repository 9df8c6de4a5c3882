// SPDX-License-Identifier: GPL-2.0-only
// Designs of experiments: chooses sample points in the unit cube.
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

namespace etcdlab
{

/// Points in the unit cube [0, 1)^dimensions, one in each row.
using UnitPoints = std::vector<std::vector<double>>;

/**
 * A Latin hypercube (McKay, Beckman and Conover 1979): each axis is cut into as many equal
 * intervals as there are samples, with one sample in each. A seed gives the same points everywhere.
 */
UnitPoints LatinHypercube(std::size_t samples, std::size_t dimensions, std::uint64_t seed);

/// The Sobol sequence (Boost.Random, direction numbers of Joe and Kuo 2008) without its first
/// point, the origin. The best numbers of samples are powers of two, minus one.
UnitPoints SobolSequence(std::size_t samples, std::size_t dimensions);

/**
 * The samples for estimating first-order and total indices (Saltelli 2010). A and B are the two
 * halves of a Sobol sequence in twice the dimensions. AB_i is A with column i of B. For each
 * sample, k + 2 points follow each other: A, B, AB_1, ..., AB_k.
 */
UnitPoints SaltelliDesign(std::size_t samples, std::size_t dimensions);

} // namespace etcdlab
