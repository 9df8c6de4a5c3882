// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/metrics/readings.h"

#include "analysis/results/downtime.h"
#include "analysis/results/length/steady-state.h"
#include "analysis/results/phases.h"
#include "helper/scenario/document.h"

#include <algorithm>
#include <cmath>
#include <set>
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

Timeline
AsTimeline(const std::vector<Window>& windows, Duration offset, Duration end)
{
    Timeline timeline;
    for (const auto& [start, stop] : windows)
    {
        timeline.push_back({.time = {offset + start, offset + stop}, .downAtEnd = stop >= end});
    }
    return timeline;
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
          m_zero(run.facts.loadBegin.value_or(Duration{0})),
          m_lastFault(run.facts.faults.empty() ? m_zero : run.facts.faults.back().record.start)
    {
    }

    std::optional<Reading> Read(const MetricInfo& metric) const
    {
        if (metric.source == MetricSource::LATENCY)
        {
            return PhaseOrHealthyLatency(metric.path);
        }
        if (!HasValue(m_json, metric))
        {
            return std::nullopt;
        }
        const auto value = At(metric.path);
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
            return metric.group == metric_group::CLIENTS ? OfFailures({*value}) : Reading{*value};
        case MetricSource::QUORUM:
            return WithHarm(metric, {*value}, m_timelines.quorum);
        case MetricSource::COMMIT:
            return WithHarm(metric, Recovery(metric, *value, 0), m_timelines.commit);
        case MetricSource::CUT_OFF:
            return WithHarm(metric, Recovery(metric, *value), MeanOfApiServers(m_timelines));
        case MetricSource::OUTAGE:
            return WithHarm(metric, Recovery(metric, *value), WriteOutages());
        case MetricSource::BAD_SECONDS:
            return BadSeconds(metric, Recovery(metric, *value));
        case MetricSource::FAILED_SHARE:
            return OfFailures(FailedShare(*value));
        case MetricSource::DISRUPTION:
        case MetricSource::API_OUTAGE:
        case MetricSource::CONTROLLERS:
            return WithHarm(metric, Recovery(metric, *value), ControlPlaneOutages(metric.source));
        case MetricSource::PODS:
            return WithHarm(metric, Recovery(metric, *value), {LongestPodDowntime(m_run).value()});
        case MetricSource::INSTALL:
            return Pace({*value, MEAN_WITHIN * *value, MEAN_WITHIN * *value});
        case MetricSource::LATENCY:
            break;
        case MetricSource::THROUGHPUT:
            return Throughput(metric.path, *value);
        }
        return Reading{*value};
    }

  private:
    std::optional<double> At(const std::string& path) const
    {
        const nlohmann::ordered_json::json_pointer pointer(path.starts_with('/') ? path : "/");
        const auto value = m_json.contains(pointer) ? m_json.at(pointer) : nullptr;
        return value.is_number()              ? std::optional(value.get<double>())
               : value == FAILED_LATENCY_TEXT ? std::optional(FAILED_LATENCY)
                                              : std::nullopt;
    }

    /// With the run's own interval. Without one, it is as wide as that of a run without a warning can be.
    Reading WithInterval(const std::string& path, double value) const
    {
        const double widest = (path.ends_with("/mean") ? MEAN_WITHIN : P99_WITHIN) * value;
        return {value,
                value - At("/intervals" + path + "/low").value_or(value - widest),
                std::max(0.0, At("/intervals" + path + "/high").value_or(value + widest) - value)};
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

    Reading WithHarm(const MetricInfo& metric, Reading reading, const Timeline& timeline) const
    {
        return WithLastingPart(metric, std::move(reading), HarmOf(timeline, m_run.facts.settling));
    }

    /// The share of the time that the cluster loses in this metric even without its faults.
    double HealthyShare(const MetricInfo& metric) const
    {
        const auto healthy = m_run.facts.withoutFaults.value_or(HealthyHarm());
        return metric.source == MetricSource::QUORUM   ? 0
               : metric.group == metric_group::CLIENTS ? healthy.bad
                                                       : healthy.noCommit;
    }

    /// A fault is charged only with what exceeds the harm of the healthy cluster.
    Reading WithLastingPart(const MetricInfo& metric, Reading reading, Harm harm) const
    {
        const double perSecond = metric.unit == "ms" ? 1000 : 1;
        if (const double healthy = HealthyShare(metric);
            healthy > 0 && m_run.facts.settling && metric.unit.ends_with('s'))
        {
            // Rare harm varies much between two runs.
            const double expected =
                perSecond * healthy * ToSeconds(HarmEnd(m_run.facts.settling) - m_zero);
            reading.value = std::max(0.0, reading.value - expected);
            reading.below += std::min(reading.value, expected);
            reading.above += expected;
            harm.lastingShare =
                ExceedsHealthyShare(harm.lastingShare, healthy) ? harm.lastingShare - healthy : 0;
        }
        if (harm.lastingShare == 0)
        {
            return reading;
        }
        const double passing = perSecond * ToSeconds(harm.passing);
        reading.unbounded = Unbounded::LASTING;
        reading.severity = harm.lastingShare;
        reading.since = std::max(0.0, ToSeconds(harm.since - m_zero));
        reading.lasting = std::max(0.0, reading.value - passing);
        if (const auto& settling = m_run.facts.settling; settling && settling->keepsChanging)
        {
            reading.severityMargin = harm.lastingShare * reading.above / reading.value;
        }
        return reading;
    }

    Timeline WriteOutages() const
    {
        const auto& writes = m_outcomes.writes;
        return AsTimeline(
            writes.windows, {}, writes.StaysDown() ? writes.windows.back().end : Duration::max());
    }

    Timeline ControlPlaneOutages(MetricSource source) const
    {
        const auto& seen = m_run.kubernetes.value().availability.value();
        const auto windows = source == MetricSource::DISRUPTION ? seen.disruptions
                             : source == MetricSource::API_OUTAGE
                                 ? seen.api.value().unavailable
                                 : IdleTimes(*m_run.kubernetes, kube::KUBE_CONTROLLER_MANAGER);
        return AsTimeline(windows, seen.begin, seen.end);
    }

    Reading BadSeconds(const MetricInfo& metric, Reading reading) const
    {
        const auto& clients = m_run.facts.clients.value();
        const double error = CountingError(reading.value, clients.bad);
        reading.basis = ToSeconds(clients.deadline);
        reading.below += error;
        reading.above += error;
        reading = WithLastingPart(metric, reading, HarmToClients(m_run.facts));
        if (!reading.IsBounded() && reading.value > 0)
        {
            reading.severityMargin += reading.severity * error / reading.value;
        }
        return reading;
    }

    /// While requests keep failing, a longer load has more failures.
    Reading OfFailures(Reading reading) const
    {
        if (const auto harm = HarmToClients(m_run.facts); m_run.failed > 0 && harm.lastingShare > 0)
        {
            return WithLastingPart({}, reading, {harm.lastingShare, harm.since});
        }
        return reading;
    }

    Reading FailedShare(double percent) const
    {
        const double margin = CountingError(percent, m_run.failed);
        return WithLeaders({.value = percent, .below = margin, .above = margin}, m_zero, HUGE_VAL);
    }

    /// @param path /latency_by_phase_ms/PHASE/KIND/STATISTIC, /latency_of_run_ms/STATISTIC or
    ///             /latency_ms/OPERATION/all/STATISTIC
    Reading Latency(const std::string& path, double value) const
    {
        if (value == FAILED_LATENCY)
        {
            return {.unbounded = m_run.facts.bottleneck ? Unbounded::OVERLOADED : Unbounded::FAILED,
                    .severity = 1};
        }
        const auto keys = Keys(path);
        const auto& statistic = keys.back();
        const auto parent = path.substr(0, path.rfind('/'));
        const auto failed = At(parent + "/failed");
        const double count = At(parent + "/count").value();
        auto reading = WithLeaders(
            WithInterval(failed ? path : "/latency_ms/" + keys[1] + "/" + statistic, value),
            keys[1] == HEALTHY_PHASE && HadFaults(m_run.facts) ? m_zero : Duration::max(),
            LeaderEffectMs());
        reading.failedShare = !failed               ? At("/requests/failed_percent").value() / 100
                              : statistic == "mean" ? *failed / (*failed + count)
                                                    : 0;
        reading.workers = At("/kubernetes/availability/workers").value_or(0);
        // Too few requests may have missed the slow ones: the fewer, the more.
        if (const double needed = statistic == "p99" ? BOUNDS_P99 : BOUNDS_MEAN; count < needed)
        {
            reading.above +=
                (count > 1 ? value - At(parent + "/min").value() : value) * (needed / count - 1);
        }
        if (IsOfWholeRun(path))
        {
            reading.below += value * ShareOfOutages();
            reading.above += value * ShareOfOutages();
        }
        if (m_run.facts.bottleneck)
        {
            reading.unbounded = Unbounded::OVERLOADED;
            reading.severity = 1;
        }
        return reading;
    }

    static bool IsOfWholeRun(const std::string& path)
    {
        return path.starts_with("/latency_of_run_ms/");
    }

    /// Their share of all waiting. Another seed may have outages that are half or twice as long.
    double ShareOfOutages() const
    {
        const auto waiting = [this](const char* phase) {
            const auto* latency = PhaseLatency(m_run, phase, PHASE_ALL);
            return latency != nullptr ? latency->mean * static_cast<double>(latency->count) : 0;
        };
        return waiting(OUTAGE_PHASE) / (waiting(HEALTHY_PHASE) + waiting(OUTAGE_PHASE) +
                                        waiting(DEGRADED_PHASE) + waiting(CHANGED_PHASE));
    }

    /// Whether a phase follows an overloaded one. Its latency then shows neither whether a fault ended
    /// the overload, nor what the fault costs.
    bool InheritsBacklog(const std::string& phase) const
    {
        return m_run.facts.bottleneck && (phase == DEGRADED_PHASE || phase == CHANGED_PHASE) &&
               PhaseLatency(m_run, HEALTHY_PHASE, PHASE_ALL) != nullptr;
    }

    /// Without faults, a run is healthy in every phase and as a whole.
    std::optional<Reading> PhaseOrHealthyLatency(const std::string& path) const
    {
        const auto keys = Keys(path);
        const bool isWhole = IsOfWholeRun(path);
        const bool hadFaults = HadFaults(m_run.facts);
        if (const auto value = At(path); value && (hadFaults || !isWhole))
        {
            return InheritsBacklog(keys[1]) ? std::nullopt : std::optional(Latency(path, *value));
        }
        if (hadFaults)
        {
            return std::nullopt;
        }
        const auto healthy = [&keys](const std::string& kind) {
            return fmt::format("/latency_by_phase_ms/{}/{}/{}", HEALTHY_PHASE, kind, keys.back());
        };
        const auto instead = healthy(!isWhole                    ? keys[2]
                                     : At(healthy(PHASE_WRITES)) ? PHASE_WRITES
                                                                 : PHASE_ALL);
        const auto value = At(instead);
        if (!value || keys[0] == "latency_ms")
        {
            return std::nullopt;
        }
        auto reading = Latency(instead, *value);
        reading.standsIn = !isWhole;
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

namespace
{

bool
HaveOneFixedDuration(const std::vector<const Runs*>& variants)
{
    std::set<Duration> durations;
    for (const auto* runs : variants)
    {
        for (const auto& [replication, run] : *runs)
        {
            durations.insert(run.facts.conditions ? run.facts.conditions->duration : Duration{0});
        }
    }
    return durations.size() == 1 && !durations.contains(Duration{0});
}

} // namespace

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
    case MetricScope::OPERATIONS:
        return !any(
            [](const RunFacts& facts) { return !std::ranges::all_of(facts.faults, IsOperation); });
    case MetricScope::TIMED:
        return any(HadFaults) && HaveOneFixedDuration(variants);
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
