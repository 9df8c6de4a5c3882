// SPDX-License-Identifier: GPL-2.0-only
// A process that leaves nothing behind.
#pragma once

#include <filesystem>

namespace etcdlab::real
{

/**
 * Go on in a new process, whose children and network namespaces end with it, whatever ends it. The
 * calling process stays behind: it waits, removes the directory, and exits as the new one does. It is
 * also gone for good if it is killed: then the next call removes the directory.
 *
 * Needs Linux, and root or user namespaces. Only the calling thread goes on.
 *
 * @param parent where the new process gets a directory of its own
 * @return that directory
 * @throws RunError if the system does not allow it; says what would help
 */
std::filesystem::path GoOnIsolated(const std::filesystem::path& parent);

} // namespace etcdlab::real
