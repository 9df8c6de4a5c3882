// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/capacity/rate-axis.h"

#include "analysis/output/text.h"
#include "analysis/results/length/loss-limit.h"
#include "analysis/results/measured-requests.h"
#include "analysis/study/capacity/limit-search.h"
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
constexpr double FAR_FROM_LIMIT = 1.3;   //!< A factor of rates.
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

class RateAxis : public SearchAxis
{
  public:
    RateAxis(const Scenario& scenario, const Repeater& repeater)
        : m_scenario(scenario),
          m_repeater(repeater),
          m_clients(static_cast<double>(scenario.ClientNodes().size()))
    {
        m_scenario.until.reset();
        m_scenario.workload.count = WorkloadConfig().count;
        m_scenario.workload.warmup = WorkloadConfig().warmup;
        m_scenario.workload.concurrency = 1;
        m_scenario.workload.duration = {};
    }

    std::optional<double> Next(const Capacity& found) override
    {
        if (found.curve.empty() || found.curve.size() == MOST_POINTS)
        {
            return found.curve.empty() ? std::optional(FIRST_RATE * m_clients) : std::nullopt;
        }
        const auto& best = found.best;
        const auto& limit = found.limit;
        double rate = 0;
        if (!limit)
        {
            // A link saturates where its share says. Batching lets a CPU go further.
            rate = best->value *
                   std::clamp(0.95 / std::max(best->busiest.share, 1e-3), 1.12, LARGEST_STEP);
        }
        else if (!best)
        {
            rate = limit->sustained ? 0 : limit->value / LARGEST_STEP; // a lower rate is no faster
        }
        else if (limit->value > best->value * (1 + found.within) &&
                 (limit->sustained || best->isLong))
        {
            // An overloaded cluster shows about what it can do, unless it has collapsed. Try just
            // below that, then just above. An objective may fail much earlier, where runs are short.
            const double middle = std::sqrt(best->value * limit->value);
            const bool mayFailEarlier =
                !found.objectives.empty() && limit->throughput > FAR_FROM_LIMIT * best->value;
            const double shown =
                limit->sustained || limit->throughput < best->value || mayFailEarlier
                    ? middle
                    : std::max(limit->throughput * 0.975, best->value * 1.05);
            rate = shown < limit->value / 1.02 &&
                           (found.curve.size() < MOST_POINTS - 5 || shown > middle)
                       ? shown
                       : middle;
        }
        else if (!best->isLong)
        {
            rate = best->value; // If it fails in a long run, no higher rate needs one.
        }
        const bool possible = rate >= LOWEST_RATE * m_clients && rate <= HIGHEST_RATE * m_clients;
        return possible ? std::optional(std::stod(ThreeDigits(rate))) : std::nullopt;
    }

    Trial Simulate(double rate, Capacity& found) override
    {
        const bool isLong = found.limit.has_value();
        m_scenario.workload.rate = rate / m_clients;
        m_scenario.automatic = {.count = true, .warmup = true, .window = WindowAt(rate, isLong)};
        std::vector<RunResult> runs;
        auto named = m_scenario; // for the progress line
        named.name += " at " + ThreeDigits(rate) + "/s";
        const auto& result = runs.emplace_back(m_repeater.simulate(named));
        if (m_scenario.leaderPolicy && result.facts.outcomes &&
            std::ranges::any_of(result.facts.outcomes->reigns, [&](const Reign& reign) {
                return reign.time.start > result.facts.loadBegin;
            }))
        {
            throw RunError("the leader changed at " + ThreeDigits(rate) +
                           "/s, so there is no steady state: set leader_policy=null, and name each "
                           "leader in turn");
        }
        auto trial = TrialOf(m_scenario, runs, found.objectives, m_repeater);
        trial.value = rate;
        trial.text = ThreeDigits(rate) + "/s";
        trial.seconds = static_cast<double>(result.requests.size()) / rate;
        const auto measured = static_cast<double>(MeasuredRequests(result.requests).size());
        trial.isLong = isLong || measured / rate >= ToSeconds(WindowAt(rate, true));
        found.transport = m_scenario.transport;
        return trial;
    }

  private:
    /// For how long a run measures at least.
    Duration WindowAt(double rate, bool isLong) const
    {
        const double seconds = std::max(FEWEST_REQUESTS / rate, 1.0) * (isLong ? TIMES_AS_LONG : 1);
        return std::chrono::ceil<Duration>(
            std::chrono::seconds(1) *
            std::max(seconds, RequestsToShowLoss(m_scenario, rate) / rate));
    }

    Scenario m_scenario;
    const Repeater& m_repeater;
    double m_clients;
};

Capacity
SearchWithEveryLeader(Scenario scenario, const Capacity& asked, const Repeater& repeater)
{
    const auto leaders = PossibleLeaders(scenario);
    std::vector<std::unique_ptr<SearchAxis>> axes;
    for (const auto& each : leaders)
    {
        scenario.leader = each.leader;
        axes.push_back(std::make_unique<RateAxis>(scenario, repeater));
    }
    if (axes.size() == 1)
    {
        return SearchLimit(*axes.front(), asked);
    }
    const auto all = SearchLimits(
        axes, asked, {.jobs = repeater.jobs, .title = scenario.name, .things = "leaders"});
    const auto rateOf = [](const Capacity& each) { return each.best ? each.best->value : 0; };
    auto lowest = std::ranges::min(all, {}, rateOf);
    for (std::size_t i = 0; i < all.size(); ++i)
    {
        lowest.byLeader.emplace_back(rateOf(all[i]), leaders[i].leader);
    }
    std::ranges::stable_sort(lowest.byLeader, {}, [](const auto& each) { return each.first; });
    return lowest;
}

} // namespace

Capacity
SearchRate(const Scenario& scenario, const Capacity& asked, const Repeater& repeater)
{
    auto chosen = scenario;
    chosen.transport = scenario.FirstTransport();
    auto capacity = SearchWithEveryLeader(chosen, asked, repeater);
    // Beyond the capacity, any cluster is congested.
    if (scenario.transport == Scenario::AUTO_TRANSPORT &&
        capacity.best.value_or(capacity.curve.front()).needsPackets)
    {
        chosen.transport = "tcp";
        capacity = SearchWithEveryLeader(chosen, asked, repeater);
    }
    return capacity;
}

} // namespace etcdlab::study
