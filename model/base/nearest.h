// SPDX-License-Identifier: GPL-2.0-only
// "Did you mean": the known name nearest to a mistyped one.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace etcdlab
{

/// The known name with the smallest edit distance. Of several, the nearest when case is ignored,
/// then the first. Nothing if the distance is above a third of the longer name's length, but one
/// edit is always allowed. It is never a quantity or a version, which would be another value.
std::optional<std::string> Nearest(std::string_view name, const std::vector<std::string>& known);

/// `unknown name "leeder": did you mean "leader"? Known: leader, pinned, round-robin`
std::string UnknownName(std::string_view name,
                        const std::vector<std::string>& known,
                        std::string_view kind = "name");

} // namespace etcdlab
