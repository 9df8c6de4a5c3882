// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/results/availability.h"
#include "analysis/results/numbers/headline.h"

#include <algorithm>
#include <cmath>

namespace etcdlab
{

std::vector<Warning>
KubernetesWarnings(const KubernetesResult& result)
{
    const auto& history = result.history;
    std::vector<Warning> warnings;
    constexpr double NEARLY_FULL = 0.9;
    const auto busiest = std::ranges::max_element(
        history.cpuUtilization, {}, [](const auto& server) { return server.second; });
    if (busiest != history.cpuUtilization.end() && busiest->second > NEARLY_FULL)
    {
        warnings.push_back({"api-server-saturated",
                            "the CPU of the API server on " + busiest->first + " was " +
                                std::to_string(std::lround(100 * busiest->second)) +
                                " % busy, so requests waited for it rather than for etcd; set "
                                "kubernetes.api_server.cores to that of your machines"});
    }
    return warnings;
}

} // namespace etcdlab
