// SPDX-License-Identifier: GPL-2.0-only
// The file of a database: what its file system allows, and the lock that keeps other sweeps away.
#pragma once

#include <cstdint>
#include <filesystem>

namespace etcdlab::study
{

/// Whether the file exists, and this process may not write to it or beside it.
bool IsOnlyReadable(const std::filesystem::path& file);

/// Whether several machines may share a file system of this type (statfs(2), f_type).
bool IsNetworkFileSystem(std::uint32_t type);

/// Whether the file is on such a file system. SQLite's write-ahead log does not work there.
bool IsOnNetwork(const std::filesystem::path& file);

/// Locks a file against other processes that use this class. The lock is on a file NAME.lock
/// beside it, which is there while it is held: on NFS a lock on the file itself would be in the way
/// of SQLite's.
class FileLock
{
  public:
    /// @throws FileError if it stays locked for two seconds, or cannot be locked
    explicit FileLock(const std::filesystem::path& path);
    ~FileLock();
    FileLock(const FileLock&) = delete;
    FileLock& operator=(const FileLock&) = delete;

  private:
    std::filesystem::path m_path;
    int m_file = -1;
};

} // namespace etcdlab::study
