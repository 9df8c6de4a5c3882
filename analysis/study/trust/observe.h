// SPDX-License-Identifier: GPL-2.0-only
// Simulates the observations that reference figures are compared with.
#pragma once

#include "analysis/stored/reference.h"
#include "analysis/study/batch/run-cache.h"
#include "analysis/study/batch/simulator.h"

#include <cstdint>
#include <filesystem>
#include <map>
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
     * - "run": summary.json with the median of each number over five seeds, or `trials` if that is less;
     * - "median": the same over 21 seeds;
     * - "range": summary.json with {"min", "max"} over 20 seeds in place of each number;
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
    RunCache<nlohmann::json> m_medians;
    RunCache<nlohmann::json> m_ranges;
    RunCache<std::vector<LeaderLoss>> m_losses;
    RunCache<nlohmann::json> m_failovers; //!< The statistics of m_losses.
};

struct MeasuredPair
{
    ReferenceFigure figure;
    ComparedFigure compared;

    /// The size of the error, as a share. Of several measured values: 0 if they are met, else 1.
    double Miss() const;
};

/// A cluster's own figures beside the model's.
struct MeasuredCluster
{
    Reference reference;
    std::map<Observation, nlohmann::json> observed = {}; //!< all that its figures need

    /// Looks in `observed`. It must not outlive this.
    Observer Observed() const;

    /// @throws std::out_of_range as CompareFigure
    std::vector<MeasuredPair> Pairs(const ReferenceGroup& group) const;

    /// All pairs: those that are not met, then predictions, then fitted ones; each the worst first.
    std::vector<MeasuredPair> Ranked() const;
};

/// @param path CLUSTER.measured.json, as `import` writes it
/// @throws InputError, RunError
MeasuredCluster SimulateMeasured(const std::filesystem::path& path, const Simulator& simulator);

} // namespace etcdlab::study
