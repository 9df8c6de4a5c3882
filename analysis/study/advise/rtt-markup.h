// SPDX-License-Identifier: GPL-2.0-only
// Removes what terminals and pages put around the names and times of a table.
#pragma once

#include <string>
#include <string_view>

namespace etcdlab
{

/// Without a terminal's control sequences (ECMA-48, 5.4). They have semicolons, so they must go
/// before the text is split into cells.
std::string WithoutColours(std::string_view text);

/// A cell on one line, without bold marks of Markdown, and without HTML's styles, links and breaks.
/// A tag that is not closed is text.
std::string WithoutMarkup(std::string cell);

} // namespace etcdlab
