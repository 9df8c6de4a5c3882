// SPDX-License-Identifier: GPL-2.0-only
// The answer of a comparison: what differs most, and by how much.
#pragma once

#include "analysis/results/headline.h"
#include "analysis/study/compare/comparison.h"

#include <string>
#include <vector>

namespace etcdlab::report
{

/// The name of a run in tables: "[1]" for run 0.
std::string RunLabel(std::size_t run);

/// The kind of a run: "thesis accounting, transport message, leader e2". What is ordinary is
/// left out: etcd's accounting, transport tcp. The leader is the one that the measured load began with.
std::string SettingText(const RunFacts& facts);
std::string SettingTextOfSeeds(const std::vector<Summary>& seeds);

/// The scenario's name. Where two sides have the same, their numbers stand before it: "[2] lan".
std::string SideName(const std::vector<study::Side>& sides, std::size_t side);

/// How tables label a study::EventFigure, whose own name is fixed because programs read it.
std::string EventLabel(const std::string& name);

struct ComparisonAnswer
{
    /// Why a difference between single runs may not be real.
    enum class Doubt
    {
        NONE,
        ELECTION, //!< The runs elected different leaders.
        CHANCE    //!< Their confidence intervals overlap.
    };

    Headline headline;
    study::Criterion criterion;
    std::size_t best = 0;         //!< a side
    std::string factor = {};      //!< "2.14 times as fast"; empty if the sentence has none
    std::string shortFactor = {}; //!< "2.14 times"
    Doubt doubt = Doubt::NONE;
};

/**
 * The sentence is about the first kind of criterion by which sides differ. It sets the second of two
 * sides against the first, and the best of more against the worst. With several seeds a difference
 * counts if its interval does not hold 0. Of a single side it tells the mean of its seeds.
 */
ComparisonAnswer AnswerComparison(const std::vector<study::Side>& sides);

} // namespace etcdlab::report
