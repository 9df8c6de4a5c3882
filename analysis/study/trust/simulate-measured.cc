// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/trust/simulate-measured.h"

#include "analysis/study/trust/observe.h"
#include "helper/scenario/read-scenario.h"
#include "model/base/errors.h"

#include <stdexcept>

namespace etcdlab
{

namespace
{

/// Whether this is the throughput of a scenario that sets its own rate, as those of `import` do.
bool
IsOfferedRate(const ReferenceFigure& figure)
{
    return figure.metric == "throughput_per_s" &&
           ReadScenarioFile(figure.run.scenario, figure.run.settings).workload.rate > 0;
}

} // namespace

MeasuredCluster
SimulateMeasured(const std::filesystem::path& path, const Simulator& simulator)
{
    MeasuredCluster cluster{ReadReference(path)};
    Observatory observatory(1, simulator);
    const auto observe = [&](Observation& run) {
        if (run.scenario.ends_with(".json")) // others are shipped
        {
            run.scenario = (path.parent_path() / run.scenario).string();
        }
        if (!run.scenario.empty())
        {
            cluster.observed.try_emplace(run, observatory.Observe(run));
        }
    };
    for (auto& group : cluster.reference.groups)
    {
        for (auto& figure : group.figures)
        {
            observe(figure.run);
            observe(figure.less);
            if (figure.fitted.empty() && IsOfferedRate(figure))
            {
                figure.fitted = "workload.rate";
            }
        }
    }
    try
    {
        if (cluster.Ranked().empty())
        {
            throw InputError(path.string(), Mismatch("a measured figure", "none"));
        }
    }
    catch (const std::out_of_range& error)
    {
        throw InputError(path.string(),
                         std::string("expected a figure of summary.json, but ") + error.what());
    }
    return cluster;
}

} // namespace etcdlab
