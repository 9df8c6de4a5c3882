// SPDX-License-Identifier: GPL-2.0-only
// Sums a run up.
#include "analysis/results/completion-rate.h"
#include "analysis/results/phases.h"
#include "analysis/results/summary.h"

#include <algorithm>
#include <cmath>
#include <iterator>

namespace etcdlab
{

namespace
{

LatencyStatistics
Rounded(LatencyStatistics s)
{
    for (auto* value : {&s.mean, &s.p50, &s.p90, &s.p99, &s.min, &s.max})
    {
        *value = SixDecimals(*value);
    }
    for (auto& [name, value] : s.quantiles)
    {
        value = SixDecimals(value);
    }
    return s;
}

/// A request that fails sooner, although nothing was answered, was refused.
constexpr double WAITED_MS = 500;
constexpr double MEDIANS_WAITED = 3;
/// Requests that pile up in an outage raise the median, but not the minimum.
constexpr double MINIMUMS_WAITED = 30;

/// The latencies of an operation's measured requests.
struct Waits
{
    std::map<Symbol, std::vector<Duration>> answered; //!< by member
    std::vector<Duration> timedOut;
    std::vector<Duration> failed; //!< with other errors
};

/// The failed requests that had waited. Others were refused, and say nothing about waiting.
std::vector<Duration>
InVain(Waits& waits, const LatencyStatistics& answered)
{
    auto inVain = std::move(waits.timedOut);
    const auto most = std::max(WAITED_MS, MINIMUMS_WAITED * answered.min);
    const auto ordinary =
        answered.count == 0 ? most : std::min(most, MEDIANS_WAITED * answered.p50);
    std::copy_if(waits.failed.begin(),
                 waits.failed.end(),
                 std::back_inserter(inVain),
                 [ordinary](Duration latency) { return Milliseconds(latency) > ordinary; });
    return inVain;
}

void
AddLatencies(std::map<Symbol, Waits> waits,
             const std::vector<std::string>& quantiles,
             Summary& summary)
{
    for (auto& [operation, waited] : waits)
    {
        const auto statistics = [&quantiles](std::vector<Duration> latencies) {
            return Rounded(MakeStatistics(std::move(latencies), quantiles));
        };
        std::vector<Duration> all;
        for (auto& [member, latencies] : waited.answered)
        {
            all.insert(all.end(), latencies.begin(), latencies.end());
            summary.latency[operation][member] = statistics(std::move(latencies));
        }
        const auto answered = statistics(all);
        if (!all.empty())
        {
            summary.latency[operation][ALL_MEMBERS] = answered;
        }
        const auto inVain = InVain(waited, answered);
        all.insert(all.end(), inVain.begin(), inVain.end());
        if (answered.count + inVain.size() > 0)
        {
            summary.latencyWithTimeouts[operation] =
                inVain.empty() ? answered : statistics(std::move(all));
        }
    }
}

/// Count a run's requests, and take their latencies.
void
AddRequests(const std::vector<RequestRecord>& requests,
            const std::vector<std::string>& quantiles,
            Summary& summary)
{
    std::map<Symbol, Waits> waits;
    for (const RequestRecord& request : requests)
    {
        const bool ok = Succeeded(&request);
        if (request.warmup)
        {
            ++summary.warmup;
            summary.warmupFailed += ok ? 0 : 1;
            continue;
        }
        const auto latency = request.end - request.start;
        if (ok)
        {
            ++summary.ok;
            waits[request.operation].answered[request.member].push_back(latency);
            continue;
        }
        ++summary.failed;
        ++summary.failures[request.outcome];
        auto& waited = waits[request.operation];
        (IsTimeout(request.outcome) ? waited.timedOut : waited.failed).push_back(latency);
    }
    AddLatencies(std::move(waits), quantiles, summary);
}

PhaseStatistics
StatisticsOfRequests(const RequestList& requests, const std::vector<std::string>& quantiles)
{
    std::vector<Duration> latencies;
    for (const auto* request : requests)
    {
        if (Succeeded(request))
        {
            latencies.push_back(request->end - request->start);
        }
    }
    const auto failed = requests.size() - latencies.size();
    return {Rounded(MakeStatisticsWithFailures(std::move(latencies), failed, quantiles)), failed};
}

void
AddPhases(const RunResult& result, const std::vector<std::string>& quantiles, Summary& summary)
{
    std::map<std::string, RequestList> ofRun;
    const auto phases = RequestsByPhase(result);
    for (const auto& [phase, kinds] : phases)
    {
        const auto& all = kinds.at(PHASE_ALL);
        const auto ofAll = StatisticsOfRequests(all, quantiles);
        for (const auto& [kind, requests] : kinds)
        {
            summary.phases[phase][kind] =
                requests.size() == all.size() ? ofAll : StatisticsOfRequests(requests, quantiles);
            ofRun[kind].insert(ofRun[kind].end(), requests.begin(), requests.end());
        }
    }
    if (!ofRun.empty())
    {
        const auto* kind = ofRun.contains(PHASE_WRITES) ? PHASE_WRITES : PHASE_ALL;
        summary.wholeRun = phases.size() == 1 ? summary.phases.begin()->second.at(kind)
                                              : StatisticsOfRequests(ofRun.at(kind), quantiles);
    }
}

} // namespace

Summary
MakeSummary(const RunResult& result, const std::vector<std::string>& quantiles)
{
    Summary summary;
    summary.facts = result.facts;
    AddRequests(result.requests, quantiles, summary);
    AddPhases(result, quantiles, summary);
    summary.throughputPerSecond = SixDecimals(
        result.throughput ? *result.throughput : CompletionRate(result.requests).perSecond);
    for (const auto& [client, delays] : result.watchDelays)
    {
        summary.watchDelay[client] = Rounded(MakeStatistics(delays, quantiles));
    }
    summary.traffic = MakeTraffic(result.load, summary.ok + summary.failed);
    if (result.kubernetes)
    {
        summary.kubernetes = MakeKubernetesSummary(*result.kubernetes);
    }
    summary.metrics = result.metrics;
    for (auto& [metric, values] : summary.metrics)
    {
        for (auto& [of, value] : values)
        {
            value = SixDecimals(value);
        }
    }
    return summary;
}

} // namespace etcdlab
