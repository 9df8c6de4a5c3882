// SPDX-License-Identifier: GPL-2.0-only
// Writes the content of Prometheus' page Targets, as JSON and as a table.
#pragma once

#include "model/monitoring/exposition/scrape.h"

#include <string>
#include <vector>

namespace etcdlab
{

/// A JSON array of objects with endpoint, state, labels, last_scrape (in seconds of simulated time;
/// null: none yet), scrape_duration (in seconds) and error.
std::string TargetsJson(const std::vector<TargetStatus>& targets);

std::string TargetsTable(const std::vector<TargetStatus>& targets);

} // namespace etcdlab
