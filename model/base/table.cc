// SPDX-License-Identifier: GPL-2.0-only
#include "model/base/table.h"

#include "model/base/contains.h"
#include "model/base/errors.h"
#include "model/base/nearest.h"
#include "model/base/table-numbers.h"
#include "model/base/table-reader.h"
#include "model/base/unit-words.h"
#include "model/base/utf8.h"

#include <algorithm>
#include <map>

namespace etcdlab
{

namespace
{

constexpr std::string_view CELL_SEPARATORS = "\t|;,";

/// The largest group of equally wide rows.
struct RowGroup
{
    std::size_t separators = 0;
    std::size_t rows = 0;
};

RowGroup
LargestGroup(const std::vector<TableRow>& rows)
{
    std::map<std::size_t, std::size_t> rowsOf; // by width
    RowGroup largest;
    for (const auto& row : rows)
    {
        const auto width = row.cells.size();
        const RowGroup group{(width - 1) * ++rowsOf[width], rowsOf[width]};
        largest = group.separators > largest.separators ? group : largest;
    }
    return largest;
}

char
SeparatorOf(std::string_view text)
{
    constexpr std::size_t ENOUGH = 100'000; // a page's text, and the table in it
    text = text.substr(0, ENOUGH);
    char best = ',';
    RowGroup largest;
    for (const char separator : CELL_SEPARATORS)
    {
        const auto group = LargestGroup(TableReader(text, separator).Read());
        // Names and decimals have commas, too: they separate only if they make more rows.
        const bool isInCells = separator == ',' && group.rows <= largest.rows;
        if (group.separators > largest.separators && !isInCells)
        {
            largest = group;
            best = separator;
        }
    }
    return best;
}

/// As UTF-8 without a byte order mark.
/// @param converted holds the text if it had a mark; others are not copied
/// @throws InputError if it is no text
std::string_view
TextOfTable(std::string_view text, const std::string& label, std::string& converted)
{
    if (text.substr(0, 1).find_first_of("\xef\xfe\xff") == 0)
    {
        converted = AsUtf8(std::string(text));
        text = converted;
    }
    if (text.starts_with("PK\3\4")) // a zip archive, as .xlsx and .ods are
    {
        throw InputError(label, "expected text, found a spreadsheet: save the table as CSV");
    }
    // UTF-16 without a byte order mark can be valid UTF-8, but has NUL bytes.
    if (const auto at = FirstNotUtf8(text).value_or(text.find('\0')); at != text.npos)
    {
        const auto line = 1 + std::ranges::count(text.substr(0, at), '\n');
        throw InputError(label + ":" + std::to_string(line),
                         (text[at] == 0 ? "expected text, found a NUL byte" : NotUtf8(text[at])) +
                             ": save the table as UTF-8");
    }
    return text;
}

struct TableHeader
{
    TableRow row{1};
    char separator = ',';
};

/// The row near the top that has most of these names, by any separator.
TableHeader
HeaderWith(const std::vector<std::string>& names, std::string_view text)
{
    constexpr std::size_t ENOUGH = 20'000; // a title, notes, and the header
    TableHeader header;
    std::ptrdiff_t most = 0;
    for (const char separator : CELL_SEPARATORS)
    {
        TableReader reader(text.substr(0, ENOUGH), separator, TableReader::OuterBars::SEPARATORS);
        reader.Read([&](const TableRow& row) {
            const auto known =
                std::count_if(row.cells.begin(), row.cells.end(), [&](const auto& cell) {
                    return Contains(names, AsciiLower(cell));
                });
            if (known > most)
            {
                most = known;
                header = {row, separator};
            }
        });
    }
    return header;
}

/// What is wrong with the number of a row's cells; empty if nothing is.
/// @param least so many reach to the last column that is read
std::string
WrongWidth(const TableRow& row, std::size_t least, std::size_t ofHeader)
{
    const auto width = std::max(row.FilledWidth(), std::min(row.cells.size(), ofHeader));
    if (width >= least && width <= ofHeader)
    {
        return "";
    }
    return "expected " + std::to_string(ofHeader) + " columns, found " + std::to_string(width) +
           (width > ofHeader ? ": a cell that contains the separator must be quoted" : "");
}

/// Whether a row is as wide as the table and has a number, which a title does not.
bool
IsRowOfValues(const TableRow& row, const TableRow& header)
{
    return !row.IsComment() && row.FilledWidth() == header.FilledWidth() &&
           std::any_of(row.cells.begin(), row.cells.end(), [&row](const auto& cell) {
               return TableDecimals().Read(cell, row.line).has_value();
           });
}

} // namespace

const std::string&
TableRow::At(std::size_t column) const
{
    static const std::string none;
    return column < cells.size() ? cells[column] : none;
}

std::size_t
TableRow::FilledWidth() const
{
    auto width = cells.size();
    while (width > 0 && cells[width - 1].empty())
    {
        --width;
    }
    return width;
}

bool
TableRow::IsComment() const
{
    const auto& first = At(0);
    const bool isHeading = first == "#" && !At(1).empty();
    const bool isError = first == "#N/A" || (first.find(' ') == first.npos &&
                                             (first.ends_with('!') || first.ends_with('?')));
    return first.starts_with('#') && !isHeading && !isError;
}

std::vector<TableRow>
ReadTable(std::string_view text, const std::string& label)
{
    std::string converted;
    text = TextOfTable(text, label, converted);
    return TableReader(text, SeparatorOf(text)).Read();
}

char
SeparatorOfTable(std::string_view text, const std::string& label)
{
    std::string converted;
    return SeparatorOf(TextOfTable(text, label, converted));
}

void
ReadTable(std::string_view text,
          const std::string& label,
          const std::function<void(TableRow&&)>& take)
{
    std::string converted;
    text = TextOfTable(text, label, converted);
    TableReader(text, SeparatorOf(text.substr(0, text.find_first_of(TableReader::LINE_ENDS))))
        .Read(take);
}

void
ReadTableColumns(std::string_view text,
                 const std::string& label,
                 const std::vector<std::string>& names,
                 const std::vector<std::string>& needed,
                 const std::function<void(const TableRow&)>& take)
{
    std::string converted;
    text = TextOfTable(text, label, converted);
    const auto header = HeaderWith(needed, text);
    const TableColumns columns({header.row}, needed, label);
    std::vector<std::size_t> places;
    std::size_t least = 0;
    for (const auto& name : names)
    {
        if (std::ranges::count(header.row.cells, name, AsciiLower) > 1)
        {
            throw InputError(label + ":" + std::to_string(header.row.line),
                             "expected one column \"" + name + "\", found several");
        }
        const auto place = columns.Find(name);
        places.push_back(place.value_or(text.npos));
        least = std::max(least, place.value_or(0) + 1);
    }
    TableRow chosen{0, names};
    // A row may begin with an empty cell. Markdown's frame only adds columns without a name.
    TableReader reader(text, header.separator, TableReader::OuterBars::SEPARATORS);
    reader.Read([&](const TableRow& row) {
        if (row.line < header.row.line && IsRowOfValues(row, header.row))
        {
            throw InputError(label + ":" + std::to_string(row.line),
                             "expected the header above all rows, found it in line " +
                                 std::to_string(header.row.line));
        }
        if (row.line <= header.row.line || row.cells == header.row.cells || row.cells[0] == "```")
        {
            return;
        }
        const auto wrong = reader.HasOpenQuote() ? "a quote is never closed"
                                                 : WrongWidth(row, least, header.row.FilledWidth());
        if (!wrong.empty())
        {
            throw InputError(label + ":" + std::to_string(row.line), wrong);
        }
        chosen.line = row.line;
        for (std::size_t i = 0; i < places.size(); ++i)
        {
            chosen.cells[i] = row.At(places[i]);
        }
        take(chosen);
    });
}

TableColumns::TableColumns(const std::vector<TableRow>& rows,
                           const std::vector<std::string>& needed,
                           const std::string& label)
{
    const auto isNeeded = [&needed](const auto& name) {
        return Contains(needed, AsciiLower(name));
    };
    const auto header = std::find_if(rows.begin(), rows.end(), [&](const auto& row) {
        return std::any_of(row.cells.begin(), row.cells.end(), isNeeded);
    });
    const auto& found = header == rows.end() ? TableRow{1} : *header;
    std::transform(found.cells.begin(), found.cells.end(), std::back_inserter(m_names), AsciiLower);
    m_firstRow = static_cast<std::size_t>(header - rows.begin()) + 1;
    for (const auto& name : needed)
    {
        if (!Find(name))
        {
            const auto nearest = Nearest(name, m_names);
            throw InputError(label + ":" + std::to_string(found.line),
                             "expected a column \"" + name + "\"" +
                                 (nearest ? ", found \"" + *nearest + "\"" : ", found none"));
        }
    }
}

std::size_t
TableColumns::FirstRow() const
{
    return m_firstRow;
}

std::optional<std::size_t>
TableColumns::Find(std::string_view name) const
{
    const auto found = std::find(m_names.begin(), m_names.end(), AsciiLower(name));
    return found == m_names.end()
               ? std::nullopt
               : std::optional(static_cast<std::size_t>(found - m_names.begin()));
}

} // namespace etcdlab
