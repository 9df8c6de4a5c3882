// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/metrics/readings.h"

#include "analysis/results/downtime.h"
#include "analysis/results/end-of-load.h"
#include "analysis/results/phases.h"
#include "analysis/results/steady-state.h"
#include "helper/scenario/document.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace etcdlab::study
{

namespace
{

/// Clients retry at times that vary by this share (gRPC's connection backoff protocol: JITTER).
constexpr double RETRY_JITTER = 0.2;
/// With so many requests, the slowest one exceeds the true p99 in 97.5 % of the runs: 0.99^368 < 0.025.
constexpr double BOUNDS_P99 = 368;
/// A run's own interval needs a request for each of its batches.
constexpr double BOUNDS_MEAN = 20;

/// Two standard deviations of a value that is proportional to a Poisson count.
double
CountingError(double value, std::uint64_t count)
{
    return 2 * value / std::sqrt(std::max(1.0, static_cast<double>(count)));
}

/// When this share of the requests was first bad. Earlier, milder periods may have had another cause.
Duration
FirstAsBadAs(double share, const ClientView& clients)
{
    const auto first = std::ranges::find_if(clients.periods, [share](const BadPeriod& period) {
        return period.share >= SixDecimals(share);
    });
    return (first == clients.periods.end() ? clients.periods.front() : *first).time.start;
}

class MetricReader
{
  public:
    explicit MetricReader(const Summary& run)
        : m_run(run),
          m_json(SummaryJson(run)),
          m_conditions(run.facts.conditions.value_or(Conditions())),
          m_timelines(run.facts.timelines.value_or(Timelines())),
          m_outcomes(run.facts.outcomes.value_or(Outcomes())),
          m_end(run.facts.clients ? JudgeEndOfLoad(run.facts, run.kubernetes.has_value())
                                  : EndOfLoad()),
          m_zero(run.facts.loadBegin.value_or(Duration{0})),
          m_lastFault(run.facts.faults.empty() ? m_zero : run.facts.faults.back().record.start)
    {
    }

    std::optional<Reading> Read(const MetricInfo& metric) const
    {
        const auto value = At(metric.path);
        if (!value && metric.source == MetricSource::LATENCY)
        {
            return HealthyInstead(metric.path);
        }
        if (!value)
        {
            const bool failed = metric.source == MetricSource::INSTALL && m_run.kubernetes &&
                                !m_run.kubernetes->releases.empty();
            return failed ? std::optional(Reading{.unbounded = Unbounded::FAILED, .severity = 1})
                          : std::nullopt;
        }
        switch (metric.source)
        {
        case MetricSource::EXACT:
            return Count(metric, *value);
        case MetricSource::QUORUM:
            return WithEnd({*value}, m_timelines.quorum);
        case MetricSource::COMMIT:
            return WithEnd(Recovery(metric, *value, 0), m_timelines.commit);
        case MetricSource::CUT_OFF:
            return WithEnd(Recovery(metric, *value), MeanOfApiServers(m_timelines));
        case MetricSource::OUTAGE:
            return WithEnd(Recovery(metric, *value), LastWriteOutage());
        case MetricSource::BAD_SECONDS:
            return BadSeconds(Recovery(metric, *value));
        case MetricSource::FAILED_SHARE:
            return OfFailures(FailedShare(*value));
        case MetricSource::DISRUPTION:
            return WithOpenEnd(Recovery(metric, *value), LastDisruption(*value), m_end.isTooEarly);
        case MetricSource::PODS:
            return WithOpenEnd(Recovery(metric, *value),
                               {LongestPodDowntime(m_run).value()},
                               MayStillEvict(m_run));
        case MetricSource::INSTALL:
            return Pace({*value, MEAN_WITHIN * *value, MEAN_WITHIN * *value});
        case MetricSource::LATENCY:
            return InheritsBacklog(metric.path) ? std::nullopt
                                                : std::optional(Latency(metric.path, *value));
        case MetricSource::THROUGHPUT:
            return Throughput(metric.path, *value);
        }
        return Reading{*value};
    }

  private:
    std::optional<double> At(const std::string& path) const
    {
        const nlohmann::ordered_json::json_pointer pointer(path.starts_with('/') ? path : "");
        return m_json.contains(pointer) && m_json.at(pointer).is_number()
                   ? std::optional(m_json.at(pointer).get<double>())
                   : std::nullopt;
    }

    /// With the run's own interval. Without one, it is as wide as that of a run without a warning can be.
    Reading WithInterval(const std::string& path, double value) const
    {
        const double widest = (path.ends_with("/mean") ? MEAN_WITHIN : P99_WITHIN) * value;
        return {value,
                value - At("/intervals" + path + "/low").value_or(value - widest),
                At("/intervals" + path + "/high").value_or(value + widest) - value};
    }

    /// It depends on the leaders up to a time. A transfer is much faster than an election timeout, and is no chance.
    Reading WithLeaders(Reading reading, Duration until, double effect) const
    {
        reading.leaders = {m_run.facts.firstLeader.value_or(m_run.facts.leader)};
        reading.hasRandomLeader = m_conditions.leaderElected;
        reading.leaderEffect = effect;
        const auto& reigns = m_outcomes.reigns;
        for (std::size_t i = 1; i < reigns.size(); ++i)
        {
            if (const auto start = reigns[i].time.start; m_zero < start && start <= until)
            {
                reading.leaders.push_back(reigns[i].leader);
                reading.hasRandomLeader |=
                    2 * (start - reigns[i - 1].time.end) > m_conditions.electionTimeout;
            }
        }
        return reading;
    }

    /// Another leader changes at most the RTT to the leader, and that to its quorum.
    double LeaderEffectMs() const
    {
        return m_conditions.longestRtt ? 2 * Milliseconds(*m_conditions.longestRtt) : HUGE_VAL;
    }

    /// Each election waits for between one and two election timeouts, so it is within one of any other.
    /// Each side of a comparison bears half of that. Without a fault, the number of outages is random too.
    Reading Recovery(const MetricInfo& metric, double value, double jitter = RETRY_JITTER) const
    {
        const auto& won = m_outcomes.elections;
        const auto first = std::ranges::upper_bound(won, m_zero, {}, &Election::time);
        const auto terms = won.empty() ? 0
                                       : std::ranges::max(won, {}, &Election::term).term -
                                             std::prev(first, first == won.begin() ? 0 : 1)->term;
        const double seconds =
            std::min(static_cast<double>(terms) * ToSeconds(m_conditions.electionTimeout) / 2,
                     ToSeconds(m_outcomes.leaderless + WeightedLength(m_timelines.commit)));
        const double margin =
            (metric.unit == "ms" ? 1000 : 1) * seconds + jitter * value +
            (HadFaults(m_run.facts) ? 0 : CountingError(value, m_timelines.commit.size()));
        return WithLeaders({value, std::min(value, margin), margin},
                           m_lastFault,
                           IsDownAtEnd(m_timelines.quorum) ? 0 : HUGE_VAL);
    }

    Reading WithEnd(Reading reading, const Timeline& timeline) const
    {
        if (IsDownAtEnd(timeline))
        {
            reading.unbounded = Unbounded::DOWN_AT_END;
            reading.severity = 1 - timeline.back().share;
            const auto asBad = JoinedPeriods(timeline, [&](const Period& period) {
                return period.share <= timeline.back().share;
            });
            reading.since = std::max(0.0, ToSeconds(asBad.back().time.start - m_zero));
        }
        return reading;
    }

    /// What is down at the end is only a lower bound if it may still recover in a longer run.
    Reading WithOpenEnd(Reading reading, const Timeline& timeline, bool mayRecover) const
    {
        reading.isLowerBound = mayRecover && IsDownAtEnd(timeline);
        return reading.isLowerBound ? reading : WithEnd(reading, timeline);
    }

    Timeline LastWriteOutage() const
    {
        const auto& writes = m_outcomes.writes;
        return writes.windows.empty()
                   ? Timeline()
                   : Timeline{{.time = writes.windows.back(), .downAtEnd = !writes.recovered}};
    }

    /// A part of the disruption, such as the API's outage, lasts to the end if it fills most of the last one.
    Timeline LastDisruption(double seconds) const
    {
        const auto& seen = m_run.kubernetes.value().availability.value();
        const auto last = seen.disruptions.empty() ? Window() : seen.disruptions.back();
        return {
            {.time = {seen.begin + last.start, seen.begin + last.end},
             .downAtEnd =
                 last.end + kube::PROBE_INTERVAL * std::ssize(m_timelines.apiServers) >= seen.end &&
                 2 * seconds > ToSeconds(last.Length())}};
    }

    Reading BadSeconds(Reading reading) const
    {
        const auto& clients = m_run.facts.clients.value();
        reading.basis = ToSeconds(clients.deadline);
        reading.silent = m_run.kubernetes ? 0 : static_cast<double>(ApiServersLost(m_timelines));
        reading.below += CountingError(reading.value, clients.bad);
        reading.above +=
            CountingError(reading.value, clients.bad) + ToSeconds(OutageAfterLoad(m_run.facts));
        reading = WithEnd(reading, m_end.cutOff);
        if (m_end.furtherShare > 0)
        {
            const auto& faults = m_run.facts.faults;
            const auto cause = clients.badWhileHealthy > 0 || faults.empty()
                                   ? m_zero
                                   : faults.front().record.start;
            reading.unbounded = Unbounded::DOWN_AT_END;
            reading.severity += m_end.furtherShare;
            reading.severityMargin = m_end.furtherShare * reading.above / reading.value;
            reading.since =
                ToSeconds(std::max(FirstAsBadAs(reading.severity, clients), cause) - m_zero);
        }
        reading.isLowerBound = !m_end.NeverEnds() && LoadEndedTooEarly(m_run.facts);
        return reading;
    }

    /// A longer run raises it while the effect of a fault goes on.
    Reading Count(const MetricInfo& metric, double count) const
    {
        if (metric.group == metric_group::CLIENTS)
        {
            return OfFailures({.value = count, .isLowerBound = KeepsFailing()});
        }
        return {.value = count, .isLowerBound = IsOfEvictions(metric) && MayStillEvict(m_run)};
    }

    bool KeepsFailing() const
    {
        return m_run.failed > 0 && HadFaults(m_run.facts) && m_end.NeverEnds();
    }

    /// Requests that wait at the end of the load can fail only because no others follow them.
    Reading OfFailures(Reading reading) const
    {
        reading.isUncertain |= HadFaults(m_run.facts) && LoadEndedTooEarly(m_run.facts);
        return reading;
    }

    /// While requests keep failing, their share depends on how long the load goes on.
    Reading FailedShare(double percent) const
    {
        const double margin = CountingError(percent, m_run.failed);
        return WithLeaders(
            {.value = percent, .below = margin, .above = margin, .isUncertain = KeepsFailing()},
            m_zero,
            HUGE_VAL);
    }

    /// @param path /latency_by_phase_ms/PHASE/KIND/STATISTIC or /latency_ms/OPERATION/all/STATISTIC
    Reading Latency(const std::string& path, double value) const
    {
        const auto keys = Keys(path);
        const auto parent = path.substr(0, path.rfind('/'));
        const auto failed = At(parent + "/failed");
        auto reading = WithLeaders(
            WithInterval(failed ? path : "/latency_ms/" + keys[1] + "/" + keys[3], value),
            keys[1] == HEALTHY_PHASE && HadFaults(m_run.facts) ? m_zero : Duration::max(),
            LeaderEffectMs());
        reading.failedShare = failed ? *failed / (*failed + At(parent + "/count").value())
                                     : At("/requests/failed_percent").value() / 100;
        reading.silent = keys[1] == DEGRADED_PHASE && LosesApiServer() ? 1 : 0;
        reading.workers = At("/kubernetes/availability/workers").value_or(0);
        // Too few requests may have missed the slow ones: the fewer, the more.
        const double count = At(parent + "/count").value();
        if (const double needed = keys[3] == "p99" ? BOUNDS_P99 : BOUNDS_MEAN; count < needed)
        {
            reading.above +=
                (count > 1 ? value - At(parent + "/min").value() : value) * (needed / count - 1);
        }
        if (m_run.facts.bottleneck)
        {
            reading.unbounded = Unbounded::OVERLOADED;
            reading.severity = 1;
        }
        return reading;
    }

    /// Whether a phase follows an overloaded one. Its latency then shows neither whether a fault ended
    /// the overload, nor what the fault costs.
    bool InheritsBacklog(const std::string& path) const
    {
        const auto phase = Keys(path)[1];
        return m_run.facts.bottleneck && (phase == DEGRADED_PHASE || phase == CHANGED_PHASE) &&
               PhaseLatency(m_run, HEALTHY_PHASE, PHASE_ALL) != nullptr;
    }

    /// Whether an API server does not recover while a fault lasts, so that the degraded latency lacks it.
    bool LosesApiServer() const
    {
        return std::ranges::any_of(m_run.facts.faults, [this](const LoggedFault& fault) {
            const auto end = std::min(TimeInEffect(fault, m_run.facts).end, m_timelines.end);
            return std::ranges::any_of(m_timelines.apiServers, [end](const auto& server) {
                return !IsTrueThroughout(server.second, {end - Duration{1}, end});
            });
        });
    }

    /// Without faults, a run is healthy in every phase.
    std::optional<Reading> HealthyInstead(const std::string& path) const
    {
        const auto keys = Keys(path);
        const auto healthy = "/" + keys[0] + "/" + HEALTHY_PHASE + "/" + keys[2] + "/" + keys[3];
        const auto value = At(healthy);
        if (!value || HadFaults(m_run.facts))
        {
            return std::nullopt;
        }
        auto reading = Latency(healthy, *value);
        reading.standsIn = true;
        return reading;
    }

    Reading Throughput(const std::string& path, double value) const
    {
        auto reading = Pace(WithInterval(path, value));
        // More API servers have more requests in flight. Each has an entry in `silences`.
        reading.basis =
            m_conditions.isClosedLoop ? static_cast<double>(m_outcomes.silences.size()) : 0;
        return reading;
    }

    /// For a value that changes in proportion to the mean latency.
    Reading Pace(const Reading& reading) const
    {
        const double mean = At("/latency_by_phase_ms/healthy/all/mean").value_or(0);
        return WithLeaders(reading,
                           Duration::max(),
                           mean > 0 ? reading.value * LeaderEffectMs() / mean : HUGE_VAL);
    }

    const Summary& m_run;
    nlohmann::ordered_json m_json;
    Conditions m_conditions;
    Timelines m_timelines;
    Outcomes m_outcomes;
    EndOfLoad m_end;
    Duration m_zero;
    Duration m_lastFault;
};

} // namespace

RunReadings
ReadingsOf(const Summary& run, const std::vector<MetricInfo>& further)
{
    RunReadings readings{.facts = run.facts};
    for (const auto& [metric, values] : run.metrics)
    {
        for (const auto& [key, value] : values)
        {
            readings.registered.push_back(RegisteredMetric(metric, key));
        }
    }
    const MetricReader reader(run);
    for (const auto* metrics : {&MetricTable(), &std::as_const(readings.registered), &further})
    {
        for (const auto& metric : *metrics)
        {
            if (auto reading = reader.Read(metric))
            {
                readings.byPath[metric.path] = std::move(*reading);
            }
        }
    }
    return readings;
}

std::vector<Reading>
ReadingsIn(const Runs& runs, const MetricInfo& metric)
{
    std::vector<Reading> readings;
    for (const auto& [replication, run] : runs)
    {
        if (const auto found = run.byPath.find(metric.path); found != run.byPath.end())
        {
            readings.push_back(found->second);
        }
    }
    return readings;
}

bool
IsInScope(const MetricInfo& metric, const std::vector<const Runs*>& variants)
{
    const auto any = [&variants](bool (*holds)(const RunFacts&)) {
        return std::ranges::any_of(variants, [holds](const Runs* runs) {
            return std::ranges::any_of(
                *runs, [holds](const auto& run) { return holds(run.second.facts); });
        });
    };
    const auto has = [&variants](const MetricInfo& other) {
        return std::ranges::any_of(
            variants, [&other](const Runs* runs) { return !ReadingsIn(*runs, other).empty(); });
    };
    switch (metric.scope)
    {
    case MetricScope::ANY:
        break;
    case MetricScope::FAULTS:
        return any(IsDisturbed);
    case MetricScope::NO_FAULTS:
        return !any(IsDisturbed);
    case MetricScope::NO_TIMELINES:
        return any([](const RunFacts& facts) { return !facts.timelines; });
    case MetricScope::MIXED_LOAD:
        return !any(IsDisturbed) && has(MetricNamed("write_mean_ms")) &&
               has(MetricNamed("read_mean_ms"));
    case MetricScope::FULL_LOAD:
        return !any(IsDisturbed) && any([](const RunFacts& facts) {
            return facts.bottleneck || (facts.conditions && facts.conditions->isClosedLoop);
        });
    }
    return true;
}

} // namespace etcdlab::study
