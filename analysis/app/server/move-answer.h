// SPDX-License-Identifier: GPL-2.0-only
// Moves the user's cluster to another placement. Explorer describes the request.
//
// A node whose site stays keeps its name, so whatever refers to it still means the same node. New nodes
// are named after their sites. The placement gives the RTTs and Raft's timers. Every other setting,
// link and fault of the cluster is kept if it is valid with the new nodes, and is reported if not.
#pragma once

#include "analysis/app/server/page-watch.h"

#include <nlohmann/json.hpp>

namespace etcdlab::app
{

/// @throws InputError
nlohmann::ordered_json MoveAnswer(const nlohmann::json& question, PageWatch& watch);

} // namespace etcdlab::app
