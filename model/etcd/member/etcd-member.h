// SPDX-License-Identifier: GPL-2.0-only
// An etcd member as an ns-3 application.
#pragma once

#include "model/base/application.h"
#include "model/base/cpu.h"
#include "model/base/lifetime.h"
#include "model/etcd/cluster-record.h"
#include "model/etcd/expired-lease.h"
#include "model/etcd/member-config.h"
#include "model/etcd/peers/peer-probers.h"
#include "model/etcd/peers/peer-streams.h"
#include "model/etcd/server/auto-compactor.h"
#include "model/etcd/server/etcd-server.h"
#include "model/etcd/server/raft-node.h"
#include "model/etcd/server/snapshots.h"
#include "model/etcd/service/client-service.h"
#include "model/etcd/service/member-admin.h"
#include "model/simulator/random-stream.h"
#include "model/simulator/timer.h"
#include "model/storage/member-storage.h"
#include "model/transport/grpc/grpc-server.h"
#include "model/transport/process-network.h"

#include <ns3/log.h>
#include <ns3/traced-callback.h>

#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

namespace etcdlab
{

class EtcdMetrics;
class PeerStages;

/// What a member needs before it starts, besides its settings (MemberConfig).
struct MemberSetup
{
    std::string name;
    std::vector<Peer> cluster; //!< the cluster's first members, with this one unless `joining`
    /// The member joins a running cluster. An operator asks the others to add it, before or after
    /// it starts. It begins with an empty disk and serves clients once it has caught up.
    bool joining = false;
    std::vector<Peer> contacts; //!< the members when it joins; etcd asks the cluster for them
    /// Finds the node of a member that joined later, by name; stands for DNS and http://NAME:2380.
    std::function<ns3::Ptr<ns3::Node>(const std::string&)> findNode;
    Network* network = nullptr;
    Accounting accounting = Accounting::ETCD;
    /// Every response header has `leader_id` (etcd pull request 22327, merged after 3.7).
    bool namesLeader = false;
    /// The member that is to be the first leader; empty: any. No other member stands for election
    /// until it has been elected. Later elections are free.
    std::string placedLeader;
    raft::Observer* observer = nullptr; //!< may be null; not owned
    ClusterRecord* record = nullptr;    //!< of the cluster; nullptr: none is kept. Not owned
    /// Makes the record of a cluster that this member begins with its data; empty: none is kept.
    std::function<ClusterRecord*(const ClusterRecord* parent)> newRecord;
    /// The data of a restored cluster that it begins with (see RestoredSnapshot); nullptr: none.
    raft::SnapshotPtr restored;
    std::shared_ptr<Cpu> cpu; //!< of a machine shared with others; nullptr: its own
    Disk::Queue disk;         //!< likewise
};

/**
 * The process `etcd`: listens to its peers at port 2380 and, once it has applied an entry of the
 * present term, to clients at its client port.
 *
 * A member that has been removed from its cluster stops by itself and cannot be started again.
 *
 * Attributes: the fields of MemberConfig (HeartbeatInterval, ElectionTimeout, CpuCores …).
 *
 * Trace sources: Leader, Applied, Revision, Synced, Committed, Taken, CpuWork, Heard, Ready,
 * Changed, Dropped. Connect Changed before the member starts.
 */
class EtcdMember : public Application
{
  public:
    static ns3::TypeId GetTypeId();

    /// Signature of the trace source Leader. @param leader its name, empty for none
    using LeaderTracedCallback = void (*)(std::string leader);
    /// Signature of Applied. @param index of the entry
    using AppliedTracedCallback = void (*)(std::uint64_t index);
    /// Signature of Revision. @param revision of the store
    using RevisionTracedCallback = void (*)(Revision revision);
    /// Signature of Synced. @param bytes written @param takes how long @param entries written
    using SyncedTracedCallback = void (*)(std::uint64_t bytes,
                                          ns3::Time takes,
                                          const std::vector<raft::Entry>& entries);
    /// Signature of Committed. @param took how long
    using CommittedTracedCallback = void (*)(ns3::Time took);
    /// Signature of Taken. @param call its body @param id of the request
    using TakenTracedCallback = void (*)(const MessagePtr& call, std::uint64_t id);
    /// Signature of Heard. @param silence the time since the leader's message before
    using HeardTracedCallback = void (*)(ns3::Time silence);
    /// Signature of Ready.
    using ReadyTracedCallback = void (*)();
    /// Signature of Changed.
    using ChangedTracedCallback = void (*)();
    /// Signature of Dropped.
    using DroppedTracedCallback = void (*)(const raft::Message& message);

