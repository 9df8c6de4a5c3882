// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/results/client-view.h"

#include "analysis/results/availability.h"
#include "analysis/results/downtime.h"
#include "analysis/results/measured-requests.h"
#include "analysis/results/numbers/statistics.h"
#include "analysis/results/summary-visitor.h"

#include <algorithm>
#include <cmath>

namespace etcdlab
{

namespace
{

/// Bad time is recorded by the second, or by as many seconds as keep a long run to this many steps.
constexpr std::int64_t MOST_BAD_STEPS = 200;

std::int64_t
Senders(const Scenario& scenario)
{
    return scenario.kubernetes ? 1 : std::ssize(scenario.ClientNodes());
}

/// The requests of a sender that begin together. Mostly that is one.
struct Burst
{
    Duration start{0};
    Duration end{0};
    std::int64_t bad = 0;
    std::int64_t all = 0;
};

/// The times that the bad requests stand for. Those of different senders overlap.
/// @param end at which a request that still waits is given up
std::vector<Window>
BadTimes(const Scenario& scenario, std::span<const SentRequest> requests, Duration end)
{
    const auto deadline = scenario.deadline.value_or(DEFAULT_DEADLINE);
    std::vector<Window> times;
    std::vector<Burst> latest(Senders(scenario));
    const auto close = [&times](const Burst& burst, Duration next) {
        if (burst.bad > 0)
        {
            times.push_back(
                {burst.start, burst.start + (next - burst.start) / burst.all * burst.bad});
        }
    };
    for (const auto& request : requests)
    {
        auto& burst = latest.at(request.sender);
        if (request.time.start > burst.start)
        {
            close(std::exchange(burst, {request.time.start}), request.time.start);
        }
        burst.end = std::max(burst.end, request.time.end);
        burst.bad += request.IsBad(deadline) ? 1 : 0;
        ++burst.all;
    }
    const double rate =
        scenario.kubernetes ? 1 / ToSeconds(kube::PROBE_INTERVAL) : scenario.workload.rate;
    for (const auto& last : latest)
    {
        // A longer load would have sent its next request at this time.
        close(last,
              rate > 0 ? last.start + last.all * Duration(std::llround(1e9 / rate))
                       : std::min(last.end, end));
    }
    return times;
}

std::vector<BadPeriod>
InSteps(const std::vector<Window>& badTimes, std::int64_t senders, Window load)
{
    const Duration step =
        std::chrono::seconds(1 + load.Length() / std::chrono::seconds(MOST_BAD_STEPS));
    std::map<Duration, Duration> byStep;
    for (auto time : badTimes)
    {
        while (time.start < time.end)
        {
            const auto start = time.start - (time.start - load.start) % step;
            byStep[start] += std::min(time.end, start + step) - time.start;
            time.start = start + step;
        }
    }
    std::vector<BadPeriod> periods;
    for (const auto& [start, bad] : byStep)
    {
        const double share = SixDecimals(ToSeconds(bad) / ToSeconds(senders * step));
        if (periods.empty() || periods.back().time.end < start || periods.back().share != share)
        {
            periods.push_back({{start, start}, share});
        }
        periods.back().time.end += step;
    }
    return periods;
}

/// Until the first fault, on a network that does not change.
Duration
HealthyUntil(const Scenario& scenario, const RunFacts& facts)
{
    if (scenario.NetworkChanges())
    {
        return Duration{0};
    }
    return facts.faults.empty() ? Duration::max() : facts.faults.front().record.start;
}

} // namespace

std::vector<SentRequest>
SentRequestsOf(const Scenario& scenario, const RunResult& result)
{
    std::vector<SentRequest> sent;
    if (result.kubernetes)
    {
        for (const auto& probe : result.kubernetes->probes)
        {
            sent.push_back({.time = {probe.start, probe.end}, .succeeded = ProbeSucceeded(probe)});
        }
        std::ranges::sort(sent, {}, [](const auto& request) { return request.time.start; });
        return sent;
    }
    const auto nodes = scenario.ClientNodes();
    sent.reserve(result.requests.size());
    for (const auto& request : result.requests)
    {
        // Only another one's load reaches an API server that has joined.
        const auto own = std::ranges::find(nodes, request.client.Text()) - nodes.begin();
        const auto sender =
            own < std::ssize(nodes) ? own : std::max<std::int64_t>(0, request.movedFrom);
        sent.push_back(OutlineOf(request, static_cast<std::uint32_t>(sender)));
    }
    return sent;
}

double
BadShare(const Scenario& scenario, std::span<const SentRequest> requests, Window time)
{
    const auto bad = TotalLength(Intersection(BadTimes(scenario, requests, time.end), {time}));
    return ToSeconds(bad) / ToSeconds(Senders(scenario) * time.Length());
}

Harm
HarmToClients(const RunFacts& facts)
{
    const auto clients = facts.clients.value_or(ClientView());
    const auto cutOff = HarmOf(MeanOfApiServers(facts.timelines.value_or(Timelines())), {});
    Timeline timeline;
    for (const auto& [time, share] : clients.periods)
    {
        timeline.push_back({.time = time, .share = 1 - share});
    }
    const bool hasOwnShare = facts.settling || facts.faults.empty() || IsUnsettled(facts);
    auto harm = HarmWithShare(
        timeline, hasOwnShare ? clients.lastingShare : cutOff.lastingShare, facts.settling);
    // A step of the bad periods may begin before its cause.
    harm.since = std::max(harm.since,
                          facts.faults.empty() ? Duration{0} : facts.faults.front().record.start);
    return harm;
}

ClientView
ViewOfClients(const Scenario& scenario,
              const RunFacts& facts,
              std::span<const SentRequest> requests)
{
    ClientView view{.deadline = scenario.deadline.value_or(DEFAULT_DEADLINE)};
    const Window counted{facts.loadBegin.value_or(Duration{0}), HarmEnd(facts.settling)};
    requests = {std::ranges::lower_bound(
                    requests, counted.start, {}, [](const auto& each) { return each.time.start; }),
                requests.end()};
    const auto healthyUntil = HealthyUntil(scenario, facts);
    for (const auto& request : requests)
    {
        const auto [start, end] = request.time;
        view.end = start;
        if (request.IsBad(view.deadline) && start < counted.end)
        {
            ++view.bad;
            view.badWhileHealthy += std::min(end, start + view.deadline) < healthyUntil ? 1 : 0;
        }
    }
    const Window load{counted.start,
                      std::max(facts.simulatedTime, facts.settling ? counted.end : view.end)};
    const auto times = BadTimes(scenario, requests, load.end);
    view.badTime = TotalLength(Intersection(times, {counted})) / Senders(scenario);
    view.periods = InSteps(times, Senders(scenario), load);
    if (facts.settling)
    {
        view.lastingShare = SixDecimals(BadShare(scenario, requests, facts.settling->lastHorizon));
    }
    return view;
}

void
Describe(SummaryVisitor& v, BadPeriod& p)
{
    Describe(v, p.time);
    v.Field({"share", "", "fraction of this time that counts as bad seconds"}, p.share);
}

void
Describe(SummaryVisitor& v, ClientView& c)
{
    v.Field({"deadline_ms", "ms", "the scenario's `deadline`"}, c.deadline);
    v.Field({"end_ms", "ms", "when the last request was sent, if one was"},
            c.end,
            OnlyIf(c.end > Duration{0}));
    v.Field({"bad_requests", "", "requests that did not succeed within the deadline"}, c.bad);
    v.Field({"bad_while_healthy",
             "",
             "those of them that were bad before any fault, on a network that does not change"},
            c.badWhileHealthy);
    v.Field({"bad_s",
             "s",
             "bad seconds: the share of the offered load that was bad, integrated over time"},
            c.badTime);
    v.Field({"lasting_share", "", "share of the offered load that stays bad, if any does"},
            c.lastingShare,
            OnlyIf(c.lastingShare > 0));
    v.Field({"unsent_s",
             "s",
             "0, except in results before 0.8.0: the load of API servers that were down"},
            c.unsentTime);
    v.Field({"bad_periods",
             "",
             "when the bad seconds occurred, if there were any; in steps of 1 s, plus 1 s for each "
             "200 s of the run"},
            c.periods,
            OnlyIf(!c.periods.empty()));
}

} // namespace etcdlab
