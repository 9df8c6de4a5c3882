// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/sweep/stored-sweep.h"

#include "analysis/migrate/older-results.h"
#include "analysis/output/text.h"
#include "analysis/results/files/result-tables.h"
#include "analysis/study/sweep/columns.h"
#include "analysis/study/sweep/missing-runs.h"
#include "analysis/study/sweep/points.h"
#include "analysis/study/sweep/store.h"
#include "analysis/study/sweep/sweep-tables.h"
#include "helper/scenario/read-scenario.h"
#include "model/base/contains.h"
#include "model/base/errors.h"
#include "model/base/file.h"
#include "model/base/json-text.h"

#include <algorithm>
#include <system_error>

namespace etcdlab::study
{

namespace
{

using Json = nlohmann::json;
namespace fs = std::filesystem;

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

std::string
CsvCell(const Json& value)
{
    return CsvField(value.is_null()     ? ""
                    : value.is_string() ? SpreadsheetText(value.get<std::string>())
                                        : EncodeJson(value));
}

/// Read a value from the table `sweep` as JSON. @throws Json::exception
Json
FactJson(const Database& database, const std::string& key)
{
    return DecodeJson(SweepMetadata(database, key));
}

/// Runs that were to supply a newer metric, and failed. @param metrics their paths by name
void
AddFailedRepetitions(const Database& database, const Json& metrics, ReportedSweep& sweep)
{
    if (!database.tableExists("empty_cells"))
    {
        return; // an earlier version's file
    }
    auto query = database.Prepare(
        "SELECT count(*), cells.status, cells.metric, cells.message, min(command) "
        "FROM empty_cells AS cells JOIN runs USING (point, replication) "
        "WHERE cells.status <> 'ok' GROUP BY cells.status, cells.metric, cells.message");
    while (query.Step())
    {
        const auto metric = query.Value(2).get<std::string>();
        if (!metrics.contains(CountedMetric(metric)))
        {
            sweep.failures.push_back(
                {query.Value(0).get<std::size_t>(),
                 query.Value(1).get<RunStatus>(),
                 fmt::format("repeated for {}: {}", metric, query.Value(3).get<std::string>()),
                 query.Value(4)});
        }
    }
}

/// @throws Json::exception if a cell has an invalid format
ReportedSweep
ReadPoints(const Database& database, const fs::path& path)
{
    const auto metrics = FactJson(database, "metrics");
    const auto derived = FactJson(database, "derived");
    auto query = database.Prepare("SELECT * FROM runs ORDER BY point, replication");
    ReportedSweep sweep;
    sweep.name = path.stem().string();
    const auto first = static_cast<int>(FIRST_COLUMNS.size());
    const auto columns = StoredColumns(database);
    const auto last =
        static_cast<int>(std::ranges::find(columns, LAST_COLUMNS.front()) - columns.begin());
    const bool hasWarnings = columns.back() != LAST_COLUMNS.back();
    std::map<int, std::size_t> quantileOf; //!< by column that counts the values of a quantile
    for (int i = first; i < last; ++i)
    {
        const auto stem = CountedMetric(query.getColumnName(i));
        if (metrics.contains(stem) && !FigurePath(metrics[stem]).Quantile().empty())
        {
            const auto metric = std::find(sweep.metrics.begin(), sweep.metrics.end(), stem);
            quantileOf[i] = static_cast<std::size_t>(metric - sweep.metrics.begin());
            continue;
        }
        (metrics.contains(query.getColumnName(i)) ? sweep.metrics : sweep.parameters)
            .push_back(query.getColumnName(i));
        if (Contains(derived, query.getColumnName(i)))
        {
            sweep.derived.insert(static_cast<std::size_t>(i - first));
        }
    }
    const int firstMetric = first + static_cast<int>(sweep.parameters.size());
    std::map<std::pair<std::string, std::string>, std::pair<std::size_t, std::string>> failures;
    Json at;
    while (query.Step())
    {
        if (sweep.points.empty() || query.Value(0) != at)
        {
            at = query.Value(0);
            auto& point = sweep.points.emplace_back();
            point.number = at.get<std::size_t>();
            for (int i = first; i < firstMetric; ++i)
            {
                point.values.push_back(query.Value(i));
            }
            point.metrics.resize(sweep.metrics.size());
            point.requests.resize(sweep.metrics.size());
            point.replications.resize(sweep.metrics.size());
        }
        auto& point = sweep.points.back();
        const auto status = query.Value(last).get<std::string>();
        if (status != "ok")
        {
            ++point.failed;
            point.violated += status == "violated" ? 1 : 0;
            auto& [count, command] =
                failures
                    .try_emplace({status, query.Value(last + 1).get<std::string>()},
                                 0,
                                 query.Value(last + 2).get<std::string>())
                    .first->second;
            ++count;
            continue;
        }
        for (const auto& code :
             WarningCodesIn(hasWarnings ? query.Value(query.getColumnCount() - 1) : Json()))
        {
            ++sweep.warnings[code];
            ++point.warnings[code];
        }
        if (++point.ok == 1)
        {
            point.command = query.Value(last + 2).get<std::string>();
        }
        std::size_t metric = 0;
        for (int i = firstMetric; i < last; ++i)
        {
            const auto value = query.Value(i);
            if (const auto quantile = quantileOf.find(i); quantile != quantileOf.end())
            {
                auto& least = point.requests[quantile->second];
                if (value.is_number())
                {
                    const auto count = value.get<std::uint64_t>();
                    least = least == 0 ? count : std::min(least, count);
                }
                continue;
            }
            if (value.is_number())
            {
                point.metrics[metric].push_back(value.get<double>());
                point.replications[metric].push_back(query.Value(1).get<std::uint64_t>());
            }
            else if (value == LASTING_TEXT)
            {
                ++point.lasting[metric];
            }
            ++metric;
        }
    }
    for (const auto& [kind, found] : failures)
    {
        sweep.failures.push_back(
            {found.first, Json(kind.first).get<RunStatus>(), kind.second, found.second});
    }
    AddFailedRepetitions(database, metrics, sweep);
    return sweep;
}

/// Call `take` with the replication and the file of each of a point's successful runs that kept it.
void
ReadKeptFile(const Database& database,
             std::size_t point,
             const std::string& file,
             const std::function<void(std::uint64_t, const std::string&)>& take)
{
    if (!database.tableExists("kept"))
    {
        return; // written by 0.1.0
    }
    auto query = database.Prepare(
        "SELECT replication, content FROM kept JOIN runs USING (point, replication) "
        "WHERE point = ? AND file = ? AND status = 'ok'");
    for (query.Bind({point, file}); query.Step();)
    {
        take(query.Value(0).get<std::uint64_t>(), query.Value(1).get<std::string>());
    }
}

} // namespace

Json
StoredInputs(const Database& database)
{
    const auto design = TryDecodeJson(SweepMetadata(database, "design"));
    return design.is_object() ? design.value("inputs", Json::object()) : Json::object();
}

std::optional<SweepPlan>
StoredPlan(const Database& database)
{
    SweepPlan plan;
    plan.design = SweepMetadata(database, "design");
    plan.text = SweepMetadata(database, "plan");
    plan.scenario = SweepMetadata(database, "scenario_file");
    plan.metrics = StoredMetrics(database);
    plan.files = StoredFiles(database);
    try
    {
        const auto document = ParseDocument(plan.design, "design");
        plan.inputs = StoredInputs(database);
        MakePoints(PlanReader(document, ""), plan);
        if (!plan.text.empty()) // since 0.5.0
        {
            const auto written = ParsePlan(plan.text, "plan").document;
            const PlanReader root(written, "");
            ReadReplications(root, plan);
            plan.compare = root.Has("compare") ? root.Text("compare") : "";
        }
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
    sweep.compare = plan.compare;
    const auto schedule = StoredSchedule(database, plan);
    sweep.missingRuns = schedule.Known() - schedule.Ended();
    sweep.outdatedRuns = OutdatedRuns(database, plan);
    const auto json = DecodeJson(plan.design);
    for (const auto& parameter : plan.parameters)
    {
        if (IsSampledIn(json, parameter.name))
        {
            sweep.sampled.insert(sweep.names.size());
        }
        if (parameter.generated && !parameter.derived)
        {
            sweep.generated.insert(sweep.names.size());
        }
        else if (parameter.name.starts_with('$') && !plan.text.empty())
        {
            sweep.variants[sweep.names.size()] = WrittenVariants(plan, parameter.name);
        }
        sweep.names.push_back(parameter.name.substr(parameter.name.starts_with('$') ? 1 : 0));
    }
    const auto ruled = static_cast<std::size_t>(
        std::ranges::find(sweep.metrics, plan.until ? plan.until->metric : "") -
        sweep.metrics.begin());
    for (auto& point : sweep.points)
    {
        const auto number = point.number.value_or(0);
        point.missesRule = plan.until && ruled < point.metrics.size() &&
                           !point.metrics[ruled].empty() &&
                           !plan.until->IsMet(point.metrics[ruled]);
        // Files without their plan do not record its replications.
        point.extraRuns =
            plan.text.empty() ? 0 : point.ok + point.failed - schedule.EndedAt(number);
        for (const auto& value : plan.points[number].values)
        {
            point.texts.push_back(value ? value->text : "-");
        }
    }
}

void
ReadKeptRequests(const Database& database,
                 std::size_t point,
                 const std::function<void(const std::vector<RequestRecord>&)>& take)
{
    ReadKeptFile(database, point, "requests.csv", [&take](auto, const auto& text) {
        take(ParseRequests(text, "requests.csv"));
    });
}

std::vector<RunRow>
ReadRunRows(const Database& database, const SweepPlan& plan, const std::optional<RunKey>& one)
{
    const std::string which =
        (one ? fmt::format(" WHERE point = {} AND replication = {}", one->point, one->replication)
             : "") +
        std::string(" ORDER BY point, replication");
    const auto names = MetricNames(plan);
    std::vector<RunRow> rows;
    auto query = database.Prepare(
        fmt::format("SELECT {} FROM runs{}", Listed(RunsColumns(plan, names)), which));
    const int metrics = static_cast<int>(FIRST_COLUMNS.size() + plan.parameters.size());
    const int last = metrics + static_cast<int>(plan.metrics.size());
    while (query.Step())
    {
        auto& row = rows.emplace_back();
        row.key = {query.Value(0).get<std::size_t>(), query.Value(1).get<std::uint64_t>()};
        row.seed = query.Value(2).get<std::uint64_t>();
        for (int i = metrics; i < last; ++i)
        {
            row.metrics.push_back(query.Value(i));
        }
        row.status = query.Value(last).get<RunStatus>();
        row.message = query.Value(last + 1).get<std::string>();
        row.command = query.Value(last + 2).get<std::string>();
        row.wall = query.Value(last + 3).get<double>();
        row.scenario = query.Value(last + 5).get<std::string>();
        row.warnings = output::Join(WarningCodesIn(query.Value(last + 6)), ",");
    }
    auto cells = database.Prepare(
        "SELECT point, replication, metric, status, message FROM empty_cells" + which);
    auto row = rows.begin();
    while (cells.Step())
    {
        const RunKey key{cells.Value(0).get<std::size_t>(), cells.Value(1).get<std::uint64_t>()};
        while (row != rows.end() && row->key < key)
        {
            ++row;
        }
        const auto metric =
            std::find(names.begin(), names.end(), cells.Value(2).get<std::string>());
        if (row != rows.end() && row->key == key && metric != names.end())
        {
            row->empty[static_cast<std::size_t>(metric - names.begin())] = {
                cells.Value(3).get<RunStatus>(), cells.Value(4).get<std::string>()};
        }
    }
    return rows;
}

Database
OpenSweep(const fs::path& path)
{
    std::error_code ignored;
    if (!fs::is_regular_file(path, ignored))
    {
        throw InputError(path.string(), Mismatch("the results of a sweep", "no such file"));
    }
    Database database(path, Database::Mode::READ);
    try
    {
        database.Prepare("SELECT point, replication, status, wall_s FROM runs");
        database.Prepare("SELECT key, value FROM sweep");
    }
    catch (const DatabaseError& error)
    {
        throw InputError(path.string(),
                         Mismatch("the results of a sweep", std::string("none: ") + error.what()));
    }
    return database;
}

ReportedSweep
ReadReportedSweep(const fs::path& path)
{
    const auto opened = std::make_shared<Database>(OpenSweep(path));
    const auto& database = *opened;
    try
    {
        auto sweep = ReadPoints(database, path);
        const auto paths = FactJson(database, "metrics");
        for (const auto& metric : sweep.metrics)
        {
            sweep.paths.push_back(paths.at(metric).get<std::string>());
        }
        sweep.version = SweepMetadata(database, "version");
        AddStoredDesign(database, sweep);
        sweep.summariesAt = [path, opened](const ReportedPoint& point) {
            std::map<std::uint64_t, Summary> runs;
            ReadKeptFile(*opened,
                         point.number.value_or(0),
                         "summary.json",
                         [&](auto replication, const auto& text) {
                             runs[replication] = ParseSummary(text, path);
                             UpgradeSummary(runs[replication]);
                         });
            return runs;
        };
        return sweep;
    }
    catch (const Json::exception& error)
    {
        throw InputError(
            path.string(),
            Mismatch("the results of a sweep", std::string("invalid content: ") + error.what()));
    }
}

std::string
SweepCsv(const Database& sweep)
{
    auto query = sweep.Prepare("SELECT * FROM runs ORDER BY point, replication");
    std::string text;
    const auto add = [&](int column, const std::string& field) {
        text += field + (column + 1 < query.getColumnCount() ? "," : "\n");
    };
    for (int i = 0; i < query.getColumnCount(); ++i)
    {
        add(i, query.getColumnName(i));
    }
    while (query.Step())
    {
        for (int i = 0; i < query.getColumnCount(); ++i)
        {
            add(i, CsvCell(query.Value(i)));
        }
    }
    return text;
}

} // namespace etcdlab::study
