// SPDX-License-Identifier: GPL-2.0-only
// The commit that this program was built from. helper/cmake/build-commit.cmake writes the definition.
#pragma once

namespace etcdlab
{

/// Twelve digits. Sources that differ from the commit add "-changed-" and a hash of the changes.
/// "unknown" if the sources did not come by git. A program with `etcdlab::main` adds "+own-" and a
/// hash of its code.
const char* BuildCommit();

} // namespace etcdlab
