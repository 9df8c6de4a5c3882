// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/sweep/stored-design.h"

#include "analysis/study/sweep/columns.h"
#include "analysis/study/sweep/points.h"
#include "analysis/study/sweep/sweep-tables.h"
#include "model/base/errors.h"

#include <algorithm>

namespace etcdlab
{

namespace
{

bool
HasPointsOf(const SweepPlan& plan, const ReportedSweep& sweep)
{
    const auto isColumn = [](const SweepParameter& parameter, const std::string& column) {
        return parameter.column == column;
    };
    const auto isPlanned = [&](const ReportedPoint& point) {
        const auto number = point.number.value_or(plan.points.size());
        return number < plan.points.size() &&
               std::ranges::equal(plan.points[number].values, point.values, IsCellOf);
    };
    return std::ranges::equal(plan.parameters, sweep.parameters, isColumn) &&
           std::ranges::all_of(sweep.points, isPlanned);
}

bool
IsSampledIn(const nlohmann::json& design, const std::string& parameter)
{
    for (const auto& axis : design.value("axes", nlohmann::json::array()))
    {
        for (const char* kind : {"latin_hypercube", "sobol", "saltelli"})
        {
            if (axis.contains(kind) && axis[kind].contains(parameter))
            {
                return true;
            }
        }
    }
    return false;
}

} // namespace

std::optional<SweepPlan>
StoredPlan(const Database& database)
{
    SweepPlan plan;
    plan.design = SweepFact(database, "design");
    plan.text = SweepFact(database, "plan");
    plan.scenario = SweepFact(database, "scenario_file");
    plan.metrics = StoredMetrics(database);
    try
    {
        const auto document = ParseDocument(plan.design, "design");
        MakePoints(PlanReader(document, ""), plan);
    }
    catch (const InputError&)
    {
        return {};
    }
    OrderParameters(plan, &SweepParameter::column, StoredColumns(database));
    return plan;
}

bool
IsCellOf(const std::optional<PlanValue>& value, const nlohmann::json& cell)
{
    return cell == (value ? CellOf(*value) : nlohmann::json());
}

void
AddStoredDesign(const Database& database, ReportedSweep& sweep)
{
    const auto stored = StoredPlan(database);
    if (!stored || !HasPointsOf(*stored, sweep))
    {
        return; // another version's plan: the rows are read without it
    }
    const auto& plan = *stored;
    sweep.planned = plan.points.size();
    const auto json = nlohmann::json::parse(plan.design);
    for (const auto& parameter : plan.parameters)
    {
        if (IsSampledIn(json, parameter.name))
        {
            sweep.sampled.insert(sweep.names.size());
        }
        sweep.names.push_back(parameter.name.substr(parameter.name.starts_with('$') ? 1 : 0));
    }
    for (auto& point : sweep.points)
    {
        for (const auto& value : plan.points[point.number.value_or(0)].values)
        {
            point.texts.push_back(value ? value->text : "-");
        }
    }
}

} // namespace etcdlab
