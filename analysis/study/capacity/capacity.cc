// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/capacity/capacity.h"

#include "analysis/output/text.h"
#include "analysis/results/length/loss-limit.h"
#include "analysis/results/length/overload.h"
#include "analysis/results/measured-requests.h"
#include "analysis/results/warnings/warnings.h"
#include "analysis/study/leaders/every-leader.h"
#include "model/base/errors.h"

#include <algorithm>
#include <cmath>

namespace etcdlab::study
{
namespace
{

constexpr double FIRST_RATE = 10;        //!< Per second and API server.
constexpr double LOWEST_RATE = 0.1;      //!< Likewise.
constexpr double HIGHEST_RATE = 1e6;     //!< Likewise: the limit of workload.rate.
constexpr double LARGEST_STEP = 8;       //!< From one rate to the next.
constexpr double FEWEST_REQUESTS = 2000; //!< Of all API servers in a run: 20 are above its p99.
constexpr std::size_t MOST_POINTS = 16;

/// Close to its limit, a cluster keeps up for a while. So once a rate has missed, runs are longer.
constexpr double TIMES_AS_LONG = 8;

/// TCP's window settles only after many losses. Below its limit, a run needs only the time in which they
/// would come at the limit. A request is about one packet.
double
RequestsToShowLoss(const Scenario& scenario, double rate)
{
    constexpr double LOSSES = 60;
    double requests = 0;
    for (const auto& [ends, link] : scenario.AllLinks())
    {
        if (const double loss = link.loss.value; loss > 0)
        {
            requests =
                std::max(requests, LOSSES / loss * std::min(1.0, rate / LossLimitInSegments(link)));
        }
    }
    return requests;
}

class Search
{
  public:
    Search(const Scenario& scenario, std::optional<Duration> target, const Simulator& simulator)
        : m_scenario(scenario),
          m_simulator(simulator),
          m_clients(static_cast<double>(scenario.ClientNodes().size())),
          m_capacity{.scenario = scenario.name,
                     .apiServers = scenario.ClientNodes().size(),
                     .target = target,
                     .freeOfCharge = scenario.FreeOfCharge(),
                     .transport = scenario.transport}
    {
        m_scenario.until.reset();
        m_scenario.workload.count = WorkloadConfig().count;
        m_scenario.workload.warmup = WorkloadConfig().warmup;
        m_scenario.workload.concurrency = 1;
        m_scenario.workload.duration = {};
    }

    Capacity Run()
    {
        auto& curve = m_capacity.curve;
        for (std::optional<double> rate = FIRST_RATE * m_clients;
             rate && curve.size() < MOST_POINTS;
             rate = NextRate())
        {
            const auto point = Simulate(*rate);
            std::erase_if(curve, [&](const LoadPoint& each) { return each.offered == *rate; });
            curve.insert(std::ranges::upper_bound(curve, *rate, {}, &LoadPoint::offered), point);
            const auto miss = std::ranges::find(curve, false, &LoadPoint::meetsTarget);
            m_capacity.limit = miss == curve.end() ? std::nullopt : std::optional(*miss);
            m_capacity.best = miss == curve.begin() ? std::nullopt : std::optional(*(miss - 1));
            m_capacity.confirmed = m_capacity.best && m_capacity.limit && m_capacity.best->isLong;
        }
        m_capacity.bottleneck = (m_capacity.limit ? m_capacity.limit : m_capacity.best)->busiest;
        return m_capacity;
    }

  private:
    /// For how long a run measures at least.
    Duration WindowAt(double rate) const
    {
        const double seconds =
            std::max(FEWEST_REQUESTS / rate, 1.0) * (m_capacity.limit ? TIMES_AS_LONG : 1);
        return std::chrono::ceil<Duration>(
            std::chrono::seconds(1) *
            std::max(seconds, RequestsToShowLoss(m_scenario, rate) / rate));
    }

