// SPDX-License-Identifier: GPL-2.0-only
// What `etcdlab compare --clients` prints, for people and as JSON.
#pragma once

#include "analysis/report/parts.h"
#include "analysis/study/compare/clients.h"

#include <nlohmann/json.hpp>

#include <string>
#include <vector>

namespace etcdlab::report
{

/// What is fastest, a table of costs, and one of faults if there were any.
/// @param figures of at least one way
std::vector<Part> ClientWaysParts(const std::string& scenario,
                                  const std::vector<study::ClientFigures>& figures);

/// The same as data: [{"clients": "round-robin", "leader": "e2", "latency_ms": {"put": 450.03}, …}]
nlohmann::ordered_json ClientWaysJson(const std::vector<study::ClientFigures>& figures);

} // namespace etcdlab::report
