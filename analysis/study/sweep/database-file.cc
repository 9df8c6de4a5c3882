// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/sweep/database-file.h"

#include "model/base/file.h"

#include <cerrno>
#include <chrono>
#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <sys/vfs.h>
#include <system_error>
#include <thread>
#include <unistd.h>

namespace etcdlab::study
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

bool
IsOnlyReadable(const std::filesystem::path& file)
{
    std::error_code missing;
    const auto real = std::filesystem::canonical(file, missing);
    return !missing &&
           (::access(real.c_str(), W_OK) != 0 || ::access(real.parent_path().c_str(), W_OK) != 0);
}

bool
IsNetworkFileSystem(std::uint32_t type)
{
    switch (type) // the numbers by which coreutils' `stat --file-system` knows them
    {
    case 0x6969:     // NFS
    case 0xFF534D42: // CIFS
    case 0xFE534D42: // SMB 2
    case 0x00C36400: // CephFS
    case 0x0BD00BD0: // Lustre
    case 0x47504653: // GPFS
    case 0x19830326: // BeeGFS
    case 0xAAD7AAEA: // PanFS
    case 0x5346414F: // AFS
    case 0x01161970: // GFS2
    case 0x7461636F: // OCFS2
    case 0x65735546: // FUSE: GlusterFS, sshfs
        return true;
    default:
        return false;
    }
}

bool
IsOnNetwork(const std::filesystem::path& file)
{
    struct statfs facts = {};
    return ::statfs(file.c_str(), &facts) != 0 ||
           IsNetworkFileSystem(static_cast<std::uint32_t>(facts.f_type));
}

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

} // namespace etcdlab::study
