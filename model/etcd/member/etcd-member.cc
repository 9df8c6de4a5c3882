// SPDX-License-Identifier: GPL-2.0-only
#include "model/etcd/member/etcd-member.h"

#include "model/etcd/member/member-metrics.h"
#include "model/etcd/member/peer-stages.h"
#include "model/etcd/member/start-time.h"
#include "model/etcd/store/member-id.h"
#include "model/simulator/clock.h"
#include "model/simulator/config-attributes.h"

#include <ns3/simulator.h>

#include <algorithm>
#include <stdexcept>

namespace etcdlab
{

NS_OBJECT_ENSURE_REGISTERED(EtcdMember);
ns3::LogComponent EtcdMember::g_log("EtcdMember", __FILE__);

ns3::TypeId
EtcdMember::GetTypeId()
{
    static ns3::TypeId tid = [] {
        auto type =
            ns3::TypeId("etcdlab::EtcdMember")
                .SetParent<ns3::Application>()
                .SetGroupName("etcdlab")
                .AddConstructor<EtcdMember>()
                .AddTraceSource("Leader",
                                "The leader known to this member has changed. Argument: its name, "
                                "or empty if there is none.",
                                ns3::MakeTraceSourceAccessor(&EtcdMember::m_leaderTrace),
                                "etcdlab::EtcdMember::LeaderTracedCallback")
                .AddTraceSource("Applied",
                                "An entry was applied. Argument: its index.",
                                ns3::MakeTraceSourceAccessor(&EtcdMember::m_appliedTrace),
                                "etcdlab::EtcdMember::AppliedTracedCallback")
                .AddTraceSource("Revision",
                                "The database has reached a new revision. Argument: the revision.",
                                ns3::MakeTraceSourceAccessor(&EtcdMember::m_revisionTrace),
                                "etcdlab::EtcdMember::RevisionTracedCallback")
                .AddTraceSource("Synced",
                                "A WAL write and its fsync have started. Arguments: bytes, "
                                "duration, and the entries written.",
                                ns3::MakeTraceSourceAccessor(&EtcdMember::m_syncedTrace),
                                "etcdlab::EtcdMember::SyncedTracedCallback")
                .AddTraceSource("Committed",
                                "The backend has committed the applied entries. Argument: the "
                                "commit's duration.",
                                ns3::MakeTraceSourceAccessor(&EtcdMember::m_committedTrace),
                                "etcdlab::EtcdMember::CommittedTracedCallback")
                .AddTraceSource("Taken",
                                "A client request was accepted. Arguments: the body of the call, "
                                "and the ID assigned to it (EtcdServer::Handle).",
                                ns3::MakeTraceSourceAccessor(&EtcdMember::m_takenTrace),
                                "etcdlab::EtcdMember::TakenTracedCallback")
                .AddTraceSource(
                    "CpuWork",
                    "CPU work was scheduled. Argument: the work, with its completion time.",
                    ns3::MakeTraceSourceAccessor(&EtcdMember::m_cpuWorkTrace),
                    "etcdlab::CpuWork::TracedCallback")
                .AddTraceSource("Heard",
                                "A message from the leader was received. Argument: the time since "
                                "the previous one.",
                                ns3::MakeTraceSourceAccessor(&EtcdMember::m_heardTrace),
                                "etcdlab::EtcdMember::HeardTracedCallback")
                .AddTraceSource("Ready",
                                "The member has started to serve clients.",
                                ns3::MakeTraceSourceAccessor(&EtcdMember::m_readyTrace),
                                "etcdlab::EtcdMember::ReadyTracedCallback")
                .AddTraceSource(
                    "Changed",
                    "The member has started or stopped, or its Raft state may have changed.",
                    ns3::MakeTraceSourceAccessor(&EtcdMember::m_changedTrace),
                    "etcdlab::EtcdMember::ChangedTracedCallback")
                .AddTraceSource("Dropped",
                                "A message to a peer was dropped because no stream accepted it. "
                                "Argument: the message.",
                                ns3::MakeTraceSourceAccessor(&EtcdMember::m_droppedTrace),
                                "etcdlab::EtcdMember::DroppedTracedCallback");
        AttributeDeclarer(type, &EtcdMember::m_config);
        return type;
    }();
    return tid;
}

EtcdMember::EtcdMember()
    : m_random(ns3::Create<RandomStream>()),
      m_diskRandom(ns3::Create<RandomStream>()),
      m_watchRandom(ns3::Create<RandomStream>())
{
}

EtcdMember::~EtcdMember() = default;

void
EtcdMember::SetUp(MemberSetup setup)
{
    m_setup = std::move(setup);
    m_process = std::make_unique<ProcessNetwork>(*m_setup.network);
    m_setup.network = m_process.get();
    m_id = MemberId(m_setup.name);
    m_clusterId = MakeClusterId();
}

void
EtcdMember::SetConfig(const MemberConfig& config)
{
    m_config = config;
}

const MemberConfig&
EtcdMember::GetConfig() const
{
    return m_config;
}

void
EtcdMember::NameLeaderInAnswers()
{
    m_setup.namesLeader = true;
}

const std::string&
EtcdMember::GetName() const
{
    return m_setup.name;
}

raft::NodeId
EtcdMember::GetMemberId() const
{
    return m_id;
}

std::string
EtcdMember::GetLeader() const
{
    return NameOf(m_leader);
}

Duration
EtcdMember::GetLastHeard() const
{
    return m_lastHeard;
}

Duration
EtcdMember::GetPatience() const
{
    return GetRaft().GetRandomizedElectionTimeout() * TickInterval();
}

Duration
EtcdMember::GetElectionDue() const
{
    const auto ticks = GetRaft().GetRandomizedElectionTimeout() - GetRaft().GetElectionElapsed();
    return m_nextTick + std::max(ticks - 1, 0) * TickInterval();
}

raft::Term
EtcdMember::GetTerm() const
{
    return m_raft ? m_raft->Raft().GetTerm() : 0;
}

raft::Index
EtcdMember::GetAppliedIndex() const
{
    return m_server ? m_server->AppliedIndex() : 0;
}

Revision
EtcdMember::GetRevision() const
{
    return m_server ? m_server->Store().CurrentRevision() : 0;
}

const KvStore&
EtcdMember::GetStore() const
{
    static const KvStore empty;
    return m_server ? m_server->Store() : empty;
}

const Wal&
EtcdMember::GetWal() const
{
    return m_storage->wal;
}

std::uint64_t
EtcdMember::GetWalSyncs() const
{
    return m_storage->walSyncs;
}

const Disk&
EtcdMember::GetDisk(DiskRole role) const
{
    return m_storage->DiskOf(role);
}

double
EtcdMember::GetDiskTransferSeconds() const
{
    return std::max(GetDisk(DiskRole::DATA).TransferSeconds(),
                    GetDisk(DiskRole::WAL).TransferSeconds());
}

const Backend&
EtcdMember::GetBackend() const
{
    return m_server->GetBackend();
}

const std::set<raft::NodeId>&
EtcdMember::GetAlarms() const
{
    return m_server->Alarms();
}

void
EtcdMember::Defragment(std::optional<Duration> takes)
{
    if (IsRunning())
    {
        m_server->Defragment(takes);
    }
}

void
EtcdMember::Ask(const Request& request, std::function<void(const ServerResult&)> done)
{
    m_server->Handle(request, std::move(done));
}

const GrpcServer&
EtcdMember::GetClientServer() const
{
    return m_grpc;
}

const PeerCounters&
EtcdMember::GetSentTo(const std::string& peer) const
{
    return m_peers->SentTo(MemberId(peer));
}

const SnapshotCounters&
EtcdMember::GetSnapshotCounters() const
{
    return m_snapshots->Counters();
}

const Membership&
EtcdMember::GetMembers() const
{
    return m_server->Members();
}

bool
EtcdMember::IsLearner() const
{
    const auto* self = m_server->Members().Find(m_id);
    return self != nullptr && self->learner;
}

bool
EtcdMember::IsRemoved() const
{
    return m_removed;
}

const EtcdMetrics&
EtcdMember::GetMetrics() const
{
    return *m_metrics;
}

const PeerProbers&
EtcdMember::GetProbers() const
{
    return *m_probers;
}

void
EtcdMember::RequestLeadership()
{
    m_raft->TransferLeadership(m_id);
}

void
EtcdMember::Crash()
{
    StopApplication();
}

void
EtcdMember::Restart()
{
    if (IsRunning() || m_removed || !m_restoring.IsExpired())
    {
        return;
    }
    const auto start = m_start.Guard([this] {
        if (!IsRunning())
        {
            ++m_incarnation;
            StartApplication();
        }
    });
    const auto started =
        HasStarted() ? StartedAt(Now(), m_config.cpu, *m_storage, GetStore()) : Now();
    if (started == Now())
    {
        start();
        return;
    }
    m_starting = true;
    ns3::Simulator::Schedule(ToTime(started - Now()), start);
}

std::int64_t
EtcdMember::AssignStreams(std::int64_t stream)
{
    m_random->SetStream(stream);
    m_diskRandom->SetStream(stream + 1);
    m_watchRandom->SetStream(stream + 2);
    m_cpuStream = stream + 3;
    return 4;
}

void
EtcdMember::DoDispose()
{
    m_changedTrace = {}; // the end of the simulation is no change, and listeners may be gone
    StopApplication();
    m_metrics.reset();
    m_probers.reset();
    m_peers.reset();
    m_service.reset();
    m_server.reset();
    m_raft.reset();
    ns3::Application::DoDispose();
}

/// The other members it knows; until it belongs to the cluster, with MemberSetup::contacts.
std::vector<Peer>
EtcdMember::Others() const
{
    std::vector<Peer> others;
    if (m_server->Members().Find(m_id) == nullptr)
    {
        others = m_setup.contacts;
    }
    for (const auto& member : m_server->Members().Members())
    {
        const auto known = std::any_of(
            others.begin(), others.end(), [&](const Peer& peer) { return peer.id == member.id; });
        if (member.id != m_id && !known)
        {
            others.push_back({member.name, member.id, NodeOf(member.id)});
        }
    }
    return others;
}

ns3::Ptr<ns3::Node>
EtcdMember::NodeOf(raft::NodeId id) const
{
    for (const auto* known : {&m_setup.cluster, &m_setup.contacts})
    {
        for (const auto& peer : *known)
        {
            if (peer.id == id)
            {
                return peer.node;
            }
        }
    }
    const auto* member = m_server->Members().Find(id);
    return member != nullptr && m_setup.findNode ? m_setup.findNode(member->name) : nullptr;
}

const std::string&
EtcdMember::NameOf(raft::NodeId id) const
{
    static const std::string none;
    const auto found = std::find_if(m_setup.cluster.begin(),
                                    m_setup.cluster.end(),
                                    [&](const Peer& peer) { return peer.id == id; });
    if (found != m_setup.cluster.end())
    {
        return found->name;
    }
    const auto* member = m_server ? m_server->Members().Find(id) : nullptr;
    return member == nullptr ? none : member->name;
}

} // namespace etcdlab