    LoadPoint Simulate(double rate)
    {
        m_scenario.workload.rate = rate / m_clients;
        m_scenario.automatic = {.count = true, .warmup = true, .window = WindowAt(rate)};
        const auto result = m_simulator.run(m_scenario);

        if (m_scenario.leaderPolicy && result.facts.outcomes &&
            std::ranges::any_of(result.facts.outcomes->reigns, [&](const Reign& reign) {
                return reign.time.start > result.facts.loadBegin;
            }))
        {
            throw RunError("the leader changed at " + ThreeDigits(rate) +
                           "/s, so there is no steady state: set leader_policy=null, and name each "
                           "leader in turn");
        }
        std::vector<Duration> latencies;
        std::string error;
        for (const auto& request : result.requests)
        {
            if (error.empty() && request.outcome != "ok")
            {
                error = request.outcome;
            }
            if (!request.warmup && request.outcome == "ok")
            {
                latencies.push_back(request.end - request.start);
            }
        }
        const auto& facts = result.facts;
        // Over TCP, followers share a saturated line evenly, so the quorum would lag too.
        const bool starves = m_scenario.transport == "message" && !facts.congestedLine.empty() &&
                             !LaggingMembers(result).empty();
        const bool isOverloaded = facts.bottleneck || starves;
        LoadPoint point{.offered = rate,
                        .throughput = result.throughput.value_or(0),
                        .latency = MakeStatistics(std::move(latencies)),
                        .sustained = error.empty() && !isOverloaded,
                        .settled = HasSettled(MeasuredRequests(result.requests)),
                        .leader = facts.leader,
                        .needsPackets = NeedsPackets(facts) || starves,
                        .warnings = facts.warnings,
                        .seconds = static_cast<double>(result.requests.size()) / rate,
                        .isLong = m_capacity.limit.has_value(),
                        .error = isOverloaded ? "" : error};
        point.meetsTarget =
            point.sustained &&
            (!m_capacity.target || point.latency.p99 <= Milliseconds(*m_capacity.target));
        const auto bottleneck = facts.bottleneck.value_or(BottleneckOf(result));
        // A window is not measured, so only an overload is a reason to name it.
        const bool explainsErrors = !error.empty() && bottleneck.resource != Utilization::WINDOW;
        point.busiest = isOverloaded || explainsErrors || result.utilization.empty()
                            ? bottleneck
                            : std::ranges::max(result.utilization, {}, &Utilization::share);
        return point;
    }

    std::optional<double> NextRate() const
    {
        const auto& best = m_capacity.best;
        const auto& limit = m_capacity.limit;
        double rate = 0;
        if (!limit)
        {
            // A link saturates where its share says. Batching lets a CPU go further.
            rate = best->offered *
                   std::clamp(0.95 / std::max(best->busiest.share, 1e-3), 1.12, LARGEST_STEP);
        }
        else if (!best)
        {
            rate =
                limit->sustained ? 0 : limit->offered / LARGEST_STEP; // a lower rate is no faster
        }
        else if (limit->offered > best->offered * (1 + CAPACITY_WITHIN) &&
                 (limit->sustained || m_capacity.confirmed))
        {
            // An overloaded cluster shows about what it can do, unless it has collapsed. Try just
            // below that, then just above.
            const double middle = std::sqrt(best->offered * limit->offered);
            const double shown = limit->sustained || limit->throughput < best->offered
                                     ? middle
                                     : std::max(limit->throughput * 0.975, best->offered * 1.05);
            rate = shown < limit->offered / 1.02 &&
                           (m_capacity.curve.size() < MOST_POINTS - 5 || shown > middle)
                       ? shown
                       : middle;
        }
        else if (!m_capacity.confirmed)
        {
            rate = best->offered; // If it fails in a long run, no higher rate needs one.
        }
        const bool possible = rate >= LOWEST_RATE * m_clients && rate <= HIGHEST_RATE * m_clients;
        return possible ? std::optional(std::stod(ThreeDigits(rate))) : std::nullopt;
    }

    Scenario m_scenario;
    const Simulator& m_simulator;
    double m_clients;
    Capacity m_capacity;
};

Capacity
SearchWithEveryLeader(Scenario scenario, std::optional<Duration> target, const Simulator& simulator)
{
    const auto rateOf = [](const Capacity& each) { return each.best ? each.best->offered : 0; };
    const auto leaders = PossibleLeaders(scenario);
    std::vector<Capacity> all;
    std::vector<std::pair<double, std::string>> byLeader;
    for (const auto& each : leaders)
    {
        scenario.leader = each.leader;
        byLeader.emplace_back(rateOf(all.emplace_back(Search(scenario, target, simulator).Run())),
                              each.leader);
    }
    auto lowest = std::ranges::min(all, {}, rateOf);
    if (leaders.size() > 1)
    {
        std::ranges::stable_sort(byLeader, {}, [](const auto& each) { return each.first; });
        lowest.byLeader = byLeader;
    }
    return lowest;
}

} // namespace

Capacity
FindCapacity(const Scenario& scenario,
             const std::string& label,
             std::optional<Duration> target,
             const Simulator& simulator)
{
    if (!scenario.HasSteadyState())
    {
        throw InputError(
            label,
            Mismatch(
                "a workload whose rate can be raised, without faults",
                scenario.kubernetes
                    ? "a Kubernetes cluster (--set kubernetes=null replaces it with etcd clients)"
                : scenario.NetworkChanges()
                    ? "a link trace, or a background flow with at, for or size"
                : scenario.faults.empty() && !scenario.randomFaults
                    ? "a request trace"
                    : "faults (--set faults=null removes them)"));
    }
    auto chosen = scenario;
    chosen.transport = scenario.FirstTransport();
    auto capacity = SearchWithEveryLeader(chosen, target, simulator);
    // Beyond the capacity, any cluster is congested.
    if (scenario.transport == Scenario::AUTO_TRANSPORT &&
        capacity.best.value_or(capacity.curve.front()).needsPackets)
    {
        chosen.transport = "tcp";
        capacity = SearchWithEveryLeader(chosen, target, simulator);
    }
    return capacity;
}

} // namespace etcdlab::study
