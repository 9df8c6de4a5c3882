// SPDX-License-Identifier: GPL-2.0-only
// Runs a sweep in processes of its own, with the results in a file.
#pragma once

#include "analysis/study/batch/simulator.h"
#include "analysis/study/sweep/plan.h"
#include "analysis/study/sweep/run-row.h"
#include "analysis/study/sweep/store.h"
#include "helper/scenario/scenario.h"

#include <functional>
#include <stdexcept>
#include <string>

namespace etcdlab::study
{

/// A plan and its scenario. Later changes of these two files do not matter.
struct Sweep
{
    SweepPlan plan;
    std::string scenario; //!< the text, with everything it extends
    /// How the commands of its runs begin, on any machine; empty: with the scenario's path.
    std::string command = {};

    /// The scenario that was read last, and its point. Replications differ only in their seeds.
    mutable std::optional<std::pair<std::size_t, Scenario>> lastRead = {};

    /// The scenario of a run. @throws InputError
    Scenario ScenarioOf(RunKey run) const;

    /// Read the scenario of each point, so that an error does not appear after hours. Shows its
    /// progress if that takes long. @throws InputError
    void CheckPoints(Shard shard = {}) const;

    /// A run's row before it runs: all but its status and the scenario's hash.
    RunRow OutlineOf(RunKey run) const;

    /// A shell command that repeats the run.
    std::string CommandOf(RunKey run) const;
};

/// @param plan a file, or the name of a shipped one
/// @throws InputError also if no run can have one of the metrics (PossibleMetrics)
Sweep ReadSweep(const std::filesystem::path& plan);

/// The same for the text of a plan. @param label as for ReadSweepPlan
Sweep ReadSweepText(const std::string& text, const std::string& label);

/// Simulates a run, in its own process. Returns errors in the row instead of throwing them.
using SweepSimulation = std::function<RunRow(const Sweep&, RunKey)>;

struct SweepOptions
{
    std::size_t jobs = 1;
    Shard shard = {};
    std::string title = "sweep"; //!< for the progress line
    SweepSimulation simulate = {};
    bool retryFailed = false; //!< do again what did not end well; what is there stays until then
    bool checked = false;     //!< the caller has called CheckPoints
};

/// The numbers of runs, with those of earlier sessions.
struct SweepCounts
{
    std::uint64_t earlier = 0; //!< ended before this session
    std::uint64_t ended = 0;
    std::uint64_t failed = 0; //!< ended, but not ok
    std::uint64_t violated = 0;
};

/// Thrown after Ctrl-C or SIGTERM. All runs that have ended are stored.
class Interrupted : public std::runtime_error
{
  public:
    using std::runtime_error::runtime_error;
};

/**
 * Do all runs that are not in the file yet.
 *
 * @throws InputError before the first run, if a point's scenario is invalid
 * @throws Interrupted
 */
SweepCounts RunSweep(const Sweep& sweep, const SweepOptions& options, SweepStore& store);

/// Do runs without storing them. @param take gets them in order, by their number in the list;
/// returns whether to go on
void RunAgain(const Sweep& sweep,
              const std::vector<RunKey>& runs,
              const SweepOptions& options,
              const std::function<bool(std::size_t, const RunRow&)>& take);

/// Do one run in its own process, with the plan's limits.
RunRow RunOnce(const Sweep& sweep, RunKey run, const SweepSimulation& simulate);

/// Makes the row of a run with this simulator.
SweepSimulation SimulationOfRuns(const Simulator& simulator);

} // namespace etcdlab::study
