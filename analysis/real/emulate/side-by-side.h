// SPDX-License-Identifier: GPL-2.0-only
// A simulated and an emulated result beside each other.
#pragma once

#include "analysis/results/summary.h"

#include <string>
#include <vector>

namespace etcdlab::real
{

/// A figure of both. The simulation has a value for each seed.
struct FigurePair
{
    std::string what; //!< "put through e1, mean"
    std::string unit;
    double emulated = 0;
    double simulated = 0; //!< the mean over the seeds
    double least = 0;
    double greatest = 0;

    /// How far the simulation is off, as a share of the emulated value.
    double Error() const
    {
        return emulated == 0 ? 0 : (simulated - emulated) / emulated;
    }

    /// Whether some seed gives no more than this figure, and another no less.
    bool InRange() const
    {
        return least <= emulated && emulated <= greatest;
    }
};

/// What is compared of a run. With releases it is only the requests to etcd that they caused.
Summary ComparedSummary(RunResult run);

/// Latencies by operation and member, answers per second, and interruptions. With Kubernetes: the
/// API's outage and the takeover times, the phases of the first release, and the number of requests
/// to etcd by operation.
/// @param simulated the same scenario with several seeds; not empty
std::vector<FigurePair> PairFigures(const Summary& emulated, const std::vector<Summary>& simulated);

} // namespace etcdlab::real
