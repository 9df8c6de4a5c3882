// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/sweep/usual-metrics.h"

#include "analysis/closed-form/explain.h"
#include "analysis/results/phases.h"
#include "analysis/study/metrics/metric-table.h"
#include "helper/scenario/control-plane.h"
#include "model/base/errors.h"
#include "model/etcd/wire/replay-log.h"

#include <algorithm>
#include <fmt/core.h>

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
    const auto makes = [&](bool (*isOfKind)(const RequestRecord&)) {
        return scenario.kubernetes || std::ranges::any_of(made, [isOfKind](const auto& operation) {
                   RequestRecord request;
                   request.operation = operation;
                   return isOfKind(request);
               });
    };
    nlohmann::ordered_json metrics;
    const auto add = [&metrics](bool applies, const std::vector<std::string>& names) {
        for (const auto& name : applies ? names : std::vector<std::string>())
        {
            metrics[name] = MetricNamed(name).path;
        }
    };
    const bool hasFaults = scenario.HasFaults();
    const auto isRepaired = [](const FaultConfig& fault) { return fault.Lasts().has_value(); };
    if (ProbesApi(scenario) && !scenario.kubernetes.value().profile)
    {
        add(true, {"disrupted_s", "api_outage_s", "pods_evicted", "nodes_not_ready"});
    }
    else if (hasFaults)
    {
        add(scenario.ClientNodes().size() > 1, {"longest_outage_ms"});
        metrics["outage_ms"] =
            makes(IsWrite) ? MetricNamed("outage_ms").path : "/outcomes/unavailable/all/total_ms";
        add(true, {"failed", "failover_ms"});
    }
    if (scenario.kubernetes && scenario.kubernetes->profile)
    {
        add(true, {"install_s"});
    }
    // Most of what a Kubernetes cluster writes are updates of leases and statuses.
    else if (const auto operations =
                 scenario.kubernetes ? std::vector<std::string>{"Txn-update"} : made;
             !operations.empty())
    {
        for (const std::string statistic : {"mean", "p50", "p99"})
        {
            const auto name = statistic + "_ms";
            metrics[name] =
                hasFaults && !scenario.kubernetes
                    ? MetricNamed(name).path
                    : fmt::format("/latency_ms/{}/all/{}", operations.front(), statistic);
        }
    }
    add(true, {"throughput_per_s", "failed"});
    // The columns above were released in this order.
    add(hasFaults, {"no_quorum_ms", "no_commit_ms", "cut_off_ms", "bad_s"});
    add(hasFaults && makes(IsWrite), {"degraded_write_mean_ms"});
    add(hasFaults && makes(IsRead), {"degraded_read_mean_ms"});
    add(makes(IsWrite) && makes(IsRead), {"read_mean_ms", "read_p99_ms", "request_mean_ms"});
    add(std::ranges::any_of(scenario.faults, isRepaired), {"recovery_ms"});
    return metrics;
}

} // namespace etcdlab::study
