// SPDX-License-Identifier: GPL-2.0-only
// Replaces the files that a scenario's network names, a graph and link traces, by their contents.
#pragma once

#include "helper/scenario/document.h"

#include <string>
#include <vector>

namespace etcdlab
{

/// The JSON pointers of the settings that name such a file.
std::vector<std::string> NetworkFilesIn(const nlohmann::json& scenario);

/// A trace becomes its text. A graph becomes routers and links, and the settings that the scenario
/// has for such a link override the graph's. @throws InputError
void InlineNetworkFiles(Document& document);

} // namespace etcdlab
