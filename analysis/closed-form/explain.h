// SPDX-License-Identifier: GPL-2.0-only
// Writes closed forms as text for terminals, and as JSON.
#pragma once

#include "analysis/closed-form/scenario-form.h"

#include <nlohmann/json.hpp>

#include <string>
#include <vector>

namespace etcdlab
{

/**
 * The latencies of what a scenario's workload does, as sums of hops, with means, legend and
 * ExplainNotes:
 *
 *     put from api
 *       through e1  710 ms = client link 125 + forward 150 + quorum 160 (e3) + …
 *       through e2  210 ms = client link 25 + quorum 160 (e3) + client link back 25
 *       …
 *       mean        450 ms
 *
 * If the scenario uses the thesis' accounting, or with `all`, both accountings are shown:
 *
 *       through e1  etcd       710 ms = client link 125 + forward 150 + quorum 160 (e3) + …
 *                   thesis     550 ms = client link 125 + forward 150 + commit notice 150 + …
 *       through e2  both       210 ms = client link 25 + quorum 160 (e3) + client link back 25
 *
 * Operations with equal sums share a block. Members that take no calls are left out. Hops and
 * totals are in milliseconds with at most three decimals, means with two.
 *
 * The time to send a message at a link's rate is included if it makes up more than 0.05 ms or 1 %
 * of a sum. The legend then says so.
 *
 * @param options its accounting is ignored. `transmission` forces sending times to be included
 * @param all every operation in both accountings, whatever the scenario uses
 * @throws std::invalid_argument as MakeScenarioForm
 */
std::string Explain(const Scenario& scenario,
                    const ScenarioFormOptions& options = {},
                    bool all = false);

/**
 * Every operation in both accountings as JSON:
 *
 *     {"scenario": …, "leader": …, "transmission": true or false, "notes": ["…", …],
 *      "etcd": ACCOUNTING, "thesis": ACCOUNTING}
 *     ACCOUNTING = {"mean_ms": {"put": 450.0, …}, "forms": [FORM, …]}
 *     FORM = {"client", "operation", "member", "share": 0..1, "total_ms", "hops": [HOP, …]}
 *     HOP = {"name", "ms", "node"?}
 *
 * This contains all members. Members that take no calls have a share of 0.
 */
nlohmann::ordered_json ExplainJson(const Scenario& scenario,
                                   const ScenarioFormOptions& options = {});

/**
 * What a write and a read cost at a moment of a run: `{"write": [FORM, …], "read": [FORM, …]}`, see
 * ExplainJson. Both lists are empty if `leader` cannot lead. A read is linearizable, unless all
 * reads of the workload are serializable.
 *
 * @throws std::invalid_argument as MakeScenarioForm
 */
nlohmann::ordered_json CostsJson(const Scenario& scenario,
                                 const std::string& leader,
                                 const ClusterCondition& condition);

/// The operations that a scenario's workload makes.
std::vector<std::string> OperationsMade(const Scenario& scenario);

/// How people see a hop or a message that JSON calls `name`: "fsync" for "disk sync".
std::string DisplayName(const std::string& name);

/// The text after a total: " ms = client link 125 + quorum 160 (e3) + …".
std::string HopsText(const std::vector<Hop>& hops);

/// The same as a list of HOP, see ExplainJson.
nlohmann::ordered_json HopsJson(const std::vector<Hop>& hops);

/// What a scenario's sums leave out or estimate, a sentence each: Nagle's algorithm at the proxy,
/// jitter, loss, parallel requests, messages beyond TCP's initial window, disks of varying speed.
std::vector<std::string> ExplainNotes(const Scenario& scenario);

} // namespace etcdlab
