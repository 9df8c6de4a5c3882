// SPDX-License-Identifier: GPL-2.0-only
#include "helper/scenario/dependent-defaults.h"

#include "helper/scenario/document.h"

#include <algorithm>
#include <array>

namespace etcdlab
{

namespace
{

/// kube-apiserver has an etcd client for each resource (storage/storagebackend/factory/etcd3.go).
constexpr std::uint64_t CONNECTIONS_OF_API_SERVER = 70;

/// Rounded up so that all targets get as many, and their order makes no difference.
std::uint64_t
ConnectionsThroughProxy(const Scenario& scenario)
{
    const auto& named = scenario.proxy.value().targets;
    const std::uint64_t targets = named.empty() ? scenario.topology.members.size() : named.size();
    return (CONNECTIONS_OF_API_SERVER + targets - 1) / targets * targets;
}

/// Kubernetes cluster/gce/config-common.sh: get-master-size.
std::uint64_t
CoresOfApiServer(std::uint64_t workers)
{
    constexpr std::array<std::uint64_t, 4> DOUBLED_ABOVE_WORKERS = {10, 100, 250, 500};
    const auto doublings = std::ranges::count_if(DOUBLED_ABOVE_WORKERS,
                                                 [workers](auto each) { return workers > each; });
    return kube::ApiServerConfig().cores << doublings;
}

bool
GivesAt(const nlohmann::json& document, const std::string& pointer)
{
    const nlohmann::json::json_pointer at(pointer);
    return document.contains(at) && !document.at(at).is_null();
}

} // namespace

bool
HasDefaultLoad(const nlohmann::json& document)
{
    return std::ranges::none_of(
        std::array{"rate", "concurrency", "think_time", "count"},
        [&document](const std::string& key) { return GivesAt(document, "/workload/" + key); });
}

double
DefaultRate(const Scenario& scenario)
{
    const auto clients = std::max<std::size_t>(1, scenario.ClientNodes().size());
    return WorkloadConfig::DEFAULT_TOTAL_RATE / static_cast<double>(clients);
}

void
AddDependentDefaults(Scenario& scenario, const nlohmann::json& document)
{
    const auto hasPortOfProxy = [&scenario](const std::string& node) {
        return std::ranges::contains(scenario.topology.members, node) &&
               scenario.Member(node).clientPort == scenario.proxy->listenPort;
    };
    if (!GivesAt(document, "/proxy/listen_port") &&
        std::ranges::any_of(scenario.ProxyNodes(), hasPortOfProxy))
    {
        scenario.proxy->listenPort = ProxyConfig::PORT_BESIDE_MEMBER;
    }
    if (scenario.kubernetes)
    {
        if (!GivesAt(document, "/kubernetes/api_server/cores"))
        {
            scenario.kubernetes->apiServer.cores = CoresOfApiServer(scenario.Workers());
        }
        return;
    }
    if (scenario.workload.type.name != "replay" && HasDefaultLoad(document))
    {
        scenario.workload.rate = DefaultRate(scenario);
    }
    if (scenario.ProxySpreadsConnections() && !GivesAt(document, "/workload/connections"))
    {
        scenario.workload.connections = ConnectionsThroughProxy(scenario);
    }
}

} // namespace etcdlab
