// SPDX-License-Identifier: GPL-2.0-only
// Writes a scenario for people to read.
#pragma once

#include <nlohmann/json.hpp>

#include <string>

namespace etcdlab
{

/// The text of a valid scenario: keys in the usual order, round trips as `rtt`, and on one line
/// whatever fits there. @param written see ScenarioDraft::Written
std::string ReadableScenario(nlohmann::json written);

} // namespace etcdlab
