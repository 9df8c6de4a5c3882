// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/run/out-of-memory.h"

#include <algorithm>
#include <limits>

namespace etcdlab
{

namespace
{

std::string
MemoryMessage(const Scenario& scenario)
{
    // Roughly, from docs/reference/limits.md and docs/developers/benchmarks.md.
    constexpr double REQUEST_BYTES = 300;
    constexpr double WORKER_BYTES = 5e4;
    constexpr double WORKER_BYTES_PER_SECOND = 150;
    const auto& load = scenario.workload;
    const auto clients = static_cast<double>(scenario.ClientNodes().size());
    const auto workers = static_cast<double>(scenario.Workers());
    std::vector<std::pair<double, std::string>> needs;
    if (const auto& cluster = scenario.kubernetes)
    {
        needs = {{workers * WORKER_BYTES,
                  scenario.topology.workers.empty() ? "kubernetes.nodes" : "topology.workers"},
                 {(workers + 10) * ToSeconds(cluster->duration) * WORKER_BYTES_PER_SECOND,
                  "kubernetes.duration (" + Format(cluster->duration) + ")"}};
    }
    else
    {
        const auto need = [&](const char* key, std::uint64_t count) {
            needs.emplace_back(static_cast<double>(count) * clients * REQUEST_BYTES,
                               "workload." + std::string(key) + " (" + std::to_string(count) + ")");
        };
        need("warmup", load.warmup);
        need("concurrency", load.concurrency);
        need("count", load.count);
        if (load.duration > Duration{0})
        {
            needs.back() = {std::numeric_limits<double>::infinity(),
                            "workload.duration (" + Format(load.duration) +
                                ") or the request rate"};
        }
    }
    return "the run needs more memory than is available: reduce " + std::ranges::max(needs).second;
}

} // namespace

OutOfMemory::OutOfMemory(const Scenario& scenario)
    : m_message(std::make_shared<const std::string>(MemoryMessage(scenario)))
{
}

} // namespace etcdlab
