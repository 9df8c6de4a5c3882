// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/results/length/steady-state.h"

#include "analysis/results/completion-rate.h"
#include "analysis/results/length/ending-early.h"
#include "analysis/results/length/series.h"
#include "analysis/results/measured-requests.h"
#include "analysis/results/numbers/statistics.h"
#include "analysis/results/phases.h"
#include "model/storage/sync-times.h"

#include <algorithm>
#include <cmath>
#include <set>

namespace etcdlab
{
namespace
{

// Our own conventions. test/properties checks them against runs that are 20 times as long.

/// No interval is narrower: periodic work, such as a backend commit, may fall outside a short run.
constexpr double NARROWEST = 0.005;
/// Batch means miss slow changes, and a run that ends once its interval is narrow enough favours
/// those that are too narrow by chance. So intervals are stated this much wider, up to their limits.
constexpr double WIDER = 2;
/// A short run may stay in one rhythm, in which its p90 and p99 are equal. They are taken to differ by this share
/// of the range between its fastest request and its p99.
constexpr double FLATTEST_TAIL = 0.1;
/// Requests in flight depend on each other. A run replaces them at least so often.
constexpr double TURNOVERS = 20;
/// An event that is expected three times happens in 95 % of the runs.
constexpr double ENOUGH_EVENTS = 3;

Bounds
Around(double value, double share)
{
    return {SixDecimals(value * std::max(0.0, 1 - share)), SixDecimals(value * (1 + share))};
}

class Analysis
{
  public:
    Analysis(const Scenario& scenario, const RunResult& result)
        : m_scenario(scenario),
          m_result(result),
          m_open(scenario.workload.rate > 0),
          m_clients(MeasuredByClient(result.requests))
    {
        for (const auto& requests : m_clients)
        {
            m_allActive = m_open ? m_allActive : std::min(m_allActive, requests.back()->start);
            for (const auto* request : requests)
            {
                if (Succeeded(request))
                {
                    m_operations.insert(request->operation);
                }
            }
        }
        const auto& workload = scenario.workload;
        m_random =
            scenario.LeavesLatencyToChance() || workload.concurrency > 1 || workload.burst > 1;
    }

    SteadyState Result(const std::optional<Overload>& overload)
    {
        if (m_clients.empty())
        {
            return {};
        }
        m_state.overload = overload;
        m_state.filledDatabase = DatabaseFullAt(m_result.requests).has_value();
        if (m_scenario.HasSteadyState())
        {
            FindObstacles();
        }
        if (m_operations.empty())
        {
            return m_state;
        }
        // In an open loop, the throughput is an input.
        const auto spread = m_open ? Capped(MeasureThroughput())
                                   : Note("throughput", MeasureThroughput(), THROUGHPUT_WITHIN);
        m_state.intervals.throughput =
            Around(m_state.throughput, Widened("throughput", spread, THROUGHPUT_WITHIN));
        for (const auto operation : m_operations)
        {
            MeasureLatency(operation);
        }
        MeasurePhases();
        return m_state;
    }

  private:
    Series Latencies(const auto& counts) const
    {
        Series series{.round = m_operations.size() == 1 ? RequestsInRound(m_scenario) : 1,
                      .shifts = !m_open && m_clients.size() > 1 && m_scenario.HasSteadyState()};
        for (const auto& requests : m_clients)
        {
            auto& values = series.clients.emplace_back();
            for (const auto* request : requests)
            {
                if (counts(request))
                {
                    values.push_back(LatencyMs(request));
                }
            }
        }
        return series;
    }

    /// Of all requests while the whole load was on. In a closed loop the fastest clients finish first.
    Series UnderFullLoad() const
    {
        auto series = Latencies(
            [&](const auto* request) { return !m_random || request->start <= m_allActive; });
        series.shifts = false;
        return series;
    }

    double Capped(double share) const
    {
        return std::isfinite(share) || m_random ? std::min(1.0, share) : 0;
    }

    /// Notes how precise a statistic is. @return its half-width as a share, at most 1
    double Note(const std::string& statistic, double share, double within)
    {
        share = Capped(share);
        if (const Imprecision own{statistic, share, within}; own.Factor() > m_state.widest.Factor())
        {
            m_state.widest = own;
        }
        return share;
    }

