// SPDX-License-Identifier: GPL-2.0-only
// From a table or a plan to the few clusters that are worth a simulation.
#pragma once

#include "analysis/study/advise/cluster.h"
#include "analysis/study/topology/placements.h"

#include <functional>

namespace etcdlab::study
{

/// What somebody asks advice on.
struct AdviceInput
{
    std::string label;                        //!< the file's name
    std::string content;                      //!< a plan, or a table of round-trip times
    std::vector<std::string> apiServers = {}; //!< their sites, or "all"
    std::vector<std::string> settings = {};
    PlacementQuestion placement = {}; //!< its sites follow from `apiServers` and `question.with`
    AdviceQuestion question = {};
};

/// The clusters to choose from. There may be thousands, so each is read when it is asked for.
struct Alternatives
{
    std::size_t count = 0;
    std::function<Alternative(std::size_t)> read;
};

/// The placements that may be among the best. Completes `input` with what follows from the table.
/// @throws InputError
Alternatives AlternativesOfTable(const RttMatrix& matrix, AdviceInput& input);

/// The placement with a member at each of these sites, however it ranks. @throws InputError
Alternative AlternativeAtSites(const RttMatrix& matrix,
                               AdviceInput input,
                               const std::vector<std::string>& sites);

/// The clusters of the Shortlist.
struct Finalists
{
    std::vector<Alternative> clusters; //!< their sites are what may be lost: see MakeMembersSites
    std::vector<std::size_t> indices;  //!< for Alternatives::read
};

/// Also sets the question's unit. @throws InputError
Finalists FinalistsOf(const Alternatives& alternatives, AdviceInput& input);

/// The cluster that the closed form likes best. @throws InputError
Alternative BestByFormula(const Alternatives& alternatives, const std::string& operation);

/// All that can be said of each cluster without simulating it, in the same order. One without a
/// closed form has a failure and no latencies.
std::vector<Choice> ChoicesByFormula(const std::vector<Alternative>& alternatives,
                                     const AdviceQuestion& question);

} // namespace etcdlab::study
