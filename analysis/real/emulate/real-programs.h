// SPDX-License-Identifier: GPL-2.0-only
// Finds the real programs of an emulation, and fits a scenario to their versions.
#pragma once

#include "analysis/real/emulate/real-cluster.h"

#include <functional>
#include <string>
#include <vector>

namespace etcdlab::real
{

/// Receives a warning for the user, without a prefix or a line break.
using Warn = std::function<void(const std::string&)>;

/**
 * Members get the version of the real etcd. With a real API server the scenario gets its version,
 * too, and the load of the profile every-verb if it has no `kubernetes` block. Warns of what the
 * programs do otherwise than the scenario says.
 */
Scenario ReadForPrograms(const std::string& file,
                         std::vector<std::string> settings,
                         const RealPrograms& programs,
                         const Warn& warn);

} // namespace etcdlab::real
