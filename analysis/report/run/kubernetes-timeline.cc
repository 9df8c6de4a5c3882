// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/run/kubernetes-timeline.h"

#include "analysis/output/text.h"
#include "analysis/report/run/fault-words.h"
#include "analysis/report/run/kubernetes-words.h"
#include "analysis/results/numbers/text.h"
#include "analysis/results/phases.h"

#include <algorithm>
#include <set>

namespace etcdlab::report
{

namespace
{

using KubernetesEvents = std::vector<KubernetesEvent>;

void
AddControlPlane(const KubernetesSummary& cluster,
                const Availability& seen,
                KubernetesEvents& timeline)
{
    const auto endOf = [&seen](Duration end) {
        return end < seen.end ? std::optional(end) : std::nullopt;
    };
    const auto api = seen.api.value_or(ApiOutages());
    for (const auto& window : api.degraded)
    {
        if (IsPartlyAvailable(window, api))
        {
            timeline.push_back(
                {"API", window.start, endOf(window.end), "some API requests failed or stalled"});
        }
    }
    for (const auto& window : api.unavailable)
    {
        timeline.push_back({"API", window.start, endOf(window.end), "the API was unavailable"});
    }
    for (const auto& lost : cluster.lostLocks)
    {
        const bool scheduler = lost.component == kube::KUBE_SCHEDULER;
        timeline.push_back({scheduler ? "scheduler" : "controllers",
                            std::max(lost.start, Duration{0}),
                            endOf(lost.end),
                            fmt::format("no {} ran ({} {}{})",
                                        scheduler ? "scheduler" : "controller",
                                        lost.node,
                                        lost.renewalFailed ? "could not renew" : "stopped",
                                        lost.regained && lost.successor != lost.node
                                            ? ", " + lost.successor + " took over"
                                            : "")});
    }
    for (const auto& down : seen.history.markedDown)
    {
        timeline.push_back({"endpoint",
                            down.start,
                            down.end,
                            down.end == down.start ? "the virtual IP moved away from " + down.node
                                                   : "the load balancer did not use " + down.node});
    }
    for (const auto& restart : seen.history.livenessRestarts)
    {
        timeline.push_back(
            {"endpoint",
             restart.start,
             restart.end,
             "the API server on " + restart.node + " had exited and waited for its restart"});
    }
}

/// The outages of a site's nodes that overlap each other.
struct NodeWave
{
    std::string site;
    Duration start;
    std::optional<Duration> end;
    std::set<std::string> nodes = {};
};

std::vector<NodeWave>
NodeWaves(const kube::ClusterHistory& history)
{
    std::vector<NodeWave> waves;
    for (const auto& outage : history.notReady)
    {
        const auto wave = std::ranges::find_if(waves, [&outage](const NodeWave& each) {
            return each.site == outage.site && each.end.value_or(outage.start) >= outage.start;
        });
        auto& own = wave != waves.end()
                        ? *wave
                        : waves.emplace_back(NodeWave{outage.site, outage.start, outage.end});
        own.end = own.end && outage.end ? std::max(own.end, outage.end) : std::nullopt;
        own.nodes.insert(outage.node);
    }
    return waves;
}

void
AddWorkers(const kube::ClusterHistory& history, KubernetesEvents& timeline)
{
    for (const auto& wave : NodeWaves(history))
    {
        timeline.push_back({wave.site.empty() ? "workers" : WorkersNode(wave.site),
                            wave.start,
                            wave.end,
                            fmt::format("{}{} NotReady",
                                        SpokenCount(wave.nodes.size(), "worker"),
                                        wave.site.empty() ? "" : " in " + wave.site)});
        std::vector<kube::Eviction> own;
        std::ranges::copy_if(history.evictions, std::back_inserter(own), [&wave](const auto& pod) {
            return wave.nodes.contains(pod.node) && pod.time >= wave.start &&
                   pod.time <= wave.end.value_or(pod.time) + std::chrono::seconds(5);
        });
        if (own.empty())
        {
            continue;
        }
        const auto from = wave.site.empty() ? "" : " from " + wave.site;
        timeline.push_back({"evictions",
                            own.front().time,
                            own.back().time,
                            SpokenCount(own.size(), "pod") + " evicted" + from});
        if (const auto ready = ReplacementTimes(own); !ready.empty())
        {
            timeline.push_back({"replacements",
                                ready.front(),
                                ready.back(),
                                SpokenCount(ready.size(), "replacement pod") + " became ready"});
        }
    }
}

nlohmann::ordered_json
SecondsCell(const std::optional<Duration>& time)
{
    return time ? nlohmann::ordered_json(ToSeconds(*time)) : nlohmann::ordered_json();
}

} // namespace

std::vector<KubernetesEvent>
KubernetesTimeline(const Summary& run)
{
    KubernetesEvents timeline;
    if (!run.kubernetes || !run.kubernetes->availability)
    {
        return timeline;
    }
    const auto& seen = *run.kubernetes->availability;
    AddControlPlane(*run.kubernetes, seen, timeline);
    AddWorkers(seen.history, timeline);
    for (const auto& lease : run.facts.expiredLeases)
    {
        const auto time = lease.time - KubernetesBegin(run);
        timeline.push_back(
            {"endpoint", time, time, "the etcd lease of " + lease.firstKey + " expired"});
    }
    std::erase_if(timeline,
                  [](const auto& event) { return event.end && *event.end < Duration{0}; });
    std::stable_sort(timeline.begin(), timeline.end(), [](const auto& a, const auto& b) {
        return a.start < b.start;
    });
    return timeline;
}

Part
KubernetesTimelineTable(const Summary& run)
{
    constexpr std::size_t MOST_ROWS = 24;
    const auto events = KubernetesTimeline(run);
    if (events.empty())
    {
        return {};
    }
    KubernetesEvents timeline;
    const auto begin = KubernetesBegin(run);
    for (const auto& fault : InjectedFaults(run))
    {
        const auto& record = fault.record;
        const auto end = TimeInEffect(fault, run.facts).end;
        timeline.push_back({"",
                            record.start - begin,
                            end < Duration::max() ? std::optional(end - begin) : std::nullopt,
                            "fault: " + record.type + " " + record.target});
    }
    // An outage begins with the last probe that succeeded, a little before its cause.
    std::ranges::merge(
        std::exchange(timeline, {}),
        events,
        std::back_inserter(timeline),
        [](const auto& a, const auto& b) {
            return a.start - (a.lane.empty() ? 2 * kube::PROBE_INTERVAL : Duration{0}) <
                   b.start - (b.lane.empty() ? 2 * kube::PROBE_INTERVAL : Duration{0});
        });
    Rows rows = {{"Kubernetes, from the start of the load", "from s", "to s"}};
    for (std::size_t i = 0; i < std::min(MOST_ROWS, timeline.size()); ++i)
    {
        const auto& [lane, start, end, text] = timeline[i];
        rows.push_back({text,
                        FixedNumber(ToSeconds(start), 1),
                        !end            ? "end"
                        : *end == start ? ""
                                        : FixedNumber(ToSeconds(*end), 1)});
    }
    if (timeline.size() > MOST_ROWS)
    {
        rows.push_back(
            {fmt::format("and {} more in the report", timeline.size() - MOST_ROWS), "", ""});
    }
    return ColumnsPart(rows);
}

Section
AvailabilityDetail(const Summary& run, Duration zero)
{
    const auto history =
        run.kubernetes.value_or(KubernetesSummary()).availability.value_or(Availability()).history;
    auto nodes = nlohmann::ordered_json::array({{"NotReady node", "site", "from, s", "to, s"}});
    for (const auto& outage : history.notReady)
    {
        nodes.push_back(
            {outage.node, outage.site, ToSeconds(outage.start), SecondsCell(outage.end)});
    }
    auto pods = nlohmann::ordered_json::array(
        {{"evicted pod", "node", "evicted, s", "replacement ready, s", "on node"}});
    for (const auto& pod : history.evictions)
    {
        pods.push_back(
            {pod.pod, pod.node, ToSeconds(pod.time), SecondsCell(pod.replaced), pod.newNode});
    }
    auto leases =
        nlohmann::ordered_json::array({{"etcd lease expired, s", "keys deleted", "first key"}});
    for (const auto& lease : run.facts.expiredLeases)
    {
        leases.push_back({ToSeconds(lease.time - zero), lease.keys, lease.firstKey});
    }
    return {run.kubernetes ? "Kubernetes outages" : "Expired etcd leases",
            "",
            {KubernetesTimelineTable(run),
             ScreenOnly(TablePart(nodes)),
             ScreenOnly(TablePart(pods)),
             ScreenOnly(TablePart(leases))}};
}

} // namespace etcdlab::report
