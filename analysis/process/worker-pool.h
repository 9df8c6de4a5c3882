// SPDX-License-Identifier: GPL-2.0-only
// Runs tasks in separate processes.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <string>
#include <sys/types.h>
#include <utility>
#include <vector>

namespace etcdlab
{

struct TaskResult
{
    enum class End
    {
        DONE,
        CRASHED,
        TIMED_OUT,
        OUT_OF_MEMORY
    };
    std::string output;  //!< what the task returned; empty if it did not finish
    std::string failure; //!< how its process ended; empty if it ended well
    End end = End::DONE;
    double seconds = 0;    //!< wall-clock time
    std::string complaint; //!< the last line on standard error, if tasks are silent
};

struct ProcessRules
{
    /// The limit for a task, in wall-clock time. It only catches bugs: tasks that end in time give
    /// the same results on any machine.
    unsigned seconds = 300;
    /// The limit for a task's data, in bytes; 0: none. Not under AddressSanitizer.
    std::uint64_t memory = 0;
    /// Keep the tasks' standard output and standard error off the terminal.
    bool silent = false;
};

/**
 * Worker processes. Each is forked for some tasks, which it does one after the other: starting a
 * process can take as long as a short task.
 *
 * A crash ends only one task. A task that fails in a process which has done others before is tried
 * again in a process of its own, and that result counts. So tasks cannot make each other fail.
 *
 * Workers ignore SIGINT and SIGTERM, which the parent handles. They are killed when the parent
 * ends, for whatever reason, and when the pool is destroyed.
 */
class ProcessPool
{
  public:
    /// @param work called in a worker with the number of a task
    ProcessPool(ProcessRules rules, std::function<std::string(std::size_t)> work);
    ~ProcessPool();
    ProcessPool(const ProcessPool&) = delete;
    ProcessPool& operator=(const ProcessPool&) = delete;

    /// The number of running processes.
    std::size_t Size() const
    {
        return m_children.size();
    }

    /// How many tasks the next process should get, so that it works for a quarter of a second.
    /// @param left tasks that have not started @param jobs processes at a time
    std::size_t Share(std::size_t left, std::size_t jobs) const;

    /// Start a process. @throws std::system_error
    void Start(std::deque<std::size_t> tasks);

    /**
     * Wait until a process writes something or ends, or a signal comes.
     *
     * @param milliseconds the longest time to wait; -1: no limit
     * @return the tasks that have ended
     */
    std::vector<std::pair<std::size_t, TaskResult>> Wait(int milliseconds = -1);

  private:
    using Clock = std::chrono::steady_clock;
    using Results = std::vector<std::pair<std::size_t, TaskResult>>;

    struct Child
    {
        std::deque<std::size_t> tasks; //!< that have not ended; it is at the first
        bool fresh = true;             //!< none has ended
        pid_t process = 0;
        int output = -1;
        int errors = -1;         //!< a file in memory; -1: none
        std::string text;        //!< of results that have not come whole
        Clock::time_point start; //!< of the present task
    };

    [[noreturn]] void Work(int output, const std::deque<std::size_t>& tasks) const noexcept;
    void TakeResults(Child& child, Results& ended);
    static int Reap(Child& child);
    void End(Child child, Results& ended);

    ProcessRules m_rules;
    std::function<std::string(std::size_t)> m_work;
    std::vector<Child> m_children;
    std::size_t m_ended = 0;
    double m_seconds = 0; //!< that they took
};

/// The longest wait for results, after which progress is shown again.
inline constexpr int POLL_MILLISECONDS = 500;

/**
 * Run all tasks. They must not write to standard output, unless they are silent.
 *
 * @param jobs the number of processes at a time
 * @param task called in the child with the task's number, from 0
 * @param done called in the parent with each result, in the order of the tasks; false: stop
 * @param looked called in the parent with the number of ended tasks, whenever a task has ended, a
 *        signal has come or POLL_MILLISECONDS have passed. Returns false to stop; then `done` still
 *        gets all results that are there
 * @throws std::system_error if no process can be started
 */
void RunInProcesses(std::size_t tasks,
                    std::size_t jobs,
                    ProcessRules rules,
                    const std::function<std::string(std::size_t)>& task,
                    const std::function<bool(std::size_t, const TaskResult&)>& done,
                    const std::function<bool(std::size_t)>& looked = {});

} // namespace etcdlab
