// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/process/worker-pool.h"

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <cstring>
#include <fcntl.h>
#include <map>
#include <new>
#include <numeric>
#include <poll.h>
#include <string_view>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <system_error>
#include <thread>
#include <unistd.h>

namespace etcdlab
{

namespace
{

/// The exit code of a child that ran out of memory. No task uses it.
constexpr int OUT_OF_MEMORY_CODE = 113;

[[noreturn]] void
ThrowSystemError(const char* what)
{
    throw std::system_error(errno, std::generic_category(), what);
}

/// In the child: limit its memory. A handler enforces that, whatever a task does.
void
Limit([[maybe_unused]] const ProcessRules& rules)
{
#ifndef __SANITIZE_ADDRESS__
    if (rules.memory > 0)
    {
        const rlimit limit{rules.memory, rules.memory};
        ::setrlimit(RLIMIT_DATA, &limit);
        std::set_new_handler([] { ::_exit(OUT_OF_MEMORY_CODE); });
    }
#endif
}

/// In the child: end with the parent. Ignore Ctrl-C, and SIGTERM, which a batch system sends to all
/// processes of a job at its time limit. The parent handles both.
void
Follow(pid_t parent)
{
    ::prctl(PR_SET_PDEATHSIG, SIGKILL);
    if (::getppid() != parent) // the parent has already ended
    {
        ::_exit(1);
    }
    std::signal(SIGINT, SIG_IGN);
    std::signal(SIGTERM, SIG_IGN);
}

/// In the child.
void
WriteAll(int file, std::string_view text)
{
    while (!text.empty())
    {
        const auto written = ::write(file, text.data(), text.size());
        if (written <= 0 && errno != EINTR)
        {
            ::_exit(1);
        }
        text.remove_prefix(written > 0 ? static_cast<std::size_t>(written) : 0);
    }
}

/// If a child was killed by SIGKILL, wait a moment. Whoever kills a whole tree of processes may
/// kill the children first: then this process dies now, and does not report a crash.
void
OutliveIfKilled(pid_t child)
{
    siginfo_t ended{};
    if (::waitid(P_PID, static_cast<id_t>(child), &ended, WEXITED | WNOWAIT) == 0 &&
        ended.si_code == CLD_KILLED && ended.si_status == SIGKILL)
    {
        std::this_thread::sleep_for(std::chrono::milliseconds(300));
    }
}

/// Fill in how the process ended that did not finish this task.
void
Judge(int status, TaskResult& result)
{
    result.end = TaskResult::End::CRASHED;
    if (WIFSIGNALED(status) && WTERMSIG(status) == SIGALRM)
    {
        result.end = TaskResult::End::TIMED_OUT;
        result.failure = "exceeded its time limit";
    }
    else if (WIFSIGNALED(status))
    {
        result.failure =
            std::string("was terminated by a signal: ") + ::strsignal(WTERMSIG(status));
    }
    else if (WEXITSTATUS(status) == OUT_OF_MEMORY_CODE)
    {
        result.end = TaskResult::End::OUT_OF_MEMORY;
        result.failure = "ran out of memory";
    }
    else
    {
        result.failure = "exited with code " + std::to_string(WEXITSTATUS(status));
    }
}

/// The last line of a file that is not empty. Only its last 1000 bytes are read.
std::string
LastLine(int file)
{
    char buffer[1000];
    const auto size = ::lseek(file, 0, SEEK_END);
    const auto start =
        size > static_cast<off_t>(sizeof buffer) ? size - static_cast<off_t>(sizeof buffer) : 0;
    const auto got = ::pread(file, buffer, sizeof buffer, start);
    std::string text(buffer, got > 0 ? static_cast<std::size_t>(got) : 0);
    text.erase(text.find_last_not_of(" \r\n") + 1);
    const auto line = text.rfind('\n');
    return line == std::string::npos ? text : text.substr(line + 1);
}

} // namespace

ProcessPool::ProcessPool(ProcessRules rules, std::function<std::string(std::size_t)> work)
    : m_rules(rules),
      m_work(std::move(work))
{
}

ProcessPool::~ProcessPool()
{
    for (auto& child : m_children)
    {
        ::kill(child.process, SIGKILL);
        Reap(child);
        ::close(child.errors);
    }
}

std::size_t
ProcessPool::Share(std::size_t left, std::size_t jobs) const
{
    constexpr double SECONDS = 0.25;
    if (m_ended == 0)
    {
        return 1;
    }
    const auto fitting = SECONDS * static_cast<double>(m_ended) / std::max(m_seconds, 1e-9);
    const auto fair = left / (2 * jobs); // at the end the others must not wait for one
    return std::max<std::size_t>(
        1, fitting < static_cast<double>(fair) ? static_cast<std::size_t>(fitting) : fair);
}

void
ProcessPool::Start(std::deque<std::size_t> tasks)
{
    int ends[2];
    if (::pipe2(ends, O_CLOEXEC) != 0)
    {
        ThrowSystemError("cannot create a pipe");
    }
    const int errors = m_rules.silent ? ::memfd_create("standard error", MFD_CLOEXEC) : -1;
    const auto start = Clock::now();
    const auto parent = ::getpid();
    const auto process = ::fork();
    if (process < 0)
    {
        ThrowSystemError("cannot start a process");
    }
    if (process == 0)
    {
        Follow(parent);
        if (errors >= 0)
        {
            ::dup2(errors, STDOUT_FILENO);
            ::dup2(errors, STDERR_FILENO);
        }
        ::close(ends[0]);
        Limit(m_rules);
        Work(ends[1], tasks);
    }
    ::close(ends[1]);
    m_children.push_back({std::move(tasks), true, process, ends[0], errors, {}, start});
}

/// In the child: do the tasks and send back each result, its length first.
void
ProcessPool::Work(int output, const std::deque<std::size_t>& tasks) const noexcept
{
    for (const auto task : tasks)
    {
        ::alarm(m_rules.seconds); // the signal ends the process, even if the task hangs
        const auto text = m_work(task);
        const std::uint64_t length = text.size();
        WriteAll(output, {reinterpret_cast<const char*>(&length), sizeof length});
        WriteAll(output, text);
    }
    ::_exit(0); // not exit: that would write the parent's buffers a second time
}

/// Take the results that have come whole.
void
ProcessPool::TakeResults(Child& child, Results& ended)
{
    std::uint64_t length = 0;
    while (child.text.size() >= sizeof length)
    {
        std::memcpy(&length, child.text.data(), sizeof length);
        if (child.text.size() - sizeof length < length)
        {
            return;
        }
        const auto now = Clock::now();
        TaskResult result;
        result.output = child.text.substr(sizeof length, length);
        result.seconds = std::chrono::duration<double>(now - child.start).count();
        m_seconds += result.seconds;
        ++m_ended;
        ended.emplace_back(child.tasks.front(), std::move(result));
        child.text.erase(0, sizeof length + length);
        child.tasks.pop_front();
        child.fresh = false;
        child.start = now;
    }
}

/// @return its status, as from waitpid
int
ProcessPool::Reap(Child& child)
{
    ::close(child.output);
    int status = 0;
    while (::waitpid(child.process, &status, 0) < 0 && errno == EINTR)
    {
    }
    return status;
}

/// A process has ended. If it has not done all its tasks, others do the rest.
void
ProcessPool::End(Child child, Results& ended)
{
    const int status = Reap(child);
    if (!child.tasks.empty())
    {
        const auto failed = child.tasks.front();
        child.tasks.pop_front();
        if (child.fresh)
        {
            TaskResult result;
            result.seconds = std::chrono::duration<double>(Clock::now() - child.start).count();
            Judge(status, result);
            result.complaint = child.errors >= 0 ? LastLine(child.errors) : "";
            ended.emplace_back(failed, std::move(result));
        }
        else
        {
            Start({failed});
        }
        if (!child.tasks.empty())
        {
            Start(std::move(child.tasks));
        }
    }
    ::close(child.errors);
}

std::vector<std::pair<std::size_t, TaskResult>>
ProcessPool::Wait(int milliseconds)
{
    std::vector<pollfd> waiting;
    for (const auto& child : m_children)
    {
        waiting.push_back({child.output, POLLIN, 0});
    }
    Results ended;
    const int ready = ::poll(waiting.data(), waiting.size(), milliseconds);
    if (ready < 0 && errno != EINTR)
    {
        ThrowSystemError("cannot wait for processes");
    }
    for (std::size_t i = ready > 0 ? waiting.size() : 0; i-- > 0;)
    {
        if (waiting[i].revents == 0)
        {
            continue;
        }
        char buffer[65536];
        const auto got = ::read(waiting[i].fd, buffer, sizeof buffer);
        if (got > 0)
        {
            m_children[i].text.append(buffer, static_cast<std::size_t>(got));
            TakeResults(m_children[i], ended);
        }
        else if (got == 0 || errno != EINTR)
        {
            OutliveIfKilled(m_children[i].process);
            auto child = std::move(m_children[i]);
            m_children.erase(m_children.begin() + static_cast<std::ptrdiff_t>(i));
            End(std::move(child), ended);
        }
    }
    return ended;
}

void
RunInProcesses(std::size_t tasks,
               std::size_t jobs,
               ProcessRules rules,
               const std::function<std::string(std::size_t)>& task,
               const std::function<bool(std::size_t, const TaskResult&)>& done,
               const std::function<bool(std::size_t)>& looked)
{
    ProcessPool pool(rules, task);
    std::map<std::size_t, TaskResult> early; // results that wait for those of earlier tasks
    std::size_t next = 0;
    std::size_t told = 0;
    while (told < tasks)
    {
        while (next < tasks && pool.Size() < jobs)
        {
            std::deque<std::size_t> share(pool.Share(tasks - next, jobs));
            std::iota(share.begin(), share.end(), next);
            next += share.size();
            pool.Start(std::move(share));
        }
        for (auto& [number, result] : pool.Wait(POLL_MILLISECONDS))
        {
            early.emplace(number, std::move(result));
        }
        for (auto first = early.find(told); first != early.end(); first = early.find(told))
        {
            if (!done(told++, first->second))
            {
                return;
            }
            early.erase(first);
        }
        if (looked && !looked(told + early.size()))
        {
            for (const auto& [number, result] : early)
            {
                done(number, result);
            }
            return;
        }
    }
}

} // namespace etcdlab
