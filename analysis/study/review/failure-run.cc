// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/review/failure-run.h"

#include "analysis/results/downtime.h"
#include "helper/scenario/scenario.h"

#include <algorithm>

namespace etcdlab::study
{

namespace
{

using namespace std::chrono_literals;

/// Recurring outages hide a backlog. The load is not served if more than this share of it stays bad.
constexpr double MOST_OF_THE_LOAD = 0.5;

void
AddApiServers(const Timelines& timelines, FailureEffect& effect)
{
    std::vector<std::string> partly;
    for (const auto& [name, timeline] : timelines.apiServers)
    {
        if (!IsDownAtEnd(timeline))
        {
            effect.impairedMs =
                std::max(effect.impairedMs, Milliseconds(TotalLength(WindowsOf(timeline))));
            ++effect.running;
        }
        else if (timeline.back().reason != OutageReason::NOT_RUNNING)
        {
            (timeline.back().share > 0 ? partly : effect.cutOff).push_back(name);
            ++effect.running;
        }
    }
    effect.outcome = effect.cutOff.size() == effect.running ? FailureEffect::NO_API_SERVER
                     : !effect.cutOff.empty()               ? FailureEffect::CUT_OFF
                     : !partly.empty()                      ? FailureEffect::PARTLY_CUT_OFF
                     : effect.impairedMs > 0                ? FailureEffect::OUTAGE
                                                            : FailureEffect::NONE;
    effect.cutOff = effect.cutOff.empty() ? partly : effect.cutOff;
    effect.anyPartlyCutOff = !partly.empty();
}

/// @param ofApiServers applies if the cluster itself works
FailureEffect::Outcome
OutcomeOf(const RunFacts& facts, FailureEffect::Outcome ofApiServers)
{
    const auto& timelines = facts.timelines.value();
    const auto settling = facts.settling.value_or(Settling());
    const bool isUnstable = settling.keepsChanging || IsUnsettled(facts);
    const bool isMostlyBad = facts.clients && facts.clients->lastingShare > MOST_OF_THE_LOAD;
    const bool isNotServed = settling.isOverloaded || (isUnstable && isMostlyBad);
    for (const auto& [holds, outcome] :
         {std::pair{IsDownAtEnd(timelines.quorum), FailureEffect::NO_QUORUM},
          {IsDownAtEnd(timelines.commit) && !isUnstable, FailureEffect::NO_LEADER},
          {facts.settling ? isNotServed : facts.bottleneck.has_value(), FailureEffect::OVERLOADED},
          {isUnstable, FailureEffect::UNSTABLE}})
    {
        if (holds)
        {
            return outcome;
        }
    }
    return ofApiServers;
}

} // namespace

Duration
FailureTime(const Scenario& scenario)
{
    return scenario.Endpoints() == "local" ? 1s : 5s;
}

FailureRun
RunUntilSettled(Scenario scenario, Duration window, const Simulation& simulate)
{
    scenario.workload.count = WorkloadConfig().count;
    scenario.workload.duration = {};
    const bool hasWarmup = scenario.automatic && scenario.automatic->warmup;
    scenario.automatic = {.count = true, .warmup = hasWarmup, .window = window};
    if (auto& cluster = scenario.kubernetes)
    {
        cluster->duration = scenario.HasScheduledEvents()
                                ? kube::KubernetesConfig().duration
                                : std::chrono::ceil<std::chrono::seconds>(window);
    }
    const auto result = simulate(scenario);
    const auto measured = result.requests.back().start - result.facts.loadBegin.value();
    return {MakeSummary(result), std::chrono::ceil<std::chrono::seconds>(measured)};
}

bool
FailureEffect::HadFailover() const
{
    const auto found = readings.find(MetricNamed("no_commit_ms").path);
    return found != readings.end() && found->second.IsBounded() && found->second.value > 0;
}

FailureEffect
EffectOf(const FailureRun& run)
{
    const auto& facts = run.summary.facts;
    const auto& timelines = facts.timelines.value();
    FailureEffect effect;
    AddApiServers(timelines, effect);
    effect.outcome = OutcomeOf(facts, effect.outcome);
    effect.outageMs = Milliseconds(facts.outcomes.value().writes.Total());
    effect.noCommitShare =
        facts.faults.empty() ? HarmOfHealthyRun(facts).value_or(HealthyHarm()).noCommit : 0;
    effect.leader = facts.leader;
    effect.transport = facts.transport;
    effect.seconds = run.length / 1s;
    effect.readings = ReadingsOf(run.summary).byPath;
    effect.disruptedS =
        run.summary.kubernetes ? effect.readings[MetricNamed("disrupted_s").path].value : 0;
    for (const auto& [code, message] : facts.warnings)
    {
        effect.warnings.emplace(code, message);
    }
    return effect;
}

} // namespace etcdlab::study
