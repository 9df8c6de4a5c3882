// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/sweep/run-copy.h"

#include "analysis/output/checksum.h"
#include "analysis/output/text.h"
#include "analysis/study/sweep/columns.h"
#include "analysis/study/sweep/input-files.h"
#include "analysis/study/sweep/sweep-tables.h"
#include "helper/scenario/read-scenario.h"
#include "model/base/json-text.h"

namespace etcdlab::study
{

namespace
{

using Json = nlohmann::json;

constexpr const char* OF_RUN = " WHERE point = ? AND replication = ?";

} // namespace

std::string
IdentityOf(const SweepPlan& plan, const std::string& scenario, std::size_t point)
{
    const auto& settings = plan.points.at(point).settings;
    try
    {
        if (scenario.empty())
        {
            return output::HashOf(EncodeJson(Json(settings)));
        }
        auto read = ReadScenarioText(
            plan.ScenarioText(scenario, plan.points[point]), plan.scenario.string(), settings);
        read.description.clear();
        read.readerNotes.clear();
        return output::HashOf(EffectiveScenario(read) + FileHashesOf(plan, point));
    }
    catch (const InputError&)
    {
        return "";
    }
}

std::string
WrittenIdentityOf(const SweepPlan& plan, const std::string& scenario, std::size_t point)
{
    const auto files = FileHashesOf(plan, point);
    return files.empty() ? ""
                         : output::HashOf(plan.ScenarioText(scenario, plan.points[point]) +
                                          output::Join(plan.points[point].settings, "\n") + files);
}

RunReader::RunReader(const Database& database,
                     const std::vector<SweepMetric>& metrics,
                     const std::string& prefix,
                     std::optional<std::size_t> point)
    : m_runs(database.Prepare("SELECT * FROM " + prefix + "runs" +
                              (point ? " WHERE point = " + std::to_string(*point) : ""))),
      m_kept(database.Prepare("SELECT file, content FROM " + prefix + "kept" + OF_RUN)),
      m_empty(database.Prepare("SELECT metric, status, message FROM " + prefix + "empty_cells" +
                               OF_RUN))
{
    for (const auto& metric : metrics)
    {
        m_paths[metric.name] = metric.path.text;
    }
}

Json
RunReader::Next()
{
    if (!m_runs.Step())
    {
        return {};
    }
    Json run = {{"figures", Json::object()}, {"empty", Json::object()}, {"kept", Json::object()}};
    for (int i = 0; i < m_runs.getColumnCount(); ++i)
    {
        const auto metric = m_paths.find(m_runs.getColumnName(i));
        (metric == m_paths.end() ? run["cells"][m_runs.getColumnName(i)]
                                 : run["figures"][metric->second]) = m_runs.Value(i);
    }
    if (const int last = m_runs.getColumnCount() - 1;
        m_runs.getColumnName(last) != LAST_COLUMNS.back())
    {
        run["warnings"] = m_runs.Value(last);
    }
    const std::vector<Json> key = {m_runs.Value(0), m_runs.Value(1)};
    for (m_kept.Bind(key); m_kept.Step();)
    {
        run["kept"][m_kept.Value(0).get<std::string>()] = m_kept.Value(1);
    }
    for (m_empty.Bind(key); m_empty.Step();)
    {
        run["empty"][m_paths[m_empty.Value(0)]] = Json::array({m_empty.Value(1), m_empty.Value(2)});
    }
    return run;
}

RunWriter::RunWriter(const Database& database,
                     const SweepPlan& plan,
                     const std::vector<SweepMetric>& metrics)
    : m_plan(plan),
      m_metrics(metrics),
      m_find(database.Prepare(std::string("SELECT 1 FROM runs") + OF_RUN)),
      m_run(database.Prepare("INSERT INTO runs VALUES (" + Listed(StoredColumns(database), "?") +
                             ")")),
      m_kept(database.Prepare("INSERT OR IGNORE INTO kept VALUES (?, ?, ?, ?)")),
      m_empty(database.Prepare("INSERT OR IGNORE INTO empty_cells VALUES (?, ?, ?, ?, ?)"))
{
}

bool
RunWriter::Put(std::size_t point, const Json& run)
{
    const auto seed = run.at("cells").at("seed").get<std::uint64_t>();
    const auto first = m_plan.SeedOf(point, 0);
    if (seed < first || seed - first >= MOST_REPLICATIONS)
    {
        return false;
    }
    const auto replication = seed - first;
    if (m_find.Bind({point, replication}).Step())
    {
        m_find.Step(); // to its end
        return true;
    }
    std::vector<Json> cells = {point, replication, seed};
    for (const auto& value : m_plan.points.at(point).values)
    {
        cells.push_back(value ? CellOf(*value) : Json());
    }
    for (const auto& metric : m_metrics)
    {
        cells.push_back(run.at("figures").value(metric.path.text, Json()));
        if (const auto why = run.at("empty").value(metric.path.text, Json()); !why.is_null())
        {
            m_empty.Bind({point, replication, metric.name, why[0], why[1]}).Step();
        }
    }
    for (const auto& column : LAST_COLUMNS)
    {
        cells.push_back(run.at("cells").at(column));
    }
    cells.push_back(run.value("warnings", Json()));
    m_run.Bind(cells).Step();
    for (const auto& [file, content] : run.at("kept").items())
    {
        m_kept.Bind({point, replication, file, content}).Step();
    }
    ++m_added;
    return true;
}

} // namespace etcdlab::study
