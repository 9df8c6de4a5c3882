// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/advise/advice-plan.h"

#include "analysis/study/sweep/points.h"
#include "helper/scenario/plan-reader.h"

namespace etcdlab
{

SweepPlan
ReadAdvicePlan(std::string_view text, const std::string& label)
{
    const auto document = ParseDocument(text, label);
    const PlanReader root(document, "");
    if (root.Has("topology") || root.Has("links") || root.Has("extends"))
    {
        throw InputError(label,
                         "expected a plan of choices, found a scenario: etcdlab run simulates it, "
                         "and etcdlab advise --timers finds its timers");
    }
    root.Known({"$schema", "description", "scenario", "settings", "axes", "derived", "where"});
    SweepPlan plan;
    plan.description = root.Has("description") ? root.Text("description") : "";
    plan.scenario = root.ScenarioFile("scenario");
    MakePoints(root, plan);
    return plan;
}

} // namespace etcdlab