    /// The half-width to state for one that was estimated; both as shares.
    /// @param least what is plausible whatever the estimate says
    double Widened(const std::string& metric, double share, double within, double least = 0) const
    {
        if (const auto& until = m_scenario.until; until && until->metric == metric)
        {
            within = std::min(within, until->within.value);
        }
        const double wider = std::max(least, (m_random ? WIDER : 1) * std::max(share, NARROWEST));
        return std::max(share, std::min(wider, within));
    }

    void FindObstacles()
    {
        const auto series = UnderFullLoad();
        const double within = m_scenario.until ? m_scenario.until->within.value : MEAN_WITHIN;
        m_state.transient = series.Transient(within / 5);
        const double drift = series.Trend() / series.Mean();
        m_state.drift = std::abs(drift) > within / 10 ? drift : 0; // a longer run multiplies it
        for (std::size_t i = 0; i < m_clients.size(); ++i)
        {
            const Series own{{series.clients[i]}};
            const auto& workload = m_scenario.workload;
            const auto count = static_cast<double>(own.Size());
            const double inFlight =
                m_open ? std::max(static_cast<double>(workload.burst),
                                  count > 0 ? workload.rate * own.Mean() / 1000 : 0)
                       : static_cast<double>(workload.concurrency);
            if (inFlight > 2)
            {
                m_state.turnoverFactor =
                    std::max(m_state.turnoverFactor, TURNOVERS * inFlight / std::max(1.0, count));
            }
        }
        FindUnsampled(series.Mean(), within);
    }

    /// @param events how many the run could expect, with its warm-up  @param effect on the mean, as a share
    void Expect(const std::string& what, double events, double effect, double within)
    {
        events *= static_cast<double>(
                      std::ranges::count(m_result.requests, false, &RequestRecord::warmup)) /
                  static_cast<double>(m_result.requests.size());
        if (effect > within / 4 && events < ENOUGH_EVENTS &&
            ENOUGH_EVENTS / events > m_state.unsampledFactor)
        {
            m_state.unsampled = what;
            m_state.unsampledFactor = ENOUGH_EVENTS / events;
        }
    }

    void FindUnsampled(double meanMs, double within)
    {
        const auto& requests = m_result.requests;
        const double runMs = Milliseconds(m_result.facts.simulatedTime - requests.front().start);
        // A stall holds up a closed loop. In an open one, all that arrives meanwhile waits for half of it.
        const auto effect = [&](double events, double stallMs) {
            return events * stallMs / runMs * (m_open ? std::max(1.0, stallMs / 2 / meanMs) : 1);
        };
        for (const auto& member : m_result.facts.members)
        {
            const auto& quantiles = m_scenario.Member(member.name).WalDisk().syncTimes;
            constexpr int RAREST = 8; // one in 10^8
            for (int digits = 2; digits <= RAREST && !quantiles.empty() && member.walFsyncs > 0;
                 ++digits)
            {
                const double share = std::pow(0.1, digits);
                const double events = share * static_cast<double>(member.walFsyncs);
                Expect("the slow fsyncs of " + member.name,
                       events,
                       effect(events, Milliseconds(SyncTimes(quantiles).At(1 - share))),
                       within);
            }
        }
        for (const auto& [ends, link] : m_scenario.AllLinks())
        {
            constexpr double RETRANSMISSION_MS = 200; // Linux: TCP_RTO_MIN
            constexpr double PACKETS =
                4; // that a write waits for: request, MsgApp, and their responses
            const double losses =
                link.loss.value / link.lossBurst * static_cast<double>(requests.size());
            // In a busy stream, fast retransmit repairs a loss. It stalls if that is lost as well.
            for (const double events : {losses, PACKETS * losses * link.loss.value})
            {
                Expect("the packet loss of link " + ends.first + "-" + ends.second,
                       events,
                       effect(events, RETRANSMISSION_MS * link.lossBurst),
                       within);
            }
        }
    }

