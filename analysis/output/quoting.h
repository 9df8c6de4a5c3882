// SPDX-License-Identifier: GPL-2.0-only
// Quotes text for the scripts that etcdlab writes, so that it cannot run as a command.
// The library has the other languages: ShellWord, SpreadsheetText, CsvField and EscapedHtml.
#pragma once

#include <string>

namespace etcdlab::output
{

/// A string literal of gnuplot. A NUL character, which it cannot hold, becomes a space.
std::string GnuplotString(const std::string& text);

/// The same for the label of a tic, which gnuplot reads as a format.
std::string GnuplotTicLabel(const std::string& text);

/// The same for a file in the current directory. Gnuplot would run a name that starts with < or |.
std::string GnuplotFile(const std::string& name);

/// A CSV field that gnuplot reads as one column of one line, and a spreadsheet as text. Control
/// characters become spaces, double quotes become single ones, and leading spaces are dropped.
std::string GnuplotField(std::string text);

/// Text that stands for itself in LaTeX. Control characters become spaces.
std::string LatexText(const std::string& text);

/// The value of an option in an `#SBATCH` line. Control characters become underscores, because a
/// line break would end the line.
std::string SbatchValue(const std::string& text);

/// Text that stands for itself in one of sbatch's file name patterns. Backslashes become
/// underscores, because they turn off all replacements.
std::string SbatchPatternText(const std::string& text);

} // namespace etcdlab::output
