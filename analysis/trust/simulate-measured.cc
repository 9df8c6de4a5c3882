// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/trust/simulate-measured.h"

#include "analysis/trust/observe.h"
#include "model/base/errors.h"

#include <stdexcept>

namespace etcdlab
{

MeasuredCluster
SimulateMeasured(const std::filesystem::path& path, const TrustTrials& simulate)
{
    MeasuredCluster cluster{ReadReference(path)};
    Observatory observatory(1, simulate);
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
            if (figure.shows == "requests a second" && figure.fitted.empty())
            {
                figure.fitted = "workload.rate"; // `import` takes the scenario's rate from it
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
