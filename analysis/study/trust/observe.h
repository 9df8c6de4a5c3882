// SPDX-License-Identifier: GPL-2.0-only
// Simulates the observations that reference figures are compared with.
#pragma once

#include "analysis/results/reference.h"
#include "analysis/study/batch/run-cache.h"
#include "analysis/study/batch/simulator.h"
#include "analysis/study/compare/measured-cluster.h"

#include <cstdint>
#include <filesystem>
#include <string>
#include <vector>

namespace etcdlab::study
{

/// Makes each observation once, when it is first needed.
class Observatory
{
  public:
    /// @param trials how often a leader is killed
    Observatory(std::uint64_t trials, Simulator simulator);

    /**
     * Returns, depending on the kind of observation:
     * - "run": summary.json of the scenario's run;
     * - "leader-loss": {"to_leader_s", "to_write_s"}, each with min, p50 and max over the trials.
     *
     * @throws InputError, RunError, and std::invalid_argument for an unknown kind
     */
    const nlohmann::json& Observe(const Observation& observation);

    /// The trials on a LAN with a version of etcd ("3.4"). The seeds are 1, 2, ...
    const std::vector<LeaderLoss>& LeaderLosses(const std::string& version);

    /// Runs of 300 s in which all members have this round-trip time to each other
    /// (scenarios/election-rtt.json). The seeds are 1, 2, ...
    std::vector<Leadership> Leaderships(const std::string& version, Duration rtt) const;

  private:
    Scenario Read(const Observation& observation) const;
    const std::vector<LeaderLoss>& LeaderLosses(const Scenario& scenario);

    std::uint64_t m_trials;
    Simulator m_simulator;
    RunCache<nlohmann::json> m_summaries;
    RunCache<std::vector<LeaderLoss>> m_losses;
    RunCache<nlohmann::json> m_failovers; //!< The statistics of m_losses.
};

/// The page "How far to trust it", of the shipped reference files.
std::string ObservedTrustPage(Observatory observatory);

/// @param path CLUSTER.measured.json, as `import` writes it
/// @throws InputError, RunError
MeasuredCluster SimulateMeasured(const std::filesystem::path& path, const Simulator& simulator);

} // namespace etcdlab::study
