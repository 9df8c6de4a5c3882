// SPDX-License-Identifier: GPL-2.0-only
// Runs a scenario with real etcd members on simulated links.
#pragma once

#include "analysis/real/emulate/real-programs.h"
#include "analysis/results/run-result.h"

#include <filesystem>

namespace etcdlab::real
{

struct EmulationOptions
{
    RealPrograms programs;
    Warn warn;                          //!< Required. It may be called from another thread.
    std::filesystem::path directory;    //!< for data and logs: see GoOnIsolated
    std::filesystem::path capture = {}; //!< for the packets of each link; empty: none
    int tries = 3;                      //!< at most, until the machine keeps time
};

/**
 * Real members, a real gRPC client or API server and, if the scenario has a proxy, HAProxy, each on its node. ns-3
 * delays, loses and limits what passes between them, in real time. The steps are those of World.
 *
 * The result is like that of a simulation. RunFacts::emulation says on what it was measured. If
 * the machine did not keep time, a warning says so, and the run is repeated.
 *
 * @throws RunError if a program fails
 */
RunResult Emulate(const Scenario& scenario, const EmulationOptions& options);

} // namespace etcdlab::real
