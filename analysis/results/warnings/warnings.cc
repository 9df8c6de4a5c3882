// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/results/warnings/warnings.h"

#include "analysis/results/availability.h"
#include "analysis/results/length/loss-limit.h"
#include "analysis/results/length/run-length.h"
#include "analysis/results/measured-requests.h"
#include "analysis/results/numbers/headline.h"
#include "analysis/results/numbers/statistics.h"
#include "analysis/results/numbers/text.h"
#include "helper/scenario/read-scenario.h"
#include "model/base/option-hint.h"
#include "model/storage/sync-times.h"
#include "model/transport/tcp-config.h"

#include <algorithm>
#include <cmath>
#include <fmt/core.h>

namespace etcdlab
{
namespace
{

std::string
PercentText(double share)
{
    return TrimmedNumber(100 * share, share < 0.1 ? 1 : 0) + " %";
}

/// "about 4 times as long"
std::string
LongerText(double factor)
{
    return "a run about " + TrimmedNumber(std::ceil(factor), 0) +
           " times as long (workload.count or workload.duration)";
}

/// The first reason why the statistics are not those of a steady state.
std::optional<Warning>
ObstacleWarning(const Scenario& scenario, const SteadyState& state, const RunResult& result)
{
    if (state.filledDatabase)
    {
        return Warning{"full-database",
                       "the database reached its quota, so the results depend on the length of the "
                       "run; raise member.quota_backend_bytes, or set it to 0B for no quota"};
    }
    if (const auto& facts = result.facts; state.overload && facts.bottleneck)
    {
        if (!facts.faults.empty() && !facts.hadControlRun)
        {
            return Warning{"overloaded",
                           "a backlog grew before the first fault; repeat the run without faults "
                           "to find the bottleneck"};
        }
        return Warning{"overloaded",
                       std::string(facts.faults.empty() ? "" : "without faults, ") +
                           "the cluster completed " + ThreeDigits(state.overload->throughput) +
                           " of " + ThreeDigits(facts.offeredPerSecond.value_or(0)) +
                           " requests per second, so latency depends on the length of the run; the "
                           "bottleneck is " +
                           BottleneckTextOf(facts)};
    }
    if (state.turnoverFactor > 1)
    {
        return Warning{
            "too-short",
            "too large a fraction of the requests was in flight at once; a steady state needs " +
                LongerText(state.turnoverFactor)};
    }
    if (state.transient > 0 && state.drift <= 0)
    {
        return Warning{"start-up",
                       "the first " + std::to_string(state.transient) +
                           " measured requests of an API server are in the start-up transient; "
                           "set workload.warmup to at least " +
                           std::to_string(scenario.workload.warmup + state.transient)};
    }
    if (state.drift != 0)
    {
        return Warning{
            "drift",
            fmt::format(
                "latency {} by {} during the run, so a longer run would give different results",
                state.drift > 0 ? "rose" : "fell",
                PercentText(std::abs(state.drift)))};
    }
    if (!state.unsampled.empty())
    {
        return Warning{"rare-events",
                       "the result may not reflect " + state.unsampled +
                           "; sampling enough of these events needs " +
                           LongerText(state.unsampledFactor)};
    }
    return std::nullopt;
}

/// Whether the run chose its own length, and did not end at a limit. The requests that were still in flight
/// then may widen an interval a little, which the result shows.
bool
WasLongEnough(const Scenario& scenario, const RunResult& result)
{
    return scenario.automatic && scenario.automatic->count &&
           2 * static_cast<double>(result.requests.size()) < MostRequestsOfStage(scenario) &&
           2 * result.facts.simulatedTime < LONGEST_STAGE;
}

std::optional<Warning>
PrecisionWarning(const Scenario& scenario, const SteadyState& state, const RunResult& result)
{
    const auto& widest = state.widest;
    if (!scenario.HasSteadyState() || widest.Factor() <= 1 || WasLongEnough(scenario, result))
    {
        return std::nullopt;
    }
    return Warning{"too-short",
                   "the " + widest.statistic + " is only accurate to within " +
                       PercentText(widest.share) + "; " + PercentText(widest.within) + " needs " +
                       LongerText(widest.Factor())};
}

/// If fewer than one request in a thousand can meet the assumed tail, the p99 does not depend on it.
std::optional<Warning>
DiskTailWarning(const Scenario& scenario, const SteadyState& state)
{
    for (const auto& member : scenario.topology.members)
    {
        const auto& quantiles = scenario.Member(member).WalDisk().syncTimes;
        if (quantiles.empty())
        {
            continue;
        }
        const SyncTimes times(quantiles);
        const auto last = times.At(times.KnownShare());
        const bool matters =
            std::ranges::any_of(state.intervals.latency, [&](const auto& operation) {
                return Milliseconds(last) > P99_WITHIN * operation.second.p99.low;
            });
        if (times.KnownShare() < 0.9985 && matters)
        {
            return Warning{"assumed-disk-tail",
                           "the fsync latency of " + member + " is only specified up to p" +
                               TrimmedNumber(100 * times.KnownShare(), 2) + " (" +
                               SpokenTime(last) +
                               "), and slower fsyncs are assumed to take at most twice as long; "
                               "measure p99.9 with fio and add it to disk.sync_times"};
        }
    }
    return std::nullopt;
}

/// Packet loss bounds a connection's throughput. Near that bound, latency is
/// mostly the wait for the congestion window, and depends on every detail of loss recovery.
std::optional<Warning>
LossWarning(const Scenario& scenario, const RunResult& result)
{
    if (result.requests.empty())
    {
        return std::nullopt;
    }
    const auto seconds =
        ToSeconds(result.facts.simulatedTime - ArrivalWindow(result.requests).start);
    const auto links = scenario.AllLinks();
    for (const auto& load : result.load)
    {
        const auto link = links.find(load.ends);
        if (link == links.end() || link->second.loss.value == 0)
        {
            continue;
        }
        const double bound = LossLimitInBytes(link->second);
        if (static_cast<double>(std::ranges::max(load.bytes)) > NEAR_LOSS_LIMIT * bound * seconds)
        {
            return Warning{"loss-limited",
                           "packet loss limits a TCP connection on link " + load.ends.first + "-" +
                               load.ends.second + " to about " + ThreeDigits(8 * bound / 1e6) +
                               " Mbit/s, and the load is close to that, so real latency may differ "
                               "severalfold"};
        }
    }
    return std::nullopt;
}

/// Requests to etcd do not cross a line to a site that has only workers, so it matters only if it is busy.
bool
OnlyDelaysWorkers(const LineUse& line, const TopologyConfig& topology)
{
    constexpr double BUSY = 0.5;
    const auto hasOnlyWorkers = [&topology](const std::string& end) {
        const auto site = topology.sites.contains(end) ? end : topology.SiteOf(end);
        return topology.workers.contains(site) &&
               (topology.sites.at(site).size() == 1 || end == WorkersNode(site));
    };
    return line.all.utilization < BUSY && (hasOnlyWorkers(line.from) || hasOnlyWorkers(line.to));
}

void
AddLineWarnings(const Scenario& scenario, const RunResult& result, std::vector<Warning>& warnings)
{
    const auto& facts = result.facts;
    const auto anyLine = [&facts](auto holds) {
        const auto found =
            std::ranges::find_if(facts.lines, [&](const auto& line) { return holds(line.second); });
        return found == facts.lines.end() ? nullptr : &found->second;
    };
    const auto* full = anyLine([&facts](const LineUse& line) {
        // Only its own node's traffic fills an interface, and both transports agree on that.
        return line.all.dropped > 0 ||
               (!line.isDefaultInterface &&
                (line.all.utilization > SATURATED || line.Name() == facts.congestedLine));
    });
    if ((full != nullptr || !result.overflowedLink.empty()) && scenario.transport == "message")
    {
        const auto what = full == nullptr
                              ? "the link " + result.overflowedLink + " dropped packets"
                              : LineText(full->Name()) +
                                    (full->all.dropped > 0 ? " dropped packets" : " was congested");
        warnings.push_back({"needs-packets",
                            what +
                                ", so the result depends on how TCP connections compete, which the "
                                "transport message only approximates; use " +
                                OptionHint("--set transport=auto", "the transport auto")});
    }
    // Equipment usually buffers less than this (RFC 3439 recommends 250 ms).
    constexpr Duration DEEP_BUFFER = std::chrono::milliseconds(250);
    if (const auto* deep = anyLine([DEEP_BUFFER](const LineUse& line) {
            return line.queue == DefaultQueue({line.bitsPerSecond}) &&
                   line.OfRequests().longestWait > DEEP_BUFFER;
        }))
    {
        warnings.push_back({"default-queue",
                            "packets waited up to " + SpokenTime(deep->OfRequests().longestWait) +
                                " for " + LineText(deep->Name()) +
                                ", whose queue has the default length of " +
                                std::to_string(deep->queue) +
                                " packets; a shorter one would drop them instead, so set its queue "
                                "to that of your equipment"});
    }
    // Measured in "A queue of 1.2 s" of scenarios/reference/etcd-3.4.23-shared-line.json.
    if (const auto* lossy = anyLine([DEEP_BUFFER](const LineUse& line) {
            const auto requests = line.OfRequests();
            return requests.dropped > 0 && requests.meanWait > DEEP_BUFFER;
        }))
    {
        warnings.push_back({"deep-queue-loss",
                            LineText(lossy->Name()) +
                                " dropped the cluster's packets from a deep queue; Linux recovers "
                                "from that faster than the model, so real latency may be much "
                                "lower"});
    }
    const auto load = facts.simulatedTime - ArrivalWindow(result.requests).start;
    std::vector<std::string> late;
    for (const auto& [name, flow] : scenario.background)
    {
        if (flow.at >= load)
        {
            late.push_back(name);
        }
    }
    const auto meets = [](const LineUse& line) {
        return line.traffic.contains(TRAFFIC_CLASS_NAMES.back()) && line.traffic.size() > 1;
    };
    if (!late.empty())
    {
        warnings.push_back({"background-unused",
                            "the measurement ended before the background flow " + SpokenList(late) +
                                " started; raise workload.duration or workload.count"});
    }
    else if (!scenario.background.empty() && anyLine(meets) == nullptr)
    {
        warnings.push_back({"background-unused",
                            "no link carried both background traffic and the cluster's during the "
                            "measured load, so the background had no effect; a link between sites "
                            "is a shared link only if it has a rate, and with `defaults` of 0.5.0 "
                            "or older it also needs `shared: true`"});
    }
}

void
AddOutcomeWarnings(const Scenario& scenario,
                   const RunResult& result,
                   std::vector<Warning>& warnings)
{
    for (const auto& member :
         result.facts.faults.empty() ? LaggingMembers(result) : std::vector<std::string>())
    {
        warnings.push_back(
            {"lagging-member",
             member +
                 (scenario.HasOwnNetwork()
                      ? " is cut off or cannot keep up with the writes"
                      : " cannot keep up with the writes and its lag keeps growing") +
                 ", so the cluster would slow down or stop if another member failed"});
    }
    const auto hungInWarmUp = [](const RequestRecord& request) {
        return request.warmup && request.outcome == NEVER_COMPLETED;
    };
    if (const auto stuck =
            std::ranges::count(result.requests, Symbol(NEVER_COMPLETED), &RequestRecord::outcome);
        stuck > 0)
    {
        warnings.push_back(
            {"never-completed",
             SpokenCount(static_cast<std::uint64_t>(stuck), "request") +
                 (scenario.HasOwnNetwork() ? " had long been waiting when the client stopped"
                                           : " would have waited forever") +
                 (std::ranges::any_of(result.requests, hungInWarmUp)
                      ? ", which counts as a failure only after the warm-up"
                      : ", which counts as a failure")});
    }
    for (const auto& release : result.kubernetes ? std::span(result.kubernetes->releases)
                                                 : std::span<const kube::ReleaseResult>())
    {
        if (!release.error.empty())
        {
            warnings.push_back(
                {"release-failed",
                 "the Helm release \"" + release.release + "\" failed: " + release.error});
        }
    }
    if (const auto& outcomes = result.facts.outcomes; outcomes && !outcomes->undecided.empty())
    {
        warnings.push_back({"undecided",
                            "the linearizability check is undecided, because it gave up on " +
                                SpokenCount(outcomes->undecided.size(), "key")});
    }
}

} // namespace

std::string
BottleneckText(const Utilization& bottleneck, const std::string& leader)
{
    const auto& [resource, at, share] = bottleneck;
    const auto busy = PercentText(share) + " busy)";
    if (resource == Utilization::WINDOW)
    {
        // Windows are not measured, and backend commits may still be growing in a short run.
        return "probably the disk or a flow-control window of TCP, HTTP/2 or Raft (it is a window "
               "if member.disk=ideal gives about the same throughput)";
    }
    if (resource == Utilization::NETWORK)
    {
        return "probably the network or the disk (etcdlab does not measure the links of an ns-3 "
               "program)";
    }
    if (resource == ONE_CONNECTION)
    {
        return "one client connection or watch stream of " + at +
               ", which can use only one CPU core (" + busy;
    }
    if (resource == API_SERVER_CPU)
    {
        return "the CPU of the API server on " + at + " (" + busy;
    }
    if (resource == PRIORITY_LEVEL)
    {
        return "the seats of the API servers' priority level " + at;
    }
    if (resource == APPLY_LOOP)
    {
        return "the apply loop of " + at +
               ", which uses one CPU core and waits for the disk in each backend commit (" + busy;
    }
    if (resource == Utilization::LOSS)
    {
        return "packet loss on the link from " + at + ", which keeps TCP's congestion window small";
    }
    if (resource == Utilization::LINE)
    {
        return LineText(at) + " (" + busy;
    }
    if (resource == Utilization::LINK)
    {
        return "the link from " + at + " (" + busy;
    }
    const std::string part = resource == Utilization::CPU ? "CPU" : "disk";
    return at == leader ? "the leader's " + part + " (" + at + ", " + busy
                        : "the " + part + " of " + at + " (" + busy;
}

std::string
BottleneckTextOf(const RunFacts& facts)
{
    return BottleneckText(*facts.bottleneck,
                          facts.faults.empty() ? facts.leader
                                               : facts.firstLeader.value_or(facts.leader));
}

bool
NeedsPackets(const RunFacts& facts)
{
    return facts.transport == "message" &&
           std::ranges::count(facts.warnings, "needs-packets", &Warning::code) > 0;
}

void
AddSteadyState(const Scenario& scenario, const SteadyState& state, RunResult& result)
{
    auto& facts = result.facts;
    result.throughput = state.throughput;
    facts.intervals = state.intervals;
    facts.conditions = ConditionsOf(scenario);
    if (scenario.HasOpenLoop())
    {
        facts.offeredPerSecond = SixDecimals(scenario.workload.rate *
                                             static_cast<double>(scenario.ClientNodes().size()));
    }
    facts.congestedLine = CongestedLine(result);
    if (const auto line = facts.lines.find(facts.congestedLine);
        line != facts.lines.end() && OnlyDelaysWorkers(line->second, scenario.topology))
    {
        facts.congestedLine.clear();
    }
    if (state.overload)
    {
        facts.bottleneck = state.overload->bottleneck.value_or(BottleneckOf(result));
        facts.hadControlRun = state.overload->bottleneck.has_value();
        if (scenario.HasOwnNetwork() && facts.bottleneck->resource == Utilization::WINDOW)
        {
            facts.bottleneck->resource = Utilization::NETWORK;
        }
    }
    if (state.overload && state.filledDatabase)
    {
        facts.warnings.push_back(
            {"overloaded", "the cluster did not keep up even before its database was full"});
    }
    const auto obstacle = ObstacleWarning(scenario, state, result);
    for (const auto& warning : {obstacle ? obstacle : PrecisionWarning(scenario, state, result),
                                DiskTailWarning(scenario, state),
                                LossWarning(scenario, result)})
    {
        if (warning)
        {
            facts.warnings.push_back(*warning);
        }
    }
    if (auto& until = facts.until)
    {
        until->met = until->met && !obstacle && state.ofUntil.Factor() <= 1;
        if (!until->met)
        {
            facts.warnings.push_back({"until-not-met",
                                      "the " + until->metric + " is not accurate to within " +
                                          TrimmedNumber(100 * until->within, 4) + " % after " +
                                          SpokenCount(until->requests, "request") +
                                          " per API server; raise the limit with workload.count"});
        }
    }
    if (!result.requests.empty())
    {
        AddLineWarnings(scenario, result, facts.warnings);
    }
    AddOutcomeWarnings(scenario, result, facts.warnings);
    if (scenario.kubernetes && result.kubernetes)
    {
        std::ranges::copy(KubernetesWarnings(*result.kubernetes),
                          std::back_inserter(facts.warnings));
    }
    std::ranges::copy(CodedScenarioWarnings(scenario), std::back_inserter(facts.warnings));
}

} // namespace etcdlab
