// SPDX-License-Identifier: GPL-2.0-only
// The web app's `etcdlab import`, and which of its readers a text is for. Explorer describes the requests.
#pragma once

#include "analysis/app/server/page-watch.h"

#include <nlohmann/json.hpp>

namespace etcdlab::app
{

/// If the inputs are of several clusters, the latest cluster is imported. @throws InputError
nlohmann::ordered_json ImportAnswer(const nlohmann::json& question, PageWatch& watch);

/// A text that no reader takes gets the kind whose reader explains best what is wrong with it.
/// @throws InputError for a scenario with a mistake
nlohmann::ordered_json RecognizeAnswer(const nlohmann::json& question, PageWatch& watch);

} // namespace etcdlab::app
