// SPDX-License-Identifier: GPL-2.0-only
// Runs the thesis' comparison.
#pragma once

#include <filesystem>

namespace etcdlab
{

/**
 * Simulate round robin and the leader proxy, each in both accountings. Print their table
 * (QuickstartTable), and save the four results.
 *
 * @param results the parent of the results' directories
 * @throws RunError if no put succeeds in a run; also what RunScenario and SaveRun throw
 */
void Reproduce(const std::filesystem::path& results);

} // namespace etcdlab
