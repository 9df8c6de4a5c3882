// SPDX-License-Identifier: GPL-2.0-only
// Checks the attributes of applications by the rules for scenarios.
#pragma once

#include "helper/scenario/scenario.h"
#include "model/kubernetes/api-server/api-server-application.h"

#include <string>
#include <vector>

namespace etcdlab
{

// Each function throws an InputError that names the attribute.

void CheckMemberAttributes(const std::vector<std::string>& members, const MemberConfig& config);

/// @param members those among which it chooses its targets  @param port their client port
void CheckProxyAttributes(const std::vector<std::string>& members,
                          std::uint16_t port,
                          ProxyConfig config);

/// @param members its endpoints; empty if it has proxies
void CheckClientAttributes(const std::vector<std::string>& members,
                           const ClientConfig& client,
                           const WorkloadConfig& workload);

/// @return its settings, with the profile that they name
kube::KubernetesConfig CheckApiServerAttributes(const std::vector<std::string>& members,
                                                const ApiServerApplication::Config& config);

} // namespace etcdlab
