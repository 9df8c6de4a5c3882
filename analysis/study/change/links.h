// SPDX-License-Identifier: GPL-2.0-only
// Finds and writes the links of a scenario's draft.
#pragma once

#include "helper/scenario/scenario.h"

#include <nlohmann/json.hpp>

namespace etcdlab::study
{

/// Make the round trip between two nodes `rtt`, with all delay factors applied. The link keeps its
/// other settings, and the proportion of its two delays. If the round trip is so already, nothing
/// is written. @param topology says where the nodes stand
void WriteRtt(nlohmann::json& written,
              const TopologyConfig& topology,
              const NodePair& ends,
              Duration rtt);

/// Whether a link joins two nodes: their own, that of their sites, or the default one.
bool AreLinked(const nlohmann::json& written, const TopologyConfig& topology, const NodePair& ends);

/// Whether a line that their sites share joins them. WriteRtt then changes that line.
bool ShareLine(const nlohmann::json& written, const TopologyConfig& topology, const NodePair& ends);

/// The routes of a scenario. @param without a node that is left out with its links
Routes RoutesWithout(const Scenario& scenario, const std::string& without = "");

} // namespace etcdlab::study
