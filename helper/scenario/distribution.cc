// SPDX-License-Identifier: GPL-2.0-only
#include "helper/scenario/distribution.h"

#include "helper/scenario/migrate/older-defaults.h"
#include "helper/scenario/modelled-versions.h"
#include "model/base/json-text.h"
#include "model/base/versions.h"
#include "model/kubernetes/kubernetes-config.h"

namespace etcdlab
{

namespace
{

struct Distribution
{
    /// A part of a scenario. The keys under `kubernetes` apply only if the scenario has that block.
    const char* defaults;
    /// Its release of etcd by version of Kubernetes, where that is not kubeadm's.
    std::map<std::string, std::string> etcdOf = {};
};

/// All of them run etcd on the control-plane nodes.
const std::map<std::string, Distribution>&
Distributions()
{
    static const std::map<std::string, Distribution> all = {
        // cmd/kubeadm/app/phases/etcd/local.go. etcdlab's probes and leases are kubeadm's.
        {"kubeadm", {R"({
            "member": {"snapshot_count": 10000, "readyz_interval": "1s", "watch_progress_notify_interval": "5s"}})"}},
        // k3s: pkg/etcd/etcd.go, pkg/executor/embed/embed.go. The API server is no pod, so no kubelet probes it.
        // The agents' load balancers follow their tunnels (pkg/agent/loadbalancer).
        {"k3s", {R"({
            "member": {"heartbeat_interval": "500ms", "election_timeout": "5s", "drain_clients": true},
            "kubernetes": {"single_process": true, "leader_election": {"preset": "k3s"},
                           "load_balancer": {"checks_etcd": false},
                           "api_server": {"readyz_interval": "0s", "livez_interval": "0s"}}})"}},
        // It has k3s' etcd and agents, and kubeadm's liveness probe (rke2: pkg/podtemplate, scripts/version.sh).
        {"rke2",
         {R"({
            "member": {"heartbeat_interval": "500ms", "election_timeout": "5s", "drain_clients": true},
            "kubernetes": {"load_balancer": {"checks_etcd": false}}})",
          {{"1.33", "3.6.14"}, {"1.34", "3.6.14"}, {"1.35", "3.6.14"}, {"1.36", "3.6.14"}}}},
        // The operators' pod.yaml, defaultconfig.yaml and kubeconfig-cm.yaml. Since 4.18, no probe checks etcd.
        // machine-config-operator: haproxy-haproxy.yaml. library-go: observe_etcd_endpoints.go. api: types_etcd.go.
        {"openshift", {R"({
            "member": {"quota_backend_bytes": "8GiB"}, "client": {"endpoints": "all"},
            "kubernetes": {"leader_election": {"preset": "openshift"},
                           "load_balancer": {"checks_etcd": false, "for_components": true,
                                             "check_interval": "5s", "rise": 1},
                           "controller_manager": {"api_rate": "150/s", "api_burst": 300},
                           "api_server": {"readyz_interval": "0s", "livez_interval": "0s", "seats": 4000,
                                          "etcd_check_timeout": "9s", "shutdown_delay": "70s",
                                          "etcd_retries": 5, "local_endpoint": true}}})"}},
        // Talos 1.14: constants.go, system/services/etcd.go, k8stemplates/apiserver.go. KubePrism checks only TCP.
        {"talos", {R"({
            "member": {"version": "3.7.1", "watch_progress_notify_interval": "5s", "drain_clients": true},
            "kubernetes": {"load_balancer": {"checks_etcd": false, "for_components": true}}})"}}};
    return all;
}

void
GiveOmitted(nlohmann::json& given, const nlohmann::json& defaults)
{
    if (given.is_null())
    {
        given = defaults;
    }
    else if (given.is_object() && defaults.is_object())
    {
        for (const auto& [key, value] : defaults.items())
        {
            GiveOmitted(given[key], value);
        }
    }
}

/// Empty if the scenario has no string there.
std::string
TextAt(const nlohmann::json& scenario, const char* pointer)
{
    const nlohmann::json::json_pointer at(pointer);
    const auto value = scenario.contains(at) ? scenario[at] : nlohmann::json();
    return value.is_string() ? value.get<std::string>() : "";
}

/// Give a scenario the release of etcd that its distribution installs with a version of Kubernetes, or with the
/// nearest one that is modelled or listed here.
void
FollowKubernetesVersion(nlohmann::json& scenario, const std::string& text)
{
    // kubeadm, app/constants/constants.go: DefaultEtcdVersion
    static const std::map<std::string, std::string> etcdOf = {{"1.32", "3.5.24"},
                                                              {"1.33", "3.5.24"},
                                                              {"1.34", "3.6.5"},
                                                              {"1.35", "3.6.6"},
                                                              {"1.36", "3.6.8"},
                                                              {"1.37", "3.7.0"}};
    auto known = VersionNames(kube::KNOWN_VERSIONS);
    for (const auto& [name, etcd] : etcdOf)
    {
        known.push_back(name);
    }
    const auto version = NearestVersion(text, known).value_or("");
    if (etcdOf.contains(version) && HasEtcdOfKubernetes(scenario, version))
    {
        const auto own = Distributions().find(TextAt(scenario, "/distribution"));
        const bool differs = own != Distributions().end() && own->second.etcdOf.contains(version);
        GiveOmitted(scenario["member"],
                    {{"version", (differs ? own->second.etcdOf : etcdOf).at(version)}});
    }
}

} // namespace

nlohmann::json
DefaultsOfDistribution(const std::string& name)
{
    auto defaults = nlohmann::json::object();
    if (Distributions().contains(name))
    {
        defaults = DecodeJson(Distributions().at(name).defaults);
        defaults["topology"]["type"] = "stacked";
    }
    return defaults;
}

void
AddDistributionDefaults(Document& document)
{
    auto& scenario = document.value;
    auto version = VersionTextAt(document, "/kubernetes/version");
    if (Gives(scenario, "distribution"))
    {
        auto defaults = DefaultsOfDistribution(TextAt(scenario, "/distribution"));
        defaults.erase(Gives(scenario, "kubernetes") ? "" : "kubernetes");
        defaults.erase(Gives(scenario, "proxy") ? "client" : "");
        GiveOmitted(scenario, defaults);
        version = version.empty() ? kube::KubernetesConfig().version : version;
    }
    if (!version.empty())
    {
        FollowKubernetesVersion(scenario, version);
    }
}

} // namespace etcdlab