    EtcdMember();
    ~EtcdMember() override;

    /// Call once, before the application starts.
    void SetUp(MemberSetup setup);
    void SetConfig(const MemberConfig& config);
    const MemberConfig& GetConfig() const;

    /// From now on, the database may exceed its quota by so many bytes, or by any amount if that is
    /// unset. An alarm that is raised stays.
    void AllowBeyondQuota(std::optional<std::uint64_t> bytes)
    {
        m_config.beyondQuota = bytes;
    }

    /// Set MemberSetup::namesLeader, before the application starts.
    void NameLeaderInAnswers();

    const std::string& GetName() const;
    raft::NodeId GetMemberId() const;

    /// True once it serves clients.
    bool IsReady() const
    {
        return m_ready;
    }

    /// The leader it knows; empty if none.
    std::string GetLeader() const;
    /// When it last took a message from the leader it knew then, in simulated time; 0 if never.
    Duration GetLastHeard() const;
    /// Its randomized election timeout. Only while it runs.
    Duration GetPatience() const;
    /// When that runs out if it hears nobody, in simulated time. Only while it runs.
    Duration GetElectionDue() const;
    /// The term it is in; 0 before the first start.
    raft::Term GetTerm() const;
    raft::Index GetAppliedIndex() const;
    Revision GetRevision() const;
    /// The store as it is now; empty before the first start.
    const KvStore& GetStore() const;

    /// The furthest state that it had applied, but did not know to be committed when it restarted.
    /// nullptr if there is none.
    const raft::SnapshotPtr& GetStateBeforeRestart() const
    {
        return m_beforeRestart;
    }

    const Wal& GetWal() const;
    std::uint64_t GetWalSyncs() const;
    /// A disk that has both roles counts the syncs of the log and of the backend.
    const Disk& GetDisk(DiskRole role = DiskRole::DATA) const;
    /// Disk::TransferSeconds of the busier one.
    double GetDiskTransferSeconds() const;
    /// Its counts begin at the last start.
    const Backend& GetBackend() const;
    /// Members with a full store, as far as this one knows. While there is one, all refuse puts.
    const std::set<raft::NodeId>& GetAlarms() const;
    /// See EtcdServer::IsOutOfSpace.
    bool IsOutOfSpace() const
    {
        return m_server->IsOutOfSpace();
    }

    /// etcdctl defrag: the backend's file shrinks to what is in use. See EtcdServer::Defragment.
    void Defragment(std::optional<Duration> takes = {});
    /// Make a request as an operator at this member. `done` is called with the answer, or never if
    /// the member stops before.
    void Ask(const Request& request, std::function<void(const ServerResult&)> done);
    const GrpcServer& GetClientServer() const;
    const PeerCounters& GetSentTo(const std::string& peer) const;
    const SnapshotCounters& GetSnapshotCounters() const;

    /// The leases that it has revoked as the leader, because they had expired.
    const std::vector<ExpiredLease>& GetExpiredLeases() const
    {
        return m_expiredLeases;
    }

    /// The consensus state.
    const raft::Raft& GetRaft() const
    {
        return m_raft->Raft();
    }

    /// The cluster's members, after the changes that this member has applied.
    const Membership& GetMembers() const;
    bool IsLearner() const;
    /// True once it knows that it has been removed.
    bool IsRemoved() const;

    /// Change the members of the cluster (etcdctl member add, promote, remove). `done` is called
    /// once, with etcd's error if the change fails; never if this member stops before.
    void ChangeMembers(const MemberRequest& request, MemberAdmin::Done done);
    /// What its probers have measured. Only while it runs.
    const PeerProbers& GetProbers() const;
    /// What it shows at /metrics. Only after the first start.
    const EtcdMetrics& GetMetrics() const;

    /// Ask the leader to hand over to this member (etcdctl move-leader).
    void RequestLeadership();

    /// kill -9: connections are reset, and what was not synced is lost. No effect if not running.
    void Crash();

    /// Start again from what the disk holds. Nothing happens if it is running, or has been removed.
    void Restart();

    bool IsRunning() const
    {
        return m_life.Lasts();
    }

