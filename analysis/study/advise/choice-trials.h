// SPDX-License-Identifier: GPL-2.0-only
// Which simulations an advice needs, and what each measures. The web app runs them, too.
#pragma once

#include "analysis/study/advise/advice.h"
#include "analysis/study/advise/cluster.h"
#include "analysis/study/batch/simulator.h"
#include "analysis/study/batch/task.h"

#include <cstddef>
#include <vector>

namespace etcdlab::study
{

/// A part of a choice's figures that is to be simulated.
struct AdviceStep
{
    enum class Part
    {
        LEADERS,
        LOSSES
    };

    std::size_t choice = 0;
    Part part = Part::LEADERS;
    bool operator==(const AdviceStep&) const = default;
};

/**
 * What to simulate next, best first. Ask again when it is done, until nothing is left.
 *
 * Latencies come first: those of the best three, of choices without a formula, and of all that the
 * formula puts near the best. Then the losses of the best three. The question may ask for more.
 *
 * @param choices each at its place Choice::alternative
 */
std::vector<AdviceStep> NextSteps(std::vector<Choice> choices, const AdviceQuestion& question);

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

/// Simulate, with the fastest transport.
/// @return {"mean_ms"}, after a loss also {"pause_s"}, as in LossFigures
nlohmann::ordered_json MetricsOfTrial(Scenario scenario,
                                      const ChoiceTrial& trial,
                                      const std::string& operation,
                                      const Simulator& simulator);

/// Give a choice the figures of a simulation, or its failure. Call it in the order of BeginTrials.
void TakeTrial(Choice& choice, const ChoiceTrial& trial, const TaskOutcome& run);

} // namespace etcdlab::study
