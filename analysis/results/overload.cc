// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/results/overload.h"

#include "analysis/results/measured-requests.h"
#include "model/etcd/store/errors.h"
#include "model/raft/quorum-rule.h"

#include <algorithm>
#include <cmath>
#include <span>

namespace etcdlab
{
namespace
{

// Our own conventions. test/properties checks them against longer runs.

/// After so many, a window has grown from ten segments beyond any buffer, and no backlog grows because of it.
constexpr int WINDOW_GROWTH_RTTS = 12;
/// With so much more work than it can do, chance does not explain that.
constexpr double EXCESS = 1.1;
/// With so much more, larger batches will not let it catch up.
constexpr double HOPELESS = 2;
/// With packet loss, chance can lower the throughput to this share of the offered rate.
constexpr double LOSS_SHORTFALL = 0.95;
/// Without it, latency can still rise at random for all of a short run.
constexpr double NOISE_SHORTFALL = 0.99;

bool
HasPacketLoss(const Scenario& scenario)
{
    return std::ranges::any_of(scenario.AllLinks(),
                               [](const auto& link) { return link.second.loss.value > 0; });
}

/// etcd's own report of an overload. It caps the backlog, which then no longer grows.
bool
WasRefused(const RequestRecord* request)
{
    return request->outcome == ERROR_TOO_MANY_REQUESTS;
}

bool
WasShed(const RequestRecord* request)
{
    return IsTimeout(request->outcome) || WasRefused(request);
}

/// The share of the last quarter of the requests that was shed or outlasted etcd's request timeout.
/// A request that waits in the network can do that and still succeed.
double
OverdueShare(const Scenario& scenario, const RequestList& requests)
{
    const auto last = std::span(requests).last(requests.size() / 4);
    const auto overdue = std::ranges::count_if(last, [&scenario](const auto* request) {
        return WasShed(request) || request->end - request->start > scenario.member.RequestTimeout();
    });
    return overdue > 0 ? static_cast<double>(overdue) / static_cast<double>(last.size()) : 0;
}

/// The work that arrived for a resource, as a share of the time in which it arrived.
double
Demand(const Utilization& use, const RunResult& result)
{
    const auto first = result.requests.front().start;
    return use.share * ToSeconds(result.facts.simulatedTime - first) /
           ToSeconds(result.requests.back().start - first);
}

/// Whether something else held its work back. The time in which the load built up does not count,
/// nor does that in which requests only waited for their timeouts.
bool
WasMostlyIdle(const Utilization& use, const RunResult& result)
{
    const auto buildUp = WINDOW_GROWTH_RTTS * UnloadedLatency(result.requests);
    const auto first = result.requests.front().start;
    auto last = result.requests.back().start;
    for (const auto& request : result.requests)
    {
        last = Succeeded(&request) ? std::max(last, request.end - buildUp) : last;
    }
    return 2 * use.share * ToSeconds(result.facts.simulatedTime - first) < ToSeconds(last - first);
}

/// Whether the backlog of these requests grew to the end of the run.
bool
FallsBehind(const RequestList& requests)
{
    constexpr std::size_t FEWEST = 40;
    constexpr double SHORTFALL = 0.01; // seconds of latency that are added in each second
    if (requests.size() < FEWEST)
    {
        return false;
    }
    const auto size = requests.size() / 4;
    const auto latency = [&](std::size_t quarter, double share) {
        std::vector<double> all;
        std::ranges::transform(
            std::span(requests).subspan(quarter * size, size), std::back_inserter(all), LatencyMs);
        std::ranges::sort(all);
        return QuantileOfNumbers(all, share);
    };
    const double least =
        SHORTFALL * Milliseconds(requests.back()->start - requests.front()->start) / 4;
    return latency(2, 0.5) - latency(1, 0.5) > least && latency(3, 0.5) - latency(2, 0.5) > least &&
           latency(3, 0.5) > latency(1, 0.75);
}

/// Members differ in latency, and a backlog may be that of one member, so the median of all can hide it.
bool
AnyMemberFallsBehind(const RequestList& requests)
{
    return std::ranges::any_of(GroupedBy(requests, &RequestRecord::member), FallsBehind);
}

/// Whether a client's backlog is so long that its requests time out, or that etcd refuses them.
bool
IsShed(const Scenario& scenario, const RequestList& requests)
{
    constexpr double MOST_OVERDUE = 0.05;
    // Serializable reads never wait for that backlog, and must not dilute the share.
    const auto timeOut = [&scenario](const RequestList& alike) {
        return OverdueShare(scenario, alike) > MOST_OVERDUE;
    };
    return std::ranges::any_of(GroupedBy(requests, &RequestRecord::operation), timeOut) ||
           std::ranges::any_of(requests, WasRefused);
}

/// Whether clearly fewer requests were dealt with than arrived, in each half of a time.
bool
BacklogGrows(const RequestList& requests, Window time, std::uint64_t burst)
{
    const auto middle = time.start + time.Length() / 2;
    return std::ranges::all_of(
        std::vector<Window>{{time.start, middle}, {middle, time.end}}, [&](const Window& half) {
            const auto within = [&half](Duration moment) {
                return moment > half.start && moment <= half.end;
            };
            double arrived = 0;
            double left = 0;
            for (const auto* request : requests)
            {
                arrived += within(request->start) ? 1 : 0;
                left += within(request->end) && !WasShed(request) ? 1 : 0;
            }
            return arrived > EXCESS * left &&
                   arrived - left > 3 * std::sqrt(static_cast<double>(burst) * arrived);
        });
}

/// Whether no request was outstanding at some time in the second half, so that there was no backlog to grow.
bool
Drains(const RequestList& requests)
{
    Duration busyUntil{0};
    for (std::size_t i = 0; i < requests.size(); ++i)
    {
        if (2 * i > requests.size() && requests[i]->start > busyUntil)
        {
            return true;
        }
        busyUntil = std::max(busyUntil, requests[i]->end);
    }
    return false;
}

/// The rate while requests both arrived and completed. Large requests share a connection and all
/// complete late, so it is at least the average of the whole run, unless requests failed.
double
ThroughputUnderLoad(const RunResult& result, Window arrivals)
{
    const auto& all = result.requests;
    const auto rateIn = [&all](const Window& time) {
        const auto completed = std::ranges::count_if(all, [&time](const auto& request) {
            return Succeeded(&request) && request.end > time.start && request.end <= time.end;
        });
        return static_cast<double>(completed) / ToSeconds(time.Length());
    };
    const double average = rateIn({all.front().start, result.facts.simulatedTime});
    const auto first = std::ranges::min(all, {}, &RequestRecord::end).end;
    const Window afterRampUp{std::max(arrivals.start, first + (arrivals.end - first) / 4),
                             arrivals.end};
    if (3 * afterRampUp.Length() <= arrivals.Length())
    {
        return average;
    }
    const bool allOk =
        std::ranges::all_of(all, [](const auto& request) { return Succeeded(&request); });
    return std::max(rateIn(afterRampUp), allOk ? average : 0);
}

Utilization
BusiestOf(const RunResult& result)
{
    return result.utilization.empty()
               ? Utilization{}
               : std::ranges::max(result.utilization, {}, &Utilization::share);
}

/// The scenario of a control run, which does not choose its own length.
Scenario
Undisturbed(const Scenario& scenario)
{
    auto control = WithoutQuota(scenario);
    control.faults.clear();
    control.randomFaults.reset();
    control.client.timeout = {};
    control.automatic.reset();
    control.until.reset();
    return control;
}

} // namespace

std::optional<Overload>
FindOverload(const Scenario& scenario, const RunResult& result)
{
    const auto& workload = scenario.workload;
    const auto& requests = result.requests;
    const auto& facts = result.facts;
    const auto clients = MeasuredByClient(requests);
    if (workload.rate == 0 || scenario.kubernetes || workload.type.name == "replay" ||
        clients.empty())
    {
        return std::nullopt;
    }
    auto arrivals = ArrivalWindow(requests);
    arrivals.end = facts.faults.empty() ? arrivals.end
                                        : std::min(arrivals.end, facts.faults.front().record.start);
    // A full database rejects writes at once, so the backlog drains.
    arrivals.end = std::min(arrivals.end, DatabaseFullAt(requests).value_or(arrivals.end));
    const auto busiest = BusiestOf(result);
    const double demand = facts.faults.empty() && clients.front().size() >= 100 * workload.burst
                              ? Demand(busiest, result)
                              : 0;
    const bool saturated = busiest.share >= SATURATED || demand > 1;
    const bool hadLeader =
        !facts.outcomes || LeaderlessTime(facts.outcomes->reigns,
                                          {requests.front().start, arrivals.end}) == Duration{0};
    // Until then, a growing backlog may be that of slow start.
    const auto grown = requests.front().start + WINDOW_GROWTH_RTTS * UnloadedLatency(requests);
    const Window late{std::max(arrivals.start, grown), arrivals.end};

    RequestList all;
    std::ranges::transform(
        requests, std::back_inserter(all), [](const auto& each) { return &each; });
    bool overloaded = hadLeader && BacklogGrows(all, late, workload.burst);
    if (facts.faults.empty())
    {
        const auto measured = MeasuredRequests(requests);
        // Without saturation, a member's latency may only be rising until its batches are large enough.
        const bool fallsBehind =
            (std::ranges::any_of(clients, FallsBehind) && (saturated || arrivals.end > grown)) ||
            (saturated && AnyMemberFallsBehind(measured));
        const bool isShed = std::ranges::any_of(
            clients, [&scenario](const auto& own) { return IsShed(scenario, own); });
        overloaded = overloaded || demand > EXCESS || (fallsBehind && !Drains(measured)) ||
                     (isShed && (saturated || hadLeader));
    }
    if (!overloaded)
    {
        return std::nullopt;
    }
    // After a burst of packet losses, a backlog grows for seconds and then drains again. So does a
    // queue that another flow fills.
    const double throughput = ThroughputUnderLoad(result, arrivals);
    const bool fluctuates =
        HasPacketLoss(scenario) || !scenario.background.empty() || scenario.NetworkChanges();
    const double offered = workload.rate * static_cast<double>(clients.size());
    if (!saturated && throughput > (fluctuates ? LOSS_SHORTFALL : NOISE_SHORTFALL) * offered)
    {
        return std::nullopt;
    }
    const bool mayGrow = scenario.automatic.value_or(AutomaticConfig()).count;
    return Overload{throughput, demand > (mayGrow ? HOPELESS : 1)};
}

bool
IsHeavilyLoaded(const RunResult& result)
{
    const auto succeeded = std::ranges::count(result.requests, "ok", &RequestRecord::outcome);
    const double served =
        static_cast<double>(succeeded) / static_cast<double>(result.requests.size());
    return result.lossBound || std::ranges::any_of(result.utilization, [&](const auto& use) {
               return 2 * Demand(use, result) > served;
           });
}

std::optional<Scenario>
OverloadControl(const Scenario& scenario, const RunResult& result, bool seemsOverloaded)
{
    const auto& requests = result.requests;
    const bool disturbed = !result.facts.faults.empty() || DatabaseFullAt(requests);
    const bool timedOut = scenario.client.timeout > Duration{0} &&
                          std::ranges::any_of(requests, IsTimeout, &RequestRecord::outcome);
    const bool mayBeHidden = disturbed && !requests.empty() && IsHeavilyLoaded(result);
    const bool mayBeImitated = (disturbed || timedOut) && seemsOverloaded;
    if (!mayBeHidden && !mayBeImitated)
    {
        return std::nullopt;
    }
    auto control = Undisturbed(scenario);
    control.workload.count =
        result.facts.until ? result.facts.until->requests : scenario.workload.count;
    return control;
}

std::optional<Overload>
ControlledOverload(const RunResult& result,
                   const std::optional<Overload>& own,
                   const RunResult& control)
{
    if (!control.facts.bottleneck)
    {
        return std::nullopt;
    }
    auto overload =
        own && result.facts.faults.empty() ? *own : Overload{control.throughput.value_or(0)};
    overload.bottleneck = control.facts.bottleneck;
    return overload;
}

double
LongestRun(const Scenario& scenario)
{
    constexpr double VALUE_BYTES = 20e9; // about 6 s of CPU time
    return std::min(LONGEST_RUN,
                    VALUE_BYTES / static_cast<double>(scenario.workload.valueSize.bytes + 1));
}

std::optional<Scenario>
LongerControl(const Scenario& scenario, const RunResult& result)
{
    const auto measured = MeasuredRequests(result.requests);
    const auto busiest = BusiestOf(result);
    if (!scenario.HasSteadyState() || Demand(busiest, result) > EXCESS ||
        BacklogOverflows(scenario, measured))
    {
        return std::nullopt;
    }
    auto longer = Undisturbed(scenario);
    // Packets take too long to simulate, and the transports agree unless the network is the limit.
    if (busiest.resource != Utilization::LINK && busiest.resource != Utilization::LINE &&
        !HasPacketLoss(scenario))
    {
        longer.UseFastestTransport();
    }
    const auto sent = static_cast<double>(result.requests.size());
    const double requests = std::min(4 * sent, LongestRun(scenario));
    if (longer.transport != "message" || requests < 2 * sent)
    {
        return std::nullopt;
    }
    longer.workload.duration = {};
    longer.workload.count = static_cast<std::uint64_t>(requests) / scenario.ClientNodes().size();
    return longer;
}

bool
BacklogOverflows(const Scenario& scenario, const RequestList& requests)
{
    return OverdueShare(scenario, requests) > 0;
}

bool
AreNotServed(const Scenario& scenario, const RequestList& requests)
{
    if (requests.empty())
    {
        return false;
    }
    // From this share, verdicts also count an endless outage as worse than any that ends.
    constexpr std::ptrdiff_t ONE_IN = 10;
    const auto last = std::span(requests).last(requests.size() / 4);
    const auto failed = std::ssize(last) - std::ranges::count_if(last, Succeeded);
    return BacklogGrows(requests,
                        {requests.front()->start, requests.back()->start},
                        scenario.workload.burst) ||
           FallsBehind(requests) || AnyMemberFallsBehind(requests) ||
           QueueingMs(requests) > Milliseconds(scenario.member.RequestTimeout()) ||
           failed * ONE_IN > std::ssize(last);
}

Scenario
WithoutQuota(Scenario scenario)
{
    scenario.member.quotaBackendBytes = {};
    for (auto& [name, member] : scenario.memberOverrides)
    {
        member.quotaBackendBytes = {};
    }
    return scenario;
}

Utilization
BottleneckOf(const RunResult& result)
{
    const auto busiest = std::ranges::max_element(result.utilization, {}, &Utilization::share);
    // A short run also has a time in which its load builds up, so its utilization is lower.
    if (busiest == result.utilization.end() || Demand(*busiest, result) < SATURATED ||
        WasMostlyIdle(*busiest, result))
    {
        if (const auto line = result.facts.lines.find(result.facts.congestedLine);
            line != result.facts.lines.end())
        {
            return {Utilization::LINE, line->first, line->second.all.utilization};
        }
        return result.lossBound.value_or(
            result.fsyncBound.value_or(Utilization{Utilization::WINDOW, ""}));
    }
    // Round robin keeps all members about equally busy, but only the leader cannot be left behind.
    const auto leader = std::ranges::find_if(result.utilization, [&](const Utilization& each) {
        return each.resource == busiest->resource && each.at == result.facts.leader &&
               each.share > 0.9 * busiest->share;
    });
    return leader == result.utilization.end() ? *busiest : *leader;
}

std::vector<std::string>
LaggingMembers(const RunResult& result)
{
    constexpr double MOST_BEHIND = 0.1;          // of all entries
    constexpr std::chrono::seconds UNDER_WAY{1}; // longer than any RTT on earth
    std::vector<std::string> lagging;
    const auto& facts = result.facts;
    if (result.requests.empty())
    {
        return lagging;
    }
    std::vector<std::uint64_t> applied;
    std::ranges::transform(facts.members, std::back_inserter(applied), &MemberResult::appliedIndex);
    std::erase(applied, 0); // these have not joined
    std::ranges::sort(applied, std::greater());
    const auto ofQuorum = static_cast<double>(
        applied.empty()
            ? 1
            : applied[std::min(result.quorum.Others(applied.size()), applied.size() - 1)]);
    // A member that keeps up may still lack these.
    const auto recent = std::ranges::count_if(result.requests, [&](const auto& request) {
        return IsWrite(request) && request.end > facts.simulatedTime - UNDER_WAY;
    });
    for (const auto& member : facts.members)
    {
        const auto reached = static_cast<double>(member.appliedIndex + recent);
        if (member.appliedIndex > 0 && 1 - reached / ofQuorum > MOST_BEHIND)
        {
            lagging.push_back(member.name);
        }
    }
    return lagging;
}

} // namespace etcdlab
