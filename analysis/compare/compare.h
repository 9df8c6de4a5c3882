// SPDX-License-Identifier: GPL-2.0-only
// What `etcdlab compare` does, from the names of its inputs to the printed answer.
#pragma once

#include "analysis/compare/simulate-clients.h"

#include <algorithm>
#include <thread>

namespace etcdlab
{

struct CompareOptions
{
    std::vector<std::string> inputs;
    std::vector<std::string> settings;
    std::string directory = "results";
    std::uint64_t replications = 1;
    std::size_t jobs = std::max(1U, std::thread::hardware_concurrency());
    bool json = false;
    bool clients = false;
    Duration proxyRestart = PROXY_RESTART;
};

/// A Simulation. @param samples whether to sample the members, for members.csv
using SampledSimulation = std::function<RunResult(const Scenario&, bool samples)>;

/// Run the scenarios, save their results, and set them beside the results that were given.
void CompareRuns(const CompareOptions& options, const SampledSimulation& simulate);

/// Compare the ways in which each scenario's API servers may reach the members.
void CompareClients(const CompareOptions& options, const Simulation& simulate);

} // namespace etcdlab
