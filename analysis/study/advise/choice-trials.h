// SPDX-License-Identifier: GPL-2.0-only
// The simulations of one choice. They need no processes, so a browser can run them, too.
#pragma once

#include "analysis/study/advise/cluster.h"
#include "analysis/study/advise/next-steps.h"
#include "analysis/study/batch/simulator.h"
#include "analysis/study/batch/task.h"

namespace etcdlab
{

/// One simulation of a cluster.
struct ChoiceTrial
{
    std::size_t index = 0; //!< in Choice::losses if a site is lost, else in Choice::leaders
    std::string leader;    //!< who leads at first
    std::size_t replication = 0;
    std::string lostSite = {}; //!< loses its power for good; empty: none
};

/// The simulations of a part of a choice. It loses the figures that they will replace.
std::vector<ChoiceTrial> BeginTrials(Choice& choice,
                                     AdviceStep::Part part,
                                     const Scenario& scenario,
                                     const AdviceQuestion& question);

/// Simulate, with the transport "message".
/// @return {"mean_ms"}, after a loss also {"pause_s"}, as in LossFigures
nlohmann::ordered_json FiguresOfTrial(Scenario scenario,
                                      const ChoiceTrial& trial,
                                      const std::string& operation,
                                      const Simulator& simulator);

/// Give a choice the figures of a simulation, or its failure. Call it in the order of BeginTrials.
void TakeTrial(Choice& choice, const ChoiceTrial& trial, const TaskOutcome& run);

} // namespace etcdlab
