// SPDX-License-Identifier: GPL-2.0-only
// Decides what of an advice is worth a simulation.
#pragma once

#include "analysis/study/advise/advice.h"

#include <cstddef>
#include <vector>

namespace etcdlab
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

} // namespace etcdlab
