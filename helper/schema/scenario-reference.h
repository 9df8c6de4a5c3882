// SPDX-License-Identifier: GPL-2.0-only
// Writes the reference page of scenario keys.
#pragma once

#include <string>

namespace etcdlab
{

/// Make the Markdown page from a JSON Schema (see ScenarioSchema): a section for each object,
/// with the type, default and description of its keys. Keys that several objects share appear once.
std::string ScenarioReference(const std::string& schema);

} // namespace etcdlab
