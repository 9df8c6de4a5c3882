// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/results/availability.h"
#include "analysis/results/numbers/headline.h"

#include <algorithm>
#include <cmath>

namespace etcdlab
{

std::vector<Warning>
KubernetesWarnings(const kube::KubernetesConfig& config, const KubernetesResult& result)
{
    const auto& history = result.history;
    std::vector<Warning> warnings;
    if (!history.livenessRestarts.empty())
    {
        warnings.push_back({"api-server-restarts",
                            "an API server was restarted because it could not reach etcd; a real "
                            "one then crash-loops, so it can return up to 5 minutes later than "
                            "simulated"});
    }
    constexpr double SATURATED = 0.9;
    const auto busiest = std::ranges::max_element(
        history.cpuUtilization, {}, [](const auto& server) { return server.second; });
    if (busiest != history.cpuUtilization.end() && busiest->second > SATURATED)
    {
        warnings.push_back({"api-server-saturated",
                            "the CPU of the API server on " + busiest->first + " was " +
                                std::to_string(std::lround(100 * busiest->second)) +
                                " % busy, so requests waited for it rather than for etcd; set "
                                "kubernetes.api_server.cores to that of your machines"});
    }
    if (config.leaderElection.preset == "k3s" &&
        std::ranges::any_of(result.lostLocks, &kube::LostLock::renewalFailed))
    {
        warnings.push_back({"k3s-exits",
                            "k3s runs its API server and etcd in the process that exits after a "
                            "lost lease; only the one component exited here, so a real outage "
                            "would be worse"});
    }
    return warnings;
}

} // namespace etcdlab
