// SPDX-License-Identifier: GPL-2.0-only
// Turns the other shapes in which people have RTTs into the rows of a plain table.
#pragma once

#include "model/base/table.h"

namespace etcdlab
{

/// A row for each pair in {"fra": {"ams": 7.1}} or [{"from": "fra", "to": "ams", "rtt": 7.1}], which may
/// be the value of a key such as "data". The strings next to that key become titles. Empty if the text is no such JSON.
std::vector<TableRow> RowsOfJson(std::string_view text, const std::string& label);

/// The rows of a table that is aligned with spaces. Empty if the text has other separators.
/// @throws InputError if a row has fewer cells than others, because its gap could be anywhere
std::vector<TableRow> RowsBetweenSpaces(std::string_view text, const std::string& label);

/// If the first column has links, as in "fra -> ams" or "fra-ams", give each end a column.
void SplitLinkColumn(std::vector<TableRow>& rows);

} // namespace etcdlab