    /// Whether its process has been started again, and is still reading its WAL.
    bool IsStarting() const
    {
        return m_starting;
    }

    /// Only after the first start.
    bool IsDefragmenting() const
    {
        return m_server->IsDefragmenting();
    }

    /// Only after the first start.
    const PeerStreams& GetPeerStreams() const
    {
        return *m_peers;
    }

    /// Run another version from the next start on. See MemberConfig::ChangeVersion.
    void InstallVersion(const std::string& version);

    /// etcdctl snapshot save: the state as it is now. Only while it runs; no leader is needed.
    raft::SnapshotPtr SaveSnapshot() const;

    /**
     * Start with --force-new-cluster; a running process is stopped first. The member is alone in its
     * cluster then, with its data. Members that have been removed like this stop as soon as they reach
     * it.
     *
     * @param keepsFlag whether the flag stays: then each later start does the same
     */
    void ForceNewCluster(bool keepsFlag);

    /// Get a new data directory with a restored snapshot, and start with it in a new cluster. A
    /// running process is stopped first. @param data see RestoredSnapshot @param cluster all its members
    void Restore(raft::SnapshotPtr data, std::vector<Peer> cluster, ClusterRecord& record);

    /// The number of the cluster that it belongs to, or belonged to in an earlier life: 0 unless an
    /// operator has begun others.
    std::size_t GetCluster() const;
    std::size_t GetCluster(std::uint32_t incarnation) const;

    /// Whether it has ever run. Before that, most of the getters above must not be called.
    bool HasStarted() const
    {
        return m_server != nullptr;
    }

    /**
     * SIGTERM. Nothing happens if the member is not running or is already stopping.
     *
     * It takes no more requests and ends its client connections. Calls under way are cut off; with
     * drain_clients they get up to RequestTimeout to end. A leader then hands over to the voter
     * that has been connected longest, and looks every tick whether that one leads, for up to
     * RequestTimeout. Then the process exits.
     */
    void StopGracefully();

    /// Hand leadership over to another member. @return false if this one does not lead, or is `to`
    bool MoveLeader(const std::string& to);

    /**
     * SIGSTOP and SIGCONT. A paused process does nothing, but its kernel still acknowledges and
     * buffers what arrives. When the process goes on, it gets all of that, and one late tick.
     */
    void Pause();
    void Resume();
    bool IsPaused() const;

    /// How fast its clock runs, compared with the true time. This changes its ticks, and so
    /// heartbeats and elections. The timers of requests, reads and connections keep the true time.
    void SetClockRate(double rate);

    /// Faults of the disk, from now on (see Disk). Only after the first start; the process need not
    /// run. A full disk ends the process at its next write to the log.
    void SetDiskSlowdown(DiskRole role, double factor, Duration latency);
    void SetDiskStuck(DiskRole role, bool stuck);
    void SetDiskFull(bool full);

    /**
     * Random are election timeouts, phases of ticks, sync latencies, progress intervals of watches,
     * and slow phases of the CPU.
     * @return the number of streams used (4)
     */
    std::int64_t AssignStreams(std::int64_t stream) override;

  protected:
    void DoDispose() override;

  private:
    void StartApplication() override;
    void StopApplication() override;

    void Tick();
    Duration TickInterval() const;
    void ScheduleTick(Duration when);
    /// End the client connections, hand over leadership, then exit.
    void HandOver();
    /// Exit if `to` leads or the deadline is over; else look again at the next tick.
    void AwaitTransfer(raft::NodeId to, Duration deadline);
    /// The other voter that has been connected longest; NO_NODE if there is none.
    raft::NodeId LongestConnected() const;
    void Exit();
    void OnConnected();
    void AdjustTicks(int attemptsLeft);
    void OnSoftState(const raft::SoftState& state);
    /// After a restart: propose this member's client address, again until it serves clients
    /// (etcdserver/server.go: publish). To do so it must apply an entry of the present term.
    void Publish();
    void OnApplied(const raft::Entry& entry);
    void Receive(const raft::Message& message);
    void Take(const raft::Message& message);
    void OnMembersChanged(const raft::ConfChange* change);
    void OnPeerRequest(const MessagePtr& request, const PeerHttpResponder& respond);
    void OnGone();
    void BeginToServe();
    bool HandleOrRefuse(const RpcRequest& call, const GrpcServer::Responder& respond);
    Membership InitialMembers() const;
    std::uint64_t MakeClusterId() const;
    void MakeStorage();
    void JoinCluster(ClusterRecord* record);
    void RemoveOthers();
    Duration WriteRestored();
    raft::Config RaftConfig();
    RaftNode::Handlers RaftHandlers();
    void StartCpu();
    void StartService();
    void StartPeers();
    std::vector<Peer> Others() const;
    const std::string& NameOf(raft::NodeId id) const;
    ns3::Ptr<ns3::Node> NodeOf(raft::NodeId id) const;

