// SPDX-License-Identifier: GPL-2.0-only
// The secret in the address of a served page.
#pragma once

#include <cstdint>
#include <string>

namespace etcdlab
{

/**
 * A random token. That of a port which the user chose is kept for the next start, so that bookmarks
 * work: in $XDG_STATE_HOME/etcdlab, where only he can read it. Where that fails, it is a new one.
 *
 * @param port 0: any free one
 */
std::string PageToken(std::uint16_t port);

} // namespace etcdlab
