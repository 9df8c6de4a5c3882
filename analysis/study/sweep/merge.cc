// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/sweep/merge.h"

#include "analysis/output/output-kinds.h"
#include "analysis/output/text.h"
#include "analysis/stored/own-program.h"
#include "analysis/study/sweep/input-files.h"
#include "analysis/study/sweep/same-model.h"
#include "analysis/study/sweep/store.h"
#include "analysis/study/sweep/stored-sweep.h"
#include "analysis/study/sweep/sweep-tables.h"
#include "helper/scenario/read-scenario.h"
#include "model/base/errors.h"
#include "model/base/json-text.h"

#include <algorithm>
#include <map>

namespace etcdlab::study
{

namespace
{

namespace fs = std::filesystem;
using Json = nlohmann::json;

/// All functions throw InputError for a file of another sweep.
class CommonPlan
{
  public:
    /// @param options must outlive this
    CommonPlan(const std::vector<std::filesystem::path>& files, const SweepOptions& options);

    /// The file, or a copy of it that has the plan.
    Database Open(const std::filesystem::path& file) const;

    /// Give the plan to a file, in a transaction.
    void Give(const Database& database, const std::filesystem::path& file) const;

    /// If the files are of different builds, repeat some runs of this one.
    void Confirm(const std::filesystem::path& file) const;

  private:
    void Consider(const std::filesystem::path& file);
    [[noreturn]] void Refuse(const std::filesystem::path& file, const std::string& what) const;

