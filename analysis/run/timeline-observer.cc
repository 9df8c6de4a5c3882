// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/run/timeline-observer.h"

#include "analysis/results/downtime.h"
#include "analysis/results/numbers/statistics.h"
#include "analysis/results/outages/fault-table.h"
#include "analysis/run/leader-history.h"
#include "analysis/run/logged-faults.h"
#include "helper/scenario/control-plane.h"
#include "model/simulator/clock.h"

#include <algorithm>
#include <utility>

namespace etcdlab
{

namespace
{

/// A twentieth of the shortest stall, which is Linux's TCP_RTO_MIN.
constexpr Duration STALLED_POLL = std::chrono::milliseconds(10);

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

/// Partial periods are merged, because the 70 connections of an API server recover one by one. Their mean share
/// must not mix times that count for different parts of the harm.
void
AppendPeriod(Timeline& periods, const Period& next, Window lastHorizon)
{
    auto* last = periods.empty() ? nullptr : &periods.back();
    const auto mixes = [&](Duration border) {
        return last->time.start < border && border < next.time.end && last->share != next.share;
    };
    if (last == nullptr || last->time.end < next.time.start || last->reason != next.reason ||
        (last->share > 0) != (next.share > 0) || mixes(lastHorizon.start) || mixes(lastHorizon.end))
    {
        periods.push_back(next);
        return;
    }
    last->time.end = next.time.end;
    last->downAtEnd = next.downAtEnd;
    last->share +=
        ToSeconds(next.time.Length()) / ToSeconds(last->time.Length()) * (next.share - last->share);
}

} // namespace

bool
TimelineObserver::Track::Set(const Reach& reach)
{
    const auto& last = m_values.rbegin()->second;
    if (reach.share == last.share && reach.sampledAt == last.sampledAt &&
        (reach.share == 1 || reach.reason == last.reason))
    {
        return false;
    }
    const bool hasChanged = reach.share != last.share;
    m_values[Now()] = reach;
    return hasChanged;
}

double
TimelineObserver::Track::ShareAt(Duration time) const
{
    return std::prev(m_values.upper_bound(time))->second.share;
}

Duration
TimelineObserver::Track::ZeroSince() const
{
    auto since = Now();
    for (auto each = m_values.rbegin(); each != m_values.rend() && each->second.share == 0; ++each)
    {
        since = each->first;
    }
    return since;
}

void
TimelineObserver::Track::MarkSilent(Window time)
{
    const auto splitAt = [this](Duration at) {
        return m_values.emplace(at, std::prev(m_values.upper_bound(at))->second).first;
    };
    for (auto each = splitAt(time.start), end = splitAt(time.end); each != end; ++each)
    {
        if (each->second.share > 0 || each->second.sampledAt)
        {
            each->second = {0, OutageReason::ELECTION};
        }
    }
}

Timeline
TimelineObserver::Track::Finish(Duration end, const FaultLog& faults, Window lastHorizon) const
{
    Timeline periods;
    const auto values = WithSamplesAveraged(m_values);
    for (auto next = values.begin(); next != values.end();)
    {
        const auto& [since, reach] = *next++;
        if (const bool isLast = next == values.end(); reach.share < 1)
        {
            AppendPeriod(periods,
                         {.time = {since, isLast ? std::max(since, end) : next->first},
                          .reason = reach.reason,
                          .share = reach.share,
                          .downAtEnd = isLast},
                         lastHorizon);
        }
    }
    const Period* previous = nullptr;
    for (auto& period : periods)
    {
        const bool continues = previous != nullptr && previous->time.end == period.time.start;
        period.cause = continues ? previous->cause : FaultAt(period.time.start, faults);
        period.share = SixDecimals(period.share);
        previous = &period;
    }
    return periods;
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
    world.OnApiServersChanged(m_life.Guard([this] { OnPathsChanged(); }));
    world.GetWan().OnPathsChanged(m_life.Guard([this] { OnPathsChanged(); }));
}

inline TimelineObserver::Fingerprint
TimelineObserver::FingerprintOf(const EtcdMember& member)
{
    if (!member.IsRunning())
    {
        return {};
    }
    const auto& raft = member.GetRaft();
    return {.leader = raft.GetLeader(),
            .transferee = raft.GetTransferee(),
            .term = raft.GetTerm(),
            .firstIndex = raft.GetLog().FirstIndex(),
            .voters = raft.GetConfState().voters.size(),
            .learners = raft.GetConfState().learners.size(),
            .isReady = member.IsReady(),
            .isDefragmenting = member.IsDefragmenting(),
            .hasSpace = !member.IsOutOfSpace()};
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
            if (const auto now = FingerprintOf(*self); now != *last || m_cluster.HasAwaitedPeer())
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
    m_clients.BeginLoad();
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
    if (track.Set(reach))
    {
        m_lastChange = Now();
    }
}

void
TimelineObserver::Look()
{
    m_isDue = false;
    const bool pathsChanged = std::exchange(m_pathsChanged, false);
    m_clients.Update(m_cluster.Update(pathsChanged) || pathsChanged);
    Note(m_quorum, m_cluster.Quorum());
    Note(m_commit, m_cluster.Commit());
    m_voters.Set(m_cluster.Voters()); // CatchUpMonitor decides how long a run waits for a member.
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
    if (m_hasKubelets && (pathsChanged || m_lastChange == Now()))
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
TimelineObserver::Silences(const Timeline& commit, const std::vector<Reign>& reigns) const
{
    const auto heartbeat = m_world.GetScenario().member.heartbeatInterval;
    std::vector<Window> silences;
    for (const auto& outage : JoinedPeriods(commit))
    {
        const auto deposed = outage.time.start;
        const auto next = std::ranges::partition_point(
            reigns, [deposed](const Reign& reign) { return reign.time.start < deposed; });
        if (next == reigns.begin())
        {
            continue;
        }
        const auto heard = std::prev(next)->time.end;
        auto start = std::max(heard, m_world.GetBegin().value());
        for (const auto& fault : m_world.GetFaultLog())
        {
            if (fault.start <= heard + heartbeat)
            {
                start = std::max(start, fault.start);
            }
        }
        if (deposed > heard + SILENT_HEARTBEATS * heartbeat)
        {
            silences.push_back({start, deposed});
        }
    }
    return silences;
}

bool
TimelineObserver::IsAllUp() const
{
    const auto isUp = [](const Track& track) { return track.ShareAt(Now()) == 1; };
    return isUp(m_voters) &&
           std::ranges::all_of(m_apiServers, isUp, &std::pair<const std::string, Track>::second);
}

double
TimelineObserver::ShareAt(const std::string& apiServer, Duration time) const
{
    const auto track = m_apiServers.find(apiServer);
    return track == m_apiServers.end() ? 1 : track->second.ShareAt(time);
}

Duration
TimelineObserver::OutageSoFar(const std::string& apiServer) const
{
    const auto track = m_apiServers.find(apiServer);
    return track == m_apiServers.end() ? Duration{0} : Now() - track->second.ZeroSince();
}

std::optional<Timelines>
TimelineObserver::Finish(const std::vector<Reign>& reigns, Duration end, Window lastHorizon)
{
    m_life.End();
    const auto& faults = m_world.GetFaultLog();
    Timelines timelines;
    timelines.end = std::max(end, m_lastChange);
    for (const auto& fault : faults)
    {
        timelines.end = std::max(timelines.end, fault.end.value_or(fault.start));
    }
    timelines.quorum = m_quorum.Finish(timelines.end, faults);
    for (const auto& silence : Silences(m_commit.Finish(timelines.end, faults), reigns))
    {
        m_commit.MarkSilent(silence);
        for (auto* tracks : {&m_apiServers, &m_kubelets})
        {
            for (auto& [name, track] : *tracks)
            {
                track.MarkSilent(silence);
            }
        }
    }
    timelines.commit = m_commit.Finish(timelines.end, faults);
    timelines.twoClusters = WindowsOf(m_split.Finish(timelines.end, faults));
    for (auto& [name, track] : m_apiServers)
    {
        timelines.apiServers[name] = track.Finish(timelines.end, faults, lastHorizon);
        for (auto& period : timelines.apiServers[name])
        {
            period.isAbsence =
                m_world.GetPool().WasAbsent(name, period.time.start, period.time.end);
        }
    }
    for (auto& [site, track] : m_kubelets)
    {
        timelines.kubelets[site] = track.Finish(timelines.end, faults, lastHorizon);
    }
    timelines.toleratedFailures = m_cluster.ToleratedFailures();
    timelines.recovery = RecoveryTime(LoggedFaults(m_world.GetScenario(), m_world.GetFaults()),
                                      timelines,
                                      m_voters.Finish(timelines.end, faults));
    return m_connections.SeesConnections() ? std::optional(timelines) : std::nullopt;
}

} // namespace etcdlab
