// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/stored/run-figures.h"

#include "analysis/results/files/result-tables.h"
#include "analysis/results/summary.h"
#include "helper/scenario/document.h"
#include "model/base/json-text.h"
#include "model/base/nearest.h"
#include "model/base/table.h"

#include <algorithm>
#include <numeric>
#include <sstream>

namespace etcdlab
{

namespace
{

using Json = nlohmann::json;

const std::vector<std::string> STATISTICS = {"count", "sum", "mean", "min", "max", "last", "p95"};

std::vector<std::string>
KeysOf(const Json& object)
{
    std::vector<std::string> keys;
    for (const auto& [key, value] : object.items())
    {
        keys.push_back(key);
    }
    return keys;
}

Json
FromSummary(const FigurePath& path, const Json& summary)
{
    const auto refuse = [&path](const std::string& why) {
        throw std::runtime_error("summary.json has no " + path.text + ": " + why);
    };
    const Json* here = &summary;
    for (const auto& key : path.keys)
    {
        if (here->is_array())
        {
            const auto pointer = Json::json_pointer("/" + key);
            if (!here->contains(pointer))
            {
                refuse("the list is shorter");
            }
            here = &here->at(pointer);
            continue;
        }
        if (!here->is_object())
        {
            refuse("found " + Found(*here));
        }
        if (!here->contains(key))
        {
            refuse(Unknown("key", key, KeysOf(*here)));
        }
        here = &here->at(key);
    }
    if (here->is_array())
    {
        return here->size();
    }
    if (here->is_structured() || here->is_null())
    {
        throw std::runtime_error("expected a number or a string in summary.json at " + path.text +
                                 ", found " + Found(*here));
    }
    return *here;
}

double
StatisticOf(std::vector<double> values, const std::string& statistic)
{
    if (statistic == "last")
    {
        return values.back();
    }
    const double sum = std::accumulate(values.begin(), values.end(), 0.0);
    if (statistic == "sum" || statistic == "mean")
    {
        return statistic == "sum" ? sum : sum / static_cast<double>(values.size());
    }
    std::sort(values.begin(), values.end());
    return statistic == "min"   ? values.front()
           : statistic == "max" ? values.back()
                                : QuantileOfNumbers(values, QuantileShare(statistic).value());
}

Json
FromTable(const FigurePath& path, const std::string& text)
{
    const auto header = ReadTable(text.substr(0, text.find('\n')), path.file);
    const auto columns = header.empty() ? std::vector<std::string>{} : header.front().cells;
    const auto column = [&](const std::string& name) {
        const auto found = std::find(columns.begin(), columns.end(), name);
        if (found == columns.end())
        {
            throw std::runtime_error(path.file + " has no " + path.text + ": " +
                                     Unknown("column", name, columns));
        }
        return static_cast<std::size_t>(found - columns.begin());
    };
    const auto shown = column(path.keys[path.keys.size() - 2]);
    std::vector<std::pair<std::size_t, std::string>> wanted;
    for (auto key = path.keys.begin(); key != path.keys.end() - 2; ++key)
    {
        const auto equals = key->find('=');
        wanted.emplace_back(column(key->substr(0, equals)), key->substr(equals + 1));
    }
    std::vector<double> values;
    ReadTable(text, path.file, [&](const TableRow& row) {
        const auto& cells = row.cells;
        if (row.line > 1 &&
            std::all_of(wanted.begin(), wanted.end(), [&cells](const auto& condition) {
                return cells.at(condition.first) == condition.second;
            }))
        {
            const auto value = TryDecodeJson(cells.at(shown));
            if (!value.is_number() && path.keys.back() != "count")
            {
                throw std::runtime_error("expected numbers in " + path.file + ", column " +
                                         columns[shown] + ", found " + Quoted(cells[shown]));
            }
            values.push_back(value.is_number() ? value.get<double>() : 0);
        }
    });
    if (path.keys.back() == "count")
    {
        return values.size();
    }
    if (values.empty())
    {
        throw std::runtime_error(path.file + " has no row for " + path.text);
    }
    return StatisticOf(std::move(values), path.keys.back());
}

} // namespace

FigurePath::FigurePath(std::string path)
    : text(std::move(path)),
      file("summary.json")
{
    if (text.starts_with('/'))
    {
        try
        {
            Json::json_pointer{text};
        }
        catch (const Json::exception&)
        {
            throw std::invalid_argument("expected ~0 or ~1 for each ~ in a JSON pointer, found " +
                                        Quoted(text));
        }
        keys = Keys(text);
        return;
    }
    std::istringstream parts(text);
    std::getline(parts, file, '/');
    for (std::string part; std::getline(parts, part, '/');)
    {
        keys.push_back(part);
    }
    if (!file.ends_with(".csv") || keys.size() < 2 ||
        std::any_of(keys.begin(), keys.end() - 2, [](const std::string& key) {
            return key.find('=') == std::string::npos;
        }))
    {
        throw std::invalid_argument(
            "expected a path in summary.json, such as \"/latency_ms/put/all/p95\", or in a table, "
            "such as \"members.csv/member=e1/wal_bytes/max\", found " +
            Quoted(text));
    }
    const auto& statistic = keys.back();
    if (!QuantileShare(statistic) &&
        std::find(STATISTICS.begin(), STATISTICS.end(), statistic) == STATISTICS.end())
    {
        throw std::invalid_argument(Unknown("statistic", statistic, STATISTICS));
    }
}

std::string
FigurePath::Quantile() const
{
    const bool latency = file != "summary.json" ||
                         (keys.size() > 1 && keys.front().find("_ms") != std::string::npos);
    return latency && !keys.empty() && QuantileShare(keys.back()) ? keys.back() : "";
}

FigurePath
FigurePath::Count() const
{
    return FigurePath(text.substr(0, text.rfind('/')) + "/count");
}

RunFigures
RunFigures::OfFiles(std::map<std::string, std::string> files,
                    const std::vector<std::string>& quantiles)
{
    RunFigures figures;
    if (const auto summary = files.find("summary.json"); summary != files.end())
    {
        figures.summary = DecodeJson(summary->second);
    }
    if (const auto requests = files.find("requests.csv"); requests != files.end())
    {
        // The latencies follow from the requests, with any quantile.
        RunResult result;
        result.requests = ParseRequests(requests->second, "requests.csv");
        const Json fresh = SummaryJson(MakeSummary(result, quantiles));
        // The throughput also depends on the scenario, so it is not among them.
        for (const char* key : {"requests", "failures", "latency_ms", "latency_with_timeouts_ms"})
        {
            figures.summary[key] = fresh.at(key);
        }
    }
    for (auto& [name, text] : files)
    {
        figures.files[name] = [text = std::move(text)] { return text; };
    }
    return figures;
}

Json
RunFigures::Take(const FigurePath& path) const
{
    if (path.file == "summary.json")
    {
        return FromSummary(path, summary);
    }
    const auto file = files.find(path.file);
    if (file == files.end())
    {
        std::vector<std::string> names;
        for (const auto& [name, text] : files)
        {
            if (name.ends_with(".csv"))
            {
                names.push_back(name);
            }
        }
        throw std::runtime_error("the run has no " + path.file + ": " +
                                 Unknown("table", path.file, names));
    }
    return FromTable(path, file->second());
}

} // namespace etcdlab
