// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/input/rtt/rtt-parts.h"

#include "analysis/input/name-key.h"
#include "analysis/input/rtt/rtt-cells.h"
#include "helper/scenario/document.h"
#include "model/base/contains.h"
#include "model/base/unit-words.h"

#include <algorithm>
#include <map>
#include <numeric>
#include <optional>
#include <set>
#include <utility>

namespace etcdlab
{

namespace
{

bool
HasTime(const TableRow& row)
{
    return std::any_of(row.cells.begin() + 1, row.cells.end(), IsTime);
}

std::ptrdiff_t
CountFilledCells(const TableRow& row)
{
    return std::count_if(
        row.cells.begin(), row.cells.end(), [](const auto& cell) { return !IsMissing(cell); });
}

/// How often each cell that is no time occurs in a file.
using NameCounts = std::map<std::string, std::size_t>;

NameCounts
CountNames(const std::vector<TableRow>& rows)
{
    NameCounts counts;
    for (const auto& row : rows)
    {
        for (const auto& cell : row.cells)
        {
            if (!IsMissing(cell) && !IsTime(cell))
            {
                ++counts[cell];
            }
        }
    }
    return counts;
}

bool
IsRepeated(const std::string& cell, const NameCounts& counts)
{
    const auto count = counts.find(cell);
    return count != counts.end() && count->second > 1;
}

/// "Total,100,87". In "max,fra,7", max is a site.
bool
IsRowOfSummaries(const TableRow& row)
{
    return IsSummary(row.cells[0]) && HasTime(row) && (IsMissing(row.At(1)) || IsTime(row.At(1)));
}

/// Whether a row with numbers is text.
bool
IsTextWithNumbers(const TableRow& header, const TableRow& row, const NameCounts& counts)
{
    const auto& first = row.cells[0];
    const auto isRepeated = [&counts](const auto& cell) { return IsRepeated(cell, counts); };
    if (!HasTime(row) || !counts.contains(first) || std::ranges::any_of(row.cells, isRepeated))
    {
        return false;
    }
    // "Samples,100" above the first table, or "Measured in May, 2026"
    const bool isSetting = header.cells.empty() && CountFilledCells(row) == 2;
    const auto isWordOrYear = [](const auto& cell) { return !IsTime(cell) || IsYear(cell); };
    const bool isDated = first.find(' ') != first.npos && row.cells.size() != header.cells.size() &&
                         std::ranges::all_of(row.cells, isWordOrYear);
    return isSetting || isDated;
}

/// Whether a row has a mark in a time's place: "fra,ams,NA".
bool
LacksTime(const TableRow& row, const TableRow& above)
{
    for (std::size_t i = 1; i < row.cells.size(); ++i)
    {
        if (IsMissing(row.cells[i]) && (!row.cells[i].empty() || IsTime(above.At(i))))
        {
            return true;
        }
    }
    return false;
}

/// Whether a row is part of the table below a header: it has times, lacks some, or is a site of the header.
bool
BelongsTo(const TableRow& header, const TableRow& above, const TableRow& row)
{
    if (HasTime(row) || header.cells.empty())
    {
        return HasTime(row);
    }
    if (row.cells.size() > 2 && row.cells.size() == header.cells.size() && IsTime(row.cells[0]))
    {
        return true;
    }
    return (row.cells.size() > 1 && (CountFilledCells(row) == 1 || LacksTime(row, above))) ||
           (!row.cells[0].empty() &&
            std::find(header.cells.begin() + 1, header.cells.end(), row.cells[0]) !=
                header.cells.end());
}

/// Whether a row without times is a title or a note, which a spreadsheet has filled with separators.
bool
IsPaddedText(const TableRow& header, const TableRow& above, const TableRow& row)
{
    const auto text = std::ranges::find_if_not(row.cells, IsMissing);
    if (text == row.cells.end() || std::ranges::any_of(row.cells, IsTime) ||
        Contains(header.cells, *text))
    {
        return false;
    }
    if (CountFilledCells(row) == 1 &&
        (!ColumnsOfPairs(header).empty() || IsOtherQuantity(*text) || IsSummary(*text)))
    {
        return true;
    }
    // Any other text may be a site that was not measured.
    const bool isPhrase = text->find(' ') != text->npos;
    return isPhrase && (UnitIn(*text) || HeadingHas(*text, "way")) && BelongsTo(header, above, row);
}

/// Sites may have numbers for names. Then no row looks like a header, but the first has all names.
void
FindNumberedHeader(RttPart& part)
{
    const auto& first = part.rows.front().cells;
    const bool isHeader =
        std::all_of(first.begin() + 1,
                    first.end(),
                    [](const auto& cell) { return cell.empty() || IsTime(cell); }) &&
        std::all_of(part.rows.begin() + 1, part.rows.end(), [&first](const auto& row) {
            return std::find(first.begin() + 1, first.end(), row.cells[0]) != first.end();
        });
    if (part.header.cells.empty() && part.rows.size() > 1 && isHeader)
    {
        part.header = part.rows.front();
        part.rows.erase(part.rows.begin());
    }
}

/// Whether a header's first cell says what its rows or values are: "Source", "from/to", "RTT (ms)".
bool
IsCornerHeading(std::string cell)
{
    static const std::vector<std::string> headings = {"from",
                                                      "to",
                                                      "source",
                                                      "src",
                                                      "destination",
                                                      "dst",
                                                      "site",
                                                      "region",
                                                      "zone",
                                                      "location",
                                                      "city",
                                                      "dc",
                                                      "name",
                                                      "node",
                                                      "host",
                                                      "rtt",
                                                      "latency",
                                                      "ping",
                                                      "in"};
    std::ranges::replace_if(
        cell, [](char c) { return c == '/' || c == '\\'; }, ' ');
    return std::ranges::all_of(HeadingWords(NameKey(cell)), [](const auto& word) {
        return Contains(headings, word) || IsRttUnit(word);
    });
}

/// The numbers of a lower triangle.
struct Triangle
{
    std::vector<double> diagonal; //!< Each is below its row's own name. Empty for other shapes.
    std::vector<double> others;
};

Triangle
TriangleOf(const RttPart& part)
{
    Triangle triangle;
    const auto& header = part.header.cells;
    for (const auto& row : part.rows)
    {
        const auto own = static_cast<std::size_t>(
            std::ranges::find(header, NameKey(row.cells[0]), NameKey) - header.begin());
        for (std::size_t i = 1; i < row.cells.size(); ++i)
        {
            if (!IsTime(row.cells[i]))
            {
                continue;
            }
            if (i > own || own == header.size())
            {
                return {};
            }
            (i == own ? triangle.diagonal : triangle.others).push_back(NumberOfTime(row.cells[i]));
        }
    }
    return triangle;
}

/// Whether the table is a lower triangle whose header begins with a site: "a,b,c", "b,15", "c,85,72".
/// It has the same shape as one with a heading in its corner and RTTs within sites on its diagonal.
/// Those are short and similar. RTTs between sites form a path through all sites instead, which by
/// the triangle inequality is not much shorter than the longest RTT.
/// @throws InputError if the values fit both or neither
bool
IsTriangleWithoutCorner(const RttPart& part, const std::string& label)
{
    const auto [diagonal, others] = TriangleOf(part);
    if (diagonal.empty() || IsCornerHeading(part.header.cells[0]))
    {
        return false;
    }
    constexpr double MUCH_SHORTER = 0.1;
    constexpr double SIMILAR = 2; // the largest ratio
    const auto [shortest, longest] = std::ranges::minmax(diagonal);
    if (others.empty())
    {
        return longest > 0;
    }
    if (longest <= MUCH_SHORTER * std::ranges::min(others))
    {
        return false;
    }
    const bool mayBeWithinSites =
        longest <= SIMILAR * shortest && longest < std::ranges::min(others);
    const bool mayBePath = SIMILAR * std::accumulate(diagonal.begin(), diagonal.end(), 0.0) >=
                           std::ranges::max(others);
    if (mayBeWithinSites || !mayBePath)
    {
        throw RttCellError(label,
                           part.header,
                           0,
                           "it is not clear whether " + Quoted(part.header.cells[0]) +
                               " is a site: if it is, put an empty cell before it; otherwise leave "
                               "its cell empty");
    }
    return true;
}

/// R has no cell above the names of the rows, and people often type none.
void
FindCorner(RttPart& part, const std::string& label)
{
    auto& header = part.header.cells;
    const auto isFirstSite = [&header](const auto& row) { return row.cells[0] == header[0]; };
    const auto isWider = [&header](const auto& row) {
        return row.cells.size() == header.size() + 1;
    };
    if (!header.empty() && !header[0].empty() &&
        ((std::ranges::any_of(part.rows, isFirstSite) && std::ranges::any_of(part.rows, isWider)) ||
         IsTriangleWithoutCorner(part, label)))
    {
        header.insert(header.begin(), "");
    }
}

/// The columns that have names in some row, from the left.
std::vector<std::size_t>
ColumnsWithNames(const std::vector<TableRow>& rows)
{
    std::set<std::size_t> columns;
    for (const auto& row : rows)
    {
        for (std::size_t i = 0; i < row.cells.size(); ++i)
        {
            if (!IsMissing(row.cells[i]) && !IsTime(row.cells[i]))
            {
                columns.insert(i);
            }
        }
    }
    return {columns.begin(), columns.end()};
}

/// The first column whose name has one of these words; earlier words first.
std::optional<std::size_t>
ColumnWith(const TableRow& header, const std::vector<std::string>& words)
{
    for (const auto& word : words)
    {
        for (std::size_t i = 0; i < header.cells.size(); ++i)
        {
            if (HeadingHas(header.cells[i], word))
            {
                return i;
            }
        }
    }
    return std::nullopt;
}

/// Whether a row without times continues a table. It is no header then, and its cells are mistakes.
bool
ContinuesTable(const TableRow& header,
               const TableRow& above,
               const TableRow& row,
               const NameCounts& counts)
{
    const bool isInTable = above.line != header.line || !ColumnsOfPairs(header).empty();
    const bool beginsTable =
        row.cells[0].empty() || row.cells[0] == header.At(0) || !ColumnsOfPairs(row).empty() ||
        std::all_of(row.cells.begin() + 1, row.cells.end(), [&](const auto& cell) {
            return IsRepeated(cell, counts);
        });
    return isInTable && row.line == above.line + 1 && row.cells.size() == above.cells.size() &&
           CountFilledCells(row) > 1 && !beginsTable;
}

/// Find the column with the sites' names: it has those that the header has, too. If there is none, each
/// row is a pair.
void
FindNames(RttPart& part)
{
    const auto& header = part.header.cells;
    const auto columns = ColumnsWithNames(part.rows);
    std::ptrdiff_t most = 0;
    for (const auto column : columns)
    {
        const auto known = std::count_if(part.rows.begin(), part.rows.end(), [&](const auto& row) {
            const auto found = std::find(header.begin(), header.end(), row.At(column));
            return found != header.end() && !found->empty() &&
                   found - header.begin() != static_cast<std::ptrdiff_t>(column);
        });
        if (known > most)
        {
            most = known;
            part.names = {column};
        }
    }
    if (const auto ofPairs = ColumnsOfPairs(part.header); most == 0 && !ofPairs.empty())
    {
        part.names = ofPairs;
    }
    else if (most == 0)
    {
        part.names = {columns.begin(),
                      columns.begin() + std::min<std::ptrdiff_t>(2, std::ssize(columns))};
    }
    part.names.resize(std::max<std::size_t>(1, part.names.size()));
}

/// Whether a row has a site of a table of pairs, in the right place. Then its time is a mistake.
bool
IsPairOf(const RttPart& part, const TableRow& row)
{
    return part.names.size() == 2 &&
           std::any_of(part.rows.begin(), part.rows.end(), [&](const auto& other) {
               return row.cells.size() == other.cells.size() &&
                      (row.At(part.names[0]) == other.At(part.names[0]) ||
                       row.At(part.names[1]) == other.At(part.names[1]));
           });
}

/// Whether what seems to be a list's header is its title: "Our sites, measured today".
bool
HasTitleForHeader(const RttPart& part)
{
    return part.IsList() && !part.header.cells.empty() && ColumnsOfPairs(part.header).empty() &&
           std::ranges::all_of(part.rows, [&part](const auto& row) {
               return row.cells.size() > part.header.cells.size();
           });
}

/// Divide the rows into tables and text.
RttLayout
SortRows(const std::vector<TableRow>& rows)
{
    RttLayout layout;
    auto& parts = layout.parts;
    const auto counts = CountNames(rows);
    TableRow header;
    bool hasRows = false; // below `header`
    const auto replaceHeader = [&](const TableRow& next) {
        if (!hasRows && !header.cells.empty())
        {
            layout.text.push_back(header);
        }
        header = next;
        hasRows = false;
    };
    for (const auto& row : rows)
    {
        if (IsRowOfSummaries(row))
        {
            continue;
        }
        const auto& above = hasRows ? parts.back().rows.back() : header;
        const bool isText = row.IsComment() || HasOnlyUnits(row) ||
                            IsTextWithNumbers(header, row, counts) ||
                            IsPaddedText(header, above, row);
        if (!isText &&
            (BelongsTo(header, above, row) || ContinuesTable(header, above, row, counts)))
        {
            if (!hasRows)
            {
                parts.push_back({header, {}, {}});
            }
            hasRows = true;
            parts.back().rows.push_back(row);
        }
        else if (!isText &&
                 (CountFilledCells(row) > 1 || (row.cells.size() == 2 && row.cells[0].empty())))
        {
            replaceHeader(row);
        }
        else
        {
            layout.text.push_back(row);
        }
    }
    if (rows.size() == 1 && !hasRows && !header.cells.empty()) // nothing below it
    {
        return {{{header, {}, {}}}, {}};
    }
    replaceHeader({});
    return layout;
}

} // namespace

bool
RttPart::IsList() const
{
    return names.size() == 2;
}

RttLayout
RttLayoutOf(const std::vector<TableRow>& rows, const std::string& label)
{
    auto layout = SortRows(rows);
    for (auto& part : layout.parts)
    {
        if (!part.rows.empty())
        {
            FindNumberedHeader(part);
            FindCorner(part, label);
        }
        FindNames(part);
        if (IsPairOf(part, part.header))
        {
            part.rows.insert(part.rows.begin(), std::exchange(part.header, {}));
        }
        else if (HasTitleForHeader(part))
        {
            layout.text.push_back(std::exchange(part.header, {}));
        }
    }
    std::ranges::stable_sort(layout.text, {}, &TableRow::line);
    return layout;
}

std::vector<std::size_t>
ColumnsOfPairs(const TableRow& header)
{
    const auto from = ColumnWith(header, {"from", "source", "src", "origin", "client"});
    const auto to = ColumnWith(header, {"to", "destination", "dst", "target", "server"});
    return from && to && from != to ? std::vector{*from, *to} : std::vector<std::size_t>{};
}

} // namespace etcdlab
