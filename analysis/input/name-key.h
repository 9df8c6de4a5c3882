// SPDX-License-Identifier: GPL-2.0-only
// Whether two names are the same, however they were typed.
#pragma once

#include <string>
#include <string_view>

namespace etcdlab
{

/// The same for a name in capitals and in small letters, with accents as characters of their own or
/// not, with blanks that break lines or don't (NFKC_Casefold of Unicode, section 3.13).
std::string NameKey(std::string_view name);

} // namespace etcdlab
