// SPDX-License-Identifier: GPL-2.0-only
// Files that pages contain. The build takes them from this folder, analysis/explore, and Debian's libjs-chart.js.
#pragma once

#include <string_view>

namespace etcdlab
{

std::string_view ReportStyle();  //!< report.css
std::string_view ReportScript(); //!< report.js
std::string_view FilmScript();   //!< film.js
std::string_view ChartLibrary(); //!< Chart.js, with its licence's notice

std::string_view ExploreMarkup(); //!< page/page.html
std::string_view ExploreStyle();  //!< page/style/page.css, with what it imports
std::string_view ExploreScript(); //!< page/main.ts, likewise

} // namespace etcdlab
