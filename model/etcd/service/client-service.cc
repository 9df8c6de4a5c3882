// SPDX-License-Identifier: GPL-2.0-only
#include "model/etcd/service/client-service.h"

#include "model/etcd/kv-messages.h"
#include "model/simulator/clock.h"

#include <utility>

namespace etcdlab
{

template <class Function>
void
ClientService::Work(Duration work, Function&& what)
{
    const auto start = m_cpu.Run(Now(), work, "request") + m_config.cpu.requestWakeup;
    RunAt(start, m_life.Guard(std::forward<Function>(what)));
}

ClientService::ClientService(const MemberConfig& config,
                             ServingMember self,
                             ProcessCpu& cpu,
                             const RaftNode& raft,
                             EtcdServer& server)
    : m_config(config),
      m_self(std::move(self)),
      m_cpu(cpu),
      m_costs(config.cpu),
      m_raft(raft),
      m_server(server),
      m_forwarder(*m_self.network, m_self.node, config.PeerDialTimeout()),
      m_watches(config,
                server,
                {m_self.name,
                 [this] { return Header(); },
                 [this](auto what) { Work(m_config.cpu.request, std::move(what)); },
                 m_self.random,
                 m_costs.IsDetailed() ? &cpu : nullptr}),
      m_leases(
          config,
          server,
          raft,
          {m_self.name,
           [this] { return Header(); },
           [this](auto what) { Work(m_config.cpu.request, std::move(what)); },
           [this](auto leader, auto lease, auto done) { Forward(leader, lease, std::move(done)); },
           m_self.expired}),
      m_revision(server.Store().CurrentRevision())
{
    m_server.OnStateChanged([this] { OnStateChanged(); });
}

void
ClientService::OnStateChanged()
{
    const auto revision = m_server.Store().CurrentRevision();
    if (revision != std::exchange(m_revision, revision))
    {
        m_self.changed(revision);
    }
    m_watches.OnStateChanged();
    m_leases.OnStateChanged();
}

void
ClientService::StartProbes()
{
    const auto interval = ToTime(m_config.readyzInterval);
    if (interval.IsStrictlyPositive() && m_config.Version().readyz)
    {
        m_probe = ns3::Simulator::Schedule(
            ns3::Seconds(interval.GetSeconds() * m_self.random()), &ClientService::Probe, this);
    }
}

/// The kubelet asks at fixed times, but not before it has the last answer.
void
ClientService::Probe()
{
    m_probe =
        ns3::Simulator::Schedule(ToTime(m_config.readyzInterval), &ClientService::Probe, this);
    if (std::exchange(m_probing, true))
    {
        return;
    }
    Work(m_config.cpu.request, [this] {
        RangeRequest range;
        range.key = "health";
        m_server.Handle(range, [this](const ServerResult&) { m_probing = false; });
    });
}

void
ClientService::CloseStreams()
{
    m_watches.Close();
    m_leases.Close();
}

void
ClientService::Stop()
{
    m_life.End();
    m_connections.clear();
    m_probe.Cancel();
    m_server.OnStateChanged(nullptr);
    m_watches.Stop();
    m_leases.Stop();
    m_forwarder.Stop();
}

void
ClientService::Serve(const RpcRequest& call, const GrpcServer::Responder& respond)
{
    if (call.bytes > MAX_GRPC_MESSAGE_BYTES)
    {
        respond({GrpcCode::RESOURCE_EXHAUSTED,
                 "grpc: received message larger than max (" + std::to_string(call.bytes) + " vs. " +
                     std::to_string(MAX_GRPC_MESSAGE_BYTES) + ")",
                 0,
                 nullptr});
        return;
    }
    auto handle = [this, body = call.body, respond] { Handle(body, respond); };
    if (m_config.cpu.IsIdeal())
    {
        Work(Duration{0}, std::move(handle));
        return;
    }
    const auto* kv = As<KvCall>(call.body);
    const bool isWrite = kv != nullptr && !IsReadOnly(kv->request);
    const auto connection = respond.Connection();
    StageOf(connection)
        .Add(m_costs.ConnectionWakeup(isWrite),
             m_costs.Connection(call.bytes, connection && connection->UsesTls()),
             [this, isWrite, handle = std::move(handle)]() mutable {
                 Work(m_costs.Handler(isWrite), std::move(handle));
             });
}

CpuStage&
ClientService::StageOf(const std::weak_ptr<const GrpcConnection>& connection)
{
    if (const auto found = m_connections.find(connection); found != m_connections.end())
    {
        return found->second;
    }
    std::erase_if(m_connections, [](const auto& each) {
        return each.first.expired() && each.second.Waiting() == 0;
    });
    return m_connections.try_emplace(connection, m_cpu, "connection").first->second;
}

void
ClientService::Handle(const MessagePtr& body, const GrpcServer::Responder& respond)
{
    const auto* kv = As<KvCall>(body);
    if (kv == nullptr)
    {
        ServeStatus(respond);
        return;
    }
    const auto id = m_server.Handle(
        kv->request,
        [this, respond](const ServerResult& result) { Answer(result, respond); },
        [respond] { return respond.IsAwaited(); });
    m_self.taken(body, id);
}

void
ClientService::Open(const GrpcServerStreamPtr& stream)
{
    if (stream->Method() == WATCH_METHOD)
    {
        m_watches.Open(stream);
    }
    else if (stream->Method() == KEEP_ALIVE_METHOD)
    {
        m_leases.Open(stream);
    }
    else
    {
        stream->End(GrpcCode::UNIMPLEMENTED, "unknown method " + std::string(stream->Method()));
    }
}

void
ClientService::ServePeer(const MessagePtr& request, const PeerHttpResponder& respond)
{
    const auto* renew = dynamic_cast<const LeaseRenewRequest*>(request.get());
    if (renew == nullptr)
    {
        return;
    }
    Work(m_config.cpu.request, [this, lease = renew->lease, respond] {
        m_leases.RenewHere(lease, [lease, respond](const LeaseRenewResult& result) {
            AnswerLeaseRenew(respond, lease, result);
        });
    });
}

void
ClientService::Forward(raft::NodeId leader, LeaseId lease, LeaseForwarder::Done done)
{
    const auto node = m_self.nodeOf(leader);
    if (!node) // it has been removed from the cluster, and this member does not know of a new leader yet
    {
        done({LeaseRenewResult::Status::UNREACHABLE, 0});
        return;
    }
    m_forwarder.Renew(node, lease, std::move(done));
}

void
ClientService::Answer(const ServerResult& result, const GrpcServer::Responder& respond) const
{
    if (result.code != GrpcCode::OK)
    {
        respond({result.code, result.error, 0, nullptr});
        return;
    }
    const auto header = Header();
    const auto bytes = static_cast<std::uint32_t>(ResponseBytes(result.response, header));
    const auto leader =
        header.leaderId == raft::NO_NODE ? Symbol() : Symbol(m_self.nameOf(header.leaderId));
    RpcResponse response{
        GrpcCode::OK,
        {},
        bytes,
        std::make_shared<KvReply>(result.response, m_self.name, m_self.incarnation, leader)};
    const auto* range = std::get_if<RangeResponse>(&result.response);
    if (range == nullptr || !m_costs.IsDetailed())
    {
        respond(std::move(response));
        return;
    }
    const auto connection = respond.Connection();
    const auto work = m_costs.Range(range->kvs.size() + (range->initial ? 1 : 0),
                                    static_cast<std::uint64_t>(range->count),
                                    bytes,
                                    connection && connection->UsesTls());
    RunAt(m_cpu.Run(Now(), work, "range"),
          m_life.Guard([respond, response = std::move(response)]() mutable {
              respond(std::move(response));
          }));
}

void
ClientService::ServeStatus(const GrpcServer::Responder& respond) const
{
    const auto& raft = m_raft.Raft();
    const auto bytes = StatusResponseBytes(
        Header(), raft.GetLeader(), raft.GetLastIndex(), m_server.Store().CurrentRevision());
    const auto reply = std::make_shared<StatusReply>(
        m_self.name, m_self.nameOf(m_server.Leader()), raft.GetTerm(), m_config.Version());
    reply->appliedIndex = m_server.AppliedIndex();
    respond({GrpcCode::OK, "", static_cast<std::uint32_t>(bytes), reply});
}

ResponseHeader
ClientService::Header() const
{
    return {m_self.clusterId,
            m_self.id,
            m_raft.Raft().GetTerm(),
            m_self.namesLeader ? m_server.Leader() : raft::NO_NODE};
}

} // namespace etcdlab
