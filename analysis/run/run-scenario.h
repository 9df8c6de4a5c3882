// SPDX-License-Identifier: GPL-2.0-only
// Runs a scenario and saves its results.
#pragma once

#include "analysis/results/files/save-run.h"
#include "analysis/results/run-course.h"
#include "analysis/results/run-log.h"
#include "analysis/results/run-result.h"
#include "helper/scenario/scenario.h"
#include "model/base/errors.h"
#include "model/transport/logging-network.h"

#include <cstdint>
#include <deque>
#include <filesystem>
#include <functional>
#include <optional>
#include <stdexcept>
#include <string>
#include <utility>
#include <vector>

namespace etcdlab
{

/**
 * Keeps the log of a long run small. It has calls, Raft's messages and syncs of logs for a window
 * of time. Outside of that it has only landmarks (IsLandmark). It has no CPU work, no commits of
 * backends, no answers to plain heartbeats, and nothing after the last request.
 */
struct LogLimit
{
    Duration from{0};              //!< when the window begins, since the measured load began
    std::size_t messages = 15'000; //!< it ends after about so many; also the most landmarks outside
};

/// A call has arrived at a node.
struct LoggedCall
{
    const Message* body; //!< as RequestRecord::call; later calls may have the same address
    Duration sent;
    std::uint32_t to;
    bool taken = false;   //!< by a member
    std::uint64_t id = 0; //!< that the member gave it
};

/// A message that has not arrived. Its `received` follows from the delays of the scenario's links.
struct MissingMessage
{
    LoggedMessage message;
    bool lost; //!< false: it is still under way
};

/// Everything that happened in a run, message by message. It is up to date when the run has ended
/// or failed, and after a call of RunSoFar::result.
struct RunLog
{
    std::optional<LogLimit> limit;  //!< to be set before the run; none: everything is logged
    std::vector<std::string> nodes; //!< names by number
    MessageLog messages;            //!< in order of arrival
    std::vector<MissingMessage> missing;
    std::vector<LoggedSync> syncs; //!< in order of their start; commits in that of their end
    std::vector<LoggedWork> work;  //!< in order of occurrence
    std::deque<LoggedCall> calls;  //!< of the whole run, in order of arrival
    /// The proposals that leaders have appended in the whole run: LoggedCall::id, and the entry.
    std::deque<std::pair<std::uint64_t, raft::Index>> entries;
    RunCourse course;
    std::vector<RequestRecord> waiting; //!< clients' requests that have not ended, by start
    RunResult unfinished;               //!< of a run that failed: its results so far
};

/// A run that goes on.
struct RunSoFar
{
    const Scenario& scenario;
    std::uint64_t ended; //!< requests, with those of the warm-up
    std::uint64_t total; //!< 0: unknown
    Duration time;       //!< simulated
    /// Makes the results of the requests that have ended. They lack the outcomes.
    std::function<RunResult()> result;
};

/// What to record besides the results, and who looks on. Neither changes the run.
struct RunWatch
{
    RunLog* log = nullptr; //!< filled by the run
    std::filesystem::path capture =
        {};               //!< for the packets of each link (Wan::Capture); empty: none
    bool samples = false; //!< whether to sample the members, for members.csv
    /// Called as World::Progress is. What it throws ends the run.
    std::function<void(const RunSoFar&)> look = {};
    /// Whether a run with faults is judged, which can take longer than a short run itself.
    bool judges = true;
    /// Whether a run with faults finds out if it would be overloaded or harmed without them.
    bool runsControl = true;
};

/**
 * Simulate a scenario and collect its results. A terminal on standard error shows the progress.
 *
 * It is one run: without a `leader`, the members elect one. With the transport "auto", it is simulated again
 * with packets if it turns out to need them.
 *
 * RunController leads it until its answer is known. If a run with faults gives reason to, a control run
 * without them follows, during which `watch` sees the finished run. Requests that would wait for ever end
 * the run, with a warning.
 *
 * A run with faults is also judged. After the last request it continues until
 * the members have caught up. Then the clients' history must be linearizable, and every
 * acknowledged write must be in the members' stores. The results do not include this extra time.
 * With a Kubernetes cluster, clients' histories are not recorded: only the stores must agree.
 *
 * @throws RunError as World::Run; with a LogLimit already when faults leave requests waiting for
 *         some minutes, instead of an hour
 * @throws Violation if a promise was broken. It contains the seed, the faults and the shortest
 *         history that shows the problem
 * @throws what Wan::Capture throws
 */
RunResult RunScenario(const Scenario& scenario, const RunWatch& watch = {});

/// RunScenario as a Simulation for a study: nobody looks on.
RunResult RunUnwatched(const Scenario& scenario);

/// Call before forking processes that run scenarios: it computes once what they all need.
void PrepareRuns();

} // namespace etcdlab
