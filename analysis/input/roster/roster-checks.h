// SPDX-License-Identifier: GPL-2.0-only
// Refuses the lines of a roster that may or may not be a student.
#pragma once

#include "analysis/input/roster/roster.h"

namespace etcdlab
{

/// @throws InputError "FILE:LINE: expected EXPECTED, found ROW: FIX"
[[noreturn]] void RefuseRosterLine(const std::filesystem::path& file,
                                   const TableRow& row,
                                   const std::string& expected,
                                   const std::string& fix);

/// A first row with words above numbers may be a header, or a student without an ID. @throws InputError
void RequireHeadingWord(const std::filesystem::path& file, const TableRow& header);

/// The rows above a header are dropped, so none may be a student. @throws InputError
void RequireTitles(const std::filesystem::path& file,
                   const std::vector<TableRow>& above,
                   const TableRow& header);

/// @param lines all rows of the file, including its comments @throws InputError
void RequireOnlyStudents(const std::filesystem::path& file,
                         const Roster& roster,
                         const std::vector<TableRow>& lines);

} // namespace etcdlab