    MemberSetup m_setup;
    MemberConfig m_config;
    std::string m_installed; //!< the version of the next start; empty: as before
    raft::NodeId m_id = raft::NO_NODE;
    std::uint64_t m_clusterId = 0;
    raft::NodeId m_leader = raft::NO_NODE;
    Duration m_lastHeard{0}; //!< from a leader
    bool m_awaitsPlacedLeader = false;
    bool m_ready = false;
    std::uint32_t m_incarnation = 0;     //!< restarts so far
    std::vector<std::size_t> m_clusters; //!< the number of its cluster in each life
    bool m_forcesNewCluster = false;     //!< --force-new-cluster is set at the next start
    bool m_keepsFlag = false;            //!< and at all later ones
    ns3::EventId m_restoring;            //!< a new data directory is being written

    ns3::Ptr<RandomStream> m_random;      //!< elections and ticks
    ns3::Ptr<RandomStream> m_diskRandom;  //!< sync latencies
    ns3::Ptr<RandomStream> m_watchRandom; //!< progress intervals of watch streams
    std::optional<std::int64_t> m_cpuStream;
    ns3::Ptr<RandomStream> m_cpuRandom; //!< Slow phases. An ideal CPU needs none.
    std::unique_ptr<ProcessCpu> m_cpu;
    Duration m_raftTime{0};                   //!< See CpuWork::serial.
    std::unique_ptr<MemberStorage> m_storage; //!< from the first start on
    std::unique_ptr<RaftNode> m_raft;
    std::unique_ptr<EtcdServer> m_server;
    std::unique_ptr<AutoCompactor> m_compactor;
    std::unique_ptr<ClientService> m_service;
    std::unique_ptr<PeerStreams> m_peers;
    std::unique_ptr<PeerHttpClient> m_posts;
    std::unique_ptr<Snapshots> m_snapshots;
    std::unique_ptr<MemberAdmin> m_admin;
    bool m_removed = false;
    raft::SnapshotPtr m_beforeRestart;

    std::unique_ptr<PeerStages> m_peerStages;
    std::unique_ptr<PeerProbers> m_probers;
    GrpcServer m_grpc;
    std::unique_ptr<EtcdMetrics> m_metrics;
    std::unique_ptr<ProcessNetwork> m_process; //!< the network; stands still while paused
    double m_clockRate = 1;
    Duration m_nextTick{0};
    bool m_starting = false;
    bool m_stopping = false; //!< StopGracefully has been called
    Timer m_tick{[this] { Tick(); }};
    ns3::EventId m_transfer;
    ns3::EventId m_adjust;
    ns3::EventId m_publish;
    Lifetime m_life = Lifetime::Ended(); //!< of its process
    Lifetime m_start;                    //!< of a restart that is under way

    std::vector<ExpiredLease> m_expiredLeases;
    ns3::TracedCallback<std::string> m_leaderTrace;
    ns3::TracedCallback<std::uint64_t> m_appliedTrace;
    ns3::TracedCallback<Revision> m_revisionTrace;
    ns3::TracedCallback<std::uint64_t, ns3::Time, const std::vector<raft::Entry>&> m_syncedTrace;
    ns3::TracedCallback<ns3::Time> m_committedTrace;
    ns3::TracedCallback<const MessagePtr&, std::uint64_t> m_takenTrace;
    ns3::TracedCallback<const CpuWork&> m_cpuWorkTrace;
    ns3::TracedCallback<ns3::Time> m_heardTrace;
    ns3::TracedCallback<> m_readyTrace;
    ns3::TracedCallback<> m_changedTrace;
    ns3::TracedCallback<const raft::Message&> m_droppedTrace;
    static ns3::LogComponent g_log; //!< NS_LOG=EtcdMember
};

} // namespace etcdlab
