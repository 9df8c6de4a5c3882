// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/sweep/file-lock.h"

#include "model/base/file.h"

#include <cerrno>
#include <chrono>
#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <system_error>
#include <thread>
#include <unistd.h>

namespace etcdlab
{

namespace
{

/// Whether the open file still has this name. Who held the lock before has removed its file.
bool
IsStillCalled(int file, const std::filesystem::path& path)
{
    struct stat opened = {};
    struct stat named = {};
    return ::fstat(file, &opened) == 0 && ::stat(path.c_str(), &named) == 0 &&
           opened.st_ino == named.st_ino;
}

} // namespace

FileLock::FileLock(const std::filesystem::path& path)
    : m_path(std::filesystem::weakly_canonical(path).string() + ".lock")
{
    // A killed process and its runs may need a moment to end.
    for (int tries = 0; tries < 20; ++tries)
    {
        // An exclusive lock needs a descriptor for writing: flock(2), "NFS details".
        m_file = ::open(m_path.c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0666);
        const int error = m_file < 0 || ::flock(m_file, LOCK_EX | LOCK_NB) != 0 ? errno : 0;
        if (error == 0 && IsStillCalled(m_file, m_path))
        {
            return;
        }
        if (m_file >= 0)
        {
            ::close(m_file);
        }
        if (error != 0 && error != EWOULDBLOCK && error != ESTALE)
        {
            throw FileError(m_path, "cannot be locked: " + std::generic_category().message(error));
        }
        std::this_thread::sleep_for(std::chrono::milliseconds(100));
    }
    throw FileError(path, "another sweep is writing to it");
}

FileLock::~FileLock()
{
    ::unlink(m_path.c_str());
    ::close(m_file);
}

} // namespace etcdlab
