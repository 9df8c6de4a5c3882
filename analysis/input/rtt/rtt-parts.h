// SPDX-License-Identifier: GPL-2.0-only
// Finds the tables of round-trip times in a text.
#pragma once

#include "model/base/table.h"

#include <cstddef>
#include <string>
#include <vector>

namespace etcdlab
{

/// One table of a text.
struct RttPart
{
    TableRow header; //!< without cells if there is none
    std::vector<TableRow> rows;
    /// The columns with sites' names: one if the others are sites, too; two if each row is a pair.
    std::vector<std::size_t> names;

    /// Whether each row is a pair of sites.
    bool IsList() const;
};

/// Each row of a file is a header, a row of a table, a row of totals or averages, or text.
struct RttLayout
{
    std::vector<RttPart> parts;
    std::vector<TableRow> text; //!< Titles, notes, comments and rows of units, by line.
};

/// Find the tables: rows that have times, below a row that has none.
/// @throws InputError if a header's first cell could be a site or a heading
RttLayout RttLayoutOf(const std::vector<TableRow>& rows, const std::string& label);

/// The columns that a header calls "from" and "to"; none if it does not have both.
std::vector<std::size_t> ColumnsOfPairs(const TableRow& header);

} // namespace etcdlab