    /// @return half of its interval, as a share
    double MeasureThroughput()
    {
        const auto load = ArrivalWindow(m_result.requests);
        if (m_state.overload && m_scenario.HasSteadyState() && !m_state.filledDatabase)
        {
            m_state.throughput = m_state.overload->throughput;
            return std::max(THROUGHPUT_WITHIN, CompletionRate(m_result.requests).Spread());
        }
        const bool allOk = std::ranges::all_of(m_clients, [](const RequestList& requests) {
            return std::ranges::all_of(requests, Succeeded);
        });
        if (!m_scenario.HasSteadyState() || !allOk || load.Length() == Duration{0})
        {
            const auto rate =
                CompletionRate(m_scenario, m_result, LoadPeriod(m_scenario, m_result));
            m_state.throughput = rate.perSecond;
            return rate.Spread();
        }
        return m_open ? MeasureArrivals() : MeasureCycles();
    }

    /// A cluster that keeps up completes what arrives.
    double MeasureArrivals()
    {
        if (m_scenario.workload.arrivals != "even" && !m_scenario.HasOwnNetwork())
        {
            m_state.throughput = m_scenario.workload.rate * static_cast<double>(m_clients.size());
            return 0;
        }
        double arrivals = 0;
        for (const auto& requests : m_clients)
        {
            const auto last = requests.back()->start;
            const auto before = static_cast<double>(std::ranges::count_if(
                requests, [last](const auto* request) { return request->start < last; }));
            m_state.throughput +=
                before > 0 ? before / ToSeconds(last - requests.front()->start) : 0;
            arrivals += before;
        }
        const auto burst = static_cast<double>(m_scenario.workload.burst);
        // A burst may begin in the warm-up.
        return m_scenario.workload.arrivals == "even"
                   ? (burst - 1) * static_cast<double>(m_clients.size()) / arrivals
                   : 2 * std::sqrt(burst / arrivals);
    }

    /// Little's law: the requests in flight, divided by the time from one to the next.
    double MeasureCycles()
    {
        const auto& workload = m_scenario.workload;
        auto series = UnderFullLoad();
        if (std::ranges::any_of(series.clients, &std::vector<double>::empty))
        {
            series = Latencies(Succeeded);
        }
        const auto inFlight = static_cast<double>(std::min<std::uint64_t>(
            workload.concurrency, m_result.requests.size() / m_clients.size()));
        std::vector<double> weights; // what a millisecond more costs
        for (const auto& latencies : series.clients)
        {
            const double cycleMs =
                std::max(1e-3, Series{{latencies}}.Mean() + Milliseconds(workload.thinkTime));
            m_state.throughput += 1000 * inFlight / cycleMs;
            weights.push_back(1000 * inFlight / cycleMs / cycleMs);
        }
        return series.HalfWidth(weights) / m_state.throughput;
    }

    /// Half of the mean's interval, as a share. In a mix, chance also decides how many requests of a kind each
    /// client makes. @param all the requests from which the series was drawn; nullptr if their number is random too
    static double SpreadOfMean(const Series& series, const Series* all)
    {
        const double mean = series.Mean();
        double variance = 0;
        for (std::size_t i = 0; i < series.clients.size(); ++i)
        {
            if (const Series own{{series.clients[i]}}; own.Size() > 0)
            {
                const auto count = static_cast<double>(own.Size());
                const double drawn =
                    all == nullptr ? 0 : count / static_cast<double>(all->clients[i].size());
                variance += count * (1 - drawn) * std::pow(own.Mean() - mean, 2);
            }
        }
        const double ofShares = 2 * std::sqrt(variance) / static_cast<double>(series.Size());
        return mean > 0 ? std::hypot(series.HalfWidth(), ofShares) / mean : 0;
    }

    bool TailVaries() const
    {
        return m_random || m_state.turnoverFactor > 0 || !m_scenario.HasSteadyState();
    }

