// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/run/kubernetes-words.h"

#include "analysis/output/text.h"
#include "analysis/report/run/fault-words.h"
#include "analysis/results/numbers/headline.h"
#include "model/base/contains.h"

#include <algorithm>

namespace etcdlab::report
{

namespace
{

const Availability&
AvailabilityOf(const Summary& run)
{
    static const Availability none;
    return run.kubernetes && run.kubernetes->availability ? *run.kubernetes->availability : none;
}

/// "for 17 s", "twice, for up to 17 s" or "for the rest of the run". @param windows not empty
std::string
HowLong(const std::vector<Window>& windows, Duration end)
{
    const auto times = windows.size() == 2 ? "twice" : SpokenCount(windows.size(), "time");
    if (windows.back().end >= end)
    {
        return (windows.size() == 1 ? "" : times + ", the last time ") +
               "for the rest of the run (" + SpokenTime(windows.back().Length()) + ")";
    }
    return (windows.size() == 1 ? "for " : times + ", for up to ") +
           SpokenTime(LongestLength(windows));
}

/// "52 to 57 s after the fault", or with several faults or none "... after the start of the load".
std::string
When(const Summary& run, Duration first, Duration last)
{
    const auto faults = InjectedFaults(run);
    const auto fault = faults.empty() ? Duration{0} : faults[0].record.start - KubernetesBegin(run);
    const bool afterFault = faults.size() == 1 && fault <= first;
    const auto seconds = [from = afterFault ? fault : Duration{0}](Duration time) {
        return fmt::format("{:.0f}", ToSeconds(time - from));
    };
    return output::SpanText(seconds(first), seconds(last)) + " s after " +
           (afterFault ? "the fault" : "the start of the load");
}

} // namespace

Duration
KubernetesBegin(const Summary& run)
{
    return AvailabilityOf(run).begin;
}

bool
IsPartlyAvailable(const Window& degraded, const ApiOutages& api)
{
    return std::ranges::none_of(api.unavailable, [&](const Window& whole) {
        return whole.start < degraded.end && degraded.start < whole.end &&
               degraded.Length() < whole.Length() + api.threshold;
    });
}

std::vector<Duration>
ReplacementTimes(const std::vector<kube::Eviction>& evictions)
{
    std::vector<Duration> times;
    for (const auto& eviction : evictions)
    {
        if (eviction.replaced)
        {
            times.push_back(*eviction.replaced);
        }
    }
    std::ranges::sort(times);
    return times;
}

std::string
DisruptionClause(const Summary& run)
{
    const auto& seen = AvailabilityOf(run);
    return "the Kubernetes control plane was disrupted " + HowLong(seen.disruptions, seen.end);
}

std::string
LostLeaseClause(const Summary& run, const std::string& component)
{
    auto gaps = run.kubernetes ? run.kubernetes->lostLocks : std::vector<kube::LostLock>();
    std::erase_if(gaps, [&component](const auto& gap) { return gap.component != component; });
    Duration idle{0};
    for (const auto& gap : gaps)
    {
        idle += gap.end - gap.start;
    }
    const auto& last = gaps.back();
    const auto failed =
        static_cast<std::uint64_t>(std::ranges::count(gaps, true, &kube::LostLock::renewalFailed));
    const auto cause = failed == 0
                           ? ""
                           : fmt::format("{} lost its leader-election lease{}, so ",
                                         component,
                                         failed == 1 ? "" : " " + SpokenCount(failed, "time"));
    return fmt::format(
        "{}{} for {}{}",
        cause,
        component == kube::KUBE_SCHEDULER ? "no pod was scheduled" : "no controller ran",
        last.regained ? SpokenTime(idle) : "the rest of the run",
        !last.regained                ? ""
        : gaps.size() > 1             ? " in total"
        : last.successor != last.node ? ", until the standby on " + last.successor + " took over"
                                      : "");
}

std::string
ApiOutageClause(const Summary& run)
{
    const auto& seen = AvailabilityOf(run);
    const auto api = seen.api.value_or(ApiOutages());
    const bool partly = std::ranges::any_of(
        api.degraded, [&api](const Window& window) { return IsPartlyAvailable(window, api); });
    const auto degraded = partly ? "failed or stalled " + HowLong(api.degraded, seen.end) : "";
    if (api.unavailable.empty())
    {
        return "some API requests " + degraded;
    }
    return "the API was unavailable " + HowLong(api.unavailable, seen.end) +
           (partly ? " (some requests " + degraded + ")" : "");
}

std::string
NotReadyClause(const Summary& run)
{
    const auto& seen = AvailabilityOf(run);
    const auto& outages = seen.history.notReady;
    std::vector<std::string> sites;
    std::uint64_t open = 0;
    Duration back{0};
    for (const auto& outage : outages)
    {
        if (!outage.site.empty() && !Contains(sites, outage.site))
        {
            sites.push_back(outage.site);
        }
        open += outage.end ? 0 : 1;
        back = std::max(back, outage.end.value_or(back));
    }
    constexpr std::size_t MOST_SITES = 3;
    return fmt::format("{} of {}{} became NotReady {} ({})",
                       seen.NodesNotReady(),
                       SpokenCount(seen.history.workers, "worker"),
                       sites.empty() ? ""
                       : sites.size() > MOST_SITES
                           ? ", in " + SpokenCount(sites.size(), "site") + ","
                           : ", in " + SpokenList(sites) + ",",
                       When(run, outages.front().start, outages.back().start),
                       open > 0 ? fmt::format("{} still NotReady at the end", open)
                                : "all Ready again " + When(run, back, back));
}

std::string
EvictionsClause(const Summary& run)
{
    const auto& seen = AvailabilityOf(run);
    const auto& history = seen.history;
    const auto& evictions = history.evictions;
    const std::string throttled =
        history.throttledZones.empty()
            ? ""
            : "; the node controller slowed or stopped evictions, because at least 55 % of a "
              "zone's nodes were NotReady";
    if (evictions.empty())
    {
        const bool isTolerated = std::ranges::all_of(history.notReady, [&](const auto& outage) {
            return outage.end.value_or(seen.end) - outage.start < history.toleration;
        });
        return "no pod was evicted during the run" +
               (isTolerated ? ", because no worker was NotReady for the pods' toleration of " +
                                  SpokenTime(*history.toleration)
                            : throttled);
    }
    const auto ready = ReplacementTimes(evictions);
    const auto evicted = fmt::format("{} {} evicted {}",
                                     SpokenCount(evictions.size(), "pod"),
                                     evictions.size() == 1 ? "was" : "were",
                                     When(run, evictions.front().time, evictions.back().time));
    return evicted +
           (ready.empty()
                ? ", and none ran again"
                : fmt::format(", and {} ran again {}",
                              ready.size() == evictions.size() ? "all"
                                                               : std::to_string(ready.size()),
                              When(run, ready.front(), ready.back()))) +
           throttled;
}

std::string
MarkedDownSentence(const Summary& run)
{
    std::vector<std::string> nodes;
    for (const auto& down : AvailabilityOf(run).history.markedDown)
    {
        if (!Contains(nodes, down.node))
        {
            nodes.push_back(down.node);
        }
    }
    return nodes.empty() || !AvailabilityOf(run).api.value_or(ApiOutages()).degraded.empty()
               ? ""
               : "The load balancer stopped using " + SpokenList(nodes) +
                     ", because /readyz failed there.";
}

std::string
QueueingSentence(const Summary& run)
{
    constexpr Duration NOTICEABLE = std::chrono::milliseconds(100);
    const auto& levels = AvailabilityOf(run).history.priorityLevels;
    const auto text = output::Join(levels, "; ", [NOTICEABLE](const auto& level) {
        const auto& [queued, rejected, longest] = level.second;
        return rejected == 0 && longest < NOTICEABLE
                   ? ""
                   : fmt::format("{} at the level {} for up to {}{}",
                                 output::Grouped(SpokenCount(queued, "request")),
                                 level.first,
                                 SpokenTime(longest),
                                 rejected == 0 ? ""
                                               : fmt::format(" ({} got status 429)", rejected));
    });
    return text.empty() ? "" : "API Priority and Fairness queued " + text + ".";
}

} // namespace etcdlab::report
