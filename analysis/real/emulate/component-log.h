// SPDX-License-Identifier: GPL-2.0-only
// Reads the log output of a real kube-controller-manager or kube-scheduler.
#pragma once

#include "model/kubernetes/api/cluster-history.h"

#include <optional>
#include <string>

namespace etcdlab::real
{

/// One process of a component. Times count from the start of the emulation.
struct ComponentProcess
{
    std::string component;
    std::string node;
    std::optional<Duration> stopped = {}; //!< When it got a signal, or was found to have exited.
};

/// The time in which the process held its lease. A process exits when it loses the lease, so there
/// is at most one.
/// @param log its output with --logging-format=json  @param epoch the Unix time of time 0
std::optional<kube::LeaseTerm> TermInLog(const ComponentProcess& process,
                                         const std::string& log,
                                         Duration epoch,
                                         Duration renewDeadline);

} // namespace etcdlab::real
