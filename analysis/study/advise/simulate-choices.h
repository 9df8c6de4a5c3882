// SPDX-License-Identifier: GPL-2.0-only
// The simulations behind advice: clusters at work, and clusters that lose a site.
#pragma once

#include "analysis/study/advise/advice.h"
#include "analysis/study/advise/cluster.h"
#include "analysis/study/batch/simulator.h"

#include <cstddef>
#include <vector>

namespace etcdlab
{

/**
 * Simulate what NextSteps asks for, with the transport "message": clusters with every possible leader,
 * and with the loss of each site that they can survive. When a site with members is lost, one of them
 * leads. A terminal shows the progress.
 *
 * @param choices by formula, those of `alternatives`
 * @param jobs the number of simulations at a time
 */
void SimulateChoices(std::vector<Choice>& choices,
                     const std::vector<Alternative>& alternatives,
                     const AdviceQuestion& question,
                     std::size_t jobs,
                     const Simulator& simulator);

} // namespace etcdlab
