# SPDX-License-Identifier: GPL-2.0-only
# Pages have everything they need in them. A script is joined from its modules, without their types, and a style from its sheets.
find_program(ESBUILD_PROGRAM esbuild REQUIRED)
file(GLOB_RECURSE page_parts CONFIGURE_DEPENDS analysis/app/web/*.ts analysis/app/web/*.css analysis/app/web/*.html)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${page_parts})
function(join_page_parts variable first)
    execute_process(COMMAND ${ESBUILD_PROGRAM} --bundle --target=es2022 --log-level=warning ${first}
                    WORKING_DIRECTORY ${PROJECT_SOURCE_DIR}/analysis/app/web OUTPUT_VARIABLE text COMMAND_ERROR_IS_FATAL ANY)
    set(${variable} "${text}" PARENT_SCOPE)
endfunction()
file(READ analysis/app/web/explore/page.html EXPLORE_MARKUP)
join_page_parts(EXPLORE_SCRIPT explore/main.ts)
join_page_parts(EXPLORE_STYLE explore/style/page.css)
join_page_parts(REPORT_SCRIPT report/main.ts)
join_page_parts(REPORT_STYLE report/style.css)
configure_file(analysis/output/report-assets.cc.in report-assets.cc @ONLY)
list(APPEND ETCDLAB_STUDIES ${CMAKE_CURRENT_BINARY_DIR}/report-assets.cc)
set_source_files_properties(${CMAKE_CURRENT_BINARY_DIR}/report-assets.cc PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
