// SPDX-License-Identifier: GPL-2.0-only
// What clients experienced, by one rule: a request is bad unless it succeeds within the deadline.
//
// Bad seconds are the share of the offered load that is bad, integrated over time. Each API server is
// offered an equal share, and a request stands for that share until the next one is offered there. So the
// total does not grow with the rate, and a closed loop that hangs counts in full. The view needs only
// the requests. It is therefore the only one for slow disks, packet loss and overload.
#pragma once

#include "analysis/results/backlog.h"
#include "analysis/results/harm.h"

#include <cstdint>
#include <vector>

namespace etcdlab
{

struct RunFacts;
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
    Duration end{0};       //!< When the last request was sent.
    std::uint64_t bad = 0; //!< Requests from the start of the measured load until HarmEnd.
    /// Those of them whose deadline passed before the first fault, on a network that does not change.
    std::uint64_t badWhileHealthy = 0;
    Duration badTime{0};     //!< The bad seconds until HarmEnd.
    double lastingShare = 0; //!< The share of the load that was bad in the last horizon.
    Duration unsentTime{0};  //!< Only in results before 0.8.0, whose bad seconds omit this load.
    std::vector<BadPeriod> periods = {};
    bool operator==(const ClientView&) const = default;
};

/// The load of a run that measured all of it. With Kubernetes, it is that of the API's probe.
std::vector<SentRequest> SentRequestsOf(const Scenario& scenario, const RunResult& result);

/// The share of the offered load that was bad in a time. @param requests by their starts
double BadShare(const Scenario& scenario, std::span<const SentRequest> requests, Window time);

/// The two parts of the bad seconds. A run with faults that had no settling stage has the lasting
/// share with which its API servers ended, unless it was stopped early.
Harm HarmToClients(const RunFacts& facts);

/// @param requests by their starts
ClientView ViewOfClients(const Scenario& scenario,
                         const RunFacts& facts,
                         std::span<const SentRequest> requests);

} // namespace etcdlab
