// SPDX-License-Identifier: GPL-2.0-only
// Reads the results of a scenario with several seeds.
#pragma once

#include "analysis/results/summary.h"

#include <cstdint>
#include <filesystem>
#include <vector>

namespace etcdlab
{

/// The directory for the result with another seed: "seed-7" inside the first result's directory.
std::filesystem::path ReplicationDirectory(const std::filesystem::path& first, std::uint64_t seed);

/**
 * Read the results with other seeds from a result's directory, ordered by seed. Skips results of
 * another scenario or version: they are older than the first result.
 *
 * @throws FileError if a result cannot be read
 */
std::vector<Summary> ReadReplications(const std::filesystem::path& first);

/// Whether a result's directory holds results that ReadReplications skips for their scenario.
bool HasOutdatedReplications(const std::filesystem::path& first);

} // namespace etcdlab
