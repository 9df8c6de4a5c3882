// SPDX-License-Identifier: GPL-2.0-only
// A cluster's map, and what happens on it: for the question "film" of `etcdlab explore`.
#pragma once

#include "analysis/output/ladder/ladder.h"
#include "analysis/results/run-result.h"
#include "helper/scenario/scenario.h"

#include <nlohmann/json.hpp>

#include <string>
#include <vector>

namespace etcdlab::output
{

/**
 * A cluster's map:
 *
 *     {"nodes": [{"name", "role": "API server", "proxy", "leader" or "", "x", "y"}, …],
 *      "links": [{"ends": ["api", "e1"], "rtt_ms": 250}, …]}
 *
 * Nodes are where NodeSpots puts them.
 */
nlohmann::ordered_json MapJson(const Scenario& scenario, const std::string& leader);

/**
 * A film of what a ladder shows: its map, LadderJson, and in "events" who led from when on:
 * [{"ms", "node", "says": "e2 leads (term 3)"}, …], where nobody leads if "node" is empty.
 */
nlohmann::ordered_json FilmJson(const Scenario& scenario,
                                const RunFacts& facts,
                                const Ladder& ladder);

/**
 * What happened from when the first leader of a run was lost to the first write that was answered
 * after that: votes, the entries of the new leader, the write.
 *
 * @param messages of the whole run, by arrival
 * @throws InputError if no leader was lost, or no write was answered after it
 */
Ladder LeaderLossLadder(const std::vector<RequestRecord>& requests,
                        const RunFacts& facts,
                        const std::vector<std::string>& lanes,
                        const std::vector<LadderMessage>& messages,
                        const std::vector<LoggedSync>& syncs);

} // namespace etcdlab::output
