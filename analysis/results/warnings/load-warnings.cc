// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/results/warnings/load-warnings.h"

#include "analysis/results/measured-requests.h"

#include <algorithm>

namespace etcdlab
{

namespace
{

/// Successful writes per second, and their bytes.
struct WriteLoad
{
    double writes = 0;
    double bytes = 0;
};

WriteLoad
WriteLoadOf(const RunResult& result)
{
    double measured = 0;
    WriteLoad load;
    for (const auto& request : result.requests)
    {
        if (!request.warmup && Succeeded(&request))
        {
            ++measured;
            load.writes += IsWrite(request) ? 1 : 0;
            load.bytes += IsWrite(request) ? request.requestBytes : 0;
        }
    }
    const double perSecond = measured > 0 ? result.throughput.value_or(0) / measured : 0;
    return {load.writes * perSecond, load.bytes * perSecond};
}

bool
IsLargeAndLoaded(const RunResult& result, const WriteLoad& load, double followers)
{
    constexpr double USUAL_FOLLOWERS = 4;    // etcd's FAQ suggests five members
    constexpr double MANY_WRITES = 1000;     // `etcdctl check perf --load=m`
    constexpr double MANY_BYTES = 100e6 / 8; // a tenth of Gigabit Ethernet
    constexpr double BUSY_CPU = 0.5;
    const bool isBusy = std::ranges::any_of(result.utilization, [](const Utilization& each) {
        return each.resource == Utilization::CPU && each.share > BUSY_CPU;
    });
    return followers > USUAL_FOLLOWERS && load.writes > 0 &&
           (isBusy || load.writes >= MANY_WRITES || load.bytes * followers >= MANY_BYTES);
}

} // namespace

std::vector<Warning>
LoadWarnings(const Scenario& scenario, const RunResult& result)
{
    const auto& members = scenario.topology.members;
    const auto followers = static_cast<double>(members.size()) - 1;
    const auto load = WriteLoadOf(result);
    std::vector<Warning> warnings;
    if (IsLargeAndLoaded(result, load, followers))
    {
        warnings.push_back(
            {"large-cluster",
             "large clusters under load are validated only on a shared machine, so a real "
             "cluster of " +
                 std::to_string(members.size()) + " may differ twofold" +
                 (scenario.interfaces.empty()
                      ? "; set interfaces.all.rate to include the leader's network interface"
                      : "")});
    }
    return warnings;
}

} // namespace etcdlab
