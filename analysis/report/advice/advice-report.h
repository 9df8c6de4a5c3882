// SPDX-License-Identifier: GPL-2.0-only
// What `etcdlab advise` prints for people.
#pragma once

#include "analysis/report/parts.h"
#include "analysis/study/advise/advise.h"

#include <vector>

namespace etcdlab::report
{

/**
 * What to build and why, most important first: an answer to quote, what else to know, then a table
 * of the choices and one of what those survive whose losses were simulated.
 *
 * Choices share their seeds. Two are told apart if the 95 % interval (Student's t) of their
 * differences, seed by seed, does not contain 0. One seed says nothing about differences.
 *
 * @param choices ranked
 * @param all the number of choices before the shortlist
 */
Document ChoicesDocument(const std::vector<study::Choice>& choices,
                         const study::AdviceQuestion& question,
                         std::size_t all);

/// The same, and then the best choice's clients, what to type, and a warning if there is one.
Document AdviceDocument(const study::Advice& advice,
                        const study::AdviceQuestion& question,
                        std::size_t all);

/// The first sentence for those who have read the answer by formula: it says whether that holds.
/// @param answer the sentence by the simulation, which found `best`
std::string AfterEarlyAnswer(const std::string& answer,
                             const study::Choice& early,
                             const study::Choice& best);

} // namespace etcdlab::report
