// SPDX-License-Identifier: GPL-2.0-only
// Reads the scenario.json of a result, even if a user's program with further policies wrote it.
#pragma once

#include "helper/scenario/scenario.h"

#include <filesystem>

namespace etcdlab
{

struct SavedScenario
{
    /// Empty if its topology is unknown, because that decides which nodes there are.
    std::optional<Scenario> scenario;
    /// A policy that this program lacks, such as `balancer "split"`. If there is one, the scenario
    /// can be shown and compared, but not simulated.
    std::string unknown;
};

/// It registers a stand-in for each unknown policy, with the settings that the file gives it. So read
/// the scenarios to simulate first. @throws InputError
SavedScenario ReadSavedScenario(const std::filesystem::path& file,
                                const std::vector<std::string>& settings = {});

} // namespace etcdlab
