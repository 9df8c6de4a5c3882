// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/sweep/usual-metrics.h"

#include "analysis/closed-form/explain.h"
#include "analysis/results/outcomes.h"
#include "helper/scenario/control-plane.h"

#include <algorithm>

namespace etcdlab::study
{

nlohmann::ordered_json
UsualMetrics(const Scenario& scenario)
{
    nlohmann::ordered_json metrics;
    // The first metric that varies makes the headline, and latency leaves out failed requests.
    if (ProbesApi(scenario) && !scenario.kubernetes.value().profile)
    {
        const std::string seen = "/kubernetes/availability/";
        metrics["disrupted_s"] = seen + "disrupted/total_s";
        metrics["api_outage_s"] = seen + "api/unavailable/total_s";
        metrics["pods_evicted"] = seen + "pods_evicted";
        metrics["nodes_not_ready"] = seen + "nodes_not_ready";
    }
    else if (!scenario.faults.empty() || scenario.randomFaults)
    {
        // A closed loop has few failures, however long it waits.
        const bool writes =
            std::ranges::any_of(OperationsMade(scenario), [](const auto& operation) {
                RequestRecord request;
                request.operation = operation;
                return IsWrite(request);
            });
        metrics["outage_ms"] =
            writes ? "/outcomes/unavailable/writes/total_ms" : "/outcomes/unavailable/all/total_ms";
        metrics["failed"] = "/requests/failed";
        metrics["failover_ms"] = "/outcomes/failover_ms";
    }
    if (scenario.kubernetes && scenario.kubernetes->profile)
    {
        metrics["install_s"] = "/kubernetes/wall_s";
    }
    // Most of what a Kubernetes cluster writes are updates of leases and statuses.
    else if (const auto operations = scenario.kubernetes ? std::vector<std::string>{"Txn-update"}
                                                         : OperationsMade(scenario);
             !operations.empty())
    {
        for (const std::string statistic : {"mean", "p50", "p99"})
        {
            metrics[statistic + "_ms"] = "/latency_ms/" + operations.front() + "/all/" + statistic;
        }
    }
    metrics["throughput_per_s"] = "/throughput_per_s";
    metrics["failed"] = "/requests/failed";
    return metrics;
}

} // namespace etcdlab::study
