// SPDX-License-Identifier: GPL-2.0-only
// Tells what the place of a database allows.
#pragma once

#include <cstdint>
#include <filesystem>

namespace etcdlab
{

/// Whether the file exists, and this process may not write to it or beside it.
bool IsOnlyReadable(const std::filesystem::path& file);

/// Whether several machines may share a file system of this type (statfs(2), f_type).
bool IsNetworkFileSystem(std::uint32_t type);

/// Whether the file is on such a file system. SQLite's write-ahead log does not work there.
bool IsOnNetwork(const std::filesystem::path& file);

} // namespace etcdlab
