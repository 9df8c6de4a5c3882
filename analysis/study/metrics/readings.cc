// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/metrics/readings.h"

#include "analysis/results/downtime.h"
#include "analysis/results/length/steady-state.h"
#include "analysis/results/phases.h"
#include "helper/scenario/document.h"
#include "model/base/json-text.h"

#include <algorithm>
#include <cmath>
#include <fmt/core.h>
#include <set>
#include <utility>

namespace etcdlab::study
{

namespace
{

/// With so many requests, the slowest one exceeds the true p99 in 97.5 % of the runs: 0.99^368 < 0.025.
constexpr double BOUNDS_P99 = 368;
/// A run's own interval needs a request for each of its batches.
constexpr double BOUNDS_MEAN = 20;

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
          m_zero(run.facts.loadBegin.value_or(Duration{0}))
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
        if (*value == FAILED_LATENCY)
        {
            return Reading{.unbounded = Unbounded::FAILED, .severity = 1};
        }
        switch (metric.source)
        {
        case MetricSource::EXACT:
            return metric.group == metric_group::CLIENTS ? OfFailures(Recovery(*value))
                                                         : Reading{*value};
        case MetricSource::QUORUM:
            return WithHarm(metric, {*value}, m_timelines.quorum);
        case MetricSource::COMMIT:
            return WithHarm(metric, Recovery(*value), m_timelines.commit);
        case MetricSource::CUT_OFF:
            return WithHarm(metric, Recovery(*value), MeanOfApiServers(m_timelines));
        case MetricSource::OUTAGE:
            return WithHarm(metric, Recovery(*value), WriteOutages());
        case MetricSource::BAD_SECONDS:
            return BadSeconds(metric, Recovery(*value));
        case MetricSource::FAILED_SHARE:
            return OfFailures(Recovery(*value));
        case MetricSource::DISRUPTION:
        case MetricSource::API_OUTAGE:
        case MetricSource::CONTROLLERS:
            return WithHarm(metric, Recovery(*value), ControlPlaneOutages(metric.source));
        case MetricSource::RECOVERY:
            return Recovery(*value);
        case MetricSource::PODS:
            return WithHarm(metric, Recovery(*value), {LongestPodDowntime(m_run).value()});
        case MetricSource::INSTALL:
            return WithLeaders({*value, MEAN_WITHIN * *value, MEAN_WITHIN * *value});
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
    Reading WithLeaders(Reading reading, Duration until = Duration::max()) const
    {
        reading.isRandom = m_conditions.leaderElected && m_run.facts.members.size() > 1;
        const auto& reigns = m_outcomes.reigns;
        for (std::size_t i = 1; i < reigns.size(); ++i)
        {
            if (const auto start = reigns[i].time.start; m_zero < start && start <= until)
            {
                reading.isRandom |=
                    2 * (start - reigns[i - 1].time.end) > m_conditions.electionTimeout;
            }
        }
        return reading;
    }

    /// Election timeouts, backoffs and the phases of timers decide how long any harm lasts.
    static Reading Recovery(double value)
    {
        return {.value = value, .isRandom = value > 0};
    }

    Reading WithHarm(const MetricInfo& metric, Reading reading, const Timeline& timeline) const
    {
        return WithLastingPart(metric, reading, HarmOf(timeline, m_run.facts.settling));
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
            const double expected =
                perSecond * healthy * ToSeconds(HarmEnd(m_run.facts.settling) - m_zero);
            reading.value = std::max(0.0, reading.value - expected);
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
        reading.basis = ToSeconds(m_run.facts.clients.value().deadline);
        return WithLastingPart(metric, reading, HarmToClients(m_run.facts));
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
            keys[1] == HEALTHY_PHASE && HadFaults(m_run.facts) ? m_zero : Duration::max());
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
        reading.isRandom |= IsOfWholeRun(path) && m_run.phases.contains(OUTAGE_PHASE);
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
        auto reading = WithLeaders(WithInterval(path, value));
        // More API servers have more requests in flight. Each has an entry in `silences`.
        reading.basis =
            m_conditions.isClosedLoop ? static_cast<double>(m_outcomes.silences.size()) : 0;
        return reading;
    }

    const Summary& m_run;
    nlohmann::ordered_json m_json;
    Conditions m_conditions;
    Timelines m_timelines;
    Outcomes m_outcomes;
    Duration m_zero;
};

/// The inverse of KeyOfMetric.
std::map<std::string, Reading>
ByPath(const std::map<std::string, Reading>& byKey)
{
    std::map<std::string, Reading> byPath;
    for (const auto& [key, reading] : byKey)
    {
        const auto found = std::ranges::find(MetricTable(), key, &MetricInfo::name);
        byPath[found == MetricTable().end() ? key : found->path] = reading;
    }
    return byPath;
}

} // namespace

RunReadings
ReadingsOfRun(const Summary& run, const std::vector<MetricInfo>& further)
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
                readings.byPath[metric.path] = *reading;
            }
        }
    }
    return readings;
}

RunReadings
ReadingsOf(const Summary& run, const std::vector<MetricInfo>& further)
{
    auto readings = ReadingsOfRun(run, further);
    if (!run.facts.leaders.empty())
    {
        readings.byPath = ByPath(MeanOverLeaders(run.facts.leaders));
    }
    return readings;
}

std::string
KeyOfMetric(const std::string& path)
{
    const auto found = std::ranges::find(MetricTable(), path, &MetricInfo::path);
    return found == MetricTable().end() ? path : found->name;
}

Summary
AveragedOverLeaders(const Summary& run)
{
    if (run.facts.leaders.empty())
    {
        return run;
    }
    auto json = SummaryJson(run);
    for (const auto& [path, mean] : ByPath(MeanOverLeaders(run.facts.leaders)))
    {
        const nlohmann::ordered_json::json_pointer at(path);
        if (json.contains(at) && json[at].is_number_float() && mean.unbounded != Unbounded::FAILED)
        {
            json[at] = mean.value;
        }
        else if (json.contains(at) && json[at].is_number_unsigned())
        {
            json[at] = static_cast<std::uint64_t>(std::llround(mean.value));
        }
    }
    return ParseSummary(EncodeJson(json), run.facts.scenario);
}

std::map<std::string, Runs>
RunsByLeader(const Runs& runs)
{
    std::map<std::string, Runs> byLeader;
    for (const auto& [replication, run] : runs)
    {
        if (run.facts.leaders.empty())
        {
            byLeader[""][replication] = run;
        }
        for (const auto& each : run.facts.leaders)
        {
            (byLeader[each.leader][replication] = run).byPath = ByPath(each.metrics);
        }
    }
    return byLeader;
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

std::optional<Reading>
MeanIn(const Runs& runs, const MetricInfo& metric)
{
    WeightedReadings readings;
    for (const auto& reading : ReadingsIn(runs, metric))
    {
        readings.emplace_back(reading, 1);
    }
    return readings.empty() ? std::nullopt : std::optional(MeanOfReadings(readings));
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
