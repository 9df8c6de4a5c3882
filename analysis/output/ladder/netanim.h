// SPDX-License-Identifier: GPL-2.0-only
// Writes a run as an animation for ns-3's NetAnim.
#pragma once

#include "analysis/output/ladder/ladder.h"
#include "analysis/results/run-result.h"

#include <string>
#include <vector>

namespace etcdlab::output
{

/**
 * NetAnim's XML, version 3.108, as ns-3's AnimationInterface writes it
 * (src/netanim/model/animation-interface.cc). That class shows packets of ns-3's devices; this
 * shows messages of any transport. Nodes are placed as in TopologyDrawing; the leader is dark.
 *
 * @param background whether to show messages that do not depend on requests
 */
std::string NetAnimXml(const Scenario& scenario,
                       const RunFacts& facts,
                       const std::vector<LadderMessage>& messages,
                       bool background);

} // namespace etcdlab::output
