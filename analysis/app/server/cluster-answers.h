// SPDX-License-Identifier: GPL-2.0-only
// The page's questions that need no simulation. web/shared/run/cluster.ts describes their fields.
#pragma once

#include "helper/scenario/scenario.h"

#include <nlohmann/json.hpp>

namespace etcdlab::app
{

class PageWatch;

/// A `Cluster` without costs.
nlohmann::ordered_json ClusterForPage(const Scenario& scenario);

/// The nodes, links and settings of `scenario`, and the costs by formula in each of `conditions`.
/// @throws InputError
nlohmann::ordered_json ClusterAnswer(const nlohmann::json& question, PageWatch&);

/// `scenario` after `changes` (docs/reference/command-line.md), as `scenario`. @throws InputError
nlohmann::ordered_json ChangeAnswer(const nlohmann::json& question, PageWatch&);

} // namespace etcdlab::app
