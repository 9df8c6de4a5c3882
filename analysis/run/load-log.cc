// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/run/load-log.h"

#include "analysis/results/availability.h"
#include "analysis/results/measured-requests.h"
#include "helper/kubernetes-helper.h"
#include "model/simulator/clock.h"

#include <algorithm>

namespace etcdlab
{

namespace
{

Duration
StartOfSent(const SentRequest& request)
{
    return request.time.start;
}

} // namespace

LoadLog::LoadLog(World& world, const TimelineObserver& timelines)
    : m_world(world),
      m_timelines(timelines),
      m_deadline(world.GetScenario().deadline.value_or(DEFAULT_DEADLINE))
{
    const auto names = world.GetScenario().ClientNodes();
    world.OnRequestBegun(
        [this, nodes = std::vector<Symbol>(names.begin(), names.end())](const auto& record) {
            if (m_isOpen)
            {
                const auto own = std::ranges::find(nodes, record.client) - nodes.begin();
                const auto sender = record.movedFrom < 0 ? own : record.movedFrom;
                m_waiting[record.call] = m_requests.size();
                m_requests.push_back({.time = {Now(), Duration::max()},
                                      .sender = static_cast<std::uint32_t>(sender),
                                      .metOutage = IsCutOff(record.client, Now())});
            }
        });
    world.OnRequestEnded(
        [this](auto, const auto& record, const auto&, const auto*) { TakeEnd(record); });
}

void
LoadLog::TakeEnd(const RequestRecord& record)
{
    const auto waiting = m_waiting.extract(record.call);
    if (!waiting)
    {
        return;
    }
    auto& request = m_requests[waiting.mapped()];
    request = OutlineOf(record, request.sender);
    request.time.end = Now();
    request.metOutage = IsCutOff(record.client, record.start) || IsCutOff(record.client, Now());
}

/// Without a fault, an outage may be the effect of an overload.
bool
LoadLog::IsCutOff(const std::string& apiServer, Duration time) const
{
    return !m_world.GetFaultLog().empty() && m_timelines.ShareAt(apiServer, time) < 1;
}

void
LoadLog::Update()
{
    const auto* kubernetes = m_world.GetKubernetes();
    if (kubernetes == nullptr)
    {
        return;
    }
    const auto nodes = m_world.GetScenario().AllApiServers();
    const auto& servers = kubernetes->ApiServers();
    for (std::size_t i = 0; i < servers.size(); ++i)
    {
        const auto& log = servers[i]->Log().ApiRequests();
        for (const auto& probe :
             ProbesAmong(std::span(log).subspan(std::exchange(m_taken[i], log.size()))))
        {
            const auto reached = static_cast<std::uint32_t>(
                std::ranges::find_if(servers,
                                     [&](const auto& each) { return &*each == probe.server; }) -
                servers.begin());
            // The probe only reads, and stands for clients that also write.
            const double share =
                reached < servers.size() ? m_timelines.ShareAt(nodes[reached], probe.start) : 0;
            m_requests.insert(std::ranges::upper_bound(m_requests, probe.start, {}, StartOfSent),
                              {.time = {probe.start, probe.end},
                               .queue = reached,
                               .succeeded = ProbeSucceeded(probe) && share > 0,
                               .isShed = !ProbeSucceeded(probe),
                               .metOutage = share < 1});
        }
    }
}

void
LoadLog::Finish()
{
    Update();
    m_waiting.clear();
    std::erase_if(m_requests, [this](const SentRequest& request) {
        return request.time.end == Duration::max() && Now() - request.time.start <= m_deadline;
    });
}

Duration
LoadLog::KnownUntil() const
{
    // A probe is logged only when it ends.
    const auto wait = m_world.GetKubernetes() != nullptr ? kube::PROBE_DEADLINE : m_deadline;
    return Now() - std::chrono::floor<std::chrono::seconds>(wait) - std::chrono::seconds(1);
}

std::span<const SentRequest>
LoadLog::SentIn(Window time) const
{
    return {std::ranges::lower_bound(m_requests, time.start, {}, StartOfSent),
            std::ranges::lower_bound(m_requests, std::max(time.start, time.end), {}, StartOfSent)};
}

bool
LoadLog::HasBadRequest(Window time) const
{
    return std::ranges::any_of(SentIn(time),
                               [this](const auto& request) { return request.IsBad(m_deadline); });
}

Trend
LoadLog::TrendIn(Window stretch) const
{
    const auto& scenario = m_world.GetScenario();
    std::vector<SentRequest> events;
    for (const auto& [client, watcher, applied, arrived] : m_world.GetWatchDeliveries())
    {
        events.push_back(
            {.time = {applied, arrived},
             .queue = static_cast<std::size_t>(client * scenario.workload.watchers + watcher),
             .succeeded = true});
    }
    return std::max(TrendOfBacklog(scenario, m_requests, stretch),
                    TrendOfBacklog(scenario, events, stretch));
}

} // namespace etcdlab
