// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/real/emulatable.h"

#include "model/base/contains.h"

namespace etcdlab
{

namespace
{

/// The first resource in these steps that the real client does not know; empty: none.
std::string
OnlySimulatedIn(const std::vector<kube::StepConfig>& steps)
{
    for (const auto& step : steps)
    {
        auto found = step.verb == "node" ? "nodes" : OnlySimulatedIn(step.steps);
        if (found.empty() && !Contains({"", "configmaps", "secrets"}, step.resource))
        {
            found = step.resource;
        }
        if (!found.empty())
        {
            return found;
        }
    }
    return "";
}

std::string
WhyNoRealKubernetes(const Scenario& scenario)
{
    const auto& config = *scenario.kubernetes;
    std::string resource;
    const auto profile = config.profile.value_or(kube::Profile());
    for (const auto& phase : profile.phases)
    {
        resource = resource.empty() ? OnlySimulatedIn(phase.steps) : resource;
    }
    for (const auto& [name, objects] : profile.objects)
    {
        for (const auto& object : objects)
        {
            resource =
                Contains({"configmaps", "secrets"}, object.resource) ? resource : object.resource;
        }
    }
    return !resource.empty() ? "the profile's " + resource +
                                   " can only be simulated: expected configmaps and secrets"
           : !scenario.topology.workers.empty()
               ? "kubelets can only be simulated: expected no topology.workers"
           : config.nodes > 0 ? "kubelets can only be simulated: expected kubernetes.nodes 0"
           : config.pods > 0  ? "pods can only be simulated: expected kubernetes.pods 0"
           : config.apiServer.separateEvents
               ? "a second etcd cluster for events can only be simulated: expected "
                 "kubernetes.api_server.separate_events false"
           : config.loadBalancer.IsVirtualIp() && scenario.ClientNodes().size() > 1
               ? "a virtual IP can only be simulated: expected kubernetes.load_balancer.type "
                 "\"health-checks\""
           : scenario.client.balancer.name != "round-robin"
               ? "a real API server always uses round robin: expected client.balancer "
                 "\"round-robin\""
               : "";
}

} // namespace

std::string
WhyNotEmulated(const Scenario& scenario, bool apiServer)
{
    if (scenario.kubernetes && !apiServer)
    {
        return "a Kubernetes cluster can only be simulated, unless `emulate --kube-apiserver` "
               "specifies a real API server";
    }
    if (auto reason = scenario.kubernetes ? WhyNoRealKubernetes(scenario) : ""; !reason.empty())
    {
        return reason;
    }
    if (scenario.accounting == Accounting::THESIS)
    {
        return "accounting \"thesis\" can only be simulated: real etcd behaves like accounting "
               "\"etcd\"";
    }
    if (scenario.Quorum().IsFlexible() || scenario.leaderPolicy)
    {
        return "flexible quorums and leader policies can only be simulated";
    }
    if (scenario.kubernetes && scenario.kubernetes->singleProcess)
    {
        return "a control plane in one process can only be simulated: expected "
               "kubernetes.single_process false";
    }
    if (scenario.prometheus)
    {
        return "Prometheus can only be simulated: expected \"prometheus\": null";
    }
    if (scenario.workload.duration > Duration{0})
    {
        return "workload.duration can only be simulated in a closed loop: expected workload.count, "
               "or a rate";
    }
    if (scenario.until)
    {
        return "only simulated runs can stop early: expected \"until\": null";
    }
    if (scenario.workload.type.name == "replay" || scenario.workload.leases > 0)
    {
        return "request traces and leases can only be simulated";
    }
    if (scenario.client.balancer.name == "leader-aware-responses")
    {
        return "the balancer leader-aware-responses needs a feature that real etcd does not have";
    }
    if (scenario.client.retry != "none")
    {
        return "clientv3 retries can only be simulated: expected client.retry \"none\"";
    }
    auto faults = scenario.randomFaults ? scenario.randomFaults->types : std::vector<std::string>{};
    if (scenario.randomFaults && faults.empty())
    {
        return "some types of random faults can only be simulated: expected random_faults.types";
    }
    for (const auto& fault : scenario.faults)
    {
        if (fault.since == SINCE_PREVIOUS)
        {
            return "a fault that waits for the previous one can only be simulated: expected a time";
        }
        faults.push_back(fault.type.name);
    }
    for (const auto& fault : faults)
    {
        if (TraitsOf(fault).isOnlySimulated)
        {
            return "the fault " + fault + " can only be simulated";
        }
        // The gRPC clients run on the nodes, and cannot be stopped and started again.
        if (!scenario.kubernetes && TurnsNodesOff(fault))
        {
            return "the fault " + fault +
                   " can only be simulated, unless `emulate --kube-apiserver` specifies a real API "
                   "server";
        }
    }
    return "";
}

} // namespace etcdlab
