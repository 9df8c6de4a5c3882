// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/real/emulate/haproxy.h"

#include "model/base/contains.h"

#include <algorithm>
#include <sstream>

namespace etcdlab
{

namespace
{

std::string
TimeOf(Duration duration)
{
    return std::to_string(std::chrono::duration_cast<std::chrono::milliseconds>(duration).count()) +
           "ms";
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
         << (leader ? "Sends connections to the etcd member that leads."
                    : "Sends connections to etcd's members.")
         << "\n# For HAProxy 2.2 or newer: haproxy -db -f FILE\n"
         << "defaults\n"
         << "    mode tcp\n"
         << "    timeout connect " << longest(proxy.connectTimeout) << "\n"
         << "    # Watches may be silent for long. gRPC's keepalive pings hold their connections "
            "open.\n"
         << "    timeout client 1h\n"
         << "    timeout server 1h\n"
         << "    retries " << proxy.retries << "\n"
         << "    option redispatch 1\n"
         << "\nlisten etcd\n"
         << "    # The thesis' options -li and -lp.\n"
         << "    bind " << bind << ":" << proxy.listenPort << "\n";
    if (leader)
    {
        const bool tls = scenario.client.tls.value_or(false);
        text << "    # Each member says who it is and who leads: only the leader names the same "
                "twice.\n"
             << "    # That needs etcd's JSON gateway on the client port. It is not there with\n"
             << "    # --enable-grpc-gateway=false, or with --listen-client-http-urls.\n"
             << "    option httpchk\n"
             << "    http-check send meth POST uri /v3/maintenance/status ver HTTP/1.1 hdr Host "
                "etcd body {}\n"
             << "    http-check expect rstring "
                "'\"member_id\":\"(?<id>[0-9]+)\".*\"leader\":\"\\k<id>\"'\n"
             << "    # A check opens a connection, which must take less than `inter`, and then has "
                "this long.\n"
             << "    timeout check " << longest(proxy.discoveryTimeout) << "\n"
             << (tls ? "    # If etcd demands a client's certificate, add: crt FILE\n" : "")
             << "    default-server check" << (tls ? " check-ssl verify none" : "") << " inter "
             << TimeOf(proxy.discoveryInterval) << " rise 1 fall 1"
             << (proxy.onLeaderChange == "close" ? " on-marked-down shutdown-sessions" : "")
             << "\n";
    }
    else if (proxy.targetPolicy.name == "round-robin")
    {
        text << "    balance roundrobin\n";
    }
    text << "    # The thesis' options -ti and -tp.\n";
    for (const auto& target : targets)
    {
        // HAProxy's own name of a server is ASCII.
        const bool plain =
            std::all_of(target.begin(), target.end(), [](unsigned char c) { return c < 0x80; });
        text << "    server " << (plain ? target : address(target)) << " " << address(target) << ":" << proxy.targetPort
             << "\n";
    }
    return text.str();
}

} // namespace etcdlab
