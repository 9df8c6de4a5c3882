// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/input/rtt/rtt-shapes.h"

#include "analysis/input/rtt/rtt-cells.h"
#include "analysis/output/text.h"
#include "helper/scenario/document.h"
#include "model/base/contains.h"
#include "model/base/json-text.h"

#include <algorithm>
#include <set>
#include <sstream>

namespace etcdlab
{

namespace
{

std::string
JsonCell(const nlohmann::json& value)
{
    return value.is_string()      ? value.get<std::string>()
           : value.is_primitive() ? EncodeJson(value)
                                  : "";
}

/// Objects of times, and some site is both a source and a target. No scenario or plan has this shape.
bool
IsJsonMatrix(const nlohmann::json& json)
{
    bool hasSiteTwice = false;
    for (const auto& [from, times] : json.items())
    {
        if (!times.is_object())
        {
            return false;
        }
        for (const auto& [to, time] : times.items())
        {
            if (!time.is_null() && !IsTime(JsonCell(time)))
            {
                return false;
            }
            hasSiteTwice = hasSiteTwice || json.contains(to);
        }
    }
    return hasSiteTwice;
}

std::vector<TableRow>
RowsAt(const Document& document, const std::string& pointer)
{
    const auto& json = document.value.at(nlohmann::json::json_pointer(pointer));
    std::vector<TableRow> rows;
    if (json.is_object() && IsJsonMatrix(json))
    {
        rows.push_back({0, {"from", "to", "rtt"}});
        for (const auto& [from, times] : json.items())
        {
            for (const auto& [to, time] : times.items())
            {
                const auto line = document.PlaceOf(Below(Below(pointer, from), to)).line;
                rows.push_back({line, {from, to, JsonCell(time)}});
            }
        }
    }
    else if (json.is_array() && !json.empty() &&
             std::ranges::all_of(json, &nlohmann::json::is_object))
    {
        rows.emplace_back();
        for (const auto& object : json)
        {
            for (const auto& [key, value] : object.items())
            {
                if (!Contains(rows[0].cells, key))
                {
                    rows[0].cells.push_back(key);
                }
            }
        }
        for (std::size_t i = 0; i < json.size(); ++i)
        {
            TableRow row{document.PlaceOf(Below(pointer, std::to_string(i))).line};
            for (const auto& key : rows[0].cells)
            {
                row.cells.push_back(JsonCell(json[i].value(key, nlohmann::json())));
            }
            rows.push_back(std::move(row));
        }
    }
    return rows;
}

/// The table under a key such as "data", below a title for each string next to it: "unit: us".
std::vector<TableRow>
RowsInWrapper(const Document& document)
{
    std::vector<TableRow> titles;
    std::vector<TableRow> tables;
    for (const auto& [key, value] : document.value.items())
    {
        const auto pointer = Below("", key);
        if (value.is_string())
        {
            titles.push_back({document.PlaceOf(pointer).line, {key + ": " + JsonCell(value)}});
        }
        else if (Contains({"data", "results", "latencies", "rtts"}, key))
        {
            std::ranges::move(RowsAt(document, pointer), std::back_inserter(tables));
        }
    }
    if (!tables.empty())
    {
        tables.insert(tables.begin(), titles.begin(), titles.end());
    }
    return tables;
}

/// A unit or an arrow stays with its neighbors. So do words that one space separates, if `wide`.
std::vector<std::string>
CellsBetweenSpaces(const std::string& line, bool wide)
{
    std::vector<std::string> cells;
    std::size_t end = 0;
    for (auto at = line.find_first_not_of(" \r"); at != line.npos;
         at = line.find_first_not_of(" \r", end))
    {
        const bool isClose = at == end + 1;
        end = std::min(line.find_first_of(" \r", at), line.size());
        const auto word = line.substr(at, end - at);
        const auto isName = [](const std::string& text) {
            return !IsTime(text) && !IsMissing(text);
        };
        if (!cells.empty() &&
            ((IsTime(cells.back()) && UnitIn(word) && IsTime(cells.back() + word)) ||
             word.ends_with('>') || cells.back().ends_with('>') ||
             (wide && isClose && isName(word) && isName(cells.back()))))
        {
            cells.back() += " " + word;
            continue;
        }
        cells.push_back(word);
    }
    return cells;
}

std::pair<std::string, std::string>
EndsOfLink(const std::string& cell, const std::string& mark)
{
    const auto at = cell.find(mark);
    if (at == cell.npos || at != cell.rfind(mark))
    {
        return {};
    }
    const auto trimmed = [](std::string name) {
        name.erase(name.find_last_not_of(" :") + 1);
        return name.erase(0, name.find_first_not_of(' '));
    };
    return {trimmed(cell.substr(0, at)), trimmed(cell.substr(at + mark.size()))};
}

bool
HasTimes(const TableRow& row)
{
    return row.cells.size() > 1 && std::any_of(row.cells.begin() + 1, row.cells.end(), IsTime);
}

/// Join the words of the notes below a table. A line that begins like a row above it is no note.
void
JoinNotes(std::vector<TableRow>& rows)
{
    const auto end = std::find_if(rows.rbegin(), rows.rend(), HasTimes).base();
    for (auto note = end; note != rows.end(); ++note)
    {
        const auto hasItsName = [&note](const auto& row) {
            return Contains(row.cells, note->cells[0]);
        };
        if (std::none_of(rows.begin(), end, hasItsName))
        {
            note->cells = {output::Join(note->cells, " ")};
        }
    }
}

/// Give each end of the links a column. `ends` are those of the rows that have times.
std::vector<TableRow>
WithLinkEnds(const std::vector<TableRow>& rows,
             const std::string& mark,
             const std::set<std::string>& ends)
{
    std::vector<TableRow> split;
    for (auto row : rows)
    {
        const auto [from, to] = EndsOfLink(row.At(0), mark);
        if (row.cells.size() > 1 && (ends.contains(from) || ends.contains(to)))
        {
            row.cells[0] = to;
            row.cells.insert(row.cells.begin(), from);
        }
        else if (!IsMissing(row.At(1)) && !row.IsComment() && !HasOnlyUnits(row))
        {
            split.push_back({row.line, {row.cells[0]}}); // it may name a unit
            row.cells[0] = "to";
            row.cells.insert(row.cells.begin(), "from");
        }
        split.push_back(std::move(row));
    }
    return split;
}

} // namespace

std::vector<TableRow>
RowsOfJson(std::string_view text, const std::string& label)
{
    const auto begin = text.find_first_not_of(" \t\r\n\xef\xbb\xbf");
    if (begin == text.npos || (text[begin] != '{' && text[begin] != '['))
    {
        return {};
    }
    try
    {
        const auto document = ParseDocument(text, label);
        const auto rows = RowsAt(document, "");
        return rows.empty() ? RowsInWrapper(document) : rows;
    }
    catch (const InputError&)
    {
        return {}; // The reader of scenarios or of tables reports it.
    }
}

std::vector<TableRow>
RowsBetweenSpaces(std::string_view text, const std::string& label)
{
    const bool wide = text.find("  ") != text.npos;
    std::vector<TableRow> rows;
    std::vector<TableRow> comments;
    std::istringstream lines{std::string(text.find_first_of("\t|;") == text.npos ? text : "")};
    std::size_t number = 0;
    for (std::string line; std::getline(lines, line);)
    {
        TableRow row{++number, CellsBetweenSpaces(line, wide)};
        const auto hasSeparator = [](const std::string& cell) {
            return cell.find(',') != cell.npos && (!IsTime(cell) || cell.ends_with(','));
        };
        if (std::ranges::any_of(row.cells, hasSeparator))
        {
            return {};
        }
        if (row.At(0).starts_with('#'))
        {
            comments.push_back({number, {output::Join(row.cells, " ")}});
        }
        else if (!row.cells.empty())
        {
            rows.push_back(std::move(row));
        }
    }
    const auto first = std::ranges::find_if(rows, HasTimes);
    if (first == rows.end())
    {
        return {};
    }
    for (auto row = first; row != rows.end(); ++row)
    {
        if (HasTimes(*row) && row->cells.size() != first->cells.size())
        {
            throw InputError(
                fmt::format("{}:{}", label, row->line),
                fmt::format("expected {} cells as in line {}, found {}: between spaces, "
                            "write - for an empty cell",
                            first->cells.size(),
                            first->line,
                            row->cells.size()));
        }
    }
    if (first != rows.begin() && std::prev(first)->cells.size() + 1 != first->cells.size() &&
        std::prev(first)->cells.size() != first->cells.size())
    {
        // A header may have single spaces between its names, although the rows have more.
        std::prev(first)->cells =
            CellsBetweenSpaces(output::Join(std::prev(first)->cells, " "), false);
    }
    JoinNotes(rows);
    rows.insert(rows.end(), comments.begin(), comments.end());
    std::ranges::sort(rows, {}, &TableRow::line);
    return rows;
}

void
SplitLinkColumn(std::vector<TableRow>& rows)
{
    for (const std::string mark :
         {"<->", "->", "=>", "\u2194", "\u2192", " to ", "\u2013", " - ", "-"})
    {
        std::set<std::string> ends;
        std::size_t links = 0;
        const bool areAllLinks = std::ranges::all_of(rows, [&](const TableRow& row) {
            const auto [from, to] = EndsOfLink(row.At(0), mark);
            links += HasTimes(row) ? 1 : 0;
            if (HasTimes(row))
            {
                ends.insert({from, to});
            }
            return !ends.contains("");
        });
        // "eu-west" and "us-east" may be sites, which the header or the second column then names too.
        const bool maybeSites =
            mark == "-" &&
            (2 * links < ends.size() * (ends.size() - 1) ||
             std::ranges::any_of(rows, [](const TableRow& row) { return row.cells.size() > 2; }));
        if (links > 0 && areAllLinks && !maybeSites)
        {
            rows = WithLinkEnds(rows, mark, ends);
            return;
        }
    }
}

} // namespace etcdlab
