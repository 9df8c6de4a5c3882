// SPDX-License-Identifier: GPL-2.0-only
// Reads tables: CSV as programs and spreadsheets write it, Markdown, and what is copied from a page.
#pragma once

#include <cstddef>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace etcdlab
{

struct TableRow
{
    std::size_t line = 0; //!< where it begins in the file, for messages
    std::vector<std::string> cells = {};

    /// A cell; empty if the row is shorter.
    const std::string& At(std::size_t column) const;

    /// The number of cells up to the last one that is not empty.
    std::size_t FilledWidth() const;

    /// Whether it begins with "#". The heading "#" and a spreadsheet's #N/A or #DIV/0! are no comments.
    bool IsComment() const;
};

/**
 * Read the rows of a table.
 *
 * Cells are separated by tabs, bars, semicolons or commas: by whichever makes the largest table of
 * the text. What stands in quotes belongs to the cell, separators, line breaks and doubled quotes
 * included (RFC 4180).
 *
 * Left out are a byte order mark, blanks around cells, rows without content, and what Markdown puts
 * around a table and below its first line. Text around a table makes rows, too, mostly of one cell.
 *
 * @param label the file's name, for messages
 * @throws InputError if the text is neither UTF-8 nor UTF-16, with file and line
 */
std::vector<TableRow> ReadTable(std::string_view text, const std::string& label);

/// The character at which ReadTable separates the cells of a text.
char SeparatorOfTable(std::string_view text, const std::string& label);

/// Like ReadTable, but row by row, for long tables. The first line is the header, and tells
/// the separator.
void ReadTable(std::string_view text,
               const std::string& label,
               const std::function<void(TableRow&&)>& take);

/**
 * Read some columns of a long table, row by row. A title may stand above the header. The header may
 * come again, as in files that were joined.
 *
 * @param names the columns, in lower case. `take` gets their cells in this order
 * @param needed those of them that the table must have; the cells of missing others are empty
 * @throws InputError with file and line, also for a row with too few or too many cells, a row of
 *         values above the header, or a name that the header has twice
 */
void ReadTableColumns(std::string_view text,
                      const std::string& label,
                      const std::vector<std::string>& names,
                      const std::vector<std::string>& needed,
                      const std::function<void(const TableRow&)>& take);

/// Finds the columns of a table by their names, in any order. Case does not count.
class TableColumns
{
  public:
    /// Take the first row that has one of these names for the header. Above it may stand a title.
    /// @throws InputError if there is none, or it lacks some of them
    TableColumns(const std::vector<TableRow>& rows,
                 const std::vector<std::string>& needed,
                 const std::string& label);

    /// The row below the header.
    std::size_t FirstRow() const;

    /// Where a column stands; nothing if there is none of that name.
    std::optional<std::size_t> Find(std::string_view name) const;

  private:
    std::vector<std::string> m_names; //!< in lower case
    std::size_t m_firstRow = 0;
};

} // namespace etcdlab
