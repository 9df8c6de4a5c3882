// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/sweep/store.h"

#include "analysis/output/output-kinds.h"
#include "analysis/output/text.h"
#include "analysis/results/build-commit.h"
#include "analysis/study/sweep/columns.h"
#include "analysis/study/sweep/database-file.h"
#include "analysis/study/sweep/sibling-runs.h"
#include "analysis/study/sweep/sweep-tables.h"
#include "model/base/contains.h"
#include "model/base/errors.h"
#include "model/base/file.h"

#include <algorithm>
#include <utility>

namespace etcdlab::study
{

namespace
{

using Json = nlohmann::json;
namespace fs = std::filesystem;

/// @return nullptr if the file may only be read
std::unique_ptr<FileLock>
LockToWrite(const fs::path& path)
{
    if (IsOnlyReadable(path))
    {
        return nullptr;
    }
    CheckOutputs({{path, output::SWEEP_DATABASE}});
    if (path.has_parent_path())
    {
        fs::create_directories(path.parent_path());
    }
    return std::make_unique<FileLock>(path);
}

/// An empty file, as a kill may leave it, has no runs yet.
Database
CopyOf(const fs::path& path)
{
    std::error_code unknown;
    return fs::file_size(path, unknown) == 0 ? Database("", Database::Mode::WRITE)
                                             : OpenSweep(path).TemporaryCopy();
}

/// Whether a run's requests tell all there is to tell of a figure.
bool
IsOfRequests(const FigurePath& path)
{
    static const std::vector<std::string> PARTS = {"latency_ms", "latency_with_timeouts_ms"};
    return path.file == "summary.json" && !path.keys.empty() && Contains(PARTS, path.keys.front());
}

/// Whether a kept summary shows that its run lacks a figure. One of another build may lack more.
bool
LacksForCertain(const RunFigures& figures, const FigurePath& path)
{
    if (path.file != "summary.json" || !figures.summary.is_object() ||
        figures.summary.value("commit", "") != BuildCommit())
    {
        return false;
    }
    // It has only some quantiles, but the count of all latencies that there are.
    return path.Quantile().empty() ||
           !figures.summary.contains(Json::json_pointer(path.Count().text));
}

} // namespace

SweepStore::SweepStore(const fs::path& path,
                       const SweepPlan& plan,
                       const std::string& scenario,
                       const StoreOptions& options)
    : m_path(path),
      m_lock(options.onCopy ? nullptr : LockToWrite(path)),
      m_database(m_lock ? Database(path, Database::Mode::WRITE) : CopyOf(path)),
      m_plan(plan)
{
    const bool goesOn = HasRuns(m_database, path);
    if (goesOn)
    {
        CheckOwnCode(m_database, path);
    }
    if (goesOn && m_lock && !options.anyBuild && BuildOf(m_database) != ThisBuild())
    {
        throw InputError(
            path.string(),
            "its results were written by etcdlab " + BuildOf(m_database) +
                ", so they cannot be mixed with this sweep's: expected a different --out");
    }
    {
        auto transaction = BeginTransaction(m_database);
        if (!goesOn)
        {
            Make();
        }
        Regrow(m_database, path, plan, scenario, options.regrow);
        transaction.commit();
    }
    Vacuum(m_database);
    // With synchronous = NORMAL, a row survives the end of the process immediately, and a crash of
    // the machine after the next checkpoint.
    m_database.Execute(IsOnNetwork(path)
                           ? "PRAGMA journal_mode = DELETE"
                           : "PRAGMA journal_mode = WAL; PRAGMA synchronous = NORMAL;");
    auto transaction = BeginTransaction(m_database);
    for (const auto& point : plan.points)
    {
        m_cells.emplace_back();
        for (const auto& value : point.values)
        {
            m_cells.back().push_back(value ? CellOf(*value) : Json());
        }
    }
    const auto prepare = [this](const std::string& sql) {
        return std::make_unique<Statement>(m_database.Prepare(sql));
    };
    const auto names = MetricNames(plan);
    const auto columns = RunsColumns(plan, names);
    m_find = prepare("SELECT status FROM runs WHERE point = ? AND replication = ?");
    // A metric that only an earlier plan had keeps its value.
    m_put = prepare(fmt::format("INSERT INTO runs ({}) VALUES ({}) ON CONFLICT DO UPDATE SET {}",
                                Listed(columns),
                                Listed(columns, "?"),
                                Listed(columns, "$ = excluded.$")));
    m_keep = prepare("INSERT OR REPLACE INTO kept VALUES (?, ?, ?, ?)");
    m_forgetCells = prepare("DELETE FROM empty_cells WHERE point = ? AND replication = ? AND "
                            "metric IN (" +
                            Listed(names, "?") + ")");
    m_putCell = prepare("INSERT INTO empty_cells VALUES (?, ?, ?, ?, ?)");
    TakeFromKept();
    transaction.commit();
}

SweepStore::~SweepStore()
{
    try
    {
        // Without SQLite's log, one may read the file also where one may not write.
        m_database.Execute("PRAGMA busy_timeout = 0; PRAGMA journal_mode = DELETE");
    }
    catch (const DatabaseError&) // NOLINT(bugprone-empty-catch)
    {
        // Somebody reads the file: the log stays.
    }
}

void
SweepStore::Make() const
{
    m_database.Execute("DROP TABLE IF EXISTS sweep; DROP TABLE IF EXISTS runs; "
                       "DROP TABLE IF EXISTS kept; DROP TABLE IF EXISTS empty_cells");
    MakeSweepTables(m_database, RunColumns());
    SetSweepMetadata(m_database, "metrics", "{}");
    NoteThisBuild(m_database);
}

std::vector<RunRow>
SweepStore::Rows() const
{
    return ReadRunRows(m_database, m_plan);
}

void
SweepStore::TakeFromKept() const
{
    auto files = m_database.Prepare("SELECT file, content FROM kept WHERE point = ? AND "
                                    "replication = ?");
    auto put = m_database.Prepare("UPDATE runs SET " + Listed(MetricNames(m_plan), "$ = ?") +
                                  " WHERE point = ? AND replication = ?");
    for (auto& row : Rows())
    {
        if (IsComplete(row, false))
        {
            continue;
        }
        std::map<std::string, std::string> kept;
        files.Bind({row.key.point, row.key.replication});
        while (files.Step())
        {
            kept[files.Value(0)] = files.Value(1);
        }
        if (!kept.empty())
        {
            const bool requests = kept.contains("requests.csv");
            const auto known = row.empty;
            const auto figures = RunFigures::OfFiles(kept, QuantilesOf(m_plan.metrics));
            TakeMetrics(m_plan.metrics, figures, row);
            if (const auto summary = kept.find("summary.json"); summary != kept.end())
            {
                MarkLastingTimes(
                    m_plan.metrics, ParseSummary(summary->second, summary->first), row);
            }
            std::erase_if(row.empty, [&](const auto& cell) {
                // Else what was kept does not say it, and the run is made again.
                const auto& path = m_plan.metrics[cell.first].path;
                return !known.contains(cell.first) && !(requests && IsOfRequests(path)) &&
                       !LacksForCertain(figures, path);
            });
            auto values = row.metrics;
            values.emplace_back(row.key.point);
            values.emplace_back(row.key.replication);
            put.Bind(values).Step();
            PutCells(row);
        }
    }
}

std::uint64_t
SweepStore::Adopt(const std::vector<fs::path>& files, Shard shard)
{
    CheckWritable();
    auto transaction = BeginTransaction(m_database);
    const auto adopted = CopySiblingRuns(files, m_database, m_plan, shard);
    if (adopted > 0)
    {
        NoteThisBuild(m_database);
        TakeFromKept();
    }
    transaction.commit();
    return adopted;
}

void
SweepStore::CheckWritable() const
{
    if (!m_lock)
    {
        throw FileError(m_path,
                        "the sweep has runs left, but this file or its directory is read-only");
    }
}

RunRow
SweepStore::Put(const RunRow& row)
{
    CheckWritable();
    auto transaction = BeginTransaction(m_database);
    if (!std::exchange(m_isOfThisBuild, true))
    {
        NoteThisBuild(m_database);
    }
    std::optional<RunStatus> earlier;
    m_find->Bind({row.key.point, row.key.replication});
    while (m_find->Step())
    {
        earlier = m_find->Value(0).get<RunStatus>();
    }
    if (earlier && !Replaces(row.status, *earlier))
    {
        auto stays = ReadRunRows(m_database, m_plan, row.key).front();
        for (std::size_t i = 0; stays.status == RunStatus::OK && i < stays.metrics.size(); ++i)
        {
            const auto cell = stays.empty.find(i);
            if (stays.metrics[i].is_null() &&
                (cell == stays.empty.end() || cell->second.status != RunStatus::OK))
            {
                stays.empty[i] = {row.status, row.message};
            }
        }
        PutCells(stays);
        transaction.commit();
        return stays;
    }
    std::vector<Json> values = {row.key.point, row.key.replication, row.seed};
    const auto& cells = m_cells[row.key.point];
    values.insert(values.end(), cells.begin(), cells.end());
    values.insert(values.end(), row.metrics.begin(), row.metrics.end());
    values.resize(FIRST_COLUMNS.size() + m_plan.parameters.size() + m_plan.metrics.size());
    for (const Json& last : {Json(row.status),
                             Json(row.message),
                             Json(row.command),
                             Json(row.wall),
                             Json(ETCDLAB_VERSION),
                             Json(row.scenario),
                             Json(row.warnings)})
    {
        values.push_back(last);
    }
    m_put->Bind(values).Step();
    for (const auto& [file, content] : row.kept)
    {
        m_keep->Bind({row.key.point, row.key.replication, file, content}).Step();
    }
    if (earlier || !row.empty.empty())
    {
        PutCells(row);
    }
    transaction.commit();
    return row;
}

void
SweepStore::PutCells(const RunRow& row) const
{
    std::vector<Json> run = {row.key.point, row.key.replication};
    for (const auto& metric : m_plan.metrics)
    {
        run.emplace_back(metric.name);
    }
    m_forgetCells->Bind(run).Step();
    for (const auto& [metric, cell] : row.empty)
    {
        m_putCell
            ->Bind({row.key.point,
                    row.key.replication,
                    m_plan.metrics[metric].name,
                    Json(cell.status),
                    cell.message})
            .Step();
    }
}

} // namespace etcdlab::study
