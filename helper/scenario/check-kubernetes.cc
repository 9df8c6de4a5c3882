// SPDX-License-Identifier: GPL-2.0-only
// Checks a scenario's workers, leader election and pods.
#include "helper/scenario/checks.h"
#include "model/base/contains.h"
#include "model/kubernetes/api/bodies.h"

namespace etcdlab
{

namespace
{

void
CheckWorkers(const Scenario& scenario, const Document& document)
{
    constexpr std::uint64_t MOST_WORKERS = 100'000; // as for kubernetes.nodes
    for (const auto& [site, count] : scenario.topology.workers)
    {
        const auto at = Below("/topology/workers", site);
        if (!scenario.kubernetes)
        {
            document.Fail(at, "workers need a Kubernetes cluster: add \"kubernetes\": {}");
        }
        if (!IsSiteName(site) || Contains(scenario.Nodes(), site))
        {
            document.Fail(at, Mismatch("the name of a site, not of a node", Quoted(site)));
        }
        if (Contains(scenario.AllMembers(), WorkersNode(site)) ||
            Contains(scenario.ClientNodes(), WorkersNode(site)))
        {
            document.Fail(at, "the name " + WorkersNode(site) + " is reserved for these workers");
        }
    }
    if (scenario.Workers() > MOST_WORKERS)
    {
        document.Fail("/topology/workers",
                      Mismatch("at most " + std::to_string(MOST_WORKERS) + " workers",
                               std::to_string(scenario.Workers())));
    }
}

/// As in client-go's NewLeaderElector.
void
CheckLeaseTimers(const kube::LeaderElectionConfig& config,
                 bool ofScheduler,
                 const Document& document)
{
    const std::string at = "/kubernetes/leader_election/";
    const auto [duration, deadline, period] = config.Timers(ofScheduler);
    if (duration <= deadline)
    {
        document.Fail(at + (config.renewDeadline ? "renew_deadline" : "lease_duration"),
                      "Kubernetes requires a lease duration (" + Format(duration) +
                          ") above the renew deadline (" + Format(deadline) + ")");
    }
    if (deadline <= period * kube::ELECTION_JITTER)
    {
        document.Fail(at + (config.retryPeriod ? "retry_period" : "renew_deadline"),
                      "Kubernetes requires a renew deadline (" + Format(deadline) +
                          ") above 1.2 times the retry period (" + Format(period) + ")");
    }
}

} // namespace

void
CheckKubernetes(const Scenario& scenario, const Document& document)
{
    CheckWorkers(scenario, document);
    if (!scenario.kubernetes)
    {
        return;
    }
    const auto& config = *scenario.kubernetes;
    CheckLeaseTimers(config.leaderElection, false, document);
    CheckLeaseTimers(config.leaderElection, true, document);
    const auto& holder = config.leaderElection.holder;
    if (const auto nodes = scenario.ClientNodes(); !holder.empty() && !Contains(nodes, holder))
    {
        document.Fail("/kubernetes/leader_election/holder", Unknown("API server", holder, nodes));
    }
    const auto room = scenario.Workers() * static_cast<std::uint64_t>(kube::NodeBody().pods);
    if (config.pods > room)
    {
        document.Fail("/kubernetes/pods",
                      Mismatch("at most " + std::to_string(room) + " pods, 110 for each worker",
                               std::to_string(config.pods)));
    }
    if (config.pods > 0 && !config.components)
    {
        document.Fail("/kubernetes/pods",
                      "pods need the controllers and the scheduler, but components is false");
    }
}

} // namespace etcdlab
