// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/capacity/capacity.h"

#include "analysis/study/capacity/rate-axis.h"
#include "analysis/study/capacity/setting-axis.h"
#include "analysis/study/metrics/verdict.h"
#include "analysis/study/review/review-plan.h"
#include "helper/scenario/document.h"
#include "model/base/contains.h"
#include "model/base/errors.h"

#include <algorithm>

namespace etcdlab::study
{
namespace
{

/// Our own conventions. Close to saturation runs are long, and their result depends on their length.
constexpr double LOAD_WITHIN = 0.06;
constexpr double SETTING_WITHIN = 0.01;

/// Kubernetes' scalability SLO for mutating API calls (sig-scalability, slos/api_call_latency.md).
constexpr const char* KUBERNETES_OBJECTIVE = "api_write_p99_ms <= 1s";

/// The options replace the scenario's objectives, of which only those count that a run can show.
std::vector<Objective>
ObjectivesOfSearch(Scenario scenario, std::vector<std::string> options)
{
    const auto isUnseen = [&scenario](const Objective& each) {
        return IsSurvival(each.metric) || IsDowntime(each.metric) ||
               !(scenario.HasFaults() || IsOfHealthyCluster(each.metric));
    };
    auto objectives = ObjectivesOf({scenario}, {});
    std::erase_if(objectives, isUnseen);
    if (options.empty() && objectives.empty() && scenario.kubernetes && !scenario.HasFaults())
    {
        options = {KUBERNETES_OBJECTIVE};
    }
    if (options.empty())
    {
        return objectives;
    }
    scenario.objectives.clear();
    objectives = ObjectivesOf({scenario}, options);
    if (const auto unseen = std::ranges::find_if(objectives, isUnseen); unseen != objectives.end())
    {
        throw InputError("--objective",
                         "a run of this scenario does not show " + unseen->metric.name +
                             ": add a --fault, or use `etcdlab review`");
    }
    return objectives;
}

void
CheckSteady(const Scenario& scenario, const std::string& label)
{
    if (scenario.HasSteadyState())
    {
        return;
    }
    const bool hasFaults = !scenario.faults.empty() || scenario.randomFaults;
    throw InputError(label,
                     Mismatch("a workload whose rate can be raised, or --vary with another setting",
                              scenario.NetworkChanges()
                                  ? "a link trace, or a background flow with at, for or size"
                              : hasFaults ? "faults (--set faults=null removes them)"
                                          : "a request trace"));
}

} // namespace

bool
Trial::Passes() const
{
    return sustained &&
           std::ranges::all_of(checks, [](const auto& each) { return each.isMet == true; });
}

const Utilization&
Capacity::Bottleneck() const
{
    return (limit ? limit : best).value().busiest;
}

bool
Capacity::IsMonotonic() const
{
    const auto passes = &Trial::Passes;
    return std::ranges::is_sorted(curve, {}, passes) ||
           std::ranges::is_sorted(curve, std::greater(), passes);
}

Capacity
FindCapacity(const CapacityQuestion& question, const Repeater& repeater)
{
    const auto scenario = question.read(question.settings);
    Capacity asked{.scenario = scenario.name,
                   .key = question.vary.substr(0, question.vary.find('=')),
                   .objectives = ObjectivesOfSearch(scenario, question.objectives),
                   .within = LOAD_WITHIN,
                   .apiServers = scenario.ClientNodes().size(),
                   .freeOfCharge = scenario.FreeOfCharge()};
    if (!scenario.kubernetes && Contains({"", "workload.rate"}, question.vary))
    {
        CheckSteady(scenario, question.label);
        asked.key = "workload.rate";
        return SearchRate(scenario, asked, repeater);
    }
    if (asked.objectives.empty() && !(scenario.HasOpenLoop() && !scenario.HasFaults()))
    {
        throw InputError(question.label,
                         "without an objective there is no limit to find: add one, as in "
                         "--objective 'write_p99_ms <= 100ms'");
    }
    const bool isWorkers =
        scenario.kubernetes && Contains({"", "kubernetes.nodes", "topology.workers"}, asked.key);
    asked.axis = isWorkers ? Capacity::WORKERS : Capacity::SETTING;
    asked.key = isWorkers ? "kubernetes.nodes" : asked.key;
    asked.within = isWorkers ? LOAD_WITHIN : SETTING_WITHIN;
    return SearchSetting(question, asked, repeater);
}

} // namespace etcdlab::study
