// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/sweep/sweep-tables.h"

#include "analysis/output/checksum.h"
#include "analysis/output/text.h"
#include "analysis/results/build-commit.h"
#include "analysis/stored/own-program.h"
#include "analysis/study/sweep/columns.h"
#include "analysis/study/sweep/run-row.h"
#include "helper/scenario/read-scenario.h"
#include "model/base/errors.h"
#include "model/base/json-text.h"

#include <boost/algorithm/string/replace.hpp>

namespace etcdlab::study
{

namespace
{

std::string
BuildText(const std::string& version, const std::string& commit)
{
    return version + (commit.empty() ? "" : " (commit " + commit + ")");
}

} // namespace

std::vector<std::string>
RunsColumns(const SweepPlan& plan, const std::vector<std::string>& metrics)
{
    auto columns = FIRST_COLUMNS;
    for (const auto& parameter : plan.parameters)
    {
        columns.push_back(parameter.column);
    }
    columns.insert(columns.end(), metrics.begin(), metrics.end());
    columns.insert(columns.end(), LAST_COLUMNS.begin(), LAST_COLUMNS.end());
    TakeColumn(WARNINGS_COLUMN, columns);
    return columns;
}

std::vector<std::string>
MetricNames(const SweepPlan& plan)
{
    std::vector<std::string> names;
    for (const auto& metric : plan.metrics)
    {
        names.push_back(metric.name);
    }
    return names;
}

void
MakeSweepTables(const Database& database, const std::vector<std::string>& runColumns)
{
    database.Execute("CREATE TABLE sweep (key TEXT PRIMARY KEY, value TEXT NOT NULL)");
    MakeRunsTable(database, runColumns);
    MakeOtherTables(database);
}

void
MakeRunsTable(const Database& database, const std::vector<std::string>& columns)
{
    // The columns of parameters and metrics have no type, so SQLite stores each value unchanged.
    std::string text;
    for (const auto& name : columns)
    {
        text += SqlName(name) +
                (name == "point" || name == "replication" ? " INTEGER NOT NULL, " : ", ");
    }
    database.Execute("CREATE TABLE runs (" + text +
                     "PRIMARY KEY (point, replication)) WITHOUT ROWID");
}

void
MakeOtherTables(const Database& database)
{
    database.Execute("CREATE TABLE IF NOT EXISTS kept (point INTEGER, replication INTEGER, "
                     "file TEXT, content TEXT, PRIMARY KEY (point, replication, file))");
    database.Execute("CREATE TABLE IF NOT EXISTS aside (scenario TEXT, seed INTEGER, run TEXT, "
                     "PRIMARY KEY (scenario, seed))");
    database.Execute("CREATE TABLE IF NOT EXISTS empty_cells (point INTEGER, replication INTEGER, "
                     "metric TEXT, status TEXT, message TEXT, "
                     "PRIMARY KEY (point, replication, metric)) WITHOUT ROWID");
}

std::string
Listed(const std::vector<std::string>& names, const std::string& text)
{
    return output::Join(names, ", ", [&text](const auto& name) {
        return boost::replace_all_copy(text, "$", SqlName(name));
    });
}

std::string
SweepMetadata(const Database& database, const std::string& key)
{
    auto query = database.Prepare("SELECT value FROM sweep WHERE key = ?");
    query.Bind({key});
    return query.Step() ? query.Value(0).get<std::string>() : "";
}

void
SetSweepMetadata(const Database& database, const std::string& key, const std::string& value)
{
    if (SweepMetadata(database, key) != value)
    {
        database.Prepare("INSERT OR REPLACE INTO sweep VALUES (?, ?)").Bind({key, value}).Step();
    }
}

std::vector<std::string>
StoredColumns(const Database& database)
{
    const auto query = database.Prepare("SELECT * FROM runs");
    std::vector<std::string> columns;
    for (int i = 0; i < query.getColumnCount(); ++i)
    {
        columns.push_back(query.getColumnName(i));
    }
    return columns;
}

std::vector<SweepMetric>
StoredMetrics(const Database& database)
{
    std::vector<SweepMetric> metrics;
    try
    {
        const auto paths = DecodeJson(SweepMetadata(database, "metrics"));
        for (const auto& column : StoredColumns(database))
        {
            if (paths.contains(column))
            {
                metrics.push_back({column, FigurePath(paths[column])});
            }
        }
    }
    catch (const nlohmann::json::exception& error)
    {
        throw InputError(std::string("expected the metrics of a sweep, found: ") + error.what());
    }
    return metrics;
}

InputFiles
StoredFiles(const Database& database)
{
    const auto text = SweepMetadata(database, "files");
    try
    {
        return text.empty() ? InputFiles() : DecodeJson(text).get<InputFiles>();
    }
    catch (const nlohmann::json::exception& error)
    {
        throw InputError(std::string("expected the files of a sweep, found: ") + error.what());
    }
}

bool
HasSweepTables(const Database& database, const std::filesystem::path& path)
{
    try
    {
        if (!database.Prepare("SELECT 1 FROM sqlite_master").Step())
        {
            return false;
        }
    }
    catch (const DatabaseError&)
    {
        throw InputError(path.string(), Mismatch("the results of a sweep", "no database"));
    }
    if (!database.tableExists("sweep") || !database.tableExists("runs"))
    {
        throw InputError(path.string(), Mismatch("the results of a sweep", "another database"));
    }
    return true;
}

bool
HasRuns(const Database& database, const std::filesystem::path& path)
{
    if (!HasSweepTables(database, path))
    {
        return false;
    }
    return database.Prepare("SELECT 1 FROM runs").Step() ||
           (database.tableExists("aside") && database.Prepare("SELECT 1 FROM aside").Step());
}

void
NotePlan(const Database& database, const SweepPlan& plan, const std::string& scenario)
{
    auto derived = nlohmann::json::array();
    for (const auto& parameter : plan.parameters)
    {
        if (parameter.derived)
        {
            derived.push_back(parameter.column);
        }
    }
    SetSweepMetadata(database, "derived", EncodeJson(derived));
    SetSweepMetadata(database, "design", plan.design);
    SetSweepMetadata(
        database, "files", plan.files.empty() ? "" : EncodeJson(nlohmann::json(plan.files)));
    SetSweepMetadata(database, "plan", plan.text);
    if (!scenario.empty() && scenario != SweepMetadata(database, "base"))
    {
        SetSweepMetadata(database, "base", scenario);
        SetSweepMetadata(database, "scenario", output::HashOf(scenario));
        SetSweepMetadata(database, "scenario_file", plan.scenario.string());
        const auto first = plan.ScenarioText(scenario, plan.points.at(0));
        SetSweepMetadata(database,
                         "effective_scenario",
                         EffectiveScenario(ReadScenarioText(first, plan.scenario.string())));
    }
}

std::string
BuildOf(const Database& database)
{
    return BuildText(SweepMetadata(database, "version"), SweepMetadata(database, "commit"));
}

std::string
ThisBuild()
{
    return BuildText(ETCDLAB_VERSION, BuildCommit());
}

void
CheckOwnCode(const Database& database, const std::filesystem::path& file)
{
    if (OwnCodeIn(BuildOf(database)) != ThisProgram().code)
    {
        throw InputError(file.string(),
                         "its runs come from a program with other code, " + BuildOf(database) +
                             ", than this one, " + ThisBuild() +
                             ". The file was not changed. Use a different --out, delete it, or "
                             "continue with that program");
    }
}

void
NoteThisBuild(const Database& database)
{
    const auto before = BuildOf(database);
    SetSweepMetadata(database, "version", ETCDLAB_VERSION);
    SetSweepMetadata(database, "commit", BuildCommit());
    NoteEarlierBuild(database, before);
}

void
NoteEarlierBuild(const Database& database, const std::string& build)
{
    const auto known = SweepMetadata(database, "earlier_builds");
    if (build != BuildOf(database) && known.find(build) == std::string::npos)
    {
        SetSweepMetadata(database, "earlier_builds", known + (known.empty() ? "" : ", ") + build);
    }
}

} // namespace etcdlab::study
