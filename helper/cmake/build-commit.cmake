# SPDX-License-Identifier: GPL-2.0-only
# Writes the file `out`, which defines BuildCommit (analysis/results/build-commit.h), if that has changed. Every build runs this.
get_filename_component(root ${CMAKE_CURRENT_LIST_DIR}/../.. ABSOLUTE)
set(commit "$Format:%H$") # `git archive` fills it in
find_program(GIT_PROGRAM git)
if(GIT_PROGRAM AND EXISTS ${root}/.git)
    set(git ${GIT_PROGRAM} --no-optional-locks -C ${root})
    set(sources -- CMakeLists.txt model helper analysis scenarios :!*.md :!scenarios/etcdlab.html)
    execute_process(COMMAND ${git} rev-parse HEAD OUTPUT_VARIABLE commit ERROR_QUIET)
    execute_process(COMMAND ${git} diff --no-ext-diff HEAD ${sources} OUTPUT_VARIABLE changes ERROR_QUIET)
    execute_process(COMMAND ${git} ls-files --others --exclude-standard -- model/*.cc helper/*.cc analysis/*.cc
                    COMMAND ${git} hash-object --stdin-paths OUTPUT_VARIABLE added ERROR_QUIET)
endif()
if(NOT commit MATCHES "^[0-9a-f]+")
    set(commit unknown)
endif()
string(SUBSTRING "${commit}" 0 12 commit)
if(NOT "${changes}${added}" STREQUAL "")
    string(SHA1 hash "${changes}${added}")
    string(SUBSTRING ${hash} 0 6 hash)
    string(APPEND commit -changed-${hash})
endif()
file(CONFIGURE OUTPUT ${out} CONTENT [[
#include "analysis/stored/own-program.h"
namespace etcdlab { const char* BuildCommit() { static const auto text = "@commit@" + ThisProgram().code; return text.c_str(); } }
]] @ONLY)
