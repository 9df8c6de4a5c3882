// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/sweep/missing-runs.h"

#include "analysis/output/text.h"
#include "analysis/study/sweep/run-row.h"

namespace etcdlab::study
{

SweepSchedule
StoredSchedule(const Database& database, const SweepPlan& plan)
{
    SweepSchedule schedule(plan, {});
    auto query = database.Prepare(fmt::format("SELECT point, replication, status, {} FROM runs",
                                              plan.until ? SqlName(plan.until->metric) : "NULL"));
    while (query.Step())
    {
        const auto metric = query.Value(3);
        schedule.Record({query.Value(0).get<std::size_t>(), query.Value(1).get<std::uint64_t>()},
                        metric.is_number() ? std::optional(metric.get<double>()) : std::nullopt,
                        query.Value(2).get<RunStatus>() == RunStatus::OK);
    }
    return schedule;
}

std::uint64_t
OutdatedRuns(const Database& database, const SweepPlan& plan)
{
    if (plan.text.empty() || !database.tableExists("empty_cells"))
    {
        return 0;
    }
    const auto wanted = ParsePlan(plan.text, "plan").document.value.at("metrics");
    std::string lacks = "0";
    std::vector<nlohmann::json> names;
    for (const auto& metric : plan.metrics)
    {
        if (wanted.contains(metric.name))
        {
            lacks += fmt::format(
                " OR ({} IS NULL AND NOT EXISTS (SELECT 1 FROM empty_cells AS cell WHERE "
                "(cell.point, cell.replication, cell.metric) = (runs.point, runs.replication, ?)))",
                SqlName(metric.name));
            names.emplace_back(metric.name);
        }
    }
    auto query =
        database.Prepare("SELECT count(*) FROM runs WHERE status = 'ok' AND (" + lacks + ")");
    query.Bind(names).Step();
    return query.Value(0);
}

} // namespace etcdlab::study
