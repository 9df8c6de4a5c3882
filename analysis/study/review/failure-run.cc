// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/review/failure-run.h"

#include "analysis/results/overload.h"
#include "analysis/results/phases.h"
#include "helper/scenario/scenario.h"

#include <algorithm>
#include <functional>
#include <utility>

namespace etcdlab::study
{

namespace
{

using namespace std::chrono_literals;

/// A run that has not settled is repeated with twice its length, so often at most.
constexpr int MOST_EXTENSIONS = 3;
/// Likewise for its latency. This takes the shortest runs to two minutes.
constexpr int MOST_LATENCY_EXTENSIONS = 6;

/// By then, every timer that notices a failure has expired once.
Duration
DetectionTime(const Scenario& scenario)
{
    auto time =
        2 * ConditionsOf(scenario).electionTimeout + scenario.topology.convergence.value_or(0s);
    if (scenario.Endpoints() != "local")
    {
        time += scenario.client.KeepaliveTime() + scenario.client.keepaliveTimeout;
    }
    if (const auto& policy = scenario.leaderPolicy)
    {
        time += LeaderPolicyConfig::ROUNDS_TO_SETTLE * policy->interval;
    }
    if (const auto& proxy = scenario.proxy)
    {
        time += proxy->discoveryInterval + proxy->discoveryTimeout + proxy->connectTimeout +
                proxy->targetTimeout;
    }
    if (scenario.kubernetes)
    {
        // A health check that gets no response fails after another interval.
        const auto& balancer = scenario.kubernetes->loadBalancer;
        const auto checks = 2 * static_cast<std::int64_t>(balancer.fall) * balancer.checkInterval;
        const auto takeover = [&scenario](bool ofScheduler) {
            const auto timers = scenario.kubernetes->leaderElection.Timers(ofScheduler);
            return timers.leaseDuration + 3 * timers.retryPeriod;
        };
        time += std::max({takeover(false), takeover(true), checks, balancer.takeover});
    }
    return time;
}

/// When the availability of an API server last changed, on the run's clock. 0 if it never did.
Duration
LastChange(const Summary& run)
{
    const auto begin = run.facts.loadBegin.value_or(0s);
    auto last = begin;
    for (const auto& [name, timeline] : run.facts.timelines.value().apiServers)
    {
        for (const auto& period : JoinedPeriods(timeline))
        {
            last = std::max(last, period.downAtEnd ? period.time.start : period.time.end);
        }
    }
    return last - begin;
}

/// Reads and writes can wait for different resources, so neither may dilute the other.
bool
HoldsForReadsOrWrites(RequestList requests, const auto& holds)
{
    const auto reads = std::stable_partition(
        requests.begin(), requests.end(), [](const auto* each) { return IsWrite(*each); });
    return holds(RequestList(requests.begin(), reads)) || holds(RequestList(reads, requests.end()));
}

/// The requests whose latency a review reports.
RequestList
ScoredRequests(const Scenario& scenario, const RunResult& result)
{
    return RequestsByPhase(
        result)[scenario.HasFaults() ? DEGRADED_PHASE : HEALTHY_PHASE][PHASE_ALL];
}

/// Timelines do not show a cluster that is too slow for its load, but the requests since they settled do.
RequestList
SettledRequests(const RunResult& result, const Summary& run)
{
    const auto settled = run.facts.loadBegin.value_or(0s) + LastChange(run);
    auto requests = RequestsByPhase(result)[DEGRADED_PHASE][PHASE_ALL];
    std::erase_if(requests, [settled](const auto* each) { return each->start < settled; });
    return requests;
}

bool
IsNotServed(const Scenario& scenario, const RequestList& load)
{
    return HoldsForReadsOrWrites(load, std::bind_front(AreNotServed, std::cref(scenario)));
}

bool
Overflows(const Scenario& scenario, const RunResult& result, const Summary& run)
{
    return HoldsForReadsOrWrites(SettledRequests(result, run),
                                 std::bind_front(BacklogOverflows, std::cref(scenario)));
}

/// While outages recur, the timelines cannot tell which requests should have succeeded.
bool
FailsEveryApiServer(const Scenario& scenario, const RunResult& result)
{
    const auto failure = result.facts.faults.at(0).record.start;
    auto clients = MeasuredByClient(result.requests);
    for (auto& requests : clients)
    {
        std::erase_if(requests,
                      [failure](const auto* request) { return request->start < failure; });
    }
    std::erase_if(clients, [](const auto& requests) { return requests.empty(); });
    return !clients.empty() &&
           std::ranges::all_of(clients, std::bind_front(IsNotServed, std::cref(scenario)));
}

bool
IsOverloaded(const Scenario& scenario, const RunResult& result, const FailureRun& run)
{
    return !scenario.HasFaults() ? run.summary.facts.bottleneck.has_value()
           : run.settled         ? IsNotServed(scenario, SettledRequests(result, run.summary))
                                 : FailsEveryApiServer(scenario, result);
}

/// Whether a longer run could show another latency, or a backlog that levels off.
bool
MayBeTransient(const Scenario& scenario, const RunResult& result, const FailureRun& run)
{
    if (run.overloaded) // Without a fault, control runs have confirmed that.
    {
        return scenario.HasFaults() && !Overflows(scenario, result, run.summary);
    }
    // Batches can keep their size for half a minute, and then settle at another one. There are too many
    // failures to wait for that in each.
    return (!scenario.HasFaults() && IsHeavilyLoaded(result)) ||
           HoldsForReadsOrWrites(ScoredRequests(scenario, result), std::not_fn(HasLevelledOff));
}

/// Repeats a run whose timelines have settled with twice its length, until its latency has settled too.
/// A load takes time to build up its backlog, and the backlog of a failover takes time to drain.
FailureRun
WithSettledLatency(Scenario scenario, RunResult result, FailureRun run, const Simulation& simulate)
{
    const int most = scenario.transport == "message" ? MOST_LATENCY_EXTENSIONS : 0;
    for (int i = 0; i < most && MayBeTransient(scenario, result, run) &&
                    2 * static_cast<double>(result.requests.size()) <= LongestRun(scenario);
         ++i)
    {
        scenario.workload.duration *= 2;
        auto next = simulate(scenario);
        FailureRun longer{MakeSummary(next), scenario.workload.duration};
        const bool hasNewOutage = LastChange(longer.summary) != LastChange(run.summary);
        longer.settled = !scenario.HasFaults() || !hasNewOutage;
        longer.overloaded = IsOverloaded(scenario, next, longer);
        if (hasNewOutage && longer.overloaded)
        {
            return longer;
        }
        // Other late outages are not those of the failure, and timeouts only cap the backlog of an overload.
        if (hasNewOutage || (run.overloaded && Overflows(scenario, next, longer.summary)))
        {
            break;
        }
        run = std::move(longer);
        result = std::move(next);
    }
    run.drifts = !run.overloaded &&
                 HoldsForReadsOrWrites(ScoredRequests(scenario, result), std::not_fn(HasSettled));
    return run;
}

/// Whether Kubernetes is disrupted at the end, although etcd is available to it.
bool
MayStillRecover(const Summary& run)
{
    return run.kubernetes && run.facts.outcomes.value().writes.recovered &&
           !ReadingsOf(run).byPath[MetricNamed("disrupted_s").path].IsFinal();
}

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
OutcomeOf(const FailureRun& run, FailureEffect::Outcome ofApiServers)
{
    const auto& timelines = run.summary.facts.timelines.value();
    for (const auto& [holds, outcome] :
         {std::pair{IsDownAtEnd(timelines.quorum), FailureEffect::NO_QUORUM},
          {IsDownAtEnd(timelines.commit) && run.settled, FailureEffect::NO_LEADER},
          {run.overloaded, FailureEffect::OVERLOADED},
          {!run.settled, FailureEffect::UNSTABLE}})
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
    // A member that misses its leader campaigns within two election timeouts.
    const auto quiet = std::max(window, 5 * ConditionsOf(scenario).electionTimeout / 2);
    auto& length = scenario.kubernetes ? scenario.kubernetes->duration : scenario.workload.duration;
    length = std::chrono::ceil<std::chrono::seconds>(
        scenario.HasFaults() ? FailureTime(scenario) + DetectionTime(scenario) + quiet : window);
    const bool judgesLoad = window > 0s && !scenario.kubernetes;
    bool wasOverloaded = false;
    for (int extensions = 0;; ++extensions, length *= 2)
    {
        auto result = simulate(scenario);
        FailureRun run{MakeSummary(result), length};
        run.settled = !scenario.HasFaults() || LastChange(run.summary) + quiet <= length;
        run.overloaded = judgesLoad && IsOverloaded(scenario, result, run);
        // A backlog may be that of the failover or of chance, so an overload must show in two runs.
        const bool again = std::exchange(wasOverloaded, run.overloaded);
        if (extensions == MOST_EXTENSIONS ||
            (run.settled && (run.overloaded ? again : !MayStillRecover(run.summary))))
        {
            return judgesLoad && run.settled
                       ? WithSettledLatency(scenario, std::move(result), run, simulate)
                       : run;
        }
    }
}

FailureEffect
EffectOf(const FailureRun& run)
{
    const auto& facts = run.summary.facts;
    const auto& timelines = facts.timelines.value();
    FailureEffect effect;
    AddApiServers(timelines, effect);
    effect.outcome = OutcomeOf(run, effect.outcome);
    effect.outageMs = Milliseconds(facts.outcomes.value().writes.Total());
    effect.drifts = run.drifts;
    effect.leader = facts.leader;
    effect.seconds = run.length / 1s;
    effect.readings = ReadingsOf(run.summary).byPath;
    effect.disruptedS =
        run.summary.kubernetes ? effect.readings[MetricNamed("disrupted_s").path].value : 0;
    for (auto& [path, reading] : effect.readings)
    {
        // Totals of outages that keep recurring only measure the run's length.
        if (const auto metric = run.settled ? MetricInfo() : MetricAtPath(path, path);
            (metric.group & metric_group::AVAILABILITY) != 0 && reading.above > 0 &&
            reading.value > 0)
        {
            reading.unbounded = Unbounded::DOWN_AT_END;
            reading.severity = 1;
        }
    }
    for (const auto& [code, message] : facts.warnings)
    {
        effect.warnings.emplace(code, message);
    }
    return effect;
}

} // namespace etcdlab::study
