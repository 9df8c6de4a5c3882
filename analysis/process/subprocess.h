// SPDX-License-Identifier: GPL-2.0-only
// Starts other programs. No shell is involved, so arguments need no quoting.
#pragma once

#include "model/base/errors.h"

#include <filesystem>
#include <string>
#include <sys/types.h>
#include <vector>

namespace etcdlab
{

/// A file descriptor that is closed with this object.
class OwnedDescriptor
{
  public:
    explicit OwnedDescriptor(int number = -1)
        : m_number(number)
    {
    }

    OwnedDescriptor(OwnedDescriptor&& other) noexcept;
    OwnedDescriptor& operator=(OwnedDescriptor&& other) noexcept;
    ~OwnedDescriptor();

    int Number() const
    {
        return m_number;
    }

  private:
    int m_number;
};

/// The program does not exist, or cannot be executed.
class ProgramNotStarted : public RunError
{
  public:
    using RunError::RunError;
};

struct SubprocessOptions
{
    std::filesystem::path directory = {}; //!< The working directory; empty: the caller's.
    /// The file to which standard error is appended; empty: it is part of the output.
    std::filesystem::path log = {};
};

struct ProgramResult
{
    int status = 0; //!< The exit code, or 128 plus the signal that ended the program.
    std::string output;
};

/// A running program, with pipes to its standard input and output. It is killed with this object.
class Subprocess
{
  public:
    /// No program.
    Subprocess() = default;
    /// @param command the program, which is looked up in PATH, and its arguments
    /// @throws ProgramNotStarted
    explicit Subprocess(const std::vector<std::string>& command,
                        const SubprocessOptions& options = {});
    Subprocess(Subprocess&& other) noexcept;
    Subprocess& operator=(Subprocess&& other) noexcept;
    ~Subprocess();

    /// Send a signal, unless the program has ended. SIGKILL also waits for its end.
    void Signal(int signal);
    bool Runs();

    /// Close the program's input, read all its output, and wait for its end.
    ProgramResult Finish();

    int Input() const
    {
        return m_input.Number();
    }

    int Output() const
    {
        return m_output.Number();
    }

  private:
    /// Collect the exit status. @param flags of waitpid
    void Wait(int flags);

    pid_t m_id = 0; //!< 0 once the exit status has been collected.
    int m_status = 0;
    OwnedDescriptor m_input;
    OwnedDescriptor m_output;
};

/// Run a program to its end. @throws ProgramNotStarted
[[nodiscard]] ProgramResult RunProgram(const std::vector<std::string>& command,
                                       const SubprocessOptions& options = {});

} // namespace etcdlab
