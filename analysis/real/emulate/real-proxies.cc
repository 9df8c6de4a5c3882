// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/real/emulate/real-proxies.h"

#include "model/base/contains.h"
#include "model/base/errors.h"
#include "model/base/file.h"

#include <algorithm>
#include <chrono>
#include <sstream>
#include <thread>

namespace etcdlab::real
{

namespace
{

using namespace std::chrono_literals;

std::string
TimeOf(Duration duration)
{
    return std::to_string(std::chrono::duration_cast<std::chrono::milliseconds>(duration).count()) +
           "ms";
}

std::size_t
Occurrences(const std::string& text, const std::string& what)
{
    std::size_t count = 0;
    for (auto at = text.find(what); at != std::string::npos; at = text.find(what, at + 1))
    {
        ++count;
    }
    return count;
}

} // namespace

std::string
HaproxyConfig(const Scenario& scenario,
              const std::string& bind,
              const std::function<std::string(const std::string&)>& address)
{
    const auto& proxy = *scenario.proxy;
    auto targets = proxy.targets.empty() ? scenario.topology.members : proxy.targets;
    if (proxy.targetPolicy.name == "pinned")
    {
        const auto own = proxy.targetPolicy.settings.Find<std::string>("pinned_target");
        targets = {own && Contains(targets, *own) ? *own : targets.front()};
    }
    const auto longest = [](Duration duration) {
        // 0 stands for TCP's own patience: 10 retries of a SYN.
        return TimeOf(duration > Duration(0) ? duration : std::chrono::seconds(131));
    };
    const bool leader = proxy.targetPolicy.name == "leader";
    std::ostringstream text;
    text << "# "
         << (leader ? "Forwards connections to the etcd leader."
                    : "Forwards connections to the etcd members.")
         << "\n# For HAProxy 2.2 or newer: haproxy -db -f FILE\n"
         << "defaults\n"
         << "    mode tcp\n"
         << "    timeout connect " << longest(proxy.connectTimeout) << "\n"
         << "    # Watches can be idle for a long time. gRPC's keepalive pings keep their "
            "connections open.\n"
         << "    timeout client 1h\n"
         << "    timeout server 1h\n"
         << "    retries " << proxy.retries << "\n"
         << "    option redispatch 1\n"
         << "\nlisten etcd\n"
         << "    bind " << bind << ":" << proxy.listenPort << "\n";
    if (leader)
    {
        const bool tls = scenario.client.tls.value_or(false);
        text << "    # Each member reports its own ID and the leader's ID. They are equal only on "
                "the leader.\n"
             << "    # This check needs etcd's JSON gateway on the client port, which is not "
                "available with\n"
             << "    # --enable-grpc-gateway=false or with --listen-client-http-urls.\n"
             << "    option httpchk\n"
             << "    http-check send meth POST uri /v3/maintenance/status ver HTTP/1.1 hdr Host "
                "etcd body {}\n"
             << "    http-check expect rstring "
                "'\"member_id\":\"(?<id>[0-9]+)\".*\"leader\":\"\\k<id>\"'\n"
             << "    # A check must connect within `inter`, and then has this long to get a "
                "response.\n"
             << "    timeout check " << longest(proxy.discoveryTimeout) << "\n"
             << (tls ? "    # If etcd requires a client certificate, add: crt FILE\n"
                       "    # FILE must contain both the certificate and its key:\n"
                       "    # cat client.crt client.key > FILE\n"
                     : "")
             << "    default-server check" << (tls ? " check-ssl verify none" : "") << " inter "
             << TimeOf(proxy.discoveryInterval) << " rise 1 fall 1"
             << (proxy.onLeaderChange == "close" ? " on-marked-down shutdown-sessions" : "")
             << "\n";
    }
    else if (proxy.targetPolicy.name == "round-robin")
    {
        text << "    balance roundrobin\n";
    }
    for (const auto& target : targets)
    {
        // HAProxy's own name of a server is ASCII.
        const bool plain =
            std::all_of(target.begin(), target.end(), [](unsigned char c) { return c < 0x80; });
        text << "    server " << (plain ? target : address(target)) << " " << address(target) << ":"
             << proxy.targetPort << "\n";
    }
    return text.str();
}

RealProxies::RealProxies(const Scenario& scenario,
                         const std::map<std::string, std::unique_ptr<Host>>& hosts,
                         std::filesystem::path directory)
    : m_scenario(scenario),
      m_hosts(hosts),
      m_directory(std::move(directory))
{
}

std::filesystem::path
RealProxies::LogOf(const std::string& node) const
{
    return m_directory / (node + ".haproxy.log");
}

void
RealProxies::Start()
{
    for (const auto& node : m_scenario.ProxyNodes())
    {
        StartOn(node);
    }
    for (const auto& node : m_scenario.ProxyNodes())
    {
        WaitForLeader(node);
    }
}

void
RealProxies::StartOn(const std::string& node)
{
    const auto& host = *m_hosts.at(node);
    const auto path = m_directory / (node + ".haproxy.cfg");
    WriteFileAtomically(path, HaproxyConfig(m_scenario, host.Address(), [this](const auto& member) {
                            return m_hosts.at(member)->Address();
                        }));
    m_processes[node] = host.Start({"haproxy", "-db", "-f", path.string()}, LogOf(node));
}

/// HAProxy takes all servers for good ones until their first checks.
void
RealProxies::WaitForLeader(const std::string& node)
{
    if (m_scenario.proxy->targetPolicy.name != "leader")
    {
        return;
    }
    const auto& targets = m_scenario.proxy->targets;
    const auto others = (targets.empty() ? m_scenario.topology.members : targets).size() - 1;
    const auto deadline = std::chrono::steady_clock::now() + 60s;
    for (auto log = ReadFile(LogOf(node)); Occurrences(log, "is DOWN") < others;
         log = ReadFile(LogOf(node)))
    {
        if (!On(node).Runs())
        {
            throw RunError("HAProxy exited: " +
                           log.substr(std::min(log.find("[ALERT]"), log.size())));
        }
        if (std::chrono::steady_clock::now() > deadline)
        {
            throw RunError("HAProxy did not find the leader within 60 s: its health checks must "
                           "connect within proxy.discovery_interval");
        }
        std::this_thread::sleep_for(10ms);
    }
}

} // namespace etcdlab::real
