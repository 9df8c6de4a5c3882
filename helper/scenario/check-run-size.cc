// SPDX-License-Identifier: GPL-2.0-only
#include "helper/scenario/checks.h"

#include <cmath>

namespace etcdlab
{

namespace
{

/// Requests per second that reach etcd in `idle-cluster` besides those for node leases (measured).
constexpr double CONTROL_PLANE_REQUEST_RATE = 5;

} // namespace

void
CheckRequestCount(double requests, const std::string& settings)
{
    if (requests > MAX_RUN_REQUESTS)
    {
        const auto millions = [](double count) {
            return FormatNumber(std::ceil(count / 1e5) / 10, "") + " million";
        };
        throw InputError("expected at most " + millions(MAX_RUN_REQUESTS) +
                         " requests in a run, which keeps them all in memory, found about " +
                         millions(requests) + ": reduce " + settings);
    }
}

void
CheckRunSize(const Scenario& scenario)
{
    constexpr const char* EVENTS = "the time of the last fault, trace row or flow";
    const auto untilEvents = ToSeconds(scenario.LastScheduledEvent());
    if (const auto& cluster = scenario.kubernetes)
    {
        const auto renewals =
            static_cast<double>(scenario.Workers()) / ToSeconds(cluster->kubelet.leaseRenewal);
        const auto rate = CONTROL_PLANE_REQUEST_RATE + renewals;
        CheckRequestCount(rate * ToSeconds(cluster->duration),
                          "kubernetes.duration or the number of workers");
        CheckRequestCount(rate * untilEvents, EVENTS);
        return;
    }
    const auto& load = scenario.workload;
    const auto clients = static_cast<double>(scenario.ClientNodes().size());
    const auto warmup = static_cast<double>(load.warmup);
    const bool isTimed = load.duration > Duration{0};
    const auto measured =
        isTimed ? load.rate * ToSeconds(load.duration) : static_cast<double>(load.count);
    const auto* length = isTimed ? "workload.duration or workload.rate" : "workload.count";
    CheckRequestCount(clients * (warmup + measured),
                      warmup > measured ? "workload.warmup" : length);
    CheckRequestCount(clients * load.rate * untilEvents, std::string("workload.rate or ") + EVENTS);
}

} // namespace etcdlab
