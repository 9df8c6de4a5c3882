// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/results/availability.h"

#include "analysis/results/numbers/statistics.h"
#include "analysis/results/summary-visitor.h"

#include <algorithm>
#include <map>
#include <set>

namespace etcdlab
{

namespace
{

void
CountFrom(Duration begin, kube::ClusterHistory& history)
{
    const auto shift = [begin](std::optional<Duration>& time) {
        time = time ? std::optional(std::max(*time - begin, Duration{0})) : std::nullopt;
    };
    std::erase_if(history.leaseTerms,
                  [begin](const auto& term) { return term.end.value_or(begin) < begin; });
    for (auto& term : history.leaseTerms)
    {
        term.acquired = std::max(term.acquired - begin, Duration{0});
        shift(term.working);
        shift(term.end);
    }
    for (auto* outages : {&history.markedDown, &history.livenessRestarts, &history.notReady})
    {
        std::erase_if(*outages,
                      [begin](const auto& outage) { return outage.end.value_or(begin) < begin; });
        for (auto& outage : *outages)
        {
            outage.start = std::max(outage.start - begin, Duration{0});
            shift(outage.end);
        }
    }
    for (auto& eviction : history.evictions)
    {
        eviction.time = std::max(eviction.time - begin, Duration{0});
        shift(eviction.replaced);
    }
}

std::vector<Window>
UntilSettled(const std::vector<Window>& windows, const Availability& seen)
{
    return Intersection(windows, {{Duration{0}, seen.settled.value_or(Duration::max())}});
}

void
DescribeWindows(SummaryVisitor& v,
                const ResultKey& key,
                std::vector<Window>& windows,
                const Availability& seen)
{
    const auto counted = UntilSettled(windows, seen);
    v.Group(key, InFile::ALWAYS, [&] {
        v.Derived({"longest_s", "s", "the longest period"}, LongestLength(counted));
        v.Derived({"total_s", "s", "the total length of all periods"}, TotalLength(counted));
        v.Field({"windows", "", "the periods"}, windows);
    });
}

} // namespace

std::uint64_t
Availability::NodesNotReady() const
{
    std::set<std::string> nodes;
    for (const auto& outage : history.notReady)
    {
        nodes.insert(outage.node);
    }
    return nodes.size();
}

std::vector<kube::ApiRequest>
ProbesAmong(std::span<const kube::ApiRequest> requests)
{
    std::vector<kube::ApiRequest> probes;
    std::ranges::copy_if(requests, std::back_inserter(probes), [](const auto& request) {
        return request.component == kube::PROBE_COMPONENT;
    });
    return probes;
}

bool
ProbeSucceeded(const kube::ApiRequest& probe)
{
    constexpr int NOT_FOUND = 404;
    return probe.status == NOT_FOUND;
}

ApiOutages
FindApiOutages(const std::vector<kube::ApiRequest>& requests, Window probed, Duration deadline)
{
    ApiOutages outages{deadline, {}, {}};
    std::vector<Duration> successes = {probed.start, probed.end};
    std::vector<Window> bad;
    for (const auto& probe : requests)
    {
        if (probe.component != kube::PROBE_COMPONENT)
        {
            continue;
        }
        if (ProbeSucceeded(probe))
        {
            successes.push_back(std::min(probe.end, probed.end));
        }
        if (!ProbeSucceeded(probe) || probe.end - probe.start > outages.threshold)
        {
            bad.push_back({probe.start, std::min(probe.start + kube::PROBE_INTERVAL, probed.end)});
        }
    }
    SortSamples(successes);
    for (std::size_t i = 1; i < successes.size(); ++i)
    {
        if (successes[i] - successes[i - 1] > outages.threshold + kube::PROBE_INTERVAL)
        {
            outages.unavailable.push_back({successes[i - 1], successes[i]});
            bad.push_back(outages.unavailable.back());
        }
    }
    // Round robin sends only every third or fifth probe to a failed API server.
    constexpr Duration BETWEEN_BAD_PROBES = std::chrono::seconds(3);
    outages.degraded = JoinedWindows(std::move(bad), BETWEEN_BAD_PROBES);
    return outages;
}

Availability
MakeAvailability(const KubernetesResult& result)
{
    Availability availability;
    availability.begin = result.begin;
    availability.end = std::max(result.end - result.begin, Duration{0});
    if (result.harmEnd != Duration::max())
    {
        availability.settled = result.harmEnd - result.begin;
    }
    availability.history = result.history;
    CountFrom(result.begin, availability.history);
    const auto inRun = [&result](Window window) {
        return Window{std::max(window.start - result.begin, Duration{0}),
                      std::max(window.end - result.begin, Duration{0})};
    };
    std::vector<Window> disruptions;
    if (result.probed)
    {
        auto api = FindApiOutages(result.probes, {result.begin, result.end}, result.deadline);
        std::ranges::transform(api.unavailable, api.unavailable.begin(), inRun);
        std::ranges::transform(api.degraded, api.degraded.begin(), inRun);
        disruptions = api.degraded;
        availability.api = std::move(api);
    }
    std::map<bool, std::vector<Window>> idle; // By whether it is the scheduler.
    for (const auto& lost : result.lostLocks)
    {
        if (const auto window = inRun({lost.start, lost.end}); window.Length() > Duration{0})
        {
            disruptions.push_back(window);
            idle[lost.component == kube::KUBE_SCHEDULER].push_back(window);
        }
    }
    availability.schedulerIdle = TotalLength(UntilSettled(JoinedWindows(idle[true]), availability));
    availability.controllersIdle =
        TotalLength(UntilSettled(JoinedWindows(idle[false]), availability));
    availability.disruptions = JoinedWindows(std::move(disruptions));
    return availability;
}

void
Describe(SummaryVisitor& v, kube::LeaseTerm& t)
{
    v.Field({"component", "", "`kube-scheduler` or `kube-controller-manager`"}, t.component);
    v.Field({"node", "", "the control-plane node of the instance"}, t.node);
    v.Field({"acquired_s", "s", "when it acquired the lease; 0 if that was before the run"},
            t.acquired);
    v.Field({"working_s", "s", "when it had listed all objects and began to work"}, t.working);
    v.Field({"end_s", "s", "when its node stopped, or the renewal began that it gave up"}, t.end);
    v.Field({"renewal_failed", "", "whether it exited because it could not renew the lease"},
            t.renewalFailed);
}

void
Describe(SummaryVisitor& v, kube::NodeOutage& o)
{
    v.Field({"node", "", "the node"}, o.node);
    v.Field({"site", "", "its site, if it has one"}, o.site, OnlyIf(!o.site.empty()));
    v.Field({"start_s", "s", "start time"}, o.start);
    v.Field({"end_s", "s", "end time, if it ended during the run"}, o.end);
}

void
Describe(SummaryVisitor& v, kube::Eviction& e)
{
    v.Field({"pod", "", "namespace and name of the pod"}, e.pod);
    v.Field({"node", "", "the unreachable node"}, e.node);
    v.Field({"evicted_s", "s", "when the pod was marked for deletion"}, e.time);
    v.Field({"replaced_s", "s", "when a new pod of its controller was ready, if one was"},
            e.replaced);
    v.Field({"new_node", "", "the node of that pod"}, e.newNode, OnlyIf(!e.newNode.empty()));
}

void
Describe(SummaryVisitor& v, kube::QueuedRequests& q)
{
    v.Field({"queued", "", "requests that found no free seat"}, q.queued);
    v.Field({"rejected", "", "those of them that got status 429"}, q.rejected);
    v.Field({"longest_wait_s", "s", "the longest time in a queue"}, q.longestWait);
}

static void
DescribeApi(SummaryVisitor& v, ApiOutages& o, const Availability& seen)
{
    v.Field({"threshold_s",
             "s",
             "the scenario's `deadline`; a probe that takes longer counts as stalled"},
            o.threshold);
    DescribeWindows(
        v, {"unavailable", "", "periods in which no probe succeeded"}, o.unavailable, seen);
    DescribeWindows(v,
                    {"degraded", "", "periods in which some or all probes failed or stalled"},
                    o.degraded,
                    seen);
}

void
Describe(SummaryVisitor& v, Availability& a)
{
    auto& h = a.history;
    v.Field({"begin_s", "s", "the simulated time from which all other times here count"}, a.begin);
    v.Field({"end_s", "s", "the end of the run"}, a.end);
    v.Field({"settled_s",
             "s",
             "the time up to which totals count, if the run went on until it had settled"},
            a.settled);
    DescribeWindows(v,
                    {"disrupted",
                     "",
                     "periods in which the API was degraded, or no controller or scheduler ran"},
                    a.disruptions,
                    a);
    v.Group({"api", "", "what the probe saw; present only with faults or a changing network"},
            OnlyIf(a.api.has_value()),
            [&] { DescribeApi(v, a.api ? *a.api : a.api.emplace(), a); });
    v.Field({"controllers_idle_s", "s", "total time in which no controller ran"},
            a.controllersIdle);
    v.Field({"scheduler_idle_s", "s", "total time in which no scheduler ran"}, a.schedulerIdle);
    v.Field({"lease_holders", "", "the instances that held the leader-election leases"},
            h.leaseTerms);
    v.Field({"marked_down", "", "periods in which the load balancer did not use an API server"},
            h.markedDown);
    v.Field({"liveness_restarts",
             "",
             "periods from the exit of an API server until its restart, as after it kept failing "
             "/livez"},
            h.livenessRestarts);
    v.Field({"workers", "", "number of worker nodes"}, h.workers);
    v.Derived({"nodes_not_ready", "", "number of workers that became NotReady"}, a.NodesNotReady());
    v.Field({"not_ready", "", "periods in which a worker was NotReady"}, h.notReady);
    v.Field({"silent_workers",
             "",
             "workers that were still Ready at the end, but whose heartbeats failed"},
            h.silentWorkers);
    v.Field({"toleration_s", "s", "how long pods stay on a NotReady node"}, h.toleration);
    v.Derived({"pods_evicted", "", "number of evicted pods"}, std::uint64_t{h.evictions.size()});
    v.Field({"evictions", "", "pods that were evicted from unreachable nodes"}, h.evictions);
    v.Field(
        {"stranded_pods", "", "pods that were on NotReady nodes at the end, and not yet evicted"},
        h.strandedPods);
    v.Field(
        {"throttled_zones", "", "zones in which the node controller slowed or stopped evictions"},
        h.throttledZones);
    v.Map("priority_levels",
          {"<level>", "", "queueing at this priority level in all API servers, if there was any"},
          h.priorityLevels);
    v.Map("api_server_cpu",
          {"<node>", "", "fraction of this API server's CPU capacity that was used"},
          h.cpuUtilization);
}

} // namespace etcdlab
