// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/capacity/limit-search.h"

#include "analysis/results/length/overload.h"
#include "analysis/results/measured-requests.h"
#include "analysis/results/warnings/warnings.h"
#include "analysis/study/capacity/trial-json.h"

#include <algorithm>

namespace etcdlab::study
{
namespace
{

Utilization
BusiestOf(const RunResult& result, const Trial& trial)
{
    if (result.kubernetes)
    {
        return BottleneckOfKubernetes(result);
    }
    if (result.utilization.empty())
    {
        return {}; // Only an open loop measures it.
    }
    const auto bottleneck = result.facts.bottleneck.value_or(BottleneckOf(result));
    // A window is not measured, so only an overload is a reason to name it.
    const bool explainsErrors = !trial.error.empty() && bottleneck.resource != Utilization::WINDOW;
    return trial.IsOverloaded() || explainsErrors
               ? bottleneck
               : std::ranges::max(result.utilization, {}, &Utilization::share);
}

Trial
TrialOfRun(const Scenario& scenario, const RunResult& result)
{
    const bool mayFail = scenario.HasFaults() || scenario.kubernetes;
    std::vector<Duration> latencies;
    std::string error;
    for (const auto& request : result.requests)
    {
        if (error.empty() && request.outcome != "ok" && !mayFail)
        {
            error = "requests fail with \"" + request.outcome.Text() + '"';
        }
        if (!request.warmup && request.outcome == "ok")
        {
            latencies.push_back(request.end - request.start);
        }
    }
    const auto& facts = result.facts;
    // Over TCP, followers share a saturated line evenly, so the quorum would lag too.
    const bool starves = facts.transport == "message" && !facts.congestedLine.empty() &&
                         !LaggingMembers(result).empty();
    const bool isOverloaded = facts.bottleneck || starves;
    Trial trial{.throughput = result.throughput.value_or(0),
                .latency = MakeStatistics(std::move(latencies)),
                .sustained = error.empty() && !isOverloaded,
                .settled = mayFail || HasSettled(MeasuredRequests(result.requests)),
                .leader = facts.leader,
                .needsPackets = NeedsPackets(facts) || starves,
                .warnings = facts.warnings,
                .error = isOverloaded ? "" : error};
    trial.busiest = BusiestOf(result, trial);
    return trial;
}

/// More load never helps, so there the first failure is the limit, whatever passes above it.
void
FindBracket(Capacity& found)
{
    const auto& curve = found.curve;
    const bool beginsWell = curve.front().Passes();
    const auto change = !beginsWell && found.axis != Capacity::SETTING
                            ? curve.end()
                            : std::ranges::find(curve, !beginsWell, &Trial::Passes);
    if (change == curve.end())
    {
        found.best = beginsWell ? std::optional(curve.back()) : std::nullopt;
        found.limit = beginsWell ? std::nullopt : std::optional(curve.front());
        return;
    }
    found.best = *(beginsWell ? change - 1 : change);
    found.limit = *(beginsWell ? change : change - 1);
}

} // namespace

Capacity
SearchLimit(SearchAxis& axis, Capacity found)
{
    auto& curve = found.curve;
    while (const auto value = axis.Next(found))
    {
        const auto trial = axis.Simulate(*value, found);
        std::erase_if(curve, [&](const Trial& each) { return each.value == trial.value; });
        curve.insert(std::ranges::upper_bound(curve, trial.value, {}, &Trial::value), trial);
        FindBracket(found);
    }
    return found;
}

std::vector<Capacity>
SearchLimits(std::span<const std::unique_ptr<SearchAxis>> axes,
             const Capacity& asked,
             const BatchOptions& options)
{
    std::vector<Capacity> all;
    RunBatch(
        axes.size(),
        options,
        [&](std::size_t i) {
            const auto found = SearchLimit(*axes[i], asked);
            return nlohmann::ordered_json(
                nlohmann::json{{"curve", found.curve}, {"transport", found.transport}});
        },
        [&](std::size_t, const TaskOutcome& search) {
            search.ThrowFailure(asked.scenario);
            const nlohmann::json sent = search.value;
            auto& found = all.emplace_back(asked);
            sent.at("curve").get_to(found.curve);
            sent.at("transport").get_to(found.transport);
            FindBracket(found);
            return true;
        });
    return all;
}

Trial
TrialOf(const Scenario& scenario,
        const std::vector<RunResult>& runs,
        const std::vector<Objective>& objectives,
        const Repeater& repeater)
{
    auto trial = TrialOfRun(scenario, runs.front());
    for (std::size_t i = 1; i < runs.size() && trial.sustained; ++i)
    {
        if (auto other = TrialOfRun(scenario, runs[i]); !other.sustained)
        {
            trial = std::move(other);
        }
    }
    if (objectives.empty())
    {
        return trial;
    }
    const Side side{scenario, {MakeSummary(runs.front())}};
    const auto readings = ContendersOf({side}).front().runs;
    for (const auto& objective : objectives)
    {
        trial.checks.push_back(CheckObjective(objective, side, readings, repeater));
    }
    // Fsyncs that run back to back keep up with the load, but every request waits for them.
    if (const auto& fsyncs = runs.front().fsyncBound; fsyncs && trial.sustained && !trial.Passes())
    {
        trial.busiest = std::ranges::max(trial.busiest, *fsyncs, {}, &Utilization::share);
    }
    return trial;
}

} // namespace etcdlab::study
