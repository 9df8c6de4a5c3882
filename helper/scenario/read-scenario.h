// SPDX-License-Identifier: GPL-2.0-only
// Reads scenario files: JSON or YAML (document-format.h), with units in values and `extends`.
#pragma once

#include "helper/scenario/scenario.h"
#include "model/base/errors.h"
#include "model/base/warning.h"

#include <filesystem>
#include <stdexcept>
#include <string>
#include <string_view>
#include <vector>

namespace etcdlab
{

/**
 * Read a scenario file and everything it extends, and check the result.
 *
 * @param path a file, or the name of a shipped scenario (shipped.h). So is `extends`, whose paths
 *        are relative to the file with it
 * @param settings "path=value" each, applied in order after all files. The path has dots
 *        ("member.disk") or is a JSON pointer ("/links/api-e1/rtt"). The value is JSON or text
 * @throws InputError for any problem, also if the file does not exist
 */
Scenario ReadScenarioFile(const std::filesystem::path& path,
                          const std::vector<std::string>& settings = {});

/// The same for a text. `name` replaces the file's name: in messages, as the scenario's default
/// name, and for its directory, where `extends` looks for files.
Scenario ReadScenarioText(std::string_view text,
                          const std::string& name,
                          const std::vector<std::string>& settings = {});

/// The scenario as JSON with every default spelled out. Reading this text gives an equal scenario,
/// and writing that gives the same bytes.
std::string EffectiveScenario(const Scenario& scenario);

/// The JSON Schema (draft 2020-12) of scenario files. scenarios/etcdlab.schema.json is a copy.
std::string ScenarioSchema();

/// Warnings about what is allowed but probably not meant: an even number of members, for example.
/// @param ofTimeouts whether to warn about election timeouts that do not suit the links
std::vector<std::string> ScenarioWarnings(const Scenario& scenario, bool ofTimeouts = true);

/// The same with their codes.
std::vector<Warning> CodedScenarioWarnings(const Scenario& scenario, bool ofTimeouts = true);

} // namespace etcdlab
