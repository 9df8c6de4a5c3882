// SPDX-License-Identifier: GPL-2.0-only
// Gives the sites of a table names that a scenario accepts.
#pragma once

#include <string>
#include <vector>

namespace etcdlab
{

/// A different name for each site. Most stay as they are; "Washington, D.C." loses its last point.
std::vector<std::string> SiteNamesInScenarios(std::vector<std::string> sites);

} // namespace etcdlab
