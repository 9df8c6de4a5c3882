// SPDX-License-Identifier: GPL-2.0-only
// How HAProxy learns who leads: by checks that only the leader passes.
#pragma once

#include "model/base/units.h"
#include "model/proxy/leader-source.h"
#include "model/proxy/proxy-config.h"
#include "model/transport/grpc/grpc-channel.h"

#include <ns3/event-id.h>

#include <functional>
#include <memory>
#include <string>
#include <vector>

namespace etcdlab
{

/**
 * A check opens a connection, asks the member for its status, and closes the connection: two round
 * trips, or three with TLS. The member passes if it names itself as the leader. The next check begins an interval after
 * the end of the last one. One result is enough (`rise 1 fall 1`). HAProxy asks over HTTP/1.1; the model
 * sends a gRPC call of about the same size. Source: haproxy 2.6 src/check.c, process_chk_conn.
 */
class HealthChecks : public LeaderSource
{
  public:
    /// @param changed called with the new leader's name; empty when it has failed a check
    HealthChecks(Network& network,
                 ns3::Ptr<ns3::Node> node,
                 const std::vector<Endpoint>& targets,
                 const ProxyConfig& config,
                 bool tls,
                 std::function<void(const std::string&)> changed);
    ~HealthChecks() override;

    HealthChecks(const HealthChecks&) = delete;
    HealthChecks& operator=(const HealthChecks&) = delete;

    void Start() override;
    void Stop() override;

    const std::string& Leader() const override
    {
        return m_leader;
    }

    /// HAProxy does not look sooner because a connection has failed.
    void Doubt(const std::string& /*member*/) override {}

    std::int64_t AssignStreams(std::int64_t /*stream*/) override
    {
        return static_cast<std::int64_t>(m_targets.size());
    }

  private:
    struct Target
    {
        Endpoint endpoint;
        ns3::EventId next;
        ns3::EventId deadline;
        std::shared_ptr<GrpcConnection> connection; //!< of the check under way
        std::uint64_t check = 0;                    //!< its number; older ones do not count
    };

    void Begin(std::size_t target);
    void Connected(std::size_t target, ByteStreamPtr stream);
    void End(std::size_t target, bool leads);

    Network& m_network;
    ns3::Ptr<ns3::Node> m_node;
    ProxyConfig m_config;
    bool m_tls;
    std::vector<Target> m_targets;
    std::function<void(const std::string&)> m_changed;
    std::string m_leader;
};

} // namespace etcdlab
