// SPDX-License-Identifier: GPL-2.0-only
// An advice as one types it.
#pragma once

#include "model/base/units.h"

#include <string>

namespace etcdlab
{

/// The same timers as three programs take them, a line each.
struct TypedTimers
{
    std::string etcd;    //!< flags
    std::string kubeadm; //!< in a ClusterConfiguration
    std::string k3s;     //!< in config.yaml, also that of rke2
};

TypedTimers TimersToType(Duration heartbeat, Duration election);

/**
 * How to set timers of etcd, kubeadm and k3s, and how to move the leader. Every line that is to be
 * typed is indented.
 *
 * @param leader where it should be: "fra"; empty: anywhere else
 */
std::string ReadyToType(Duration heartbeat, Duration election, const std::string& leader = "");

} // namespace etcdlab
