// SPDX-License-Identifier: GPL-2.0-only
// What `etcdlab compare` does, from the names of its inputs to the printed answer.
#pragma once

#include "analysis/study/batch/batch.h"
#include "analysis/study/compare/simulate-clients.h"

#include <algorithm>

namespace etcdlab::study
{

struct CompareOptions
{
    std::vector<std::string> inputs;
    std::vector<std::string> settings;
    std::string directory = "results";
    std::uint64_t replications = 1;
    std::size_t jobs = DefaultJobs();
    bool json = false;
    bool clients = false;
    Duration proxyRestart = PROXY_RESTART;
};

/// Run the scenarios, save their results, and set them beside the results that were given.
void CompareRuns(const CompareOptions& options, const Simulator& simulator);

/// Compare the ways in which each scenario's API servers may reach the members.
void CompareClients(const CompareOptions& options, const Simulator& simulator);

} // namespace etcdlab::study
