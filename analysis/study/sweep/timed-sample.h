// SPDX-License-Identifier: GPL-2.0-only
// Estimates how long the runs of a sweep take, from a few of them.
//
// The points of a sweep can differ a thousandfold in their work. So each gets a rough weight, and a few are
// drawn at equal steps of the weights' sum. The mean of their seconds per weight then applies to all
// (Hansen and Hurwitz 1943).
#pragma once

#include "analysis/study/sweep/sweep.h"

namespace etcdlab::study
{

struct TimedSample
{
    double secondsEach = 0; //!< On average over the points.
    RunRow row;             //!< Of the first run that was timed.
};

/// @throws RunError if a run does not succeed
TimedSample TimeSample(const Sweep& sweep, const SweepSimulation& simulate);

} // namespace etcdlab::study
