// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/sweep/regrow.h"

#include "analysis/migrate/older-sweeps.h"
#include "analysis/output/checksum.h"
#include "analysis/output/text.h"
#include "analysis/study/sweep/columns.h"
#include "analysis/study/sweep/input-files.h"
#include "analysis/study/sweep/run-copy.h"
#include "analysis/study/sweep/stored-sweep.h"
#include "analysis/study/sweep/sweep-tables.h"
#include "model/base/errors.h"
#include "model/base/json-text.h"

#include <algorithm>

namespace etcdlab::study
{

namespace
{

using Json = nlohmann::json;

/// Finds the places of runs, point by point.
class Mover
{
  public:
    Mover(const SweepPlan& plan, const std::string& scenario, RunWriter& to)
        : m_to(to)
    {
        for (std::size_t point = 0; point < plan.points.size(); ++point)
        {
            m_points.emplace(IdentityOf(plan, scenario, point), point);
            m_points.emplace(WrittenIdentityOf(plan, scenario, point), point);
        }
        m_points.erase("");
    }

    /// @return whether it has a place
    bool Move(const std::string& identity, const Json& run)
    {
        bool placed = false;
        for (auto [each, end] = m_points.equal_range(identity); each != end; ++each)
        {
            placed = m_to.Put(each->second, run) || placed;
        }
        return placed;
    }

