// SPDX-License-Identifier: GPL-2.0-only
// How a running member handles events from Raft, its peers and its clients.
#include "model/etcd/kv-messages.h"
#include "model/etcd/member/etcd-member.h"
#include "model/etcd/member/member-metrics.h"
#include "model/etcd/member/peer-stages.h"
#include "model/simulator/clock.h"

#include <ns3/simulator.h>

#include <memory>
#include <utility>
#include <variant>

namespace etcdlab
{

namespace
{

using namespace std::chrono_literals;

// etcdserver/api/v3rpc/rpctypes/error.go: ErrGRPCNotSupportedForLearner
constexpr const char* ERROR_LEARNER = "etcdserver: rpc not supported for learner";
// etcdserver/server.go: applyAll; a removed member first lets its last messages leave
constexpr Duration REMOVED_STOP_DELAY = 1s;

/// About the size of a member's name and address in the log (etcdserver/server.go: publish).
constexpr std::uint32_t PUBLICATION_BYTES = 150;

} // namespace

void
EtcdMember::OnConnected()
{
    const bool chosen = m_awaitsPlacedLeader && m_setup.placedLeader == m_setup.name;
    if (chosen && m_peers->ConnectedPeers() == m_setup.cluster.size() - 1)
    {
        ns3::Simulator::ScheduleNow(m_life.Guard([this] {
            if (m_awaitsPlacedLeader)
            {
                m_raft->Campaign();
            }
        }));
    }
}

void
EtcdMember::OnSoftState(const raft::SoftState& state)
{
    if (state.leader != m_leader)
    {
        m_leader = state.leader;
        m_awaitsPlacedLeader = m_awaitsPlacedLeader && m_leader == raft::NO_NODE;
        if (m_leader != raft::NO_NODE)
        {
            m_metrics->OnLeader();
        }
        NS_LOG_INFO(m_setup.name << ": the leader is "
                                 << (m_leader == raft::NO_NODE ? "unknown" : NameOf(m_leader))
                                 << ", term " << GetTerm());
        m_leaderTrace(NameOf(m_leader));
    }
    m_server->OnSoftState(state);
    if (m_leader != raft::NO_NODE && m_incarnation > 0 && m_publish.IsExpired())
    {
        m_publish = ns3::Simulator::ScheduleNow(&EtcdMember::Publish, this); // after this Ready
    }
}

void
EtcdMember::Publish()
{
    if (m_ready)
    {
        return;
    }
    m_raft->Propose(PUBLICATION_BYTES, nullptr);
    m_publish =
        ns3::Simulator::Schedule(ToTime(m_config.RequestTimeout()), &EtcdMember::Publish, this);
}

void
EtcdMember::OnApplied(const raft::Entry& entry)
{
    m_appliedTrace(entry.index);
    m_snapshots->OnApplied(entry.index);
    if (!m_ready && !m_stopping && entry.term == m_raft->Raft().GetTerm())
    {
        // The cluster has agreed on something: this member may serve clients (server.go: publish).
        BeginToServe();
    }
}

void
EtcdMember::BeginToServe()
{
    NS_LOG_INFO(m_setup.name << ": ready to serve clients");
    m_ready = true;
    m_service->StartProbes();
    m_grpc.Listen(
        *m_setup.network,
        GetNode(),
        static_cast<std::uint16_t>(m_config.clientPort),
        [this](const RpcRequest& call, GrpcServer::Responder respond) {
            if (!HandleOrRefuse(call, respond))
            {
                m_service->Serve(call, respond);
            }
        },
        [this](const GrpcServerStreamPtr& stream) {
            if (IsLearner())
            {
                stream->End(GrpcCode::UNAVAILABLE, ERROR_LEARNER);
                return;
            }
            m_service->Open(stream);
        });
    m_readyTrace();
}

/// Handles calls about members, and refuses those that a learner does not support
/// (v3rpc/interceptor.go: newUnaryInterceptor).
/// @return false for all others
bool
EtcdMember::HandleOrRefuse(const RpcRequest& call, const GrpcServer::Responder& respond)
{
    if (IsLearner())
    {
        const auto* kv = dynamic_cast<const KvCall*>(call.body.get());
        const bool supported =
            call.method == STATUS_METHOD ||
            (kv != nullptr && std::holds_alternative<RangeRequest>(kv->request) &&
             IsSerializable(kv->request));
        if (!supported)
        {
            respond({GrpcCode::UNAVAILABLE, ERROR_LEARNER, 0, nullptr});
            return true;
        }
    }
    if (!call.method.starts_with(CLUSTER_SERVICE))
    {
        return false;
    }
    if (const auto* member = dynamic_cast<const MemberCall*>(call.body.get()))
    {
        ChangeMembers(member->request, [this, respond](const ServerResult& result) {
            const bool ok = result.code == GrpcCode::OK;
            const auto bytes =
                ok ? MemberResponseBytes(m_server->Members(), m_service->Header()) : 0;
            respond({result.code, result.error, static_cast<std::uint32_t>(bytes), nullptr});
        });
        return true;
    }
    return false;
}

void
EtcdMember::ChangeMembers(const MemberRequest& request, MemberAdmin::Done done)
{
    m_admin->Handle(request, std::move(done));
}

/// server.go: applyConfChange, applySnapshot. A removed peer is dropped after the messages that are
/// ready for it have been sent: they tell it of its removal.
void
EtcdMember::OnMembersChanged(const raft::ConfChange* change)
{
    const auto& members = m_server->Members();
    NS_LOG_INFO(m_setup.name << ": the cluster has " << members.Members().size() << " members");
    m_probers->SetPeers(Others());
    if (change == nullptr)
    {
        m_peers->SetPeers(Others());
        if (!m_ready && !m_stopping && m_snapshots->Current()->term == m_raft->Raft().GetTerm())
        {
            BeginToServe();
        }
    }
    else if (change->node != m_id && members.Find(change->node) != nullptr)
    {
        m_snapshots->OnMemberAdded();
        m_peers->AddPeer({members.Find(change->node)->name, change->node, NodeOf(change->node)});
    }
    else if (change->node != m_id)
    {
        ns3::Simulator::ScheduleNow(m_life.Guard([this, id = change->node] {
            m_peerStages->AfterSending(id, [this, id] { m_peers->RemovePeer(id); });
        }));
    }
    if (members.IsRemoved(m_id))
    {
        RunAfter(REMOVED_STOP_DELAY, m_life.Guard([this] { OnGone(); }));
    }
}

void
EtcdMember::OnGone()
{
    m_removed = true;
    // Later: the stream that brought the news may still be calling.
    ns3::Simulator::ScheduleNow(m_life.Guard([this] { StopApplication(); }));
}

void
EtcdMember::OnPeerRequest(const MessagePtr& request, const PeerHttpResponder& respond)
{
    const auto hasLeft = [this](raft::NodeId from) { return m_server->Members().IsRemoved(from); };
    if (auto snapshot = std::dynamic_pointer_cast<const SnapshotPost>(request))
    {
        if (!hasLeft(snapshot->message.from)) // else 403
        {
            m_snapshots->Receive(std::move(snapshot), respond);
        }
    }
    else if (const auto* promote = dynamic_cast<const PromotePost*>(request.get()))
    {
        if (!hasLeft(promote->from))
        {
            m_admin->Serve(*promote, respond);
        }
    }
    else
    {
        m_service->ServePeer(request, respond);
    }
}

void
EtcdMember::Receive(const raft::Message& message)
{
    if (!m_peerStages->Receive(message))
    {
        NS_LOG_WARN(m_setup.name << ": dropped a message from " << NameOf(message.from));
    }
}

void
EtcdMember::Take(const raft::Message& message)
{
    m_raft->Step(message);
    if (message.from == GetRaft().GetLeader())
    {
        m_heardTrace(ToTime(Now() - std::exchange(m_lastHeard, Now())));
    }
}

} // namespace etcdlab
