// SPDX-License-Identifier: GPL-2.0-only
#include "helper/fault-hooks.h"

#include "model/etcd/store/member-id.h"
#include "model/simulator/clock.h"

#include <algorithm>
#include <utility>

namespace etcdlab
{

namespace
{

/// How often to see whether a member serves clients.
constexpr Duration SERVICE_POLL = std::chrono::milliseconds(10);

} // namespace

FaultHooks::FaultHooks(Wan& wan,
                       std::vector<ns3::Ptr<EtcdMember>> members,
                       std::vector<ns3::Ptr<TcpProxy>> proxies,
                       Newcomers newcomers,
                       std::map<std::string, std::vector<std::string>> sites,
                       RestartableApiServers apiServers)
    : m_links(wan),
      m_members(std::move(members)),
      m_proxies(std::move(proxies)),
      m_newcomers(std::move(newcomers)),
      m_operator([this] { return Member(Leader()); },
                 [this](const auto& name) { return StartNewcomer(name); }),
      m_apiServers(std::move(apiServers))
{
    m_scope.joining = m_newcomers.names;
    m_scope.sites = std::move(sites);
    for (const auto& name : wan.Nodes())
    {
        if (!m_scope.sites.contains(name))
        {
            (wan.IsRouter(name) ? m_scope.routers : m_scope.nodes).push_back(name);
        }
    }
    for (const auto& [ends, line] : wan.Lines())
    {
        if (line->config.link.shared.value_or(false))
        {
            m_scope.lines.insert(ends);
        }
    }
    for (const auto& member : m_members)
    {
        m_scope.members.push_back(member->GetName());
    }
    for (const auto& proxy : m_proxies)
    {
        const auto node =
            std::find_if(m_scope.nodes.begin(), m_scope.nodes.end(), [&](const auto& name) {
                return wan.GetNode(name) == proxy->GetNode();
            });
        m_scope.proxies.push_back(*node);
    }
    for (const auto& [ends, link] : wan.Links())
    {
        m_scope.links[ends] = link->config;
    }
}

EtcdMember*
FaultHooks::Member(const std::string& name) const
{
    for (const auto& member : m_members)
    {
        if (member->GetName() == name)
        {
            return ns3::PeekPointer(member);
        }
    }
    return nullptr;
}

TcpProxy*
FaultHooks::Proxy(const std::string& process) const
{
    for (std::size_t i = 0; i < m_proxies.size(); ++i)
    {
        if (PROXY_PREFIX + m_scope.proxies[i] == process)
        {
            return ns3::PeekPointer(m_proxies[i]);
        }
    }
    return nullptr;
}

std::string
FaultHooks::Leader() const
{
    const EtcdMember* leader = nullptr;
    const auto rank = [](const EtcdMember& member) {
        return std::pair(member.GetCluster(), member.GetTerm());
    };
    for (const auto& member : m_members)
    {
        const bool leads = member->IsRunning() && member->GetLeader() == member->GetName();
        if (leads && (leader == nullptr || rank(*member) > rank(*leader)))
        {
            leader = ns3::PeekPointer(member);
        }
    }
    return leader == nullptr ? "" : leader->GetName();
}

bool
FaultHooks::Exists(const std::string& process) const
{
    const auto* member = Member(process);
    return member != nullptr ? member->HasStarted() : Proxy(process) != nullptr;
}

bool
FaultHooks::IsHealthy()
{
    const auto* leader = Member(Leader());
    if (leader == nullptr)
    {
        return false;
    }
    const auto applied = std::exchange(m_appliedBefore, leader->GetAppliedIndex());
    const auto isHealthy = [&](const std::string& name) {
        const auto& holds = m_processes[name];
        if (leader->GetMembers().Find(MemberId(name)) == nullptr || !holds.down.empty() ||
            !holds.paused.empty())
        {
            return true;
        }
        const auto* member = Member(name);
        return member != nullptr && member->IsReady() && member->GetLeader() == leader->GetName() &&
               member->GetAppliedIndex() >= applied;
    };
    return std::ranges::all_of(AllMembers(m_scope), isHealthy) && m_apiServers.areHealthy();
}

void
FaultHooks::ChangeMembers(const MemberRequest& request, Duration patience, Answer done)
{
    m_operator.Change(request, patience, std::move(done));
}

bool
FaultHooks::StartNewcomer(const std::string& name)
{
    if (Member(name) == nullptr)
    {
        const auto member = m_newcomers.join(name);
        if (!member)
        {
            return false;
        }
        m_members.push_back(member);
    }
    return true;
}

void
FaultHooks::Kill(const std::string& process)
{
    if (auto* member = Member(process))
    {
        member->Crash();
    }
    else
    {
        Proxy(process)->Crash();
    }
}

void
FaultHooks::StartIfFree(const std::string& process)
{
    if (!m_processes[process].down.empty())
    {
        return;
    }
    auto* member = Member(process);
    if (member == nullptr)
    {
        Proxy(process)->Restart();
    }
    else if (!member->IsRunning())
    {
        member->Restart();
        if (!m_processes[process].paused.empty())
        {
            m_processes[process].paused.clear(); // SIGSTOP was for the old process
        }
    }
}

Undo
FaultHooks::HoldDown(const std::string& process)
{
    const auto holder = ++m_next;
    m_processes[process].down.insert(holder);
    return [this, process, holder] {
        if (m_processes[process].down.erase(holder) > 0)
        {
            if (auto* member = Member(process); member != nullptr && member->IsRunning())
            {
                member->Crash(); // a graceful stop that has not come to its end
            }
            StartIfFree(process);
        }
    };
}

Undo
FaultHooks::Crash(const std::string& process)
{
    Kill(process);
    return HoldDown(process);
}

Undo
FaultHooks::StopGracefully(const std::string& member)
{
    Member(member)->StopGracefully();
    return HoldDown(member);
}

void
FaultHooks::InstallVersion(const std::string& member, const std::string& version)
{
    Member(member)->InstallVersion(version);
}

void
FaultHooks::Restart(const std::string& process)
{
    m_processes[process].down.clear();
    Kill(process);
    StartIfFree(process);
}

Undo
FaultHooks::Pause(const std::string& member)
{
    const auto holder = ++m_next;
    if (!Member(member)->IsRunning())
    {
        return {};
    }
    m_processes[member].paused.insert(holder);
    Member(member)->Pause();
    return [this, member, holder] {
        auto& paused = m_processes[member].paused;
        if (paused.erase(holder) > 0 && paused.empty())
        {
            Member(member)->Resume();
        }
    };
}

bool
FaultHooks::MoveLeader(const std::string& to)
{
    const auto leader = Leader();
    return !leader.empty() && Exists(to) && Member(leader)->MoveLeader(to);
}

void
FaultHooks::Defragment(const std::string& member, std::optional<Duration> takes)
{
    Member(member)->Defragment(takes);
}

void
FaultHooks::AfterDefragmenting(const std::string& member, std::function<void()> done)
{
    auto* self = Member(member);
    const auto check = [self, pending = std::make_shared<Undo>(std::move(done))] {
        if (*pending && !(self->IsRunning() && self->IsDefragmenting()))
        {
            std::exchange(*pending, nullptr)();
        }
    };
    self->TraceConnectWithoutContext("Changed", ns3::Callback<void>([check] { check(); }));
    self->TraceConnectWithoutContext(
        "Committed", ns3::Callback<void, ns3::Time>([check](const ns3::Time&) { check(); }));
    check();
}

void
FaultHooks::Ask(const Request& request, const Answer& done)
{
    const auto leader = Leader();
    if (leader.empty())
    {
        done("etcdserver: no leader");
        return;
    }
    Member(leader)->Ask(request, [done](const ServerResult& result) {
        done(result.code == GrpcCode::OK ? "ok" : result.error);
    });
}

void
FaultHooks::Compact(Answer done)
{
    const auto leader = Leader();
    const auto revision = leader.empty() ? 0 : Member(leader)->GetRevision();
    Ask(CompactionRequest{revision, false}, done);
}

void
FaultHooks::DisarmAlarms(Answer done)
{
    const auto leader = Leader();
    for (const auto id : leader.empty() ? std::set<raft::NodeId>{} : Member(leader)->GetAlarms())
    {
        Ask(AlarmRequest{false, id}, done);
    }
}

Undo
FaultHooks::SetClockRate(const std::string& member, double rate)
{
    const auto holder = ++m_next;
    m_processes[member].clock[holder] = rate;
    ApplyClock(member);
    return [this, member, holder] {
        m_processes[member].clock.erase(holder);
        ApplyClock(member);
    };
}

void
FaultHooks::ApplyClock(const std::string& member)
{
    const auto& rates = m_processes[member].clock;
    Member(member)->SetClockRate(rates.empty() ? 1 : rates.rbegin()->second);
}

std::vector<std::string>
FaultHooks::ApiServers() const
{
    return m_apiServers.nodes;
}

void
FaultHooks::RestartApiServer(const std::string& node,
                             const std::vector<std::string>& endpoints,
                             Duration takes,
                             Answer done)
{
    if (m_restarts[node]++ == 0)
    {
        m_apiServers.stop(node);
    }
    if (!endpoints.empty())
    {
        m_endpoints[node] = endpoints;
    }
    ns3::Simulator::Schedule(ToTime(takes), [this, node, done] {
        if (--m_restarts[node] == 0)
        {
            m_apiServers.start(node, m_endpoints[node]);
        }
        done("");
    });
}

Undo
FaultHooks::StopNode(const std::string& node, bool withoutPower)
{
    return m_apiServers.stopNode ? m_apiServers.stopNode(node, withoutPower) : [] {};
}

bool
FaultHooks::SaveSnapshot(const std::string& member)
{
    const auto* from = Member(member);
    if (!from->IsRunning())
    {
        return false;
    }
    m_saved = {from->SaveSnapshot(), from->GetCluster()};
    return true;
}

void
FaultHooks::RestoreSnapshot(const std::vector<std::string>& members,
                            std::uint64_t raise,
                            Answer done)
{
    if (!m_saved.snapshot || !m_newcomers.restore)
    {
        done("no snapshot was saved");
        return;
    }
    for (const auto& name : members)
    {
        m_processes[name].down.clear();
    }
    m_saved.raise = raise;
    for (const auto& member : m_newcomers.restore(members, m_saved))
    {
        if (Member(member->GetName()) == nullptr)
        {
            m_members.push_back(member);
        }
    }
    AwaitService(members, done);
}

void
FaultHooks::ForceNewCluster(const std::string& member, bool keepsFlag, Answer done)
{
    if (!Exists(member))
    {
        done("there is no such member yet");
        return;
    }
    m_processes[member].down.clear();
    Member(member)->ForceNewCluster(keepsFlag);
    AwaitService({member}, done);
}

void
FaultHooks::AwaitService(const std::vector<std::string>& members, const Answer& done)
{
    if (std::all_of(members.begin(), members.end(), [this](const auto& name) {
            return Member(name)->IsReady();
        }))
    {
        done("ok");
        return;
    }
    ns3::Simulator::Schedule(ToTime(SERVICE_POLL),
                             [this, members, done] { AwaitService(members, done); });
}

Undo
FaultHooks::Block(const std::string& from, const std::string& to)
{
    return m_links.Block(from, to);
}

Undo
FaultHooks::CutLink(const std::string& from, const std::string& to)
{
    return m_links.CutLink(from, to);
}

Undo
FaultHooks::ChangeLink(const std::string& from, const std::string& to, const LinkChange& change)
{
    return m_links.ChangeLink(from, to, change);
}

Undo
FaultHooks::SlowDisk(const std::string& member, DiskChoice disk, double factor, Duration latency)
{
    return HoldDisks(member, disk, [factor, latency](DiskFaults& faults, Holder holder) {
        faults.slow[holder] = {factor, latency};
    });
}

Undo
FaultHooks::HoldDisks(const std::string& member,
                      DiskChoice disk,
                      const std::function<void(DiskFaults&, Holder)>& add)
{
    const auto holder = ++m_next;
    for (auto& [role, faults] : m_processes[member].disks)
    {
        if (disk.value_or(role) == role)
        {
            add(faults, holder);
        }
    }
    ApplyDisk(member);
    return [this, member, holder] {
        for (auto& [role, faults] : m_processes[member].disks)
        {
            faults.stuck.erase(holder);
            faults.slow.erase(holder);
        }
        ApplyDisk(member);
    };
}

Duration
FaultHooks::DiskDelay(const std::string& member, Duration usual) const
{
    const auto holds = m_processes.find(member);
    if (holds == m_processes.end() || holds->second.disks.at(DiskRole::WAL).slow.empty())
    {
        return {};
    }
    const auto& slow = holds->second.disks.at(DiskRole::WAL).slow.rbegin()->second;
    return std::chrono::round<Duration>(usual * (slow.factor - 1)) + slow.latency;
}

Undo
FaultHooks::StickDisk(const std::string& member, DiskChoice disk)
{
    return HoldDisks(
        member, disk, [](DiskFaults& faults, Holder holder) { faults.stuck.insert(holder); });
}

Undo
FaultHooks::FillDisk(const std::string& member)
{
    const auto holder = ++m_next;
    m_processes[member].fullDisk.insert(holder);
    ApplyDisk(member);
    return [this, member, holder] {
        m_processes[member].fullDisk.erase(holder);
        ApplyDisk(member);
        StartIfFree(member);
    };
}

void
FaultHooks::ApplyDisk(const std::string& member)
{
    const auto& holds = m_processes[member];
    for (const auto& [role, faults] : holds.disks)
    {
        const auto slow = faults.slow.empty() ? Slowdown{} : faults.slow.rbegin()->second;
        Member(member)->SetDiskSlowdown(role, slow.factor, slow.latency);
        Member(member)->SetDiskStuck(role, !faults.stuck.empty());
    }
    Member(member)->SetDiskFull(!holds.fullDisk.empty());
}

} // namespace etcdlab
