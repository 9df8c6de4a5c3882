// SPDX-License-Identifier: GPL-2.0-only
// How a member's process starts and stops, and its clock. Each start builds its parts anew.
#include "model/etcd/cpu/cpu-pace.h"
#include "model/etcd/member/etcd-member.h"
#include "model/etcd/member/member-metrics.h"
#include "model/etcd/member/peer-stages.h"
#include "model/simulator/clock.h"

#include <ns3/simulator.h>

#include <utility>

namespace etcdlab
{

namespace
{

using namespace std::chrono_literals;

// etcdserver/server.go: adjustTicks looks every 50 ms, for 5 s
constexpr Duration TICK_ADJUST_INTERVAL = 50ms;
constexpr int TICK_ADJUST_ATTEMPTS = 100;

} // namespace

Membership
EtcdMember::InitialMembers() const
{
    std::vector<MemberInfo> members;
    for (const auto& peer : m_setup.cluster)
    {
        members.push_back({peer.id, peer.name, false});
    }
    return Membership(std::move(members));
}

void
EtcdMember::MakeStorage()
{
    if (m_storage)
    {
        return;
    }
    const auto uniform = [random = m_diskRandom] { return random->GetValue(0, 1); };
    m_storage = std::make_unique<MemberStorage>(Disk(m_config.disk, uniform, m_setup.disk));
    if (m_config.walDisk)
    {
        m_storage->walDisk.emplace(*m_config.walDisk, uniform);
    }
}

void
EtcdMember::StartApplication()
{
    if (m_setup.restored)
    {
        const auto takes = WriteRestored() - Now();
        m_restoring = ns3::Simulator::Schedule(ToTime(takes), &EtcdMember::StartApplication, this);
        return;
    }
    if (!m_installed.empty())
    {
        m_config.ChangeVersion(std::exchange(m_installed, ""));
    }
    const bool anew = m_forcesNewCluster;
    if (anew)
    {
        m_forcesNewCluster = m_keepsFlag;
        RemoveOthers();
        JoinCluster(m_setup.newRecord ? m_setup.newRecord(m_setup.record) : nullptr);
    }
    if (!m_clusters.empty() && m_clusters.back() != GetCluster())
    {
        m_beforeRestart = nullptr;
    }
    else if (HasStarted() && GetAppliedIndex() > m_storage->log.HardState().commit &&
             (!m_beforeRestart || GetAppliedIndex() >= m_beforeRestart->index))
    {
        m_beforeRestart = SaveSnapshot();
    }
    m_clusters.resize(m_incarnation + 1, GetCluster());
    NS_LOG_INFO(m_setup.name << ": starting");
    m_life = Lifetime();
    m_starting = false;
    m_awaitsPlacedLeader =
        !m_setup.placedLeader.empty() && m_storage == nullptr; // not after a restart
    StartCpu();
    MakeStorage();
    m_posts = std::make_unique<PeerHttpClient>(
        *m_setup.network,
        GetNode(),
        PeerHttpClient::Options{false, m_config.PeerDialTimeout(), Duration{0}});
    m_raft =
        std::make_unique<RaftNode>(RaftConfig(), *m_storage, m_config.Version(), RaftHandlers());
    m_server = std::make_unique<EtcdServer>(m_config, m_id, *m_cpu, m_storage->disk, *m_raft);
    m_server->Preload(m_setup.joining ? 0 : m_config.databaseSize.bytes);
    if (m_setup.record != nullptr)
    {
        m_server->ShareMemoryWith(m_setup.record->data);
    }
    m_server->Restore(InitialMembers(),
                      m_storage->log.Snapshot(),
                      m_storage->log.Entries(),
                      m_storage->log.HardState().commit);
    if (anew && m_setup.record != nullptr)
    {
        m_setup.record->data = m_server->Store();
        m_setup.record->revision = m_server->Store().CurrentRevision();
    }
    m_server->OnApplied([this](const raft::Entry& entry) { OnApplied(entry); });
    m_server->OnMembersChanged([this](const auto* change) { OnMembersChanged(change); });
    m_server->OnCommitted([this](Duration took) { m_committedTrace(ToTime(took)); });
    m_compactor = std::make_unique<AutoCompactor>(m_config, *m_server);
    StartService();
    const auto findNode = [this](raft::NodeId id) { return NodeOf(id); };
    m_snapshots =
        std::make_unique<Snapshots>(m_config, *m_storage, *m_raft, *m_server, *m_posts, findNode);
    StartPeers();
    m_server->SetActiveSince([this](raft::NodeId peer) { return m_peers->ActiveSince(peer); });
    std::vector<raft::NodeId> initial;
    for (const auto& peer : m_setup.cluster)
    {
        initial.push_back(peer.id);
    }
    m_admin = std::make_unique<MemberAdmin>(
        m_config, m_id, std::move(initial), *m_server, *m_raft, *m_peers, *m_posts, findNode);

    m_metrics = std::make_unique<EtcdMetrics>(MemberParts{m_id,
                                                          m_config,
                                                          *m_storage,
                                                          *m_raft,
                                                          *m_server,
                                                          *m_service,
                                                          *m_peers,
                                                          *m_probers,
                                                          *m_snapshots,
                                                          m_grpc,
                                                          *m_cpu},
                                              *m_setup.network,
                                              GetNode());

    // Members are not started at the same moment, so each ticks in a phase of its own.
    const auto phase = m_random->GetValue(0, 1) * ToTime(m_config.heartbeatInterval).GetSeconds();
    ScheduleTick(Now() + ToDuration(ns3::Seconds(phase)));
    m_server->Start(ToDuration(ns3::Seconds(phase)));
    m_probers->Start(ToDuration(ns3::Seconds(phase)));
    if (!m_awaitsPlacedLeader)
    {
        m_adjust = ns3::Simulator::Schedule(
            ToTime(TICK_ADJUST_INTERVAL), &EtcdMember::AdjustTicks, this, TICK_ADJUST_ATTEMPTS);
    }
    OnConnected();
    m_changedTrace();
}

void
EtcdMember::StartCpu()
{
    m_cpu = std::make_unique<ProcessCpu>(m_setup.cpu ? m_setup.cpu
                                                     : std::make_shared<Cpu>(m_config.cpu.cores));
    m_cpu->OnWork([this](const CpuWork& work) { m_cpuWorkTrace(work); });
    const auto random = [this] {
        if (!m_cpuRandom)
        {
            m_cpuRandom = ns3::Create<RandomStream>();
        }
        if (const auto stream = std::exchange(m_cpuStream, std::nullopt))
        {
            m_cpuRandom->SetStream(*stream);
        }
        return m_cpuRandom->GetValue(0, 1);
    };
    m_cpu->SetPace(CpuPace(m_config.cpu, random));
    m_peerStages = std::make_unique<PeerStages>(
        m_config,
        *m_cpu,
        PeerStages::Handlers{
            .step = [this](const auto& message) { Take(message); },
            .write = [this](auto& queue, auto count) { m_peers->SendFirst(queue, count); }});
}

RaftNode::Handlers
EtcdMember::RaftHandlers()
{
    RaftNode::Handlers handlers{
        .send =
            [this](auto& messages) {
                m_config.cpu.IsIdeal() ? m_peers->Send(messages) : m_peerStages->Send(messages);
            },
        .apply = [this](auto entries) { m_server->Apply(std::move(entries)); },
        .readState = [this](const auto& state) { m_server->OnReadState(state); },
        .softState = [this](const auto& state) { OnSoftState(state); },
        .sendSnapshot = [this](const auto& message) { m_snapshots->Send(message); },
        .applySnapshot = [this](const auto& snapshot) { m_snapshots->Apply(snapshot); },
        .synced =
            [this](auto bytes, auto takes, const auto& entries) {
                m_metrics->OnSynced(takes);
                m_syncedTrace(bytes, ToTime(takes), entries);
            },
        .occupy =
            [this] {
                const auto work = m_config.cpu.sync;
                return work > 0ns ? m_cpu->Run(Now(), work, "sync") : Now();
            },
        .writeFailed = [this] { ns3::Simulator::ScheduleNow(m_life.Guard([this] { Crash(); })); },
        .changed =
            m_changedTrace.IsEmpty() ? std::function<void()>() : [this] { m_changedTrace(); }};
    const CpuCosts costs(m_config.cpu);
    if (costs.Ready() > 0ns)
    {
        handlers.wake = [this, wakeup = costs.Ready()] {
            return m_cpu->RunSerial(Now(), wakeup, 0ns, "raft", m_raftTime).end;
        };
    }
    if (costs.IsDetailed())
    {
        handlers.encode = [this, costs](auto entries, auto bytes) {
            return m_cpu
                ->RunSerial(
                    Now(), costs.WalWrite(), costs.WalRecords(entries, bytes), "raft", m_raftTime)
                .end;
        };
    }
    return handlers;
}

raft::Config
EtcdMember::RaftConfig()
{
    raft::Config config;
    config.id = m_id;
    config.hardState = m_storage->log.HardState();
    if (!m_setup.joining && config.hardState.term == 0)
    {
        config.hardState.term = 1; // the first members are entries of term 1 (raft/bootstrap.go)
    }
    config.log = m_storage->log.Entries();
    config.snapshot = m_storage->log.Snapshot();
    config.applied = config.hardState.commit;
    const auto conf =
        EtcdServer::MembersAfter(InitialMembers(), config.snapshot, config.log, config.applied)
            .Conf();
    config.voters = conf.voters;
    config.learners = conf.learners;
    config.joining = m_setup.joining;
    config.currentSnapshot = [this] { return m_snapshots->Current(); };
    config.electionTicks = static_cast<int>(m_config.electionTimeout / m_config.heartbeatInterval);
    config.preVote = m_config.PreVote();
    config.termAwareReject = m_config.Version().rejectHints;
    config.quorum = m_config.quorum;
    // A leader that commits alone must not tell its followers before its fsync.
    config.countsSelfWhenSynced =
        m_config.Version().countsSelfWhenSynced ||
        (config.quorum.IsFlexible() && config.quorum.Others(conf.voters.size()) == 0);
    config.accounting = m_setup.accounting;
    config.observer = m_setup.observer;
    config.random = [random = m_random](int n) {
        return static_cast<int>(random->GetInteger(0, static_cast<std::uint32_t>(n - 1)));
    };
    return config;
}

void
EtcdMember::StartService()
{
    ServingMember self;
    self.name = m_setup.name;
    self.id = m_id;
    self.clusterId = m_clusterId;
    self.incarnation = m_incarnation;
    self.namesLeader = m_setup.namesLeader;
    self.network = m_setup.network;
    self.node = GetNode();
    self.nameOf = [this](raft::NodeId id) { return NameOf(id); };
    self.nodeOf = [this](raft::NodeId id) { return NodeOf(id); };
    self.random = [random = m_watchRandom] { return random->GetValue(0, 1); };
    self.changed = [this](Revision revision) { m_revisionTrace(revision); };
    self.expired = [this](const ExpiredLease& lease) { m_expiredLeases.push_back(lease); };
    self.taken = [this](const MessagePtr& call, auto id) {
        NS_LOG_LOGIC(m_setup.name << ": accepted request " << id);
        m_takenTrace(call, id);
    };
    m_service =
        std::make_unique<ClientService>(m_config, std::move(self), *m_cpu, *m_raft, *m_server);
}

void
EtcdMember::StartPeers()
{
    m_peers = std::make_unique<PeerStreams>(
        *m_setup.network,
        Peer{m_setup.name, m_id, GetNode()},
        Others(),
        PeerStreams::Options{.dialTimeout = m_config.PeerDialTimeout(),
                             .hasReadDeadline = m_config.PeerReadDeadline(),
                             .coding = m_config.Version().raftCoding,
                             .clusterId = m_clusterId,
                             .isRestart = m_incarnation > 0},
        PeerStreams::Handlers{
            .receive = [this](const auto& message) { Receive(message); },
            .unreachable = [this](auto peer) { m_raft->ReportUnreachable(peer); },
            .connected = [this] { OnConnected(); },
            .isRemoved = [this](auto peer) { return m_server->Members().IsRemoved(peer); },
            .gone = [this] { OnGone(); },
            .request = [this](const auto& request,
                              const auto& respond) { OnPeerRequest(request, respond); },
            .dropped = [this](const auto& message) { m_droppedTrace(message); }});
    m_probers = std::make_unique<PeerProbers>(*m_setup.network,
                                              Peer{m_setup.name, m_id, GetNode()},
                                              Others(),
                                              m_config.PeerDialTimeout(),
                                              [this] { return m_leader == m_id; });
    m_peers->Start();
}

void
EtcdMember::StopApplication()
{
    m_restoring.Cancel();
    m_start = Lifetime(); // ends a start that is under way
    m_starting = false;
    if (!IsRunning())
    {
        return;
    }
    NS_LOG_INFO(m_setup.name << ": stopping");
    m_life.End();
    m_ready = false;
    m_stopping = false;
    m_process->Kill();
    m_transfer.Cancel();
    m_tick.Cancel();
    m_adjust.Cancel();
    m_publish.Cancel();
    m_raft->Stop();
    m_service->Stop();
    m_server->Stop();
    m_storage->consistentIndex = std::max(m_storage->consistentIndex, m_server->ConsistentIndex());
    m_peers->Stop();
    m_posts->Stop();
    m_snapshots->Stop();
    m_metrics->Stop();
    m_peerStages->Stop();
    m_probers.reset();
    m_grpc.Abort();
    if (m_leader != raft::NO_NODE)
    {
        m_leader = raft::NO_NODE; // a process that is gone knows none
        m_leaderTrace("");
    }
    m_changedTrace();
}

void
EtcdMember::Tick()
{
    ScheduleTick(Now() + TickInterval());
    if (!m_awaitsPlacedLeader)
    {
        m_raft->Tick();
    }
}

/// etcdserver/server.go: adjustTicks (initial-election-tick-advance). A member that finds its peers
/// soon does not wait for a whole election timeout before its first election.
void
EtcdMember::AdjustTicks(int attemptsLeft)
{
    const auto others = Others().size();
    const auto ticks = static_cast<int>(m_config.electionTimeout / m_config.heartbeatInterval);
    if (others == 0)
    {
        m_raft->AdvanceTicks(ticks - 1);
    }
    else if (m_peers->ActivePeers() > 1)
    {
        m_raft->AdvanceTicks(ticks - 2);
    }
    else if (attemptsLeft > 1)
    {
        m_adjust = ns3::Simulator::Schedule(
            ToTime(TICK_ADJUST_INTERVAL), &EtcdMember::AdjustTicks, this, attemptsLeft - 1);
    }
}

} // namespace etcdlab
