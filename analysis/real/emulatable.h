// SPDX-License-Identifier: GPL-2.0-only
// Whether `etcdlab emulate` can run a scenario.
#pragma once

#include "helper/scenario/scenario.h"

#include <string>

namespace etcdlab
{

/// Why real processes cannot do what a scenario asks for; empty: they can.
/// @param apiServer whether there is a real kube-apiserver
std::string WhyNotEmulated(const Scenario& scenario, bool apiServer = false);

} // namespace etcdlab
