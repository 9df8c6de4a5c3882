// SPDX-License-Identifier: GPL-2.0-only
// Checks what a function requires of its caller.
#pragma once

#include <stdexcept>
#include <string>

namespace etcdlab
{

/// Checked in every build. Bad input is an InputError instead.
/// @param what must be true: "a comparison has a run"
/// @throws std::logic_error unless it holds
inline void
Precondition(bool holds, const char* what)
{
    if (!holds)
    {
        throw std::logic_error(std::string("precondition failed: ") + what);
    }
}

} // namespace etcdlab
