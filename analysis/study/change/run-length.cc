// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/change/run-length.h"

#include "analysis/closed-form/explain.h"

#include <algorithm>
#include <cmath>

namespace etcdlab::study
{

namespace
{

/// The requests of one API server in a second. For a closed loop it is an estimate by formula.
double
ExpectedRequestRate(const Scenario& scenario)
{
    const auto& workload = scenario.workload;
    if (workload.rate > 0)
    {
        return workload.rate;
    }
    const auto& members = scenario.topology.members;
    const auto operations = OperationsMade(scenario);
    double seconds = ToSeconds(workload.thinkTime);
    for (const auto& operation : operations)
    {
        try
        {
            const auto form = MakeScenarioForm(
                scenario,
                {.leader = scenario.leader.empty() ? members.front() : scenario.leader,
                 .operation = operation,
                 .condition = ClusterCondition{members}});
            seconds += form.MeanMilliseconds(operation) / 1e3 / operations.size();
        }
        catch (const std::invalid_argument&)
        {
            return 0; // the formulas do not know this balancer
        }
    }
    return workload.concurrency / std::max(seconds, 1e-6);
}

} // namespace

FaultStart
StartOfFault(const Scenario& scenario, const FaultConfig& fault)
{
    if (fault.since != "warmup" || scenario.kubernetes)
    {
        return {fault.at};
    }
    const auto& workload = scenario.workload;
    const double rate = workload.type.name == "replay" ? 0 : ExpectedRequestRate(scenario);
    if (rate == 0)
    {
        return {fault.at, false};
    }
    const Duration warmup(std::llround(std::min(workload.warmup / rate * 1e9, LONGEST_FAULT)));
    return {fault.at - warmup, workload.rate > 0 || workload.warmup == 0};
}

void
ExtendRunPast(nlohmann::json& written, const Scenario& scenario, Duration moment)
{
    constexpr std::chrono::seconds AFTERWARDS{10};
    // These are numbers of requests, of all API servers together.
    constexpr double MOST_AFTERWARDS = 2'000;
    constexpr double MOST_IN_ALL = 100'000;
    if (scenario.kubernetes)
    {
        const Duration end = std::chrono::ceil<std::chrono::seconds>(moment + AFTERWARDS);
        if (end > scenario.kubernetes->duration)
        {
            written["kubernetes"]["duration"] = Format(end);
        }
        return;
    }
    if (scenario.workload.type.name == "replay")
    {
        return; // its log says how long it takes
    }
    const auto clients = static_cast<double>(scenario.ClientNodes().size());
    const double rate = ExpectedRequestRate(scenario);
    // A closed loop waits for an election by itself. An open one must go on during it.
    const double inElection =
        scenario.workload.rate * 3 * ToSeconds(scenario.member.electionTimeout);
    const double afterwards =
        std::max(inElection, std::min(rate * ToSeconds(AFTERWARDS), MOST_AFTERWARDS / clients));
    const double count =
        std::ceil(std::min(rate * ToSeconds(moment) + afterwards, MOST_IN_ALL / clients));
    if (count > static_cast<double>(scenario.workload.count))
    {
        written["workload"]["count"] = static_cast<std::uint64_t>(count);
    }
}

} // namespace etcdlab::study
