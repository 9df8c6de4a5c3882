// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/real/emulate/side-by-side.h"

#include "analysis/run/run-outcomes.h"
#include "model/base/precondition.h"

#include <algorithm>
#include <cmath>
#include <functional>
#include <optional>
#include <set>

namespace etcdlab::real
{

namespace
{

using Read = std::function<std::optional<double>(const Summary&)>;

/// A figure of both, if all of them have it.
std::optional<FigurePair>
Pair(const std::string& what,
     const std::string& unit,
     const Summary& emulated,
     const std::vector<Summary>& simulated,
     const Read& read)
{
    const auto real = read(emulated);
    std::vector<double> values;
    for (const auto& run : simulated)
    {
        if (const auto value = read(run))
        {
            values.push_back(*value);
        }
    }
    if (!real || values.size() < simulated.size())
    {
        return std::nullopt;
    }
    const auto [least, greatest] = std::minmax_element(values.begin(), values.end());
    double sum = 0;
    for (const double value : values)
    {
        sum += value;
    }
    return FigurePair{
        what, unit, *real, sum / static_cast<double>(values.size()), *least, *greatest};
}

Read
Latency(const std::string& operation, const std::string& member, double LatencyStatistics::*figure)
{
    return [=](const Summary& run) -> std::optional<double> {
        const auto all = run.latency.find(operation);
        if (all == run.latency.end() || !all->second.contains(member))
        {
            return std::nullopt;
        }
        return all->second.at(member).*figure;
    };
}

/// Real members have no timelines, so only the clients' view can be compared.
std::optional<double>
BadSeconds(const Summary& run)
{
    return run.facts.clients && !run.facts.faults.empty()
               ? std::optional(ToSeconds(run.facts.clients->badTime))
               : std::nullopt;
}

Read
PhaseTime(std::size_t number)
{
    return [number](const Summary& run) -> std::optional<double> {
        const auto& phases = run.kubernetes->releases.front().phases;
        return number < phases.size()
                   ? std::optional(Milliseconds(phases[number].end - phases[number].start))
                   : std::nullopt;
    };
}

Read
CountOf(const std::string& operation)
{
    return [operation](const Summary& run) {
        const auto all = run.latency.find(operation);
        return std::optional(
            all == run.latency.end() ? 0 : static_cast<double>(all->second.at(ALL_MEMBERS).count));
    };
}

/// The times in which the API, the controllers and the scheduler did not work, if the probe ran.
std::vector<std::pair<std::string, Read>>
OutagesOfKubernetes()
{
    const auto seconds = [](Duration (*time)(const Availability&)) -> Read {
        return [time](const Summary& run) -> std::optional<double> {
            if (!run.kubernetes || !run.kubernetes->availability ||
                !run.kubernetes->availability->api)
            {
                return std::nullopt;
            }
            return ToSeconds(time(*run.kubernetes->availability));
        };
    };
    return {{"API unavailable",
             seconds([](const Availability& a) { return TotalLength(a.api->unavailable); })},
            {"API degraded",
             seconds([](const Availability& a) { return TotalLength(a.api->degraded); })},
            {"takeover, kube-controller-manager",
             seconds([](const Availability& a) { return a.controllersIdle; })},
            {"takeover, kube-scheduler",
             seconds([](const Availability& a) { return a.schedulerIdle; })}};
}

} // namespace

Summary
ComparedSummary(RunResult run)
{
    if (run.kubernetes && !run.kubernetes->releases.empty())
    {
        run.requests.clear();
        for (const auto& request : run.kubernetes->etcd)
        {
            if (request.origin == "client")
            {
                run.requests.push_back(RecordOf(request, ""));
            }
        }
        NumberRequests(run.requests);
    }
    return MakeSummary(run);
}

std::vector<FigurePair>
PairFigures(const Summary& emulated, const std::vector<Summary>& simulated)
{
    Precondition(!simulated.empty(), "an emulation is compared with at least one simulation");
    std::vector<FigurePair> figures;
    const auto add = [&](const std::string& what, const std::string& unit, const Read& read) {
        if (const auto pair = Pair(what, unit, emulated, simulated, read))
        {
            figures.push_back(*pair);
        }
    };
    for (const auto& [what, read] : OutagesOfKubernetes())
    {
        add(what, "s", read);
    }
    const auto& kubernetes = emulated.kubernetes;
    if (!figures.empty() && kubernetes->releases.empty())
    {
        return figures; // The components' own requests to etcd would only hide them.
    }
    if (kubernetes && !kubernetes->releases.empty())
    {
        const auto& phases = kubernetes->releases.front().phases;
        for (std::size_t i = 0; i < phases.size(); ++i)
        {
            add("phase " + phases[i].name, "ms", PhaseTime(i));
        }
    }
    std::set<std::string> operations; // also those that only one side asks for
    for (const auto* run : {&emulated, &simulated.front()})
    {
        for (const auto& [operation, members] : run->latency)
        {
            if (kubernetes && operations.insert(operation).second)
            {
                add(operation + ", requests", "", CountOf(operation));
            }
        }
    }
    for (const auto& [operation, members] : emulated.latency)
    {
        add(operation + ", mean", "ms", Latency(operation, ALL_MEMBERS, &LatencyStatistics::mean));
        if (!kubernetes) // its phases have few requests
        {
            add(operation + ", p50",
                "ms",
                Latency(operation, ALL_MEMBERS, &LatencyStatistics::p50));
            add(operation + ", p90",
                "ms",
                Latency(operation, ALL_MEMBERS, &LatencyStatistics::p90));
        }
        for (const auto& [member, latency] : members)
        {
            if (member != ALL_MEMBERS && members.size() > 2)
            {
                add(operation + " through " + member + ", mean",
                    "ms",
                    Latency(operation, member, &LatencyStatistics::mean));
            }
        }
    }
    if (!kubernetes)
    {
        add("throughput", "/s", [](const Summary& run) {
            return std::optional(run.throughputPerSecond);
        });
    }
    add("bad seconds", "s", BadSeconds);
    return figures;
}

} // namespace etcdlab::real
