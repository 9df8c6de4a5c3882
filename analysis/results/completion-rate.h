// SPDX-License-Identifier: GPL-2.0-only
// The throughput of a run that has no steady state, or in which requests fail.
#pragma once

#include "analysis/results/run-result.h"
#include "helper/scenario/scenario.h"

#include <string>
#include <vector>

namespace etcdlab
{

struct Throughput
{
    double perSecond = 0;
    double halfWidth = 0; //!< Of its 95 % interval, from ten slices of the time.

    /// The half-width as a share of the throughput.
    double Spread() const
    {
        return perSecond > 0 ? halfWidth / perSecond : 1;
    }
};

/// Successful requests per second between the first and the last start of a measured one. If none
/// ends in that time: all measured ones, from the first start to the last end.
Throughput CompletionRate(const std::vector<RequestRecord>& requests);

/// The sum of the clients' rates, each from the start of `load` until its own load ends. A distant
/// client can take many times as long as a near one, which is idle meanwhile.
Throughput CompletionRate(const Scenario& scenario, const RunResult& result, const Window& load);

/// From the first start of a measured request to the last. It includes a final time in which no
/// request starts because a closed loop hangs or no API server runs.
Window LoadPeriod(const Scenario& scenario, const RunResult& result);

} // namespace etcdlab
