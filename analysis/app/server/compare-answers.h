// SPDX-License-Identifier: GPL-2.0-only
// Answers to the requests of the Compare view, and reports. Explorer lists them.
#pragma once

#include "analysis/app/server/page-watch.h"

#include <nlohmann/json.hpp>

namespace etcdlab::app
{

/// The `sides` of a question. @throws MalformedQuestion
nlohmann::json AskedSides(const nlohmann::json& question, std::size_t least, std::size_t most);

// These simulate nothing. Each throws InputError for a wrong request.
nlohmann::ordered_json SetupAnswer(const nlohmann::json& question, PageWatch& watch);
nlohmann::ordered_json VerdictAnswer(const nlohmann::json& question, PageWatch& watch);

// These give the results of `etcdlab compare`, `sweep --vary` and `report`. Each also throws what
// RunScenario does, and LimitExceeded.
nlohmann::ordered_json SideAnswer(const nlohmann::json& question, PageWatch& watch);
nlohmann::ordered_json PointAnswer(const nlohmann::json& question, PageWatch& watch);
nlohmann::ordered_json ReportAnswer(const nlohmann::json& question, PageWatch& watch);

} // namespace etcdlab::app
