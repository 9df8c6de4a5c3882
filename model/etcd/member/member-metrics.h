// SPDX-License-Identifier: GPL-2.0-only
// What a member's process shows at /metrics (etcd 3.4.23), from the counters of its parts.
#pragma once

#include "model/base/cpu.h"
#include "model/base/lifetime.h"
#include "model/etcd/peers/peer-probers.h"
#include "model/etcd/peers/peer-streams.h"
#include "model/etcd/server/snapshots.h"
#include "model/etcd/service/client-service.h"
#include "model/monitoring/exposition/metric-page.h"
#include "model/monitoring/http-server.h"
#include "model/storage/member-storage.h"

#include <memory>
#include <vector>

namespace etcdlab
{

/// The parts of a running member. All must outlive the EtcdMetrics.
struct MemberParts
{
    raft::NodeId id;
    const MemberConfig& config;
    const MemberStorage& storage;
    const RaftNode& raft;
    EtcdServer& server;
    const ClientService& service;
    const PeerStreams& peers;
    const PeerProbers& probers;
    const Snapshots& snapshots;
    const GrpcServer& grpc;
    ProcessCpu& cpu;
};

/**
 * Serves /metrics at a port of its own while the process runs. etcd does so with
 * --listen-metrics-urls, which kubeadm sets. A real member also has the page at its client port.
 *
 * The page is made at each request, from plain counters. Values that the model does not know are
 * constants, so that the page has etcd's size and shape; metrics/families.cc marks them as
 * PLACEHOLDER. The families are those of the member's version.
 */
class EtcdMetrics
{
  public:
    EtcdMetrics(MemberParts parts, Network& network, ns3::Ptr<ns3::Node> node);
    ~EtcdMetrics();

    /// A sync of the log took so long.
    void OnSynced(Duration took)
    {
        m_walSyncs.Observe(took);
    }

    /// The member knows a leader: a new one, or one again after a time without.
    void OnLeader()
    {
        ++m_leaderChanges;
    }

    /// The page as it is now.
    MetricPage MakePage() const;

    /// The process dies.
    void Stop();

  private:
    void Serve(const HttpServer::Respond& respond);
    void AddServer(MetricPage& page) const;
    std::uint64_t CountedWalBytes() const;
    void AddStorage(MetricPage& page) const;
    void AddStore(MetricPage& page) const;
    void AddLeases(MetricPage& page) const;
    void AddWatches(MetricPage& page) const;
    void AddPeers(MetricPage& page) const;
    void AddSnapshots(MetricPage& page) const;
    void AddGrpc(MetricPage& page) const;
    void AddProcess(MetricPage& page) const;

    MemberParts m_parts;
    Duration m_started;
    std::uint64_t m_scrapes = 0;
    Histogram m_walSyncs{DURATION_BUCKETS};
    std::uint64_t m_leaderChanges = 0;
    // Values at the process' start. The counters outlive a process, but its page begins at zero.
    std::uint64_t m_walBytesBefore;
    GrpcTraffic m_trafficBefore;
    std::vector<GrpcMethodCounts> m_methodsBefore;
    Lifetime m_life;
    HttpServer m_http;
};

} // namespace etcdlab