  private:
    RunWriter& m_to;
    std::multimap<std::string, std::size_t> m_points; //!< by identity
};

/// Whether a run's parameters are those that its plan gives to its point.
bool
IsOfItsPoint(const Json& run, const SweepPlan& plan)
{
    const auto& cells = run.at("cells");
    const auto point = cells.at("point").get<std::size_t>();
    for (std::size_t i = 0; point < plan.points.size() && i < plan.parameters.size(); ++i)
    {
        const auto cell = cells.find(plan.parameters[i].column);
        if (cell != cells.end() && !IsCellOf(plan.points[point].values[i], *cell))
        {
            return false;
        }
    }
    return point < plan.points.size();
}

/// The plan and the scenario that a file's runs were made for.
struct Before
{
    SweepPlan plan;
    std::string scenario;
};

[[noreturn]] void
RefuseConflict(const std::filesystem::path& path,
               const std::string& found,
               const std::string& expected)
{
    throw InputError(
        path.string(),
        {found + ": expected " + expected, InputProblem::Kind::CONFLICT, expected, found});
}

[[noreturn]] void
RefuseToMix(const std::filesystem::path& path,
            const std::string& complaint,
            bool canSetAside = false)
{
    RefuseConflict(path,
                   "its results " + complaint + ", so they cannot be mixed with this sweep's",
                   canSetAside ? "a different --out, or --set-aside" : "a different --out");
}

/// @param changed the name of a file; empty: it is not known
std::string
OtherScenario(const SweepPlan& plan, const std::string& changed = "")
{
    return "are from a different scenario: " +
           (changed.empty() ? plan.scenario.string() + " or a file that it extends" : changed) +
           " has changed";
}

/// The first key of `settings` in which two plans differ; empty: there is none.
std::string
ChangedSetting(const SweepPlan& before, const SweepPlan& now)
{
    const auto settingsOf = [](const SweepPlan& plan) {
        return DecodeJson(plan.design).value("settings", Json::object());
    };
    const auto changes = Json::diff(settingsOf(before), settingsOf(now));
    return changes.empty() ? "" : changes[0]["path"].get<std::string>().substr(1);
}

Before
BeforeOf(const Database& database,
         const std::filesystem::path& path,
         const SweepPlan& plan,
         const std::string& scenario)
{
    const bool same =
        scenario.empty() || SweepMetadata(database, "scenario") == output::HashOf(scenario);
    const auto base = same ? scenario : SweepMetadata(database, "base");
    if (!same && base.empty())
    {
        RefuseToMix(path, OtherScenario(plan));
    }
    auto stored = StoredPlan(database);
    if (!stored)
    {
        RefuseToMix(path, "are from a plan that this version rejects");
    }
    stored->scenario = plan.scenario; // it may have been moved, with the files that it names
    AddInputFiles(*stored, base);
    return {*stored, base};
}

void
BringBack(const Database& database, Mover& mover)
{
    std::vector<Json> back;
    for (auto aside = database.Prepare("SELECT rowid, scenario, run FROM aside"); aside.Step();)
    {
        if (mover.Move(aside.Value(1), DecodeJson(aside.Value(2).get<std::string>())))
        {
            back.push_back(aside.Value(0));
        }
    }
    auto remove = database.Prepare("DELETE FROM aside WHERE rowid = ?");
    for (const auto& row : back)
    {
        remove.Bind({row}).Step();
    }
}

/// @return the first run that has no place and was not set aside, in words; empty: there is none
std::string
MoveAll(const Database& database, RunReader& old, const Before& before, Mover& mover, bool setAside)
{
    auto aside = database.Prepare("INSERT OR REPLACE INTO aside VALUES (?, ?, ?)");
    std::map<std::size_t, std::string> identities;
    for (auto run = old.Next(); !run.is_null(); run = old.Next())
    {
        const auto point = run["cells"]["point"].get<std::size_t>();
        const bool known = IsOfItsPoint(run, before.plan);
        if (known && !identities.contains(point))
        {
            identities[point] = IdentityOf(before.plan, before.scenario, point);
        }
        const auto identity = known ? identities[point] : "";
        if (mover.Move(identity, run))
        {
            continue;
        }
        const auto written = known ? WrittenIdentityOf(before.plan, before.scenario, point) : "";
        const auto key = written.empty() ? identity : written;
        if (!setAside || key.empty())
        {
            return (known ? before.plan.DescribePoint(point) : "point " + std::to_string(point)) +
                   " with seed " + EncodeJson(run["cells"]["seed"]);
        }
        aside.Bind({key, run["cells"]["seed"], EncodeJson(run)}).Step();
    }
    return "";
}

/// Rename the tables to `old_…`, and make empty ones.
void
RecreateTables(const Database& database, const SweepPlan& columns)
{
    for (const char* table : {"runs", "kept", "empty_cells"})
    {
        database.Execute(fmt::format("ALTER TABLE {} RENAME TO old_{}", table, table));
    }
    MakeRunsTable(database, RunsColumns(columns, MetricNames(columns)));
    MakeOtherTables(database);
}

Json
PathsOf(const std::vector<SweepMetric>& metrics)
{
    auto paths = Json::object();
    for (const auto& metric : metrics)
    {
        paths[metric.name] = metric.path.text;
    }
    return paths;
}

} // namespace

void
Vacuum(const Database& database)
{
    const char* const worthIt = "SELECT 1 FROM pragma_freelist_count WHERE freelist_count > 100";
    if (const bool has = database.Prepare(worthIt).Step(); has)
    {
        database.Execute("VACUUM");
    }
}

void
AddOtherMetrics(SweepPlan& plan, const std::vector<SweepMetric>& others)
{
    auto taken = RunsColumns(plan, MetricNames(plan));
    for (const auto& metric : others)
    {
        if (TakeColumn(metric.name, taken) == metric.name)
        {
            plan.metrics.push_back(metric);
        }
    }
}

void
Regrow(const Database& database,
       const std::filesystem::path& path,
       const SweepPlan& plan,
       const std::string& scenario,
       const RegrowOptions& options)
{
    if (!database.tableExists("empty_cells"))
    {
        database.Execute(UPGRADE_RUNS_SQL);
    }
    MakeOtherTables(database);
    const auto oldMetrics = StoredMetrics(database);
    SweepPlan columns;
    columns.parameters = plan.parameters;
    columns.metrics = plan.metrics;
    AddOtherMetrics(columns, oldMetrics);
    const bool empty = !HasRuns(database, path);
    const bool samePoints =
        empty ||
        (!options.trustNothing && SweepMetadata(database, "design") == plan.design &&
         StoredFiles(database) == plan.files &&
         (scenario.empty() || SweepMetadata(database, "scenario") == output::HashOf(scenario)));
    if (!samePoints || PathsOf(columns.metrics) != PathsOf(oldMetrics) ||
        RunsColumns(columns, MetricNames(columns)) != StoredColumns(database))
    {
        const auto before = samePoints ? Before() : BeforeOf(database, path, plan, scenario);
        RecreateTables(database, columns);
        RunReader old(database, oldMetrics, "old_");
        RunWriter grown(database, plan, columns.metrics);
        if (samePoints)
        {
            for (auto run = old.Next(); !run.is_null(); run = old.Next())
            {
                grown.Put(run["cells"]["point"], run);
            }
        }
        else
        {
            Mover mover(plan, scenario, grown);
            const auto left = MoveAll(database, old, before, mover, options.setAside);
            const auto changed = ChangedFile(before.plan.files, plan.files);
            if (!left.empty() && (before.scenario != scenario || !changed.empty()))
            {
                RefuseToMix(path, OtherScenario(plan, changed), !options.setAside);
            }
            if (const auto setting = left.empty() ? "" : ChangedSetting(before.plan, plan);
                !setting.empty())
            {
                RefuseToMix(path, "are from another value of " + setting, !options.setAside);
            }
            if (!left.empty())
            {
                RefuseConflict(
                    path,
                    "it contains a run that is not in this plan, " + left,
                    "a plan that includes all earlier points, a different --out, or --set-aside");
            }
            BringBack(database, mover);
        }
        database.Execute("DROP TABLE old_runs; DROP TABLE old_kept; DROP TABLE old_empty_cells");
        SetSweepMetadata(database, "metrics", EncodeJson(PathsOf(columns.metrics)));
    }
    NotePlan(database, plan, scenario);
}

} // namespace etcdlab::study
