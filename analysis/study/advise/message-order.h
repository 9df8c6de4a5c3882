// SPDX-License-Identifier: GPL-2.0-only
// What it costs a cluster that some releases of etcd send Raft's messages in reverse order.
#pragma once

#include "analysis/study/batch/simulator.h"

#include <string>

namespace etcdlab::study
{

/**
 * A warning if members have EtcdVersion::reversesMessages and writes take longer for it: the mean of
 * two short simulations, with and without. They have the scenario's load, if that shows it, else 16
 * writes at once.
 *
 * @return empty if there is nothing to warn of. Without such members, or on a LAN, nothing is
 *         simulated
 */
std::string MessageOrderWarning(const Scenario& scenario, const Simulator& simulator);

} // namespace etcdlab::study
