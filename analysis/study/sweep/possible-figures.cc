// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/sweep/possible-figures.h"

#include "analysis/results/result-key.h"
#include "analysis/results/summary.h"
#include "analysis/study/batch/progress.h"
#include "helper/scenario/document.h"
#include "model/base/contains.h"
#include "model/etcd/wire/replay-log.h"
#include "model/fault/fault-type.h"

#include <algorithm>
#include <span>

namespace etcdlab::study
{

namespace
{

using Json = nlohmann::json;

// The kinds of names that scenarios tell. Of other kinds, as errors and releases, any name may occur.
const std::string OPERATION = "<operation>";
const std::string NODE = "<node>";
const std::string MEMBER_KIND = "<member>"; // counts as NODE
const std::string SITE = "<site>";
const std::string METRIC = "<metric>";

bool
IsKind(const std::string& key)
{
    return key.starts_with('<') && key.ends_with('>');
}

/// Add a key of summary.json, from this step of its path on.
void
AddPossible(Json& to, std::span<const std::string> path, const std::vector<std::string>& quantiles)
{
    if (path.empty())
    {
        return;
    }
    const auto& step = path.front();
    const auto names = step == "<quantile>"    ? quantiles
                       : step == MEMBER_OR_ALL ? std::vector<std::string>{NODE, ALL_MEMBERS}
                                               : std::vector{step == MEMBER_KIND ? NODE : step};
    for (const auto& name : names)
    {
        AddPossible(name == "0" ? to[0] : to[name], path.subspan(1), quantiles);
    }
}

void
AddNames(const std::vector<std::string>& names, std::vector<std::string>& all)
{
    std::copy_if(names.begin(), names.end(), std::back_inserter(all), [&all](const auto& name) {
        return !Contains(all, name);
    });
}

} // namespace

PossibleMetrics::PossibleMetrics(const Sweep& sweep)
    : PossibleMetrics(
          sweep.plan.points.size(),
          [&sweep](std::size_t point) {
              return sweep.ScenarioOf({point, 0});
          },
          QuantilesOf(sweep.plan.metrics))
{
}

PossibleMetrics::PossibleMetrics(std::size_t count,
                                 std::function<Scenario(std::size_t)> scenario,
                                 const std::vector<std::string>& quantiles)
    : m_count(count),
      m_scenario(std::move(scenario))
{
    for (const auto& key : SummaryKeys())
    {
        AddPossible(m_summary, key.path, quantiles);
    }
    m_summary.erase("emulation"); // sweeps simulate
    AddNames(OperationNames(), m_names[OPERATION]);
    AddNames(LoggedOperations(), m_names[OPERATION]);
}

std::string
PossibleMetrics::Objection(const FigurePath& path, bool several)
{
    return path.file == "summary.json" ? InSummary(path, several) : InTable(path);
}

std::string
PossibleMetrics::InSummary(const FigurePath& path, bool several)
{
    const Json* here = &m_summary;
    for (const auto& key : path.keys)
    {
        if (here->is_array())
        {
            if (key.empty() || key.find_first_not_of("0123456789") != std::string::npos)
            {
                return "expected a list index, found " + Quoted(key);
            }
            here = &here->front();
            continue;
        }
        if (!here->is_object())
        {
            return "expected the path to end at a value, found the further key " + Quoted(key);
        }
        auto found = here->find(key);
        for (auto kind = here->begin(); found == here->end() && kind != here->end(); ++kind)
        {
            found = IsKind(kind.key()) && Has(kind.key(), key) ? kind : found;
        }
        if (found == here->end())
        {
            return (here->contains(METRIC) ? "expected one of the scenario's \"metrics\": " : "") +
                   Unknown("key", key, NamesOf(*here));
        }
        here = &*found;
    }
    return here->is_object() && !several
               ? "expected a single value, found several: " + Joined(NamesOf(*here))
               : "";
}

std::string
PossibleMetrics::InTable(const FigurePath& path)
{
    std::vector<std::string> tables;
    std::vector<ListedKey> listed;
    for (auto& table : ResultTables())
    {
        tables.push_back(table.file);
        if (table.file == path.file)
        {
            listed = std::move(table.columns);
        }
    }
    if (listed.empty())
    {
        return Unknown("table", path.file, tables);
    }
    std::vector<std::string> columns;
    for (const auto& column : listed)
    {
        columns.push_back(column.path.front());
    }
    for (auto key = path.keys.begin(); key != path.keys.end() - 1; ++key)
    {
        const auto equals = key->find('=');
        const auto column = std::find(columns.begin(), columns.end(), key->substr(0, equals));
        if (column == columns.end())
        {
            return Unknown("column", key->substr(0, equals), columns);
        }
        const auto& about = listed.at(static_cast<std::size_t>(column - columns.begin()));
        const auto kind = about.kind == MEMBER_KIND ? NODE : std::string(about.kind);
        const bool condition = key != path.keys.end() - 2;
        if (condition && !Has(kind, key->substr(equals + 1)))
        {
            return Unknown(*column, key->substr(equals + 1), m_names[kind]);
        }
        if (!condition && path.keys.back() != "count" && about.isText)
        {
            return "expected a column of numbers, found " + Quoted(*column);
        }
    }
    return "";
}

bool
PossibleMetrics::Has(const std::string& kind, const std::string& name)
{
    if ((kind != OPERATION && kind != NODE && kind != SITE && kind != METRIC) || name.empty() ||
        m_count == 0)
    {
        return true;
    }
    BatchProgress progress("looking for " + name, m_looked, "points");
    while (!Contains(m_names[kind], name) && m_looked < m_count)
    {
        const auto scenario = m_scenario(m_looked++);
        progress.Show(m_looked, m_count, 0);
        AddNames(scenario.Nodes(), m_names[NODE]);
        AddNames(scenario.AllMembers(), m_names[NODE]);
        for (const auto& [site, nodes] : scenario.topology.sites)
        {
            AddNames({site}, m_names[SITE]);
        }
        for (const auto& metric : scenario.metrics)
        {
            AddNames({metric.name}, m_names[METRIC]);
        }
    }
    return Contains(m_names[kind], name);
}

std::vector<std::string>
PossibleMetrics::NamesOf(const Json& object) const
{
    std::vector<std::string> names;
    for (const auto& [key, value] : object.items())
    {
        const auto kind = m_names.find(key);
        AddNames(kind == m_names.end() ? std::vector<std::string>{key} : kind->second, names);
    }
    return names;
}

} // namespace etcdlab::study