    std::filesystem::path m_first;
    std::filesystem::path m_other; //!< is named if the first file does not fit the common plan
    const SweepOptions& m_options;
    bool m_isNeeded = false; //!< whether the files differ at all
    bool m_buildsDiffer = false;
    Sweep m_sweep; //!< its scenario is empty if no file has it
    std::string m_scenarioHash;
};

CommonPlan::CommonPlan(const std::vector<fs::path>& files, const SweepOptions& options)
    : m_first(files.front()),
      m_other(files.back()),
      m_options(options)
{
    const auto differ = [&](const char* key) {
        const auto first = SweepMetadata(OpenSweep(m_first), key);
        return std::ranges::any_of(
            files, [&](const auto& file) { return SweepMetadata(OpenSweep(file), key) != first; });
    };
    m_buildsDiffer = differ("version") || differ("commit");
    for (std::size_t i = 0; m_buildsDiffer && i < files.size(); ++i)
    {
        if (OwnCodeIn(BuildOf(OpenSweep(files[i]))) != OwnCodeIn(BuildOf(OpenSweep(m_first))))
        {
            throw InputError(files[i].string(),
                             "its runs come from a program with other code than those of " +
                                 m_first.string() + ": repeat one of them");
        }
    }
    m_isNeeded = m_buildsDiffer || differ("design") || differ("metrics") || differ("scenario") ||
                 differ("plan") || differ("files");
    for (std::size_t i = 0; m_isNeeded && i < files.size(); ++i)
    {
        Consider(files[i]);
    }
    AddInputFiles(m_sweep.plan, m_sweep.scenario);
    if (m_sweep.scenario.empty() && differ("scenario"))
    {
        Refuse(files.back(), "scenario");
    }
    if (m_buildsDiffer && (m_sweep.scenario.empty() || !options.simulate))
    {
        Refuse(files.back(), "version");
    }
}

Database
CommonPlan::Open(const fs::path& file) const
{
    if (!m_isNeeded)
    {
        return OpenSweep(file);
    }
    auto copy = OpenSweep(file).TemporaryCopy();
    auto transaction = BeginTransaction(copy);
    Give(copy, file);
    transaction.commit();
    return copy;
}

void
CommonPlan::Give(const Database& database, const fs::path& file) const
{
    if (!m_isNeeded)
    {
        return;
    }
    if (const auto changed = ChangedFile(StoredFiles(database), m_sweep.plan.files);
        !changed.empty())
    {
        Refuse(file, changed);
    }
    try
    {
        Regrow(database, file, m_sweep.plan, m_sweep.scenario);
    }
    catch (const InputError&)
    {
        Refuse(file, SweepMetadata(database, "scenario") == m_scenarioHash ? "design" : "scenario");
    }
}

void
CommonPlan::Confirm(const fs::path& file) const
{
    if (m_buildsDiffer && BuildOf(OpenSweep(file)) != ThisBuild())
    {
        const auto rows = ReadRunRows(Open(file), m_sweep.plan);
        ConfirmModel(file, m_sweep, rows, m_options);
    }
}

void
CommonPlan::Consider(const fs::path& file)
{
    const auto database = OpenSweep(file);
    auto plan = StoredPlan(database);
    if (!plan)
    {
        Refuse(file, "design");
    }
    const auto size = [](const SweepPlan& each) {
        return std::tuple(
            each.points.size(), each.parameters.size(), each.replications, each.metrics.size());
    };
    if (size(*plan) > size(m_sweep.plan))
    {
        std::swap(*plan, m_sweep.plan);
        m_other = file == m_first ? m_other : file;
        m_sweep.plan.scenario =
            m_sweep.plan.scenario.empty() ? plan->scenario : m_sweep.plan.scenario;
    }
    for (const auto& metric : plan->metrics)
    {
        const auto same = std::ranges::find(m_sweep.plan.metrics, metric.name, &SweepMetric::name);
        if (same != m_sweep.plan.metrics.end() && same->path != metric.path)
        {
            Refuse(file, "metric " + metric.name);
        }
    }
    AddOtherMetrics(m_sweep.plan, plan->metrics);
    if (m_sweep.scenario.empty())
    {
        m_sweep.scenario = SweepMetadata(database, "base");
        m_sweep.plan.scenario = SweepMetadata(database, "scenario_file");
        m_scenarioHash = SweepMetadata(database, "scenario");
    }
}

void
CommonPlan::Refuse(const fs::path& file, const std::string& what) const
{
    throw InputError(
        (file == m_first ? m_other : file).string(),
        fmt::format(
            "expected the same sweep as {}, found one with a different {}; nothing was merged",
            m_first.string(),
            what));
}

using Cells = std::map<std::string, Json>;

Cells
ReadRow(const Statement& query)
{
    Cells row;
    for (int i = 0; i < query.getColumnCount(); ++i)
    {
        row[query.getColumnName(i)] = query.Value(i);
    }
    return row;
}

std::map<std::string, std::string>
OriginOf(const Database& database)
{
    std::map<std::string, std::string> origin;
    auto query = database.Prepare("SELECT key, value FROM sweep");
    while (query.Step())
    {
        origin[query.Value(0)] = query.Value(1);
    }
    return origin;
}

/// Whether a cell may differ between repetitions of a run.
bool
MayDiffer(const std::string& column)
{
    return column == "wall_s" || column == "command" || column == "message" ||
           column == "version" || column == "scenario" || column == "warnings";
}

/// Whether two rows of a run say the same, as far as both say it: a metric that was added later may
/// be missing in one.
bool
Agree(const Cells& a, const Cells& b)
{
    return std::all_of(a.begin(), a.end(), [&b](const auto& cell) {
        const auto& other = b.at(cell.first);
        return MayDiffer(cell.first) || cell.second == other || cell.second.is_null() ||
               other.is_null();
    });
}

/// Whether a run's result follows from its scenario, and is the same on every machine.
bool
IsCertain(RunStatus status)
{
    return status == RunStatus::OK || status == RunStatus::VIOLATED;
}

/// Adds the rows of files to one file.
class Merger
{
  public:
    Merger(const fs::path& path, const Database& out)
        : m_path(path),
          m_out(out),
          m_find(out.Prepare("SELECT * FROM runs WHERE point = ? AND replication = ?")),
          m_put(out.Prepare("INSERT OR REPLACE INTO runs VALUES (" +
                            Listed(StoredColumns(out), "?") + ")"))
    {
    }

    /// @param database of the same plan
    void Add(const fs::path& part, const Database& database, MergeCounts& counts)
    {
        auto rows = database.Prepare("SELECT * FROM runs");
        while (rows.Step())
        {
            Add(part, ReadRow(rows), counts);
        }
        Copy(database, "kept", "INSERT OR IGNORE INTO kept VALUES (?, ?, ?, ?)");
        Copy(database, "aside", "INSERT OR IGNORE INTO aside VALUES (?, ?, ?)");
        Copy(database,
             "empty_cells",
             "INSERT INTO empty_cells VALUES (?, ?, ?, ?, ?) ON CONFLICT DO UPDATE SET "
             "status = excluded.status, message = excluded.message WHERE status <> 'ok'");
    }

