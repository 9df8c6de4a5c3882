// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/sweep/varied-plan.h"

#include "analysis/closed-form/explain.h"
#include "analysis/results/outcomes.h"
#include "helper/scenario/read-scenario.h"
#include "model/base/contains.h"

#include <algorithm>

namespace etcdlab::study
{
namespace
{

nlohmann::ordered_json
UsualMetrics(const Scenario& scenario)
{
    nlohmann::ordered_json metrics;
    // The first metric that varies makes the headline, and latency leaves out failed requests.
    if (!scenario.faults.empty() || scenario.randomFaults)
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
    else if (const auto operations = OperationsMade(scenario);
             !scenario.kubernetes && !operations.empty())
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

} // namespace

Sweep
VariedSweep(const std::string& file,
            const std::vector<Variant>& variants,
            std::uint64_t replications)
{
    if (std::ranges::any_of(variants.front().values,
                            [](const auto& value) { return value.first == "seed"; }))
    {
        throw InputError("--vary", "a sweep chooses the seeds itself: use --replications instead");
    }
    const auto first = ReadScenarioFile(file, variants.front().settings);
    auto common = nlohmann::ordered_json::object();
    auto points = nlohmann::ordered_json::array();
    for (const auto& variant : variants)
    {
        auto point = nlohmann::ordered_json::object();
        for (const auto& setting : variant.settings)
        {
            const bool isCommon = std::ranges::all_of(
                variants, [&](const Variant& other) { return Contains(other.settings, setting); });
            const auto equals = setting.find('=');
            (isCommon ? common : point)[setting.substr(0, equals)] =
                SettingJson(setting.substr(equals + 1));
        }
        points.push_back(point);
    }
    nlohmann::ordered_json plan = {{"scenario", file}, {"settings", common}};
    plan["axes"][0]["list"] = points;
    plan["metrics"] = UsualMetrics(first);
    plan["replications"] = replications;
    plan["seed"] = first.seed;
    auto sweep =
        ReadSweepText(plan.dump(2, ' ', false, nlohmann::json::error_handler_t::replace), "--vary");
    for (std::size_t i = 0; i < variants.size(); ++i)
    {
        // A plan has its own order of settings.
        if (sweep.ScenarioOf({i, 0}) != ReadScenarioFile(file, variants[i].settings))
        {
            throw InputError("--vary",
                             "a sweep cannot apply settings that depend on their order: put them "
                             "into a scenario file");
        }
    }
    return sweep;
}

} // namespace etcdlab::study
