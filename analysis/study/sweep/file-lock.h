// SPDX-License-Identifier: GPL-2.0-only
// Keeps other sweeps away from a file.
#pragma once

#include <filesystem>

namespace etcdlab
{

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

} // namespace etcdlab
