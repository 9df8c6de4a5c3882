// SPDX-License-Identifier: GPL-2.0-only
// Puts etcd members on nodes.
#pragma once

#include "helper/install-helper.h"
#include "model/etcd/member/etcd-member.h"
#include "model/transport/grpc/grpc-channel.h"
#include "model/transport/wan.h"

#include <map>
#include <memory>
#include <string>
#include <vector>

namespace etcdlab
{

/**
 * Makes a cluster: one EtcdMember on each of some nodes.
 *
 * It checks Raft's invariants while the simulation runs. A violation ends the simulation with
 * raft::InvariantViolation.
 */
class EtcdClusterHelper : public InstallHelper<EtcdMember>
{
  public:
    /// For Install with a NodeContainer.
    EtcdClusterHelper();

    /// @param network must outlive the simulation
    explicit EtcdClusterHelper(Network& network, Accounting accounting = Accounting::ETCD);

    /**
     * Install a cluster on nodes with an Internet stack, before Simulator::Run. Each call makes a new
     * cluster. A member has the name of its node in ns3::Names, or else the next of e1, e2, ...
     *
     * @throws InputError if a node has no TCP or has a member already, or the leader is not among them
     */
    ns3::ApplicationContainer Install(const ns3::NodeContainer& nodes) const;

    /// Choose the node whose member leads from the start, in Install with a NodeContainer.
    void SetLeader(const ns3::Ptr<ns3::Node>& node);

    using InstallHelper::AssignStreams;

    /// Set all settings of one member. It then ignores the attributes set with SetAttribute.
    void SetConfig(const std::string& member, const MemberConfig& config);

    /// Choose the member that leads from the start. Without this, the members elect one.
    void SetLeader(const std::string& member);

    /// The members name the leader in the header of every answer, which the clients' balancer
    /// "leader-aware-responses" needs. No released etcd does.
    void NameLeaderInAnswers();

    /// Install on named nodes. The helper must then live as long as the simulation. The functions
    /// below concern this cluster.
    /// @throws std::invalid_argument if a name is no node of the network
    std::vector<ns3::Ptr<EtcdMember>> Install(const Wan& wan,
                                              const std::vector<std::string>& members);

    /**
     * Start one more member while the simulation runs. It joins once the cluster has added it: ask
     * for that with EtcdMember::ChangeMembers, before this call or soon after.
     *
     * @throws std::invalid_argument if the name is no node of the network
     * @throws std::logic_error before Install
     */
    ns3::Ptr<EtcdMember> Join(const Wan& wan, const std::string& name);

    /// A snapshot as etcdctl saves it.
    struct Saved
    {
        raft::SnapshotPtr snapshot; //!< nullptr: none
        std::size_t cluster = 0;    //!< the number of the cluster that it is of
        std::uint64_t raise = 0;    //!< restore it with a revision higher by this; see RestoredSnapshot
    };

    /**
     * Restore a snapshot on these nodes, and start them as the members of a new cluster. Members that
     * stand there lose their data. The others are left alone: they still belong to the old cluster.
     *
     * @return the new cluster's members, in this order
     * @throws std::invalid_argument if a name is no node of the network
     */
    std::vector<ns3::Ptr<EtcdMember>> Restore(const Wan& wan,
                                              const std::vector<std::string>& members,
                                              const Saved& saved);

    /// Where clients reach the members, in the order in which they were installed.
    const std::vector<Endpoint>& GetEndpoints() const
    {
        return m_endpoints;
    }

    /// Of the first cluster.
    const raft::InvariantChecker& GetChecker() const
    {
        return m_clusters.front()->checker;
    }

    using Clusters = std::vector<std::unique_ptr<ClusterRecord>>;

    /// The first cluster, and those that were begun with the data of one before, by number.
    const Clusters& GetClusters() const
    {
        return m_clusters;
    }

    /// @return the number of streams used
    std::int64_t AssignStreams(std::int64_t stream);

  private:
    ns3::Ptr<EtcdMember> CreateMember(const std::string& name) const;
    ns3::Ptr<EtcdMember> Add(const Wan& wan, const std::string& name, MemberSetup setup);
    ns3::Ptr<EtcdMember> AddLater(const Wan& wan, const std::string& name, MemberSetup setup);
    ClusterRecord& BeginCluster(std::size_t parent);

    Network* m_network = nullptr;
    Accounting m_accounting = Accounting::ETCD;
    Clusters m_clusters;
    std::map<std::string, MemberConfig> m_configs;
    std::string m_leader;
    ns3::Ptr<ns3::Node> m_leaderNode;
    bool m_namesLeader = false;

    /// What members on one machine share.
    struct Machine
    {
        std::shared_ptr<Cpu> cpu;
        Disk::Queue disk;
    };

    std::map<std::string, Machine> m_machines;
    std::vector<Peer> m_cluster; //!< the initial members, or those that were restored last
    std::vector<ns3::Ptr<EtcdMember>> m_members;
    std::vector<Endpoint> m_endpoints;
};

} // namespace etcdlab
