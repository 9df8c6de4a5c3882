// SPDX-License-Identifier: GPL-2.0-only
// Files that pages contain. The build takes them from this folder and analysis/explore.
#pragma once

#include <string_view>

namespace etcdlab
{

std::string_view ReportStyle();  //!< page/style.css, with what it imports
std::string_view ReportScript(); //!< page/main.ts, likewise

std::string_view ExploreMarkup(); //!< page/page.html
std::string_view ExploreStyle();  //!< page/style/page.css, with what it imports
std::string_view ExploreScript(); //!< page/main.ts, likewise

} // namespace etcdlab
