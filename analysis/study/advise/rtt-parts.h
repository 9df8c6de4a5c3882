// SPDX-License-Identifier: GPL-2.0-only
// Finds the tables of round-trip times in a text.
#pragma once

#include "model/base/table.h"

#include <cstddef>
#include <string>
#include <vector>

namespace etcdlab::study
{

/// One table of a text.
struct RttPart
{
    TableRow header; //!< without cells if there is none
    std::vector<TableRow> rows;
    /// The columns with sites' names: one if the others are sites, too; two if each row is a pair.
    std::vector<std::size_t> names;
};

/// Find the tables: rows that have times, below a row that has none. Text around them, titles, units,
/// and rows of totals and averages are left out.
std::vector<RttPart> RttPartsOf(const std::vector<TableRow>& rows);

/// Whether a column or row has figures of all sites: "Total", "Average".
bool IsSummary(const std::string& name);

/// Of a table of pairs: the column with the time that counts.
/// @throws InputError if there are several and nothing tells them apart
std::size_t TimeColumnOf(const RttPart& part, const std::string& label);

} // namespace etcdlab::study
