// SPDX-License-Identifier: GPL-2.0-only
// Formats numbers, columns and words of commands, the same on every machine and in every locale.
#pragma once

#include <string>
#include <vector>

namespace etcdlab
{

/// A number with exactly this many decimals: 710.00. "-" if it is not finite.
std::string FixedNumber(double value, int decimals);

/// A number with at most this many decimals and no trailing zeros: 710, 343.33.
std::string TrimmedNumber(double value, int decimals);

/// Quote a text, so that a POSIX shell takes it as one word.
std::string ShellWord(const std::string& text);

/// Put an apostrophe before a text that a spreadsheet would take for a formula: "+proxy".
std::string SpreadsheetText(const std::string& text);

/// How many columns of a terminal a text takes. A byte that is no UTF-8 takes one.
std::size_t ScreenWidth(const std::string& text);

/// Append blanks until the text is `width` columns wide.
std::string Padded(std::string text, std::size_t width);

/// Align cells in columns, two blanks apart. The first `left` columns are aligned to the left, the
/// others to the right. All rows must have the same number of cells. Lines do not end with blanks.
std::string AlignedColumns(const std::vector<std::vector<std::string>>& rows, std::size_t left);

std::vector<std::size_t> ColumnWidths(const std::vector<std::vector<std::string>>& rows);

/// A Markdown table that is also aligned as plain text. The first row is the header. All rows must
/// have the same number of cells. Bars in cells are escaped.
std::string MarkdownTable(const std::vector<std::vector<std::string>>& rows);

} // namespace etcdlab
