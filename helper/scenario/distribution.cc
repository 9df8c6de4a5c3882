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

/// All of them run etcd on the control-plane nodes. The keys under `kubernetes` apply only if the scenario has it.
const std::map<std::string, const char*>&
Distributions()
{
    static const std::map<std::string, const char*> all = {
        // cmd/kubeadm/app/phases/etcd/local.go. etcdlab's probes and leases are kubeadm's.
        {"kubeadm", R"({"member": {"snapshot_count": 10000}})"},
        // k3s, pkg/etcd/etcd.go. The API server is no pod, so no kubelet probes it.
        {"k3s", R"({"member": {"heartbeat_interval": "500ms", "election_timeout": "5s"},
                    "kubernetes": {"leader_election": {"preset": "k3s"},
                                   "api_server": {"readyz_interval": "0s", "livez_interval": "0s"}}})"},
        // It starts etcd with k3s' code, and has kubeadm's liveness probe (rke2, pkg/podtemplate).
        {"rke2", R"({"member": {"heartbeat_interval": "500ms", "election_timeout": "5s"}})"},
        // cluster-kube-apiserver-operator: pod.yaml, whose liveness probe excludes etcd, and defaultconfig.yaml.
        // library-go: observe_etcd_endpoints.go. openshift/api: types_etcd.go.
        {"openshift", R"({"member": {"quota_backend_bytes": "8GiB"}, "client": {"endpoints": "all"},
                          "kubernetes": {"leader_election": {"preset": "openshift"},
                                         "api_server": {"readyz_interval": "5s", "livez_interval": "0s", "seats": 4000,
                                                        "etcd_check_timeout": "9s", "shutdown_delay": "70s"}}})"}};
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

/// Give a scenario the release of etcd that kubeadm installs with a version of Kubernetes, or with the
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
        GiveOmitted(scenario["member"], {{"version", etcdOf.at(version)}});
    }
}

} // namespace

nlohmann::json
DefaultsOfDistribution(const std::string& name)
{
    auto defaults = nlohmann::json::object();
    if (Distributions().contains(name))
    {
        defaults = DecodeJson(Distributions().at(name));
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
