// SPDX-License-Identifier: GPL-2.0-only
// Writes scenario files for people to read and edit, as YAML or JSON.
#pragma once

#include "helper/scenario/document.h"
#include "helper/scenario/scenario.h"

#include <nlohmann/json.hpp>

#include <filesystem>
#include <string>

namespace etcdlab
{

/// The text of a scenario file, in the format that DocumentText chooses. It has only what differs
/// from the defaults.
std::string ScenarioFileText(const Scenario& scenario, const std::filesystem::path& file);

/// A document as YAML if the file's name ends in .yaml or .yml, and as JSON otherwise. The text ends
/// with a newline.
std::string DocumentText(const nlohmann::ordered_json& document, const std::filesystem::path& file);

/// A text as a YAML key or value, also within [...] and {...}. It is quoted if a reader of YAML 1.1
/// or 1.2 could take it for anything else.
std::string YamlScalar(const std::string& text);

} // namespace etcdlab
