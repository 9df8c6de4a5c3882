// SPDX-License-Identifier: GPL-2.0-only
// The answer of a comparison: what differs most, and by how much.
#pragma once

#include "analysis/results/headline.h"
#include "analysis/study/compare/comparison.h"
#include "analysis/study/compare/figures.h"
#include "analysis/study/compare/subject.h"

#include <nlohmann/json.hpp>

#include <string>
#include <vector>

namespace etcdlab::study
{

/// What sides are compared by. Less is better.
struct Criterion
{
    enum class Kind
    {
        LOST,     //!< answered writes that are missing
        RELEASES, //!< ms until the last release was done
        OUTAGE,   //!< ms in which nobody was answered
        FAILED,   //!< per cent of the requests
        LATENCY   //!< the mean in ms, with requests that waited in vain
    };

    Kind kind = Kind::LATENCY;
    std::string noun; //!< "write", "the install"
    RunFigure figure;
    Subject subject = {Subject::WRITES}; //!< The requests that a chart of it shows.
};

struct ComparisonAnswer
{
    Headline headline;
    Criterion criterion;
    std::size_t best = 0;         //!< a side
    std::string factor = {};      //!< "2.14 times as fast"; empty if the sentence has none
    std::string shortFactor = {}; //!< "2.14 times"
};

/**
 * The sentence is about the first kind of criterion by which sides differ. It sets the second of two
 * sides against the first, and the best of more against the worst. With several seeds a difference
 * counts if its interval does not hold 0. Of a single side it tells the mean of its seeds.
 */
ComparisonAnswer AnswerComparison(const std::vector<Side>& sides);

/// How many times as fast each further side is as the first:
/// `[{"scenario", "of": "writes", "factor", "half_width"}, …]`. What is unknown is null.
nlohmann::ordered_json FactorsJson(const std::vector<Side>& sides);

/// What a run's releases do: "the install", or "the work" if no phase speaks of one.
std::string ReleasesNoun(const KubernetesSummary& cluster);

} // namespace etcdlab::study
