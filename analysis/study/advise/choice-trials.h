// SPDX-License-Identifier: GPL-2.0-only
// Which simulations an advice needs: the repetitions of `compare` for latency, and the trials of `review` for
// losses. The web app runs them, too.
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
        LOSSES,
        KUBERNETES //!< The losses with a control plane.
    };

    std::size_t choice = 0;
    Part part = Part::LEADERS;
    bool operator==(const AdviceStep&) const = default;
};

/**
 * What to simulate next, best first. Ask again when it is done, until nothing is left.
 *
 * Latencies come first: those of the best three, of choices without a formula, and of all that the
 * formula puts near the best. Then the losses of the best one, also with Kubernetes. The question
 * may ask for more.
 *
 * @param choices each at its place Choice::alternative
 */
std::vector<AdviceStep> NextSteps(std::vector<Choice> choices, const AdviceQuestion& question);

/// One repetition of a cluster, or one run with a loss.
struct ChoiceTrial
{
    AdviceStep::Part part = AdviceStep::Part::LEADERS;
    Scenario scenario;
    std::size_t loss = 0; //!< An index in Choice::losses, unless the part is LEADERS.
    Duration window{0};   //!< See RunUntilSettled.
};

/// The simulations of a part of a choice. It loses the figures that they will replace.
std::vector<ChoiceTrial> BeginTrials(Choice& choice,
                                     AdviceStep::Part part,
                                     const Alternative& alternative,
                                     const AdviceQuestion& question);

/// @return its summary
nlohmann::ordered_json SimulateTrial(const ChoiceTrial& trial, const Simulator& simulator);

/// Give a choice the figures of a simulation, or its failure. Call it in the order of BeginTrials.
void TakeTrial(Choice& choice, const ChoiceTrial& trial, const TaskOutcome& run);

} // namespace etcdlab::study
