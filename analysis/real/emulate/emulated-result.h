// SPDX-License-Identifier: GPL-2.0-only
// From what real processes have told to a run's result.
#pragma once

#include "analysis/real/emulate/emulated-wan.h"
#include "analysis/real/emulate/real-cluster.h"
#include "analysis/real/emulate/real-requests.h"
#include "analysis/results/run-result.h"
#include "model/fault/fault-record.h"

#include <chrono>
#include <map>
#include <string>
#include <vector>

namespace etcdlab::real
{

/// What an emulation has left.
struct EmulationRecord
{
    std::chrono::steady_clock::time_point start;      //!< of the run's time
    std::vector<std::vector<RequestReport>> requests; //!< of each client
    std::map<std::string, ScrapedPage> pages;         //!< of the members that ran in the end
    std::string leader;                               //!< in the end
    std::vector<LinkLoad> warmup;                     //!< what links had carried before the load
    FaultLog faults;
    std::vector<LoggedFault> struck = {}; //!< the same, with their members
    EmulationFacts facts;                 //!< without the packets' lateness
    std::optional<KubernetesResult> kubernetes; //!< what its clients have seen
    std::map<std::string, std::string> nodes;   //!< by their addresses
    RunResult lines = {};                       //!< Has only what the lines carried.

    /// `start` on the clock that the programs' logs use.
    std::chrono::system_clock::time_point WallClockStart() const;
};

RunResult MakeResult(const Scenario& scenario,
                     const EmulationRecord& record,
                     const RealCluster& cluster,
                     const EmulatedWan& wan);

} // namespace etcdlab::real
