// SPDX-License-Identifier: GPL-2.0-only
// Files that pages contain. The build takes them from analysis/app/web.
#pragma once

#include <string_view>

namespace etcdlab::output
{

std::string_view ReportStyle();  //!< report/style.css, with what it imports
std::string_view ReportScript(); //!< report/main.ts, likewise

std::string_view ExploreMarkup(); //!< explore/page.html
std::string_view ExploreStyle();  //!< explore/style/page.css, with what it imports
std::string_view ExploreScript(); //!< explore/main.ts, likewise

} // namespace etcdlab::output
