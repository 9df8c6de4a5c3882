// SPDX-License-Identifier: GPL-2.0-only
// Finds the user's cluster among the placements of a table. Explorer describes the request.
//
// The cluster has the last word: its RTTs replace those of the table, and its members, API servers
// and settings become the question that the other placements answer. Whatever agrees with the cluster
// stays as it was asked, so an unchanged placement gets the advice of `etcdlab advise`.
#pragma once

#include "analysis/app/server/page-watch.h"
#include "analysis/input/rtt/rtt-matrix.h"

#include <nlohmann/json.hpp>

namespace etcdlab::app
{

/// The sites with a member or an API server, and the RTTs between them. @throws InputError
RttMatrix MatrixOfCluster(const Scenario& scenario);

/// @throws InputError with the reason why the cluster is no placement, such as that it has no sites
nlohmann::ordered_json PlacementAnswer(const nlohmann::json& question, PageWatch& watch);

} // namespace etcdlab::app
