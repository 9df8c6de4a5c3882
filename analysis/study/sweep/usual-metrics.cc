// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/sweep/usual-metrics.h"

#include "analysis/closed-form/explain.h"
#include "analysis/results/outcomes.h"
#include "helper/scenario/control-plane.h"
#include "model/base/errors.h"
#include "model/etcd/wire/replay-log.h"

#include <algorithm>

namespace etcdlab::study
{

namespace
{

/// Those of a request trace are sorted by frequency.
std::vector<std::string>
MeasuredOperations(const Scenario& scenario)
{
    const auto& type = scenario.workload.type;
    if (scenario.kubernetes || type.name != "replay")
    {
        return OperationsMade(scenario);
    }
    std::map<std::string, int> counts;
    std::vector<std::string> operations;
    try
    {
        const auto log = type.settings.Find<std::string>("log").value_or("");
        for (const auto& request : PlanReplayOfFile(log, 0).requests)
        {
            if (++counts[request.name] == 1)
            {
                operations.push_back(request.name);
            }
        }
    }
    catch (const std::runtime_error& error)
    {
        throw InputError(error.what());
    }
    std::ranges::stable_sort(operations, {}, [&counts](const auto& name) { return -counts[name]; });
    return operations;
}

} // namespace

nlohmann::ordered_json
UsualMetrics(const Scenario& scenario)
{
    const auto made = MeasuredOperations(scenario);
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
    else if (scenario.HasFaults())
    {
        // A closed loop has few failures, however long it waits.
        const bool writes = std::ranges::any_of(made, [](const auto& operation) {
            RequestRecord request;
            request.operation = operation;
            return IsWrite(request);
        });
        if (scenario.ClientNodes().size() > 1)
        {
            metrics["longest_outage_ms"] = "/outcomes/longest_outage_ms";
        }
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
    else if (const auto operations =
                 scenario.kubernetes ? std::vector<std::string>{"Txn-update"} : made;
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
