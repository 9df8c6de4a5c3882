// SPDX-License-Identifier: GPL-2.0-only
#include "helper/program/attribute-checks.h"

#include "helper/scenario/read-scenario.h"

#include <algorithm>
#include <sstream>

namespace etcdlab
{

namespace
{

/// Members, and a client that reaches them or a proxy.
Scenario
ScenarioWith(const std::vector<std::string>& members, const ClientConfig& client = {})
{
    Scenario scenario;
    scenario.name = "program";
    scenario.defaultLink = LinkConfig{.delay = std::chrono::milliseconds(1)};
    scenario.topology.apiServers = {"etcdlab-client"};
    scenario.client = client;
    scenario.client.endpoints = client.endpoints == "local" || client.endpoints == "proxy"
                                    ? "auto" // ProgramWorld checks these
                                    : client.endpoints;
    if (members.empty())
    {
        scenario.proxy.emplace();
    }
    else
    {
        scenario.topology.members = members;
    }
    return scenario;
}

/// @param type whose attributes the scenario has
Scenario
ReadBack(const std::string& type,
         const Scenario& scenario,
         const std::vector<std::string>& settings = {})
{
    try
    {
        return ReadScenarioText(EffectiveScenario(scenario), scenario.name, settings);
    }
    catch (const InputError& error)
    {
        const auto& pointer = error.Pointer(); // "/member/disk/sync_min"
        const auto section = pointer.substr(0, pointer.find('/', 1));
        if (section == "/topology")
        {
            throw InputError("EtcdClusterHelper::Install", error.Problem());
        }
        if (section == pointer ||
            !(section == "/member" || section == "/proxy" || section == "/client" ||
              section == "/workload" || section == "/kubernetes"))
        {
            throw InputError(type, error.what()); // it names a place in another file
        }
        auto key = pointer.substr(section.size() + 1);
        key.erase(std::min({key.size(),
                            key.find("/0"),
                            key.starts_with("parameters") ? key.find('/') : key.size()}));
        std::ranges::replace(key, '/', '_');
        throw InputError(type + "::" + AttributeName(key), error.Problem());
    }
    catch (const std::invalid_argument& error) // an unknown policy cannot even be written
    {
        throw InputError(type, error.what());
    }
}

} // namespace

void
CheckMemberAttributes(const std::vector<std::string>& members, const MemberConfig& config)
{
    auto scenario = ScenarioWith(members);
    scenario.member = config;
    ReadBack("etcdlab::EtcdMember", scenario);
}

void
CheckProxyAttributes(const std::vector<std::string>& members,
                     std::uint16_t port,
                     ProxyConfig config)
{
    if (!config.OnApiServers())
    {
        throw InputError("etcdlab::TcpProxy::ListenAddress",
                         "it has no effect: a proxy listens on the node where it is installed");
    }
    auto scenario = ScenarioWith(members);
    scenario.member.clientPort = port;
    scenario.proxy = std::move(config);
    ReadBack("etcdlab::TcpProxy", scenario);
}

void
CheckClientAttributes(const std::vector<std::string>& members,
                      const ClientConfig& client,
                      const WorkloadConfig& workload)
{
    auto scenario = ScenarioWith(members, client);
    scenario.workload = workload;
    ReadBack("etcdlab::KvClient", scenario);
}

kube::KubernetesConfig
CheckApiServerAttributes(const std::vector<std::string>& members,
                         const ApiServerApplication::Config& config)
{
    if (config.client.timeout != ClientConfig().timeout ||
        config.client.retry != ClientConfig().retry)
    {
        throw InputError(
            "etcdlab::ApiServer",
            "Timeout and Retry have no effect: use ApiServerReadTimeout and ApiServerWriteTimeout");
    }
    auto scenario = ScenarioWith(members, config.client);
    scenario.kubernetes = config.kubernetes;
    std::vector<std::string> settings;
    if (!config.profile.empty())
    {
        settings.push_back("kubernetes.profile=" + config.profile);
    }
    std::istringstream parameters(config.parameters);
    for (std::string parameter; parameters >> parameter;)
    {
        if (parameter.find('=') == std::string::npos)
        {
            throw InputError("etcdlab::ApiServer::Parameters", Mismatch("name=value", parameter));
        }
        settings.push_back("kubernetes.parameters." + parameter);
    }
    return ReadBack("etcdlab::ApiServer", scenario, settings).kubernetes.value();
}

} // namespace etcdlab
