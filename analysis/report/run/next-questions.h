// SPDX-License-Identifier: GPL-2.0-only
// The questions that a result raises, with their answers.
#pragma once

#include "analysis/report/run/reported-run.h"
#include "analysis/study/batch/simulator.h"

#include <functional>
#include <vector>

namespace etcdlab::report
{

/**
 * Up to three, the most pressing first. Some answers take a simulation. Those questions are left out
 * if the run cannot be repeated, has a Kubernetes cluster, or more than 20 000 requests.
 *
 * @throws Violation if such a simulation violates an invariant
 */
std::vector<NextQuestion> NextQuestions(const ReportedRun& run, const study::Simulator& simulator);

} // namespace etcdlab::report