    LatencyBounds BoundsOf(const Series& series,
                           const std::vector<double>& sorted,
                           double ofMean) const
    {
        const double mean = series.Mean();
        const double p99 = QuantileOfNumbers(sorted, 0.99);
        LatencyBounds bounds{Around(mean, Widened("mean", Capped(ofMean), MEAN_WITHIN)),
                             Around(p99, Widened("p99", NARROWEST, P99_WITHIN))};
        if (p99 > 0 && TailVaries())
        {
            const auto found = series.QuantileBounds(0.99, sorted);
            // Requests in flight are slow together. With k independent ones above it, the p99 of an
            // exponential tail is known to about its distance from the p90, divided by the root of k.
            const double inFlight = std::max(1.0, m_state.throughput * mean / 1000);
            const double above =
                std::max(1.0, 0.01 * static_cast<double>(sorted.size()) / inFlight);
            const double tail = std::max(FLATTEST_TAIL * (p99 - sorted.front()),
                                         p99 - QuantileOfNumbers(sorted, 0.9));
            const double least = tail / p99 / std::sqrt(above);
            bounds.p99 = {
                Around(p99, Widened("p99", 1 - found.low / p99, P99_WITHIN, least)).low,
                Around(p99, Widened("p99", found.high / p99 - 1, P99_WITHIN, least)).high};
        }
        return bounds;
    }

    void MeasurePhases()
    {
        const auto among = [this](const RequestList& requests) {
            return Latencies([&requests](const auto* request) {
                return Succeeded(request) && std::ranges::binary_search(requests, request);
            });
        };
        const bool isCut =
            HadFaults(m_result.facts) && m_open && m_scenario.workload.arrivals != "even";
        for (const auto& [phase, kinds] : RequestsByPhase(m_result))
        {
            const auto all = among(kinds.at(PHASE_ALL));
            if (all.Size() == 0)
            {
                continue;
            }
            const auto boundsOf = [&](const Series& series) {
                return BoundsOf(
                    series, series.Sorted(), SpreadOfMean(series, isCut ? nullptr : &all));
            };
            const auto ofAll = boundsOf(all);
            for (const auto& [kind, requests] : kinds)
            {
                if (std::ranges::any_of(requests, Succeeded))
                {
                    m_state.intervals.phases[phase][kind] =
                        requests == kinds.at(PHASE_ALL) ? ofAll : boundsOf(among(requests));
                }
            }
        }
    }

    void MeasureLatency(Symbol symbol)
    {
        const auto& operation = symbol.Text();
        const auto series = Latencies([&](const auto* request) {
            return Succeeded(request) && request->operation == symbol;
        });
        const auto sorted = series.Sorted();
        const auto spreadOf = [&](double share) {
            const auto bounds = series.QuantileBounds(share, sorted);
            const double quantile = QuantileOfNumbers(sorted, share);
            return quantile > 0 ? std::max(quantile - bounds.low, bounds.high - quantile) / quantile
                                : 0;
        };
        const auto all = Latencies([](const auto*) { return true; });
        const double ofMean = SpreadOfMean(series, &all);
        m_state.intervals.latency[operation] = BoundsOf(series, sorted, ofMean);
        Note(operation + " mean", ofMean, MEAN_WITHIN);
        if (TailVaries())
        {
            Note(operation + " p99", spreadOf(0.99), P99_WITHIN);
        }
        if (const auto& until = m_scenario.until; until && m_random)
        {
            const auto share = QuantileShare(until->metric);
            const Imprecision own{operation + " " + until->metric,
                                  share ? spreadOf(*share) : ofMean,
                                  until->within.value};
            m_state.ofUntil = own.Factor() > m_state.ofUntil.Factor() ? own : m_state.ofUntil;
        }
    }

    const Scenario& m_scenario;
    const RunResult& m_result;
    bool m_open;                        //!< Whether the workload has a rate.
    bool m_random = true;               //!< Whether requests through the same member can differ.
    std::vector<RequestList> m_clients; //!< The measured requests of each.
    std::set<Symbol> m_operations;      //!< That succeeded.
    Duration m_allActive =
        Duration::max(); //!< When the first client of a closed loop made its last request.
    SteadyState m_state;
};

} // namespace

SteadyState
AnalyzeSteadyState(const Scenario& scenario, const RunResult& result)
{
    return AnalyzeWithOverload(scenario, result, FindOverload(scenario, result));
}

SteadyState
AnalyzeWithOverload(const Scenario& scenario,
                    const RunResult& result,
                    const std::optional<Overload>& overload)
{
    return Analysis(scenario, result).Result(overload);
}

} // namespace etcdlab
