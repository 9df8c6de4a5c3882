// SPDX-License-Identifier: GPL-2.0-only
// Judges clusters by quorum arithmetic and the closed form.
#pragma once

#include "analysis/study/advise/cluster.h"

namespace etcdlab::study
{

/// All that can be said of each cluster without simulating it, in the same order. One without a
/// closed form has a failure and no latencies.
std::vector<Choice> ChoicesByFormula(const std::vector<Alternative>& alternatives,
                                     const AdviceQuestion& question);

} // namespace etcdlab::study
