// SPDX-License-Identifier: GPL-2.0-only
// Runs many simulations in worker processes.
#pragma once

#include "analysis/study/batch/task.h"

#include <cstdint>
#include <functional>
#include <optional>
#include <string>

namespace etcdlab::study
{

/// The number of simulations at a time, unless the user says otherwise: one for each CPU core.
std::size_t DefaultJobs();

struct BatchOptions
{
    std::size_t jobs = 1;
    /// The limit for each task, in wall-clock seconds. It only catches tasks that never end, so that
    /// results do not depend on the machine. A study lowers it where the user can set a limit, or
    /// where the input is someone else's.
    unsigned seconds = 3600;
    std::uint64_t memory = 0;    //!< The limit for each task, in bytes; 0: none.
    std::string title = {};      //!< Of the progress; empty: none is shown.
    std::string things = "runs"; //!< What the progress counts.
    /// Whether Ctrl-C only stops the batch, so that the caller can use what has ended.
    bool interruptible = false;
};

/// Called in a worker process with the number of a task. What it prints is discarded. What it
/// throws becomes the outcome.
using BatchTask = std::function<nlohmann::ordered_json(std::size_t)>;

/// Called in this process with the outcome of a task. Returns whether to go on.
using TakeOutcome = std::function<bool(std::size_t, const TaskOutcome&)>;

/// Run the tasks 0 to `count` - 1. Their outcomes come in that order, whatever the number of jobs.
void RunBatch(std::size_t count,
              const BatchOptions& options,
              const BatchTask& task,
              const TakeOutcome& take);

/// Tasks whose number depends on the outcomes of earlier ones.
struct TaskQueue
{
    /// The next task to start; nothing if there is none at the moment.
    std::function<std::optional<std::size_t>()> next;
    /// How many tasks are known, and have not started.
    std::function<std::size_t()> waiting;
    /// Called in this process with each outcome, as soon as it is there.
    std::function<void(std::size_t, const TaskOutcome&)> take;
    /// Called at least twice a second, to show progress. What it throws stops the batch.
    std::function<void()> poll;
};

/// Run tasks until the queue has none left and all have ended. Of the options it uses the limits.
void RunQueue(const TaskQueue& queue, const BatchOptions& options, const BatchTask& task);

} // namespace etcdlab::study
