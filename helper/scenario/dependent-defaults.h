// SPDX-License-Identifier: GPL-2.0-only
// The defaults that depend on the cluster: its load, its connections and the size of its API servers.
#pragma once

#include "helper/scenario/scenario.h"

#include <nlohmann/json.hpp>

namespace etcdlab
{

/// Whether a scenario's document sets none of rate, concurrency, think_time and count.
bool HasDefaultLoad(const nlohmann::json& document);

/// The requests per second of each API server in the default load.
double DefaultRate(const Scenario& scenario);

/// Set those that the document omits.
void AddDependentDefaults(Scenario& scenario, const nlohmann::json& document);

} // namespace etcdlab
