// SPDX-License-Identifier: GPL-2.0-only
// What `etcdlab advise` prints for people.
#pragma once

#include "analysis/report/parts.h"
#include "analysis/study/advise/advise.h"

#include <vector>

namespace etcdlab::report
{

/**
 * What to build and why, most important first: an answer to quote, the ranking, what the best choice
 * survives, and what else to know.
 *
 * @param choices ranked
 * @param all the number of choices before the shortlist
 * @param details whether to add the losses of the other choices, and the method
 */
Document ChoicesDocument(const std::vector<study::Choice>& choices,
                         const study::AdviceQuestion& question,
                         std::size_t all,
                         bool details = true);

/// The same with a warning, if there is one. The details add the best choice's clients, and what to type.
Document AdviceDocument(const study::Advice& advice,
                        const study::AdviceQuestion& question,
                        std::size_t all,
                        bool details);

/// The same as a report for others, with a chart of the ranking and the RTTs that it rests on.
Document PlacementsReport(const std::vector<study::Choice>& choices,
                          const study::AdviceQuestion& question,
                          const RttMatrix& matrix);

} // namespace etcdlab::report
