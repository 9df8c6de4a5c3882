// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/real/import/imported-kubernetes.h"

#include "analysis/output/text.h"
#include "helper/scenario/modelled-versions.h"
#include "model/base/json-text.h"
#include "model/kubernetes/kubernetes-config.h"

namespace etcdlab::real
{

namespace
{

/// The real version is written even if another one is simulated, because it also selects etcd.
std::string
KubernetesVersionFor(const std::string& real, std::vector<std::string>& assumed)
{
    if (real.empty())
    {
        assumed.push_back("Kubernetes " + kube::KubernetesConfig().version);
        return kube::KubernetesConfig().version;
    }
    if (const auto modelled = ModelledKubernetes(real); modelled && !modelled->note.empty())
    {
        assumed.push_back(modelled->note);
    }
    return real;
}

} // namespace

void
AddKubernetes(const ClusterEvidence& evidence, ImportedCluster& imported)
{
    const auto& settings = evidence.settings;
    auto& scenario = imported.scenario;
    // A Kubernetes cluster would replace the load to which measurements belong.
    const bool hasOwnLoad =
        scenario.contains("workload") || evidence.perf || !evidence.logs.empty();
    std::vector<std::string> values;
    for (const auto& [pointer, value] : settings.further)
    {
        const auto name = pointer.substr(pointer.rfind('/') + 1);
        if (hasOwnLoad && pointer.starts_with("/kubernetes"))
        {
            imported.assumed.push_back(
                "etcd clients instead of Kubernetes, so " + name +
                " is not used; import the configuration alone to simulate it");
            continue;
        }
        scenario[nlohmann::ordered_json::json_pointer(pointer)] = value;
        values.push_back(name + " " +
                         (value.is_string() ? value.get<std::string>() : EncodeJson(value)));
    }
    if (!values.empty())
    {
        imported.taken.push_back(SpokenList(values));
    }
    if (settings.HasControlPlane())
    {
        const bool hasDistribution = !settings.distribution.empty();
        if (hasDistribution)
        {
            scenario["distribution"] = settings.distribution;
        }
        const bool isStacked =
            IsStacked(evidence) && !scenario.contains("workload") && !evidence.perf;
        scenario["topology"]["type"] = isStacked ? "stacked" : "external";
        imported.answer += fmt::format(" ({}{})",
                                       hasDistribution ? settings.distribution : settings.installer,
                                       isStacked ? ", with an API server on each" : "");
        imported.assumed.push_back(
            fmt::format("the defaults of {} for all other settings{}",
                        hasDistribution ? settings.distribution : "etcd and Kubernetes",
                        isStacked ? "" : ", and one API server on a node of its own"));
    }
    if (settings.distribution == "k3s")
    {
        imported.assumed.emplace_back("embedded etcd, which k3s runs only if its first server has "
                                      "cluster-init (otherwise it uses SQLite)");
    }
    if (!hasOwnLoad && (scenario.contains("kubernetes") || settings.HasControlPlane() ||
                        !settings.kubernetes.empty()))
    {
        scenario["kubernetes"]["version"] =
            KubernetesVersionFor(settings.kubernetes, imported.assumed);
        imported.assumed.push_back(
            fmt::format("{} workers without pods, and the same leader-election timers for the "
                        "scheduler and the controller manager if a flag sets them",
                        kube::KubernetesConfig().nodes));
    }
}

bool
IsStacked(const ClusterEvidence& evidence)
{
    return evidence.settings.HasControlPlane() && !evidence.settings.isExternal &&
           std::ranges::none_of(evidence.links, [](const auto& link) {
               return link.first.starts_with("api-") || link.first.ends_with("-api");
           });
}

} // namespace etcdlab::real
