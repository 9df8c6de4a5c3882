# SPDX-License-Identifier: GPL-2.0-only
# Headers of analysis/ that a released manual names, and that have moved since. The build writes a forwarding header at each old path,
# below ETCDLAB_FORWARDING_HEADERS.
set(moved
    change/change.h            study/change/change.h
    change/rules.h             study/change/rules.h
    change/scenario-draft.h    study/change/scenario-draft.h
    explore/explorer.h         app/server/explorer.h
    explore/page-server.h      app/server/page-server.h
    explore/page-watch.h       app/server/page-watch.h
    explore/report-film.h      app/server/report-film.h
    import/page-clock.h        real/import/member-pages.h
    import/peer-round-trips.h  real/import/peer-links.h
    plot/sweep-plot.h          study/sweep/sweep-plot.h
    pure/fit.h                 study/trust/fit.h
    pure/lab.h                 study/lab/lab.h
    pure/scenario-form.h       closed-form/scenario-form.h
    pure/sweep-plan.h          study/sweep/plan.h
    sweep/plan.h               study/sweep/plan.h
    sweep/sweep-origin.h       study/sweep/sweep-tables.h
    trial/in-worlds.h          study/simulator/ns3-simulator.h
    trial/run-logged.h         study/simulator/run-logged.h
    trial/run-random-world.h   study/simulator/ns3-simulator.h
    trial/simulate-run.h       study/sweep/sweep.h
    trust/fit.h                study/trust/fit.h)
set(ETCDLAB_FORWARDING_HEADERS ${PROJECT_BINARY_DIR}/forwarding-headers)
while(moved)
    list(POP_FRONT moved old new)
    set(text "// This header has moved. Its old name stays for programs of earlier releases.\n#pragma once\n")
    string(APPEND text "#include \"analysis/${new}\"\n")
    if(new MATCHES "^(app|real|study)/") # its names were in the namespace etcdlab itself
        string(APPEND text "namespace etcdlab { using namespace ${CMAKE_MATCH_1}; }\n")
    endif()
    file(CONFIGURE OUTPUT ${ETCDLAB_FORWARDING_HEADERS}/analysis/${old} CONTENT "${text}")
endwhile()

configure_file(helper/ns3/etcdlab-module.h ${ETCDLAB_FORWARDING_HEADERS}/ns3/etcdlab-module.h COPYONLY)

# output/document.h has other fields than this header, so it cannot forward. The library has never defined its functions.
file(CONFIGURE OUTPUT ${ETCDLAB_FORWARDING_HEADERS}/analysis/report/report.h CONTENT [[
// For programs of earlier releases.
#pragma once
#include "analysis/results/headline.h"
#include <nlohmann/json.hpp>
#include <string>
#include <vector>
namespace etcdlab
{
using ReportPart = nlohmann::ordered_json;
struct NextQuestion { std::string question, answer, command = {}; };
struct ReportDetail { std::string title, gist; std::vector<ReportPart> parts; };
struct Report
{
    static constexpr std::size_t MOST_QUESTIONS = 3;
    std::string about;
    Headline headline;
    ReportPart chart;
    std::vector<NextQuestion> next;
    std::string nextOf;
    std::vector<ReportDetail> details;
    std::string foot;
};
ReportPart TextPart(const std::string& text);
ReportPart CommandPart(const std::string& command);
ReportPart DrawingPart(const std::string& svg);
ReportPart TablePart(const nlohmann::ordered_json& rows, const std::string& caption = "");
ReportPart ScreenOnly(ReportPart part);
std::string ReportHtml(const Report& report);
}
]])
