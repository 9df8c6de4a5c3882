// SPDX-License-Identifier: GPL-2.0-only
// The requests that an API server sends to etcd even if nobody uses it.
#pragma once

#include "model/base/lifetime.h"
#include "model/kubernetes/api-server/compactor.h"
#include "model/kubernetes/api-server/endpoint-reconciler.h"

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <vector>

namespace etcdlab::kube
{

class ApiServer;
class RangeAllocator;

/**
 * Health checks (each reads /registry/health), the size of each member's database, the reads of
 * priority and fairness (1.20), the repair of service addresses and node ports, EndpointReconciler
 * and Compactor; in newer versions the API server's own lease and its address for its peers. Each
 * ResourceStorage counts its objects itself.
 */
class ApiServerLoops
{
  public:
    explicit ApiServerLoops(ApiServer& server);
    ~ApiServerLoops();

    void Connect();
    void Start();
    bool IsConnected() const;

    std::size_t EtcdClients() const
    {
        return 3 + (m_readiness ? 1 : 0) + (m_peerAddress ? 1 : 0);
    }

    /// Whether each endpoint has answered, and its etcd has EtcdVersion::progressWhenSynced.
    bool ProgressWhenSynced() const;

    /// Whether the last health check of etcd succeeded.
    bool EtcdResponds() const
    {
        return m_etcdResponds;
    }

  private:
    Task<> Probe(std::vector<EtcdClient*> checks);
    Task<> ProbeReadiness(Duration interval, std::vector<EtcdClient*> checks);
    Task<> ProbeLiveness(Duration interval);
    Task<> AskSizes(std::size_t endpoint);
    void AskStatus(std::size_t endpoint);
    Task<> RenewIdentity();
    Task<> ReadPriorities();
    Task<> RepairNumbers();
    Task<> Repair(RangeAllocator& numbers);

    ApiServer& m_server;
    EtcdClient m_health;
    EndpointReconciler m_reconciler;
    Compactor m_compactor;
    std::optional<EtcdClient> m_readiness;
    std::map<const EtcdClient*, Duration> m_probed; //!< when each one last asked
    bool m_etcdResponds = true;
    std::optional<AddressLease> m_peerAddress;
    std::map<std::size_t, std::unique_ptr<GrpcChannel>> m_statusChannels; //!< by endpoint
    std::map<std::size_t, bool> m_progressWhenSynced;                     //!< by endpoint
    Lifetime m_life;
    Tasks m_tasks;
};

} // namespace etcdlab::kube
