// SPDX-License-Identifier: GPL-2.0-only
// The commit that this program was built from. helper/build-commit.cmake writes the definition.
#pragma once

namespace etcdlab
{

/// Twelve digits. Sources that differ from the commit add "-changed-" and a hash of the changes.
/// "unknown" if the sources did not come by git.
const char* BuildCommit();

} // namespace etcdlab
