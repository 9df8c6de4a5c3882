// SPDX-License-Identifier: GPL-2.0-only
// The service at a member's client port: a call arrives, waits for a processor and is answered
// (etcd 3.4.23 etcdserver/api/v3rpc).
#pragma once

#include "model/base/cpu.h"
#include "model/base/lifetime.h"
#include "model/etcd/member-config.h"
#include "model/etcd/peers/lease-forwarder.h"
#include "model/etcd/server/cpu-stage.h"
#include "model/etcd/server/etcd-server.h"
#include "model/etcd/server/raft-node.h"
#include "model/etcd/service/lease-service.h"
#include "model/etcd/service/watch-service.h"
#include "model/etcd/wire/wire-size.h"
#include "model/transport/grpc/grpc-server.h"

#include <functional>
#include <map>
#include <memory>
#include <string>

namespace etcdlab
{

/// The member that answers, as ClientService needs to know it.
struct ServingMember
{
    Symbol name;
    raft::NodeId id = raft::NO_NODE;
    std::uint64_t clusterId = 0;
    std::uint32_t incarnation = 0; //!< restarts so far
    bool namesLeader = false;      //!< in the header of every answer
    Network* network = nullptr;
    ns3::Ptr<ns3::Node> node;
    std::function<std::string(raft::NodeId)> nameOf;         //!< a member's name; empty if unknown
    std::function<ns3::Ptr<ns3::Node>(raft::NodeId)> nodeOf; //!< nullptr if unknown
    std::function<double()> random;                          //!< uniform in [0, 1)
    std::function<void(Revision)> changed; //!< called with each new revision of the store
    /// Called for each request with its KvCall and the id that EtcdServer::Handle returned.
    std::function<void(const MessagePtr&, std::uint64_t)> taken;
    std::function<void(const ExpiredLease&)> expired = {}; //!< called after it has revoked one
};

/// Serves the KV, Maintenance, Watch and Lease calls of one life of a member's process.
class ClientService
{
  public:
    /// All references must stay valid until Stop or the destructor is called.
    ClientService(const MemberConfig& config,
                  ServingMember self,
                  ProcessCpu& cpu,
                  const RaftNode& raft,
                  EtcdServer& server);

    /// Begin with the probes of /readyz, if there are any.
    void StartProbes();

    /// A call has arrived.
    void Serve(const RpcRequest& call, const GrpcServer::Responder& respond);

    /// A client has opened a streaming call.
    void Open(const GrpcServerStreamPtr& stream);

    /// Answer another member's request to renew a lease. Other requests are ignored.
    void ServePeer(const MessagePtr& request, const PeerHttpResponder& respond);

    /// The client port has been closed in order: forget its streams. The process goes on.
    void CloseStreams();

    /// The process ends: nothing is answered any more.
    void Stop();

    const WatchService& Watches() const
    {
        return m_watches;
    }

    /// The header of an answer given now.
    ResponseHeader Header() const;

  private:
    CpuStage& StageOf(const std::weak_ptr<const GrpcConnection>& connection);
    void Handle(const MessagePtr& body, const GrpcServer::Responder& respond);
    void Answer(const ServerResult& result, const GrpcServer::Responder& respond) const;
    void ServeStatus(const GrpcServer::Responder& respond) const;
    void OnStateChanged();
    void Probe();
    /// Run `what` once a processor has done the work of a request, unless the process has ended.
    template <class Function>
    void Work(Duration work, Function&& what);
    void Forward(raft::NodeId leader, LeaseId lease, LeaseForwarder::Done done);

    const MemberConfig& m_config;
    ServingMember m_self;
    ProcessCpu& m_cpu;
    CpuCosts m_costs;
    std::map<std::weak_ptr<const GrpcConnection>, CpuStage, std::owner_less<>> m_connections;
    const RaftNode& m_raft;
    EtcdServer& m_server;
    LeaseForwarder m_forwarder;
    WatchService m_watches;
    LeaseService m_leases;
    bool m_probing = false; //!< the last probe is not answered
    ns3::EventId m_probe;
    Revision m_revision; //!< last one given to ServingMember::changed
    Lifetime m_life;
};

} // namespace etcdlab
