// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/process/subprocess.h"

#include <algorithm>
#include <array>
#include <cerrno>
#include <csignal>
#include <cstring>
#include <fcntl.h>
#include <spawn.h>
#include <sys/wait.h>
#include <tuple>
#include <unistd.h>
#include <utility>

namespace etcdlab
{

namespace
{

/// @return the end for reading, and the end for writing
std::pair<OwnedDescriptor, OwnedDescriptor>
MakePipe()
{
    std::array<int, 2> ends{};
    if (pipe2(ends.data(), O_CLOEXEC) < 0)
    {
        throw RunError(std::string("cannot create a pipe: ") + std::strerror(errno));
    }
    return {OwnedDescriptor(ends[0]), OwnedDescriptor(ends[1])};
}

} // namespace

OwnedDescriptor::OwnedDescriptor(OwnedDescriptor&& other) noexcept
    : m_number(std::exchange(other.m_number, -1))
{
}

OwnedDescriptor&
OwnedDescriptor::operator=(OwnedDescriptor&& other) noexcept
{
    std::swap(m_number, other.m_number);
    return *this;
}

OwnedDescriptor::~OwnedDescriptor()
{
    if (m_number >= 0)
    {
        close(m_number);
    }
}

Subprocess::Subprocess(const std::vector<std::string>& command, const SubprocessOptions& options)
{
    const auto& program = command.at(0);
    std::vector<char*> arguments(command.size() + 1);
    std::ranges::transform(command, arguments.begin(), [](const auto& word) {
        return const_cast<char*>(word.c_str());
    });
    OwnedDescriptor input;
    OwnedDescriptor output;
    std::tie(input, m_input) = MakePipe();
    std::tie(m_output, output) = MakePipe();

    posix_spawn_file_actions_t actions;
    posix_spawn_file_actions_init(&actions);
    posix_spawn_file_actions_adddup2(&actions, input.Number(), STDIN_FILENO);
    posix_spawn_file_actions_adddup2(&actions, output.Number(), STDOUT_FILENO);
    if (options.log.empty())
    {
        posix_spawn_file_actions_adddup2(&actions, output.Number(), STDERR_FILENO);
    }
    else
    {
        posix_spawn_file_actions_addopen(
            &actions, STDERR_FILENO, options.log.c_str(), O_WRONLY | O_CREAT | O_APPEND, 0644);
    }
    if (!options.directory.empty())
    {
        posix_spawn_file_actions_addchdir_np(&actions, options.directory.c_str());
    }
    const int error =
        posix_spawnp(&m_id, program.c_str(), &actions, nullptr, arguments.data(), environ);
    posix_spawn_file_actions_destroy(&actions);
    if (error != 0)
    {
        throw ProgramNotStarted(program + " cannot be started: " + std::strerror(error));
    }
}

Subprocess::Subprocess(Subprocess&& other) noexcept
{
    *this = std::move(other);
}

Subprocess&
Subprocess::operator=(Subprocess&& other) noexcept
{
    std::swap(m_id, other.m_id);
    std::swap(m_status, other.m_status);
    std::swap(m_input, other.m_input);
    std::swap(m_output, other.m_output);
    return *this;
}

Subprocess::~Subprocess()
{
    Signal(SIGKILL);
}

void
Subprocess::Signal(int signal)
{
    if (m_id > 0)
    {
        kill(m_id, signal);
    }
    if (signal == SIGKILL)
    {
        Wait(0);
    }
}

bool
Subprocess::Runs()
{
    Wait(WNOHANG);
    return m_id > 0;
}

ProgramResult
Subprocess::Finish()
{
    m_input = OwnedDescriptor();
    std::string output;
    std::array<char, 4096> buffer{};
    for (ssize_t size = 0;
         (size = TEMP_FAILURE_RETRY(read(Output(), buffer.data(), buffer.size()))) > 0;)
    {
        output.append(buffer.data(), static_cast<std::size_t>(size));
    }
    Wait(0);
    return {m_status, std::move(output)};
}

void
Subprocess::Wait(int flags)
{
    constexpr int SIGNALLED = 128; // as POSIX shells report it
    int status = 0;
    if (m_id > 0 && TEMP_FAILURE_RETRY(waitpid(m_id, &status, flags)) != 0)
    {
        m_id = 0;
        m_status = WIFSIGNALED(status) ? SIGNALLED + WTERMSIG(status) : WEXITSTATUS(status);
    }
}

ProgramResult
RunProgram(const std::vector<std::string>& command, const SubprocessOptions& options)
{
    return Subprocess(command, options).Finish();
}

} // namespace etcdlab
