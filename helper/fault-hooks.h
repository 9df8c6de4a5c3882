// SPDX-License-Identifier: GPL-2.0-only
// Carries out faults on the members, proxies and links of a simulated world.
#pragma once

#include "helper/etcd-cluster-helper.h"
#include "helper/link-faults.h"
#include "helper/member-operator.h"
#include "model/etcd/member/etcd-member.h"
#include "model/fault/fault-type.h"
#include "model/proxy/tcp-proxy.h"
#include "model/transport/wan.h"

#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <vector>

namespace etcdlab
{

/// Members that can join while the simulation runs.
struct Newcomers
{
    std::vector<std::string> names;
    /// Make a member and start it; once per name. Returns nullptr if no running member is there.
    std::function<ns3::Ptr<EtcdMember>(const std::string&)> join;
    /// Restore a snapshot (EtcdClusterHelper::Restore). Empty: not possible.
    std::function<std::vector<ns3::Ptr<EtcdMember>>(const std::vector<std::string>& members,
                                                    const EtcdClusterHelper::Saved&)>
        restore = {};
};

/// API servers that faults can restart.
struct RestartableApiServers
{
    std::vector<std::string> nodes = {};
    std::function<void(const std::string& node)> stop = {};
    /// @param endpoints names of members; empty: as before
    std::function<void(const std::string& node, const std::vector<std::string>& endpoints)> start =
        {};
    std::function<Undo(const std::string& node, bool withoutPower)> stopNode = {};
    /// Whether all API servers and controllers work that can.
    std::function<bool()> areHealthy = [] { return true; };
};

/// Remembers which fault holds what. So faults may overlap and heal in any order.
class FaultHooks : public FaultSite
{
  public:
    FaultHooks(Wan& wan,
               std::vector<ns3::Ptr<EtcdMember>> members,
               std::vector<ns3::Ptr<TcpProxy>> proxies,
               Newcomers newcomers = {},
               std::map<std::string, std::vector<std::string>> sites = {},
               RestartableApiServers apiServers = {});

    FaultHooks(const FaultHooks&) = delete;
    FaultHooks& operator=(const FaultHooks&) = delete;

    const FaultScope& Scope() const
    {
        return m_scope;
    }

    const LinkFaults& Links() const
    {
        return m_links;
    }

    /// What faults add to a sync of a member's disk. @param usual how long it takes without them
    Duration DiskDelay(const std::string& member, Duration usual) const;

    std::string Leader() const override;
    bool Exists(const std::string& process) const override;
    bool IsHealthy() override;
    void ChangeMembers(const MemberRequest& request, Duration patience, Answer done) override;
    Undo Crash(const std::string& process) override;
    Undo StopGracefully(const std::string& member) override;
    void InstallVersion(const std::string& member, const std::string& version) override;
    void Restart(const std::string& process) override;
    Undo Pause(const std::string& member) override;
    bool MoveLeader(const std::string& to) override;
    void Defragment(const std::string& member, std::optional<Duration> takes) override;
    void AfterDefragmenting(const std::string& member, std::function<void()> done) override;
    void Compact(Answer done) override;
    void DisarmAlarms(Answer done) override;
    Undo SetClockRate(const std::string& member, double rate) override;
    std::vector<std::string> ApiServers() const override;
    void RestartApiServer(const std::string& node,
                          const std::vector<std::string>& endpoints,
                          Duration takes,
                          Answer done) override;
    Undo StopNode(const std::string& node, bool withoutPower) override;
    bool SaveSnapshot(const std::string& member) override;
    void RestoreSnapshot(const std::vector<std::string>& members,
                         std::uint64_t raise,
                         Answer done) override;
    void ForceNewCluster(const std::string& member, bool keepsFlag, Answer done) override;
    Undo Block(const std::string& from, const std::string& to) override;
    Undo CutLink(const std::string& from, const std::string& to) override;
    Undo ChangeLink(const std::string& from,
                    const std::string& to,
                    const LinkChange& change) override;
    Undo SlowDisk(const std::string& member,
                  DiskChoice disk,
                  double factor,
                  Duration latency) override;
    Undo StickDisk(const std::string& member, DiskChoice disk) override;
    Undo FillDisk(const std::string& member) override;

  private:
    void Ask(const Request& request, const Answer& done);
    using Holder = std::uint64_t; //!< a fault's hold on something; later ones are greater
    using Holders = std::set<Holder>;

    struct Slowdown
    {
        double factor = 1;
        Duration latency{0};
    };

    struct DiskFaults
    {
        Holders stuck;
        std::map<Holder, Slowdown> slow;
    };

    /// The faults that hold one process.
    struct Process
    {
        Holders down;
        Holders paused;
        Holders fullDisk;
        std::map<DiskRole, DiskFaults> disks = {{DiskRole::DATA, {}}, {DiskRole::WAL, {}}};
        std::map<Holder, double> clock;
    };

    EtcdMember* Member(const std::string& name) const;
    TcpProxy* Proxy(const std::string& process) const;
    void Kill(const std::string& process);
    /// Start a member that joins. @return whether it exists now
    bool StartNewcomer(const std::string& name);
    /// Start it if nothing keeps it down.
    void StartIfFree(const std::string& process);
    Undo HoldDown(const std::string& process);
    void AwaitService(const std::vector<std::string>& members, const Answer& done);
    /// @param add enters the fault for its holder, at each chosen disk
    Undo HoldDisks(const std::string& member,
                   DiskChoice disk,
                   const std::function<void(DiskFaults&, Holder)>& add);
    void ApplyDisk(const std::string& member);
    void ApplyClock(const std::string& member);

    LinkFaults m_links;
    std::vector<ns3::Ptr<EtcdMember>> m_members;
    std::vector<ns3::Ptr<TcpProxy>> m_proxies;
    Newcomers m_newcomers;
    MemberOperator m_operator;
    RestartableApiServers m_apiServers;
    std::map<std::string, int> m_restarts;                       //!< under way, by API server
    std::map<std::string, std::vector<std::string>> m_endpoints; //!< given last, by API server
    EtcdClusterHelper::Saved m_saved;
    FaultScope m_scope;
    std::map<std::string, Process> m_processes;
    Holder m_next = 0;
    raft::Index m_appliedBefore = 0; //!< By the leader, at the last call of IsHealthy.
};

} // namespace etcdlab
