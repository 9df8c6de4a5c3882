// SPDX-License-Identifier: GPL-2.0-only
// The control-plane endpoint: decides which API server a new connection goes to.
#pragma once

#include "model/kubernetes/api/cluster-history.h"
#include "model/kubernetes/connection/api-backend.h"
#include "model/kubernetes/control-plane-config.h"
#include "model/kubernetes/task.h"

#include <functional>
#include <map>
#include <vector>

namespace etcdlab::kube
{

/**
 * HAProxy in TCP mode with health checks, or a virtual IP that one node holds at a time. It has no
 * place in the network: it never fails, adds no latency, and sees every API server that has power.
 */
class LoadBalancer
{
  public:
    struct Backend
    {
        std::string node;
        ApiBackend* server;
        Duration etcdCheckTimeout = std::chrono::seconds(2); //!< For which a failing check waits.
        bool isConfigured = true;                            //!< See SetConfigured.
    };

    /// @param backends the first one holds the virtual IP. The servers must outlive this object
    /// @param random uniform in [0, 1)
    LoadBalancer(LoadBalancerConfig config,
                 std::vector<Backend> backends,
                 const std::function<double()>& random);

    const LoadBalancerConfig& Config() const
    {
        return m_config;
    }

    /// The server for a new connection; nullptr if all are down.
    /// @param preferred is taken if it is up. It and `failed` may be nullptr
    ApiBackend* Pick(ApiBackend* preferred, const ApiBackend* failed);

    /// Add an API server that is ready to the configuration, or remove one and close its connections.
    void SetConfigured(const ApiBackend* server, bool isConfigured);

    /// Whether it would send new connections to this server, if that were its turn.
    bool IsUp(const ApiBackend* server) const;

    /// `drop` is called if the connection must end, unless Forget is called with the result first.
    std::uint64_t Track(const ApiBackend* server, std::function<void()> drop);
    void Forget(std::uint64_t connection);

    /// With a virtual IP, the times at which a node lost it.
    const std::vector<NodeOutage>& MarkedDown() const
    {
        return m_markedDown;
    }

  private:
    Task<> CheckHealth(std::size_t backend, Duration first);
    Task<> HoldAddress();
    std::size_t IndexOf(const ApiBackend* server) const;
    void MoveAddress(std::size_t backend);
    void DropConnections(const ApiBackend* server);

    LoadBalancerConfig m_config;
    std::vector<Backend> m_backends;
    std::vector<bool> m_up;
    std::size_t m_next = 0; //!< Of the round robin, or the holder of the virtual IP.
    std::map<std::uint64_t, std::pair<const ApiBackend*, std::function<void()>>> m_connections;
    std::uint64_t m_tracked = 0;
    std::vector<NodeOutage> m_markedDown;
    Tasks m_tasks;
};

} // namespace etcdlab::kube
