// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/run/timeline-observer.h"

#include "analysis/results/fault-table.h"
#include "analysis/results/statistics.h"
#include "helper/scenario/control-plane.h"
#include "model/simulator/clock.h"

#include <algorithm>
#include <span>
#include <utility>

namespace etcdlab
{

namespace
{

/// A twentieth of the shortest stall, which is Linux's TCP_RTO_MIN.
constexpr Duration STALLED_POLL = std::chrono::milliseconds(10);
/// After the load and the faults, a recovery is followed in these steps, and for at most this long.
constexpr Duration RECOVERY_STEP = std::chrono::milliseconds(100);
constexpr Duration RECOVERY_LIMIT = std::chrono::seconds(60);

/// The last fault that started at this time, or else the last one that ended then.
std::optional<std::size_t>
FaultAt(Duration time, const FaultLog& faults)
{
    std::optional<std::size_t> started;
    std::optional<std::size_t> ended;
    for (std::size_t i = 0; i < faults.size(); ++i)
    {
        started = faults[i].start == time && !faults[i].target.empty() ? i : started;
        ended = faults[i].end == time ? i : ended;
    }
    return started ? started : ended;
}

} // namespace

bool
TimelineObserver::Track::Set(const Reach& reach)
{
    if (reach.share == m_reach.share && (reach.share == 1 || reach.reason == m_reach.reason))
    {
        return false;
    }
    if (m_reach.share < 1 && Now() > m_since)
    {
        ClosePeriod(Now());
    }
    m_reach = reach;
    m_since = Now();
    return true;
}

/// Partial periods are merged, because the 70 connections of an API server recover one by one.
void
TimelineObserver::Track::ClosePeriod(Duration end)
{
    auto* last = m_periods.empty() ? nullptr : &m_periods.back();
    if (last == nullptr || last->time.end < m_since || last->reason != m_reach.reason ||
        (last->share > 0) != (m_reach.share > 0))
    {
        m_periods.push_back({{m_since, end}, m_reach.reason, m_reach.share});
        return;
    }
    const double weight = ToSeconds(end - m_since) / ToSeconds(end - last->time.start);
    last->share += weight * (m_reach.share - last->share);
    last->time.end = end;
}

/// The period that begins at the end of a silence includes it.
void
TimelineObserver::Track::Backdate(Window silence)
{
    const auto next = std::ranges::find(
        m_periods, silence.end, [](const Period& period) { return period.time.start; });
    if (next == m_periods.end())
    {
        return;
    }
    for (const auto& earlier : std::span(m_periods.begin(), next))
    {
        if (earlier.share == 0)
        {
            silence.start = std::max(silence.start, earlier.time.end);
        }
    }
    for (auto& earlier : std::span(m_periods.begin(), next))
    {
        earlier.time.end = std::min(earlier.time.end, silence.start);
    }
    next->time.start = silence.start;
    std::erase_if(m_periods, [](const Period& period) {
        return period.time.end <= period.time.start && !period.downAtEnd;
    });
}

Timeline
TimelineObserver::Track::Finish(Duration end,
                                const FaultLog& faults,
                                const std::vector<Window>& silences)
{
    if (m_reach.share < 1)
    {
        ClosePeriod(end);
        m_periods.back().downAtEnd = true;
    }
    for (const auto& silence : silences)
    {
        Backdate(silence);
    }
    const Period* previous = nullptr;
    for (auto& period : m_periods)
    {
        const bool continues = previous != nullptr && previous->time.end == period.time.start;
        period.cause = continues ? previous->cause : FaultAt(period.time.start, faults);
        period.share = SixDecimals(period.share);
        previous = &period;
    }
    return m_periods;
}

TimelineObserver::TimelineObserver(World& world)
    : m_world(world),
      m_connections(world),
      m_cluster(world, m_connections),
      m_clients(world, m_cluster, m_connections, m_life.Guard([this] { LookSoon(); }))
{
    for (const auto& member : world.GetMembers())
    {
        Follow(member);
    }
    world.OnJoined(m_life.Guard([this](const auto& member) { Follow(member); }));
    world.OnLoad(m_life.Guard([this] { OnLoad(); }));
    world.OnFault(m_life.Guard([this](const FaultRecord&) { OnPathsChanged(); }));
    world.GetWan().OnPathsChanged(m_life.Guard([this] { OnPathsChanged(); }));
}

TimelineObserver::Fingerprint
TimelineObserver::FingerprintOf(const EtcdMember& member)
{
    if (!member.IsRunning())
    {
        return {};
    }
    const auto& raft = member.GetRaft();
    return {member.IsReady(),
            member.IsDefragmenting(),
            raft.GetLeader(),
            raft.GetTransferee(),
            raft.GetTerm(),
            raft.GetLog().FirstIndex(),
            raft.GetConfState().voters.size(),
            raft.GetConfState().learners.size(),
            member.GetAlarms().empty()};
}

void
TimelineObserver::Follow(const ns3::Ptr<EtcdMember>& member)
{
    const auto check = m_life.Guard(
        [this, self = ns3::PeekPointer(member), last = std::make_shared<Fingerprint>()] {
            if (!m_world.GetBegin())
            {
                return;
            }
            if (const auto now = FingerprintOf(*self); now != *last || m_cluster.WaitsForPeers())
            {
                *last = now;
                LookSoon();
            }
        });
    member->TraceConnectWithoutContext("Changed", ns3::Callback<void>([check] { check(); }));
    member->TraceConnectWithoutContext("Ready", ns3::Callback<void>([check] { check(); }));
    // A defragmentation ends with it.
    member->TraceConnectWithoutContext(
        "Committed", ns3::Callback<void, ns3::Time>([check](const ns3::Time&) { check(); }));
}

void
TimelineObserver::OnLoad()
{
    const auto look = m_life.Guard([this] { LookSoon(); });
    for (const auto& proxy : m_world.GetProxies())
    {
        proxy->TraceConnectWithoutContext(
            "Leader", ns3::Callback<void, std::string>([look](const std::string&) { look(); }));
    }
    m_hasKubelets = ProbesApi(m_world.GetScenario());
    if (m_hasKubelets)
    {
        RunAt(Now() + kube::PROBE_INTERVAL, m_life.Guard([this] { PollKubelets(); }));
    }
    LookSoon();
}

void
TimelineObserver::OnPathsChanged()
{
    m_connections.ForgetPaths();
    m_pathsChanged = true;
    LookSoon();
}

void
TimelineObserver::LookSoon()
{
    if (m_world.GetBegin() && !std::exchange(m_isDue, true))
    {
        ns3::Simulator::ScheduleNow(m_life.Guard([this] { Look(); }));
    }
}

void
TimelineObserver::Note(Track& track, const Reach& reach)
{
    m_lastChange = track.Set(reach) ? Now() : m_lastChange;
}

void
TimelineObserver::Look()
{
    m_isDue = false;
    const bool couldCommit = m_cluster.Commit().share > 0;
    m_cluster.Update(m_pathsChanged);
    if (!std::exchange(m_pathsChanged, false) && couldCommit && m_cluster.Commit().share == 0)
    {
        m_deposed.push_back(Now());
    }
    m_clients.Update();
    Note(m_quorum, m_cluster.Quorum());
    Note(m_commit, m_cluster.Commit());
    Note(m_split, {.share = m_cluster.IsSplit() ? 0.0 : 1.0});
    m_mayRecover = m_cluster.Commit().mayRecover;
    for (const auto& [name, reach] : m_clients.ApiServers())
    {
        Note(m_apiServers[name], reach);
        m_mayRecover = m_mayRecover || reach.mayRecover;
        if (reach.isStalled && m_poll.IsExpired())
        {
            m_poll = ns3::Simulator::Schedule(ToTime(STALLED_POLL),
                                              m_life.Guard([this] { LookSoon(); }));
        }
    }
    if (m_hasKubelets)
    {
        LookAtKubelets();
    }
}

void
TimelineObserver::LookAtKubelets()
{
    auto groups = m_clients.Kubelets();
    for (const auto& [site, track] : m_kubelets)
    {
        groups.try_emplace(site, Reach{0, OutageReason::NOT_RUNNING});
    }
    for (const auto& [site, reach] : groups)
    {
        Note(m_kubelets[site], reach);
    }
}

void
TimelineObserver::PollKubelets()
{
    LookAtKubelets();
    RunAt(Now() + kube::PROBE_INTERVAL, m_life.Guard([this] { PollKubelets(); }));
}

/// A leader with a slow disk or a congested link keeps its paths, so only the election shows that it has
/// stopped. It has not committed since a quorum last heard it, which is when its reign ends, or since a
/// fault that came before its next heartbeat.
std::vector<Window>
TimelineObserver::Silences(const std::vector<Reign>& reigns) const
{
    std::vector<Window> silences;
    for (const auto deposed : m_deposed)
    {
        const auto next = std::ranges::partition_point(
            reigns, [deposed](const Reign& reign) { return reign.time.start < deposed; });
        if (next == reigns.begin() || deposed > m_world.GetEnd()) // Reigns end with the load.
        {
            continue;
        }
        const auto heard = std::prev(next)->time.end;
        auto start = heard;
        for (const auto& fault : m_world.GetFaultLog())
        {
            if (fault.start <= heard + m_world.GetScenario().member.heartbeatInterval)
            {
                start = std::max(start, fault.start);
            }
        }
        silences.push_back({std::min(start, deposed), deposed});
    }
    return silences;
}

std::optional<Timelines>
TimelineObserver::Finish(const std::vector<Reign>& reigns)
{
    // A run that was abandoned has long been quiet, and has just shut its API servers down.
    if (Now() == m_world.GetEnd())
    {
        Look();
        const auto& scenario = m_world.GetScenario();
        const auto faultsOver = m_world.GetLoadBegin().value_or(Now()) + LastFault(scenario);
        if (scenario.HasFaults() && faultsOver >= Now())
        {
            m_world.RunOn(faultsOver - Now() + RECOVERY_STEP);
        }
        for (const auto limit = Now() + RECOVERY_LIMIT; m_mayRecover && Now() < limit;)
        {
            m_world.RunOn(RECOVERY_STEP);
        }
    }
    m_life.End();
    const auto& faults = m_world.GetFaultLog();
    Timelines timelines;
    timelines.end = std::max(m_world.GetEnd(), m_lastChange);
    for (const auto& fault : faults)
    {
        timelines.end = std::max(timelines.end, fault.end.value_or(fault.start));
    }
    timelines.quorum = m_quorum.Finish(timelines.end, faults);
    const auto silences = Silences(reigns);
    timelines.commit = m_commit.Finish(timelines.end, faults, silences);
    timelines.twoClusters = WindowsOf(m_split.Finish(timelines.end, faults));
    for (auto& [name, track] : m_apiServers)
    {
        timelines.apiServers[name] = track.Finish(timelines.end, faults, silences);
    }
    for (auto& [site, track] : m_kubelets)
    {
        timelines.kubelets[site] = track.Finish(timelines.end, faults, silences);
    }
    timelines.toleratedFailures = m_cluster.ToleratedFailures();
    return m_connections.SeesConnections() ? std::optional(timelines) : std::nullopt;
}

} // namespace etcdlab
