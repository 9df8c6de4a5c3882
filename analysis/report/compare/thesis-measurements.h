// SPDX-License-Identifier: GPL-2.0-only
// The measurements on real systems that belong to the thesis' comparison.
#pragma once

#include "helper/scenario/scenario.h"

#include <optional>

namespace etcdlab::report
{

/**
 * What was measured on the setup that a scenario describes: the mean write latency, or the time of
 * the Helm installs, in ms. Nothing if the scenario differs from the measured setup. The seed, the
 * run's length, the transport and the model of a forwarded write belong to the simulation, so they
 * may differ.
 */
std::optional<double> MeasuredMs(const Scenario& scenario);

} // namespace etcdlab::report
