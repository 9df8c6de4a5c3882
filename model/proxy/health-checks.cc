// SPDX-License-Identifier: GPL-2.0-only
#include "model/proxy/health-checks.h"

#include "model/etcd/kv-messages.h"
#include "model/simulator/clock.h"

#include <ns3/simulator.h>

#include <algorithm>
#include <utility>

namespace etcdlab
{

HealthChecks::HealthChecks(Network& network,
                           ns3::Ptr<ns3::Node> node,
                           const std::vector<Endpoint>& targets,
                           const ProxyConfig& config,
                           bool tls,
                           std::function<void(const std::string&)> changed)
    : m_network(network),
      m_node(std::move(node)),
      m_config(config),
      m_tls(tls),
      m_changed(std::move(changed))
{
    for (const auto& target : targets)
    {
        m_targets.push_back({.endpoint = target, .next = {}, .deadline = {}, .connection = {}});
    }
}

HealthChecks::~HealthChecks()
{
    Stop();
}

/// The first checks are spread over the interval.
void
HealthChecks::Start()
{
    const auto count = static_cast<Duration::rep>(m_targets.size());
    for (std::size_t i = 0; i < m_targets.size(); ++i)
    {
        const auto offset = m_config.discoveryInterval * static_cast<Duration::rep>(i) / count;
        m_targets[i].next = ns3::Simulator::Schedule(ToTime(offset), &HealthChecks::Begin, this, i);
    }
}

void
HealthChecks::Stop()
{
    for (auto& target : m_targets)
    {
        ++target.check;
        target.next.Cancel();
        target.deadline.Cancel();
        if (target.connection)
        {
            std::exchange(target.connection, nullptr)->Abort();
        }
    }
}

void
HealthChecks::Begin(std::size_t target)
{
    auto& checked = m_targets[target];
    const auto limit = [this, target](Duration time) {
        if (time > Duration::zero())
        {
            m_targets[target].deadline =
                ns3::Simulator::Schedule(ToTime(time), &HealthChecks::End, this, target, false);
        }
    };
    // min(inter, timeout connect) to connect, then `timeout check`
    const auto connect = m_config.connectTimeout > Duration::zero()
                             ? std::min(m_config.connectTimeout, m_config.discoveryInterval)
                             : m_config.discoveryInterval;
    limit(connect);
    m_network.Connect(m_node,
                      checked.endpoint.node,
                      checked.endpoint.port,
                      {},
                      [this, target, limit, check = ++checked.check](ByteStreamPtr stream) {
                          if (check != m_targets[target].check)
                          {
                              if (stream)
                              {
                                  stream->Abort(); // too late
                              }
                              return;
                          }
                          m_targets[target].deadline.Cancel();
                          limit(m_config.discoveryTimeout);
                          Connected(target, std::move(stream));
                      });
}

void
HealthChecks::Connected(std::size_t target, ByteStreamPtr stream)
{
    if (!stream)
    {
        End(target, false);
        return;
    }
    auto connection =
        std::make_shared<GrpcConnection>(GrpcConnection::Role::CLIENT, std::move(stream));
    connection->OnResponse([this, target](auto, const RpcResponse& response, auto) {
        const auto* status = dynamic_cast<const StatusReply*>(response.body.get());
        End(target, status != nullptr && status->leader == status->member);
    });
    connection->OnBroken([this, target] { End(target, false); });
    m_targets[target].connection = connection;
    const auto ask = [own = connection.get()] {
        own->SendRequest(1, {STATUS_METHOD, 0, nullptr, true});
    };
    if (m_tls)
    {
        connection->OnReady(ask); // the exchange of settings stands for the handshake's round trip
    }
    connection->Start();
    if (!m_tls)
    {
        ask();
    }
}

void
HealthChecks::End(std::size_t target, bool leads)
{
    auto& checked = m_targets[target];
    ++checked.check;
    checked.deadline.Cancel();
    if (const auto connection = std::exchange(checked.connection, nullptr))
    {
        ns3::Simulator::ScheduleNow([connection] { connection->Close(); });
    }
    checked.next = ns3::Simulator::Schedule(
        ToTime(m_config.discoveryInterval), &HealthChecks::Begin, this, target);
    const auto& name = checked.endpoint.name;
    if (leads != (m_leader == name))
    {
        m_leader = leads ? name : "";
        m_changed(m_leader);
    }
}

} // namespace etcdlab
