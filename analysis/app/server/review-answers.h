// SPDX-License-Identifier: GPL-2.0-only
// The tab Failures. The web app asks which trials a review lacks, has its workers simulate them, and
// asks again with their results.
#pragma once

#include "analysis/app/server/page-watch.h"

#include <nlohmann/json.hpp>

namespace etcdlab::app
{

nlohmann::ordered_json ReviewAnswer(const nlohmann::json& question, PageWatch& watch);
nlohmann::ordered_json TrialsAnswer(const nlohmann::json& question, PageWatch& watch);

} // namespace etcdlab::app
