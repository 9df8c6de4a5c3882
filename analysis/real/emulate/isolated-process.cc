// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/real/emulate/isolated-process.h"

#include "model/base/errors.h"
#include "model/base/file.h"

#include <array>
#include <cerrno>
#include <csignal>
#include <cstdlib>
#include <cstring>
#include <fcntl.h>
#include <fstream>
#include <iostream>
#include <memory>
#include <poll.h>
#include <sched.h>
#include <sys/file.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

namespace etcdlab::real
{

namespace
{

namespace fs = std::filesystem;

constexpr const char* PREFIX = "etcdlab-emulate-";

/// An open file or directory.
class Descriptor
{
  public:
    Descriptor(const fs::path& path, int flags)
        : m_number(open(path.c_str(), flags | O_CLOEXEC))
    {
        if (m_number < 0)
        {
            throw FileError(path, std::strerror(errno));
        }
    }

    ~Descriptor()
    {
        close(m_number);
    }

    Descriptor(const Descriptor&) = delete;
    Descriptor& operator=(const Descriptor&) = delete;

    bool Lock(bool wait) const
    {
        return flock(m_number, LOCK_EX | (wait ? 0 : LOCK_NB)) == 0;
    }

  private:
    int m_number;
};

/// Remove what was left by runs that were killed: their directories are not locked any more.
void
RemoveLeftovers(const fs::path& parent)
{
    for (const auto& entry : fs::directory_iterator(parent))
    {
        struct stat status
        {
        };

        const bool ours = entry.path().filename().string().starts_with(PREFIX) &&
                          lstat(entry.path().c_str(), &status) == 0 && S_ISDIR(status.st_mode) &&
                          status.st_uid == geteuid();
        if (ours && Descriptor(entry.path(), O_RDONLY | O_DIRECTORY).Lock(false))
        {
            fs::remove_all(entry.path());
        }
    }
}

/// A directory that is locked while this object exists.
class OwnDirectory
{
  public:
    explicit OwnDirectory(const fs::path& parent)
        : m_path(Make(parent)),
          m_lock(m_path, O_RDONLY | O_DIRECTORY)
    {
        m_lock.Lock(true);
    }

    const fs::path& Path() const
    {
        return m_path;
    }

  private:
    static fs::path Make(const fs::path& parent)
    {
        auto path = (parent / (PREFIX + std::string("XXXXXX"))).string();
        if (mkdtemp(path.data()) == nullptr)
        {
            throw FileError(parent, std::strerror(errno));
        }
        return path;
    }

    fs::path m_path;
    Descriptor m_lock;
};

/// Make a directory, and remove those that are left over. Others that do so at the same time wait: they
/// would take a directory that is not locked yet for a leftover.
std::unique_ptr<OwnDirectory>
MakeDirectory(const fs::path& parent)
{
    const Descriptor lock(parent, O_RDONLY | O_DIRECTORY);
    lock.Lock(true);
    RemoveLeftovers(parent);
    return std::make_unique<OwnDirectory>(parent);
}

/// The next child will be the first process of a new process namespace: all others there end with it.
void
LeaveNamespaces()
{
    const auto user = std::to_string(geteuid());
    const auto group = std::to_string(getegid());
    const bool root = geteuid() == 0;
    if (unshare(CLONE_NEWPID | (root ? 0 : CLONE_NEWUSER)) != 0)
    {
        throw RunError(
            std::string("emulation needs network namespaces, which this system does not allow you "
                        "to create (") +
            std::strerror(errno) + "): " +
            (root ? "if this is a container, start it with --privileged" : "run it with sudo"));
    }
    if (!root) // be root inside
    {
        std::ofstream("/proc/self/setgroups") << "deny";
        std::ofstream("/proc/self/uid_map") << "0 " + user + " 1";
        std::ofstream("/proc/self/gid_map") << "0 " + group + " 1";
    }
}

/// Wait for the child, or end it when a signal asks this process to end.
[[noreturn]] void
WaitAndClear(pid_t child, const sigset_t& signals, const fs::path& directory)
{
    int ended = 0;
    int status = 0;
    while (waitpid(child, &status, WNOHANG) == 0)
    {
        sigwait(&signals, &ended);
        if (ended != SIGCHLD)
        {
            kill(child, SIGKILL);
            waitpid(child, &status, 0);
            break;
        }
    }
    std::error_code ignored;
    fs::remove_all(directory, ignored);
    if (ended != SIGCHLD && ended != 0)
    {
        std::signal(ended, SIG_DFL);
        sigprocmask(SIG_UNBLOCK, &signals, nullptr);
        raise(ended);
    }
    constexpr int KILLED = 128; // as shells have it
    std::_Exit(WIFEXITED(status) ? WEXITSTATUS(status) : KILLED + WTERMSIG(status));
}

} // namespace

std::filesystem::path
GoOnIsolated(const std::filesystem::path& parent)
{
    LeaveNamespaces();
    static const auto directory =
        MakeDirectory(parent); // locked as long as one of both processes lives
    std::cout.flush();
    std::array<int, 2> parentLives{};
    sigset_t signals;
    sigset_t before;
    sigemptyset(&signals);
    for (const int signal : {SIGCHLD, SIGINT, SIGTERM, SIGHUP})
    {
        sigaddset(&signals, signal);
    }
    sigprocmask(SIG_BLOCK, &signals, &before);
    if (pipe2(parentLives.data(), O_CLOEXEC) != 0)
    {
        throw RunError(std::string("cannot create a pipe: ") + std::strerror(errno));
    }
    const auto child = fork();
    if (child < 0)
    {
        throw RunError(std::string("cannot start a process: ") + std::strerror(errno));
    }
    if (child > 0)
    {
        close(parentLives[0]);
        WaitAndClear(child, signals, directory->Path());
    }
    close(parentLives[1]);
    prctl(PR_SET_PDEATHSIG, SIGKILL);
    pollfd end{.fd = parentLives[0], .events = 0, .revents = 0};
    if (poll(&end, 1, 0) != 0) // it died before the line above
    {
        std::_Exit(1);
    }
    setpgid(0, 0); // Ctrl-C goes to the parent alone
    sigprocmask(SIG_SETMASK, &before, nullptr);
    return directory->Path();
}

} // namespace etcdlab::real
