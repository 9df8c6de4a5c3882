// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/metrics/metric-table.h"

#include "analysis/metric/metric.h"
#include "analysis/output/text.h"
#include "analysis/results/phases.h"
#include "helper/scenario/document.h"

#include <algorithm>
#include <map>

namespace etcdlab::study
{

namespace
{

/// Before the name of a registered metric, which does not say itself whether more is better.
constexpr std::string_view MAXIMIZED = "max:";

// The smallest differences that matter. They are our own conventions, and `etcdlab list metrics` shows them.
constexpr MetricThreshold ANY_COUNT{0, 0};
constexpr MetricThreshold OUTAGE_MS{100, 0.1};
constexpr MetricThreshold OUTAGE_S{0.1, 0.1};
constexpr MetricThreshold RECOVERY_MS{2500, 0.1};
constexpr MetricThreshold FAILURES{0.1, 0.1};
constexpr MetricThreshold MEANS{0, 0.02};
constexpr MetricThreshold TAILS{0, 0.05};

constexpr bool MORE_IS_BETTER = true;

/// @param noun "write"  @param statistic "mean", "p99"
MetricInfo
LatencyAt(const std::string& path, const std::string& noun, const std::string& statistic)
{
    const bool isMean = statistic == "mean";
    const auto label = fmt::format("{} {} latency", statistic, noun);
    return {.name = fmt::format("{}_{}_ms", noun, statistic),
            .label = QuantileShare(statistic) ? label : Capitalized(label),
            .unit = "ms",
            .path = path,
            .clause = label + " is",
            .advantage =
                fmt::format("{}s are faster{}", noun, isMean ? "" : " at the " + statistic),
            .group = metric_group::OVERALL_LATENCY,
            .source = MetricSource::LATENCY,
            .least = isMean ? MEANS : TAILS,
            .use = MetricUse::DETAIL};
}

MetricInfo
LatencyMetric(const std::string& phase,
              const std::string& kind,
              const std::string& statistic,
              MetricUse use = MetricUse::PRIMARY,
              MetricScope scope = MetricScope::ANY)
{
    static const std::map<std::string, std::string> NOUNS = {
        {PHASE_WRITES, "write"}, {PHASE_READS, "read"}, {PHASE_ALL, "request"}};
    auto metric = LatencyAt(fmt::format("/latency_by_phase_ms/{}/{}/{}", phase, kind, statistic),
                            NOUNS.at(kind),
                            statistic);
    metric.group = metric_group::PHASE_LATENCY;
    metric.use = use;
    metric.scope = scope;
    if (phase != HEALTHY_PHASE)
    {
        const std::string when =
            phase == DEGRADED_PHASE ? " during the fault" : " after the change";
        metric.name = phase + "_" + metric.name;
        metric.label += ", " + phase;
        metric.clause.insert(metric.clause.rfind(' '), when);
        metric.advantage += when;
    }
    return metric;
}

MetricInfo
WholeRunMetric(const std::string& statistic, MetricUse use)
{
    auto metric = LatencyAt("/latency_of_run_ms/" + statistic, "request", statistic);
    metric.name = statistic + "_ms";
    metric.label = (statistic == "mean" ? "Mean" : statistic) + " latency, whole run";
    metric.clause = statistic + " latency over the whole run is";
    metric.advantage += " over the whole run";
    metric.group = metric_group::PHASE_LATENCY;
    metric.use = use;
    metric.scope = MetricScope::TIMED;
    return metric;
}

/// @param noun "number of leader changes"
MetricInfo
Detail(const std::string& name,
       const std::string& noun,
       const std::string& unit,
       const std::string& path,
       MetricGroups group = metric_group::OTHER)
{
    return {.name = name,
            .label = Capitalized(noun),
            .unit = unit,
            .path = path,
            .clause = "the " + noun + " is",
            .advantage = "the " + noun + " is lower",
            .group = group,
            .least = MEANS,
            .use = MetricUse::DETAIL};
}

} // namespace

const std::vector<MetricInfo>&
MetricTable()
{
    using enum MetricScope;
    using enum MetricSource;
    using enum MetricUse;
    namespace groups = metric_group;
    static const std::string cluster = "/kubernetes/availability/";
    static const std::vector<MetricInfo> table = {
        {"lost_writes",
         "Acknowledged writes lost",
         "",
         "/outcomes/writes_lost",
         "the number of lost writes is",
         "fewer acknowledged writes are lost",
         groups::SAFETY,
         EXACT,
         ANY_COUNT},
        {"split_brains",
         "Periods with two clusters",
         "",
         "/timelines/split_brains",
         "the number of periods with two clusters is",
         "the cluster splits less often",
         groups::SAFETY,
         EXACT,
         ANY_COUNT},
        {"no_quorum_ms",
         "Time without a quorum",
         "ms",
         "/timelines/no_quorum_ms",
         "the time without a quorum is",
         "the quorum is more available",
         groups::TIMELINES,
         QUORUM,
         OUTAGE_MS},
        {"no_commit_ms",
         "Time unable to commit",
         "ms",
         "/timelines/no_commit_ms",
         "the time unable to commit is",
         "the cluster is more available",
         groups::TIMELINES,
         COMMIT,
         OUTAGE_MS},
        {"cut_off_ms",
         "Time cut off, per API server",
         "ms",
         "/timelines/cut_off_ms",
         "the average API server is cut off for",
         "API servers are more available",
         groups::OUTAGES,
         CUT_OFF,
         OUTAGE_MS},
        {"outage_ms",
         "Total write outage",
         "ms",
         "/outcomes/unavailable/writes/total_ms",
         "writes are unavailable for",
         "the cluster is more available",
         groups::OUTAGES,
         OUTAGE,
         OUTAGE_MS,
         DETAIL},
        {"bad_s",
         "Bad seconds",
         "s",
         "/clients/bad_s",
         "bad seconds add up to",
         "more requests meet their deadline",
         groups::CLIENTS,
         BAD_SECONDS,
         OUTAGE_S,
         PRIMARY,
         FAULTS},
        {"failed_percent",
         "Failed requests",
         "%",
         "/requests/failed_percent",
         "the share of failed requests is",
         "fewer requests fail",
         groups::CLIENTS,
         FAILED_SHARE,
         FAILURES,
         PRIMARY,
         NO_FAULTS},
        {"api_servers_lost",
         "API servers that went down",
         "",
         "/timelines/api_servers_lost",
         "the number of API servers that go down is",
         "fewer API servers go down",
         groups::TIMELINES,
         EXACT,
         ANY_COUNT},
        {"disrupted_s",
         "Kubernetes disrupted",
         "s",
         cluster + "disrupted/total_s",
         "Kubernetes is disrupted for",
         "Kubernetes recovers sooner",
         groups::KUBERNETES,
         DISRUPTION,
         OUTAGE_S},
        {"pod_downtime_s",
         "Longest downtime of a pod",
         "s",
         "/pod_downtime_s",
         "a pod is down for",
         "pods are more available",
         groups::KUBERNETES,
         PODS,
         OUTAGE_S},
        {"api_outage_s",
         "API outage",
         "s",
         cluster + "api/unavailable/total_s",
         "the API is unavailable for",
         "the API is more available",
         groups::KUBERNETES,
         API_OUTAGE,
         OUTAGE_S,
         CONTEXT,
         FAULTS},
        {"controllers_idle_s",
         "Time without controllers",
         "s",
         cluster + "controllers_idle_s",
         "no controller runs for",
         "controllers recover sooner",
         groups::KUBERNETES,
         CONTROLLERS,
         OUTAGE_S,
         CONTEXT,
         FAULTS},
        {"nodes_not_ready",
         "Workers that became NotReady",
         "",
         cluster + "nodes_not_ready",
         "the number of NotReady workers is",
         "fewer workers become NotReady",
         groups::KUBERNETES,
         EXACT,
         ANY_COUNT,
         CONTEXT,
         FAULTS},
        {"pods_evicted",
         "Pods evicted",
         "",
         cluster + "pods_evicted",
         "the number of evicted pods is",
         "fewer pods are evicted",
         groups::KUBERNETES,
         EXACT,
         ANY_COUNT,
         CONTEXT,
         FAULTS},
        {"tolerated_failures",
         "Further failures tolerated",
         "",
         "/timelines/tolerated_failures",
         "the number of tolerated failures is",
         "the cluster tolerates more failures",
         groups::TIMELINES,
         EXACT,
         ANY_COUNT,
         PRIMARY,
         ANY,
         MORE_IS_BETTER},
        {"install_s",
         "Install time",
         "s",
         "/kubernetes/wall_s",
         "the install time is",
         "the install is faster",
         groups::INSTALL,
         INSTALL,
         MEANS},
        LatencyMetric(HEALTHY_PHASE, PHASE_ALL, "mean", CONTEXT, MIXED_LOAD),
        LatencyMetric(HEALTHY_PHASE, PHASE_WRITES, "mean"),
        LatencyMetric(DEGRADED_PHASE, PHASE_WRITES, "mean"),
        LatencyMetric(CHANGED_PHASE, PHASE_WRITES, "mean", PRIMARY, OPERATIONS),
        LatencyMetric(HEALTHY_PHASE, PHASE_READS, "mean"),
        LatencyMetric(DEGRADED_PHASE, PHASE_READS, "mean"),
        LatencyMetric(CHANGED_PHASE, PHASE_READS, "mean", PRIMARY, OPERATIONS),
        LatencyMetric(HEALTHY_PHASE, PHASE_WRITES, "p99"),
        LatencyMetric(DEGRADED_PHASE, PHASE_WRITES, "p99"),
        LatencyMetric(HEALTHY_PHASE, PHASE_READS, "p99"),
        LatencyMetric(DEGRADED_PHASE, PHASE_READS, "p99"),
        WholeRunMetric("mean", PRIMARY),
        WholeRunMetric("p99", PRIMARY),
        {"throughput_per_s",
         "Throughput",
         "/s",
         "/throughput_per_s",
         "throughput is",
         "throughput is higher",
         groups::THROUGHPUT,
         THROUGHPUT,
         MEANS,
         PRIMARY,
         FULL_LOAD,
         MORE_IS_BETTER},
        LatencyMetric(HEALTHY_PHASE, PHASE_ALL, "p99", DETAIL, MIXED_LOAD),
        LatencyMetric(HEALTHY_PHASE, PHASE_WRITES, "p50", DETAIL),
        LatencyMetric(HEALTHY_PHASE, PHASE_READS, "p50", DETAIL),
        WholeRunMetric("p50", DETAIL),
        {"failover_ms",
         "Failover time",
         "ms",
         "/outcomes/failover_ms",
         "failover time is",
         "failover is faster",
         groups::TIMELINES,
         COMMIT,
         OUTAGE_MS,
         DETAIL},
        {"recovery_ms",
         "Recovery after the repair",
         "ms",
         "/timelines/recovery_ms",
         "recovery takes",
         "the cluster recovers sooner after a repair",
         groups::TIMELINES,
         RECOVERY,
         RECOVERY_MS,
         CONTEXT},
        {"longest_outage_ms",
         "Longest API server outage",
         "ms",
         "/outcomes/longest_outage_ms",
         "the longest outage of an API server is",
         "API servers recover sooner",
         groups::OUTAGES,
         CUT_OFF,
         OUTAGE_MS,
         DETAIL},
        Detail("failed", "number of failed requests", "", "/requests/failed", groups::CLIENTS),
        Detail("leader_changes",
               "number of leader changes",
               "",
               "/outcomes/leader_changes",
               groups::TIMELINES),
        {"staleness_ms",
         "Age of the stalest read",
         "ms",
         "/outcomes/serializable_reads/all/oldest_ms",
         "the age of the stalest read is",
         "reads are fresher",
         groups::OTHER,
         EXACT,
         TAILS,
         CONTEXT},
        {"api_write_p99_ms",
         "p99 latency of API writes",
         "ms",
         "/kubernetes/api_write_p99_ms",
         "p99 latency of API writes is",
         "API writes are faster at the p99",
         groups::OTHER,
         EXACT,
         TAILS,
         DETAIL},
        Detail("site_traffic_bytes",
               "inter-site traffic per request",
               "bytes",
               "/traffic/bytes_between_sites_per_request"),
        Detail("price_per_million",
               "cost per million requests",
               "$",
               "/traffic/price_per_million_requests"),
    };
    return table;
}

std::vector<std::string>
MetricTableNames()
{
    std::vector<std::string> names;
    std::ranges::transform(MetricTable(), std::back_inserter(names), &MetricInfo::name);
    return names;
}

MetricInfo
WithPhase(MetricInfo metric)
{
    if (metric.path.starts_with(fmt::format("/latency_by_phase_ms/{}/", HEALTHY_PHASE)))
    {
        metric.label += ", healthy";
        metric.clause.insert(0, "healthy ");
    }
    return metric;
}

MetricInfo
MetricNamed(const std::string& name, bool ofAnyProgram)
{
    if (const auto found = std::ranges::find(MetricTable(), name, &MetricInfo::name);
        found != MetricTable().end())
    {
        return *found;
    }
    const auto own = name.substr(name.starts_with(MAXIMIZED) ? MAXIMIZED.size() : 0);
    if (const auto dot = own.find('.');
        dot != std::string::npos &&
        (ofAnyProgram || MetricRegistry::All().contains(own.substr(0, dot))))
    {
        auto metric =
            MetricAtPath(RegisteredMetric(own.substr(0, dot), own.substr(dot + 1)).path, name);
        metric.use = MetricUse::CONTEXT;
        return metric;
    }
    throw InputError(Unknown("metric", name, MetricTableNames()));
}

std::string
NounOfOperation(const std::string& operation)
{
    static const std::map<std::string, std::string> NOUNS = {
        {"put", "write"},
        {"Txn-update", "update"},
        {"linearizable_range", "read"},
        {"serializable_range", "serializable read"}};
    return NOUNS.contains(operation) ? NOUNS.at(operation) : operation + " request";
}

MetricInfo
MetricAtPath(const std::string& path, const std::string& name)
{
    static const std::map<std::string, MetricGroups> GROUPS = {
        {"latency_ms", metric_group::OVERALL_LATENCY},
        {"latency_with_timeouts_ms", metric_group::PHASE_LATENCY},
        {"latency_by_phase_ms", metric_group::PHASE_LATENCY},
        {"latency_of_run_ms", metric_group::PHASE_LATENCY},
        {"outcomes", metric_group::OUTAGES},
        {"clients", metric_group::CLIENTS},
        {"kubernetes", metric_group::KUBERNETES}};
    const auto keys = path.starts_with('/') ? Keys(path) : std::vector<std::string>{""};
    auto metric = Detail(name,
                         "value of " + name,
                         "",
                         path,
                         GROUPS.contains(keys[0]) ? GROUPS.at(keys[0]) : metric_group::OTHER);
    metric.label = name;
    if (keys[0] == "metrics")
    {
        metric.moreIsBetter = name.starts_with(MAXIMIZED);
        metric.advantage = metric.moreIsBetter
                               ? "the result is better"
                               : "the result is better, assuming that lower is better";
    }
    if (const auto found = std::ranges::find(MetricTable(), path, &MetricInfo::path);
        found != MetricTable().end())
    {
        metric = *found;
    }
    else if (keys.size() == 4 && keys[0] == "latency_ms" && keys[2] == ALL_MEMBERS &&
             keys[3] != "count")
    {
        metric = LatencyAt(path, NounOfOperation(keys[1]), keys[3]);
    }
    metric.name = name;
    return metric;
}

MetricInfo
RegisteredMetric(const std::string& metric, const std::string& key)
{
    auto info = MetricAtPath(Below(Below("/metrics", metric), key), metric + "." + key);
    info.use = MetricUse::CONTEXT;
    return info;
}

} // namespace etcdlab::study
