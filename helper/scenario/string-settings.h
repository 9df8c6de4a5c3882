// SPDX-License-Identifier: GPL-2.0-only
// Knows which settings are strings. YAML needs no quotes around `1.20`, so only the key shows whether
// that is a version or a number.
#pragma once

#include <string>
#include <vector>

namespace etcdlab
{

/// Whether the scenario has a string at this path: {"member", "version"}, {"faults", "0", "target"}.
bool IsStringSetting(const std::vector<std::string>& keys);

} // namespace etcdlab
