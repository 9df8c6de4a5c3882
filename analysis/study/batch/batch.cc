// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/batch/batch.h"

#include "analysis/process/interruption.h"
#include "analysis/study/batch/progress.h"

#include <algorithm>
#include <thread>

namespace etcdlab::study
{

namespace
{

ProcessRules
RulesOfBatch(const BatchOptions& options)
{
    return {.seconds = options.seconds, .memory = options.memory, .silent = true};
}

std::function<std::string(std::size_t)>
InWorker(const BatchTask& task)
{
    return [&task](std::size_t number) { return TryRun([&] { return task(number); }); };
}

/// Start a process with some of the next tasks. @return false if there are none
bool
StartShare(ProcessPool& pool, const TaskQueue& queue, std::size_t jobs)
{
    std::deque<std::size_t> tasks;
    for (auto share = pool.Share(queue.waiting(), jobs); share > 0; --share)
    {
        const auto task = queue.next();
        if (!task)
        {
            break;
        }
        tasks.push_back(*task);
    }
    if (tasks.empty())
    {
        return false;
    }
    pool.Start(std::move(tasks));
    return true;
}

} // namespace

std::size_t
DefaultJobs()
{
    return std::max(1U, std::thread::hardware_concurrency());
}

void
RunBatch(std::size_t count,
         const BatchOptions& options,
         const BatchTask& task,
         const TakeOutcome& take)
{
    std::optional<Interruption> interruption;
    if (options.interruptible)
    {
        interruption.emplace();
    }
    BatchProgress progress(options.title, 0, options.things);
    RunInProcesses(
        count,
        options.jobs,
        RulesOfBatch(options),
        InWorker(task),
        [&](std::size_t number, const TaskResult& result) {
            return take(number, OutcomeOf(result));
        },
        [&](std::size_t ended) {
            if (!options.title.empty())
            {
                progress.Show(ended, count, 0);
            }
            return !(interruption && Interruption::WasAsked());
        });
}

void
RunQueue(const TaskQueue& queue, const BatchOptions& options, const BatchTask& task)
{
    ProcessPool pool(RulesOfBatch(options), InWorker(task));
    for (;;)
    {
        while (pool.Size() < options.jobs && StartShare(pool, queue, options.jobs))
        {
        }
        if (pool.Size() == 0)
        {
            return;
        }
        for (const auto& [number, result] : pool.Wait(POLL_MILLISECONDS))
        {
            queue.take(number, OutcomeOf(result));
        }
        queue.poll();
    }
}

} // namespace etcdlab::study
