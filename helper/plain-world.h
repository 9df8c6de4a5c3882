// SPDX-License-Identifier: GPL-2.0-only
// A scenario's members, proxies and clients, and their way through a run.
#pragma once

#include "helper/etcd-cluster-helper.h"
#include "helper/scenario/scenario.h"
#include "model/base/errors.h"
#include "model/client/kv-client.h"
#include "model/proxy/tcp-proxy.h"
#include "model/transport/logging-network.h"
#include "model/transport/transport.h"

#include <chrono>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace etcdlab
{

/**
 * A simulated world: the nodes and applications of a scenario, on ns-3. It leaves out a Kubernetes
 * cluster, faults, Prometheus, background traffic and link traces, which World adds. ns-3 has one
 * simulator, so only one world can exist at a time. A destroyed world leaves nothing behind in ns-3.
 *
 * What happens, in order:
 * 1. The members start at time 0.
 * 2. When all members serve clients, the proxies start.
 * 3. When all proxies know the leader, the clients start and connect to their endpoints.
 * 4. When all clients are connected, they send the requests of the warm-up.
 * 5. With the first request after those the load begins. The times of faults count from here.
 * 6. Run returns when the last measured request has ended.
 */
class PlainWorld
{
  public:
    /// @param scenario must have been checked, and must outlive the world
    /// @param log records the messages between nodes; nullptr: no record. Must outlive the world
    explicit PlainWorld(const Scenario& scenario, MessageLog* log = nullptr);
    virtual ~PlainWorld();

    PlainWorld(const PlainWorld&) = delete;
    PlainWorld& operator=(const PlainWorld&) = delete;

    /// Called ten times a simulated second, and every 30 ms where that takes longer, with the numbers of
    /// requests ended so far, and in all (0: unknown). What it throws ends the run.
    using Progress = std::function<void(std::uint64_t, std::uint64_t)>;

    /**
     * Simulate to the end.
     *
     * @throws RunError if the cluster does not become ready, if requests stop ending, or if the
     *         thesis' accounting has lost a committed entry
     * @throws raft::InvariantViolation if Raft breaks a promise; the message names members and seed
     */
    void Run(const Progress& progress = {});

    /// During Run: end it as of an earlier time, because requests wait for ever. See KvClient::Abandon.
    void Abandon(Duration end);

    /// After Run: simulate for this long. @throws as Run
    void RunOn(Duration time);

    const Scenario& GetScenario() const
    {
        return m_scenario;
    }

    /// The initial members, then those that joined, in the order in which they joined.
    const std::vector<ns3::Ptr<EtcdMember>>& GetMembers() const
    {
        return m_members;
    }

    /// Empty until they start.
    const std::vector<ns3::Ptr<TcpProxy>>& GetProxies() const
    {
        return m_proxies;
    }

    /// Empty until they start.
    const std::vector<ns3::Ptr<KvClient>>& GetClients() const
    {
        return m_clients;
    }

    Wan& GetWan()
    {
        return m_wan;
    }

    Network& GetNetwork()
    {
        return m_network;
    }

    /// nullptr without a log.
    LoggingNetwork* GetLogging()
    {
        return m_logging.get();
    }

    const raft::InvariantChecker& GetChecker() const
    {
        return m_cluster.GetChecker();
    }

    /// The cluster, and those that operators have begun with its data, by number.
    const EtcdClusterHelper::Clusters& GetClusters() const
    {
        return m_cluster.GetClusters();
    }

    /// When the clients began, in simulated time; empty before.
    std::optional<Duration> GetBegin() const
    {
        return m_begin;
    }

    /// When the last request ended, in simulated time.
    Duration GetEnd() const
    {
        return m_end;
    }

  protected:
    /// An empty world on a network that somebody else has built, and whose simulator they destroy.
    PlainWorld(const Scenario& scenario, Wan& wan, Network& network, Accounting accounting);

    virtual void BuildProxies();
    virtual void BuildClients();
    virtual bool ClientsAreReady() const;
    virtual std::string WhyClientsAreNotReady() const;
    /// The clients are ready.
    virtual void Begin();
    virtual std::uint64_t RequestsEnded() const;
    /// The last request has ended.
    void End();
    virtual std::vector<Endpoint> EndpointsOf(const std::string& client) const;

    const Scenario& m_scenario;
    std::unique_ptr<Transport> m_transport; //!< nullptr on somebody else's network
    Wan& m_wan;
    std::unique_ptr<LoggingNetwork> m_logging; //!< nullptr without a log
    Network& m_network;
    EtcdClusterHelper m_cluster;
    std::vector<ns3::Ptr<EtcdMember>> m_members;
    std::vector<ns3::Ptr<TcpProxy>> m_proxies;
    std::vector<ns3::Ptr<KvClient>> m_clients;
    std::optional<Duration> m_begin;
    Duration m_end{0};

  private:
    /// Called once the members are ready, until it returns true.
    virtual bool PlaceLeader()
    {
        return true;
    }

    /// Start the next phase if everything in this one is ready; else check again soon.
    void Advance();
    void Simulate();
    void ReportProgress(const Progress& progress);
    /// End the run if no request has ended since the last call.
    void WatchStall(std::uint64_t endedBefore);
    std::string WhyNotReady() const;

    enum class Phase
    {
        MEMBERS, //!< the members have been started
        PROXIES,
        CLIENTS,
        WORKLOAD
    };

    std::vector<Endpoint> m_proxyEndpoints; //!< in the order of m_proxies
    std::size_t m_clientsDone = 0;
    Phase m_phase = Phase::MEMBERS;
    bool m_stalled = false;
    Duration m_progressInterval{1'000'000};                  //!< simulated
    std::chrono::steady_clock::time_point m_progressed = {}; //!< when progress was last reported
};

} // namespace etcdlab
