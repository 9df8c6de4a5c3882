// SPDX-License-Identifier: GPL-2.0-only
// Reads the axes of a sweep's plan as tables.
#pragma once

#include "analysis/input/plan-reader.h"
#include "analysis/study/sweep/plan-value.h"

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace etcdlab::study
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

using PathSettings = std::vector<std::pair<std::string, PlanValue>>;

/// The values of some parameters, row by row.
struct AxisTable
{
    struct Row
    {
        std::vector<std::optional<PlanValue>> values; //!< by parameter
        PathSettings further;      //!< for a variant's name: the settings that it stands for
        bool isVariant = false;    //!< Whether its values are names, and never expressions.
        std::string scenario = {}; //!< See SweepPoint.
        std::shared_ptr<const std::string> topology = {}; //!< See SweepPoint.
    };

    std::vector<std::string> parameters;
    std::vector<Row> rows;
    std::uint64_t saltelliSamples = 0; //!< 0 if it is no Saltelli design
    std::size_t properties = 0;        //!< So many of the last parameters describe its topologies.
};

/// The largest number of points in a plan.
inline constexpr std::uint64_t MOST_POINTS = 1'000'000;

struct SweepPlan;

/// Read one element of `axes`. The files that it names are added to the plan's inputs. @throws InputError
AxisTable ReadAxis(const PlanReader& axis, SweepPlan& plan);

/// The keys and values of a `settings` object.
PathSettings ReadSettings(const PlanReader& settings);

} // namespace etcdlab::study