  private:
    /// Add what a row says to what the file has of its run.
    void Add(const fs::path& part, const Cells& row, MergeCounts& counts)
    {
        Cells there;
        m_find.Bind({row.at("point"), row.at("replication")});
        while (m_find.Step())
        {
            there = ReadRow(m_find);
        }
        if (there.empty())
        {
            Put(row, counts.added);
            return;
        }
        const auto now = row.at("status").get<RunStatus>();
        const auto earlier = there.at("status").get<RunStatus>();
        if (!IsCertain(now) || !IsCertain(earlier))
        {
            if (!Replaces(earlier, now))
            {
                Put(row, counts.updated);
            }
            return;
        }
        if (!Agree(row, there))
        {
            throw InputError(part.string(),
                             fmt::format("its row for point {}, replication {} ({}) differs from "
                                         "the row in {} ({}); nothing was merged",
                                         EncodeJson(row.at("point")),
                                         EncodeJson(row.at("replication")),
                                         NameOf(now),
                                         m_path.string(),
                                         NameOf(earlier)));
        }
        bool more = false;
        for (auto& [column, cell] : there)
        {
            if (cell.is_null() && !row.at(column).is_null())
            {
                cell = row.at(column);
                more = true;
            }
        }
        if (more)
        {
            Put(there, counts.updated);
        }
    }

    void Put(const Cells& row, std::uint64_t& count)
    {
        std::vector<Json> values;
        for (int i = 0; i < m_find.getColumnCount(); ++i)
        {
            values.push_back(row.at(m_find.getColumnName(i)));
        }
        m_put.Bind(values).Step();
        ++count;
    }

    /// Copy a table that earlier versions may not have written.
    void Copy(const Database& from, const std::string& table, const std::string& sql) const
    {
        if (!from.tableExists(table))
        {
            return;
        }
        auto put = m_out.Prepare(sql);
        auto rows = from.Prepare("SELECT * FROM " + table);
        while (rows.Step())
        {
            std::vector<Json> values;
            for (int i = 0; i < rows.getColumnCount(); ++i)
            {
                values.push_back(rows.Value(i));
            }
            put.Bind(values).Step();
        }
    }

    const fs::path& m_path;
    const Database& m_out;
    Statement m_find;
    Statement m_put;
};

/// Create the tables as in `part`, and copy the description of the sweep.
void
MakeLike(const Database& out, const fs::path& part)
{
    const auto source = OpenSweep(part);
    auto schema = source.Prepare("SELECT sql FROM sqlite_master WHERE type = 'table'");
    while (schema.Step())
    {
        out.Execute(schema.Value(0).get<std::string>());
    }
    auto put = out.Prepare("INSERT INTO sweep VALUES (?, ?)");
    for (const auto& [key, value] : OriginOf(source))
    {
        put.Bind({key, value}).Step();
    }
}

/// Delete the reasons for empty cells that another file had a value for.
void
ForgetFilledCells(const Database& database)
{
    const auto metrics = DecodeJson(SweepMetadata(database, "metrics"));
    for (const auto& [name, path] : metrics.items())
    {
        database
            .Prepare("DELETE FROM empty_cells WHERE metric = ? AND (point, replication) IN "
                     "(SELECT point, replication FROM runs WHERE " +
                     SqlName(name) + " IS NOT NULL)")
            .Bind({name})
            .Step();
    }
}

} // namespace

MergeCounts
MergeSweeps(const fs::path& out, const std::vector<fs::path>& parts, const SweepOptions& options)
{
    for (const auto& part : parts)
    {
        OpenSweep(part);
    }
    CheckOutputs({{out, output::SWEEP_DATABASE}});
    // A merge that was stopped leaves a database without tables.
    const bool fresh =
        !fs::exists(out) || !HasSweepTables(Database(out, Database::Mode::READ), out);
    if (!fresh)
    {
        OpenSweep(out);
    }
    else if (out.has_parent_path())
    {
        fs::create_directories(out.parent_path());
    }
    auto files = parts;
    if (!fresh)
    {
        files.insert(files.begin(), out);
    }
    const CommonPlan common(files, options);
    for (const auto& file : files)
    {
        common.Confirm(file);
    }
    try
    {
        Database database(out, Database::Mode::WRITE);
        auto transaction = BeginTransaction(database);
        if (fresh)
        {
            MakeLike(database, parts.front());
        }
        common.Give(database, files.front());
        MakeOtherTables(database);
        MergeCounts counts;
        Merger merger(out, database);
        for (const auto& part : parts)
        {
            const auto source = common.Open(part);
            merger.Add(part, source, counts);
            NoteEarlierBuild(database, BuildOf(source));
        }
        ForgetFilledCells(database);
        transaction.commit();
        Vacuum(database);
        return counts;
    }
    catch (...)
    {
        if (std::error_code ignored; fresh)
        {
            fs::remove(out, ignored);
        }
        throw;
    }
}

} // namespace etcdlab::study
