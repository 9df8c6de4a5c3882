// SPDX-License-Identifier: GPL-2.0-only
// What clients experienced, by one rule: a request is bad unless it succeeds within the deadline.
//
// Each request stands for the time until its sender's next one, so the total does not grow with the
// rate, and a closed loop that hangs counts in full. The view needs only the requests. It is therefore
// the only one for slow disks, packet loss and overload, and for real members and users' own networks.
#pragma once

#include "analysis/results/outcomes.h"

#include <cstdint>
#include <vector>

namespace etcdlab
{

struct RunResult;
struct Scenario;

/// Whole seconds of the load, and how much of them was bad.
struct BadPeriod
{
    Window time;
    double share = 0;
    bool operator==(const BadPeriod&) const = default;
};

struct ClientView
{
    Duration deadline{0};
    Duration end{
        0}; //!< When the last request was sent. The view shows nothing of the time after it.
    std::uint64_t bad = 0; //!< Requests since the start of the measured load.
    /// Those of them whose deadline passed before the first fault, on a network that does not change.
    std::uint64_t badWhileHealthy = 0;
    /// The time that bad requests stand for, as a mean over the senders. It includes the time in
    /// which no API server ran.
    Duration badTime{0};
    /// The time in which an API server was down while another one ran, as a mean over all of them.
    Duration unsentTime{0};
    /// When `badTime` occurred: their lengths times their shares add up to it.
    std::vector<BadPeriod> periods;
    bool operator==(const ClientView&) const = default;
};

/// In a Kubernetes cluster, the senders are the probe and the kubelets.
/// @param result with its requests, its faults, the start of its load and the API servers' `down`
ClientView ViewOfClients(const Scenario& scenario, const RunResult& result);

} // namespace etcdlab
