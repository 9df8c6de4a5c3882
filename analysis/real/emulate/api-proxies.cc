// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/real/emulate/api-proxies.h"

#include "analysis/output/text.h"

namespace etcdlab::real
{

namespace
{

/**
 * With one thread, all requests of a gateway port share their HTTP/2 connection. Nothing is closed
 * for being idle, and 24 days is the longest timeout. HAProxy has no HTTP/2 health check, so TCP
 * gives up a dead API server after the 30 s + 15 s that client-go's check takes.
 */
constexpr const char* API_PROXY_DEFAULTS = "global\n"
                                           "    nbthread 1\n"
                                           "defaults\n"
                                           "    timeout client 24d\n"
                                           "    timeout server 24d\n"
                                           "    option srvtcpka\n"
                                           "    srvtcpka-idle 30s\n"
                                           "    srvtcpka-intvl 15s\n"
                                           "    default-server tcp-ut 45s verify none\n";

/// Each API server has three ports, which are above the etcd ports and below the ephemeral ones.
std::uint16_t
PortOfServer(std::size_t server, std::size_t which)
{
    constexpr std::size_t FIRST = 10'000;
    return static_cast<std::uint16_t>(FIRST + 3 * server + which);
}

/// The load balancer's port that prefers this API server.
std::uint16_t
PreferringPort(std::size_t server)
{
    return PortOfServer(server, 2);
}

std::string
GatewaySection(std::uint16_t port, const char* token, const std::string& target, bool reuses)
{
    return fmt::format("listen port-{0}\n"
                       "    bind 127.0.0.1:{0}\n"
                       "    http-reuse {1}\n"
                       "    http-request set-header Authorization 'Bearer {2}'\n"
                       "    server api {3} ssl {4}\n",
                       port,
                       reuses ? "always" : "never",
                       token,
                       target,
                       reuses ? "alpn h2 proto h2" : "");
}

} // namespace

std::uint16_t
UserPort(std::size_t server)
{
    return PortOfServer(server, 0);
}

std::uint16_t
DirectPort(std::size_t server)
{
    return PortOfServer(server, 1);
}

std::string
GatewayConfig(const kube::KubernetesConfig& config, const std::vector<std::string>& servers)
{
    const auto direct = [&servers](std::size_t server) {
        return fmt::format("{}:{}", servers[server], API_SERVER_PORT);
    };
    const auto balanced = [&](std::uint16_t port) {
        return servers.size() == 1 ? direct(0) : fmt::format("127.0.0.1:{}", port);
    };
    // Without http-no-delay, HAProxy holds a watch's event back for 200 ms.
    auto text = std::string(API_PROXY_DEFAULTS) + "    mode http\n"
                                                  "    option http-no-delay\n"
                                                  "    timeout connect 30s\n"
                                                  "    retries 0\n";
    text += GatewaySection(PROBE_PORT, EXEMPT_TOKEN, balanced(API_SERVER_PORT), false);
    const char* user = config.UserIsExempt() ? EXEMPT_TOKEN : ORDINARY_TOKEN;
    for (std::size_t server = 0; server < servers.size(); ++server)
    {
        text += GatewaySection(UserPort(server), user, balanced(PreferringPort(server)), true);
        text += GatewaySection(DirectPort(server), EXEMPT_TOKEN, direct(server), false);
    }
    return text;
}

std::string
LoadBalancerConfigText(const kube::LoadBalancerConfig& config,
                       const std::vector<std::string>& servers)
{
    using namespace std::chrono_literals;
    // An API server that authorizes every request refuses anonymous ones, so checks need a token.
    auto text =
        API_PROXY_DEFAULTS +
        fmt::format("listen api\n"
                    "    mode tcp\n"
                    "    bind 127.0.0.1:{}\n"
                    "    balance roundrobin\n"
                    "    timeout connect {}ms\n"
                    "    retries 1\n"
                    "    option redispatch\n"
                    "    option httpchk\n"
                    "    http-check send meth GET uri /readyz hdr Authorization 'Bearer {}'\n"
                    "    http-check expect status 200\n"
                    "    default-server check check-ssl inter {}ms fall {} rise {}{}\n",
                    API_SERVER_PORT,
                    kube::LoadBalancerConfig::CONNECT_TIMEOUT / 1ms,
                    EXEMPT_TOKEN,
                    config.checkInterval / 1ms,
                    config.fall,
                    config.rise,
                    config.closeConnections ? " on-marked-down shutdown-sessions" : "");
    for (std::size_t server = 0; server < servers.size(); ++server)
    {
        text += fmt::format("    server {0} {0}:{1}\n"
                            "    bind 127.0.0.1:{2}\n"
                            "    use-server {0} if {{ dst_port {2} }}\n",
                            servers[server],
                            API_SERVER_PORT,
                            PreferringPort(server));
    }
    return text;
}

} // namespace etcdlab::real
