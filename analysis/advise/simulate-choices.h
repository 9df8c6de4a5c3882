// SPDX-License-Identifier: GPL-2.0-only
// The simulations behind advice: clusters at work, and clusters that lose a site.
#pragma once

#include "analysis/advise/advice.h"
#include "analysis/advise/cluster.h"
#include "analysis/results/simulation.h"

#include <cstddef>
#include <vector>

namespace etcdlab
{

/**
 * Simulate each cluster with the transport "message": with every possible leader, and with the loss
 * of each site that it can survive. When a site with members is lost, one of them leads.
 *
 * @param alternatives with sites, see GiveSites
 * @param jobs the number of simulations at a time
 * @return a choice for each, in the same order
 */
std::vector<Choice> SimulateChoices(const std::vector<Alternative>& alternatives,
                                    const AdviceQuestion& question,
                                    std::size_t jobs,
                                    const Simulation& simulate);

} // namespace etcdlab
