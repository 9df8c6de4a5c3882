// SPDX-License-Identifier: GPL-2.0-only
// The part of World that tells handlers what happens.
#include "helper/world.h"
#include "model/simulator/clock.h"

#include <utility>

namespace etcdlab
{

namespace
{

void
ConnectCpuWork(ns3::ObjectBase& process, const ProcessCpu::Handler& handler)
{
    process.TraceConnectWithoutContext("CpuWork", ns3::Callback<void, const CpuWork&>(handler));
}

} // namespace

void
World::OnRequestBegun(BegunObservers::Observer observer)
{
    m_requestBegun.Add(std::move(observer));
}

void
World::OnRequestEnded(RequestObservers::Observer observer)
{
    m_requestEnded.Add(std::move(observer));
}

void
World::OnWatch(WatchObservers::Observer observer)
{
    m_watchNews.Add(std::move(observer));
}

void
World::OnFault(FaultObservers::Observer observer)
{
    m_faultNews.Add(std::move(observer));
}

void
World::OnBegin(LoadObservers::Observer observer)
{
    m_begins.Add(std::move(observer));
}

void
World::OnLoad(LoadObservers::Observer observer)
{
    m_loadBegins.Add(std::move(observer));
}

void
World::OnJoined(JoinObservers::Observer observer)
{
    m_joined.Add(std::move(observer));
}

void
World::OnApiServersChanged(LoadObservers::Observer observer)
{
    m_apiServersChanged.Add(std::move(observer));
}

void
World::OnKubernetesWrite(WriteObservers::Observer observer)
{
    m_kubernetesWrites.Add(std::move(observer));
}

// Members are followed only if somebody wants to know: it costs time.

void
World::OnCpuWork(CpuObserver observer)
{
    for (const auto& member : m_members)
    {
        ConnectCpuWork(*member, observer(member->GetName()));
    }
    m_cpuObservers.push_back(std::move(observer));
}

void
World::OnSync(SyncObservers::Observer observer)
{
    if (m_synced.Add(std::move(observer)))
    {
        for (const auto& member : m_members)
        {
            FollowSyncs(*member);
        }
    }
}

void
World::OnCommit(CommitObservers::Observer observer)
{
    if (m_committed.Add(std::move(observer)))
    {
        for (const auto& member : m_members)
        {
            FollowCommits(*member);
        }
    }
}

void
World::OnTaken(TakenObservers::Observer observer)
{
    if (m_taken.Add(std::move(observer)))
    {
        for (const auto& member : m_members)
        {
            FollowTaken(*member);
        }
    }
}

void
World::RecordWatches(KvClient& client, std::uint64_t number)
{
    client.OnWatch([this, number](const WatchNews& news) {
        m_watchRecorder.OnNews(number, news);
        m_watchNews(number, news);
    });
}

void
World::FollowCpu(ns3::ObjectBase& process, const std::string& node)
{
    for (const auto& observer : m_cpuObservers)
    {
        ConnectCpuWork(process, observer(node));
    }
}

void
World::FollowSyncs(EtcdMember& member)
{
    if (m_synced.AreThere())
    {
        member.TraceConnectWithoutContext(
            "Synced",
            ns3::Callback<void, std::uint64_t, ns3::Time, const std::vector<raft::Entry>&>(
                [this,
                 name = member.GetName()](std::uint64_t, ns3::Time takes, const auto& entries) {
                    m_synced(name, ToDuration(takes), entries);
                }));
    }
}

void
World::FollowCommits(EtcdMember& member)
{
    if (m_committed.AreThere())
    {
        member.TraceConnectWithoutContext(
            "Committed",
            ns3::Callback<void, ns3::Time>([this, name = member.GetName()](ns3::Time took) {
                m_committed(name, ToDuration(took));
            }));
    }
}

void
World::FollowTaken(EtcdMember& member)
{
    if (m_taken.AreThere())
    {
        member.TraceConnectWithoutContext(
            "Taken",
            ns3::Callback<void, const MessagePtr&, std::uint64_t>(
                [this, name = member.GetName()](const MessagePtr& call, std::uint64_t id) {
                    m_taken(name, call, id);
                }));
    }
}

/// For watchers: the delay of an event starts when the first member has applied it.
void
World::FollowRevisions(const ns3::Ptr<EtcdMember>& member)
{
    if (m_scenario.workload.watchers > 0)
    {
        m_watchRecorder.OnRevision(member->GetRevision());
        member->TraceConnectWithoutContext(
            "Revision", ns3::MakeCallback(&WatchRecorder::OnRevision, &m_watchRecorder));
    }
}

} // namespace etcdlab
