// SPDX-License-Identifier: GPL-2.0-only
// The configurations of the two HAProxy processes between the clients and the real API servers.
#pragma once

#include "model/kubernetes/kubernetes-config.h"

#include <cstdint>
#include <string>
#include <vector>

namespace etcdlab::real
{

inline constexpr std::uint16_t API_SERVER_PORT = 6443;
inline constexpr const char* EXEMPT_TOKEN = "admin";  //!< Of a user in system:masters.
inline constexpr const char* ORDINARY_TOKEN = "user"; //!< Of a user in no group.

/// The gateway's port for the probe. Each request opens a new connection to the load balancer.
inline constexpr std::uint16_t PROBE_PORT = 8001;

/// The gateway's port for releases that use this API server while the load balancer does.
std::uint16_t UserPort(std::size_t server);

/// The gateway's port that leads to this API server without the load balancer.
std::uint16_t DirectPort(std::size_t server);

/// The gateway belongs to the clients. It accepts plain HTTP on the loopback interface, and adds
/// TLS, HTTP/2 and a token. @param servers the addresses of the API servers
std::string GatewayConfig(const kube::KubernetesConfig& config,
                          const std::vector<std::string>& servers);

/// The load balancer of kubeadm's docs/ha-considerations.md. One API server does not need it.
std::string LoadBalancerConfigText(const kube::LoadBalancerConfig& config,
                                   const std::vector<std::string>& servers);

} // namespace etcdlab::real
