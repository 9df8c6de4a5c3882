// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/results/length/overload.h"

#include "analysis/results/measured-requests.h"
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
    const Window afterRampUp{first + (arrivals.end - first) / 4, arrivals.end};
    if (3 * afterRampUp.Length() <= arrivals.Length())
    {
        return average;
    }
    const bool allOk =
        std::ranges::all_of(all, [](const auto& request) { return Succeeded(&request); });
    return std::max(rateIn(afterRampUp), allOk ? average : 0);
}

} // namespace

Overload
OverloadOf(const RunResult& result)
{
    return {ThroughputUnderLoad(result, UndisturbedLoad(result))};
}

Window
UndisturbedLoad(const RunResult& result)
{
    const auto& requests = result.requests;
    const auto& faults = result.facts.faults;
    return {requests.front().start,
            std::min({requests.back().start,
                      faults.empty() ? Duration::max() : faults.front().record.start,
                      DatabaseFullAt(requests).value_or(Duration::max())})};
}

std::optional<Overload>
FindOverload(const Scenario& scenario, const RunResult& result)
{
    if (!scenario.HasOpenLoop() || result.requests.empty())
    {
        return std::nullopt;
    }
    const auto trend = TrendOfBacklog(
        scenario, SentRequestsOf(scenario, result), SecondHalf(UndisturbedLoad(result)));
    return trend >= Trend::RISING ? std::optional(OverloadOf(result)) : std::nullopt;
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

Utilization
BottleneckOfKubernetes(const RunResult& result)
{
    const auto& history = result.kubernetes.value().history;
    auto all = result.utilization;
    for (const auto& [node, share] : history.cpuUtilization)
    {
        all.push_back({API_SERVER_CPU, node, share});
    }
    auto busiest = all.empty() ? Utilization() : std::ranges::max(all, {}, &Utilization::share);
    if (busiest.share >= SATURATED)
    {
        return busiest;
    }
    // Seats also run out when etcd is slow, so they come last.
    const auto full = std::ranges::find_if(
        history.priorityLevels, [](const auto& level) { return level.second.rejected > 0; });
    return result.lossBound.value_or(result.fsyncBound.value_or(
        full == history.priorityLevels.end() ? busiest
                                             : Utilization{PRIORITY_LEVEL, full->first, 1}));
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
