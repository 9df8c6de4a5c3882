# SPDX-License-Identifier: GPL-2.0-only
# Each test has one label, which says what part of test/run.sh runs it. `quick`, `simulated` and `system` are the default part, and
# the target `default-tests` builds what they need.
include(GoogleTest)
include(slow-tests.cmake)
set(tests ${CMAKE_CURRENT_SOURCE_DIR})
set(program $<TARGET_FILE:etcdlab>)
# Programs find the built-in scenarios from here, but not from deeper folders (helper/scenario/shipped.h).
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY ${CMAKE_CURRENT_BINARY_DIR})

# etcdlab_test_program(NAME SOURCES PART...): a GoogleTest program that links those parts of the product
function(etcdlab_test_program name sources)
    add_executable(${name} ${sources})
    target_link_libraries(${name} PRIVATE ${ARGN} GTest::gtest_main)
    target_compile_definitions(${name} PRIVATE ETCDLAB_SOURCE_DIR="${PROJECT_SOURCE_DIR}")
    # With NDEBUG, a key that is missing in a const JSON object reads as garbage, with which a test can pass.
    target_compile_options(${name} PRIVATE -O0 -UNDEBUG)
    etcdlab_join_by_folder(${name} test/analysis test/etcd test/kubernetes test)
endfunction()

# etcdlab_discover(PROGRAM LABEL [ONLY PATTERN...] [EXCEPT PATTERN...] [PROPERTIES ...]): registers a program's tests with CTest
function(etcdlab_discover name label)
    cmake_parse_arguments(arg "" "" "ONLY;EXCEPT;PROPERTIES" ${ARGN})
    if(ETCDLAB_SANITIZE)
        list(APPEND arg_EXCEPT ${ETCDLAB_TOO_SLOW_TO_SANITIZE})
    endif()
    list(JOIN arg_ONLY ":" only)
    list(JOIN arg_EXCEPT ":" except)
    # Parameters have names, or numbers: their values make lines of up to 282 characters of every other one, too.
    gtest_discover_tests(${name} DISCOVERY_TIMEOUT 120 TEST_FILTER "${only}-${except}" NO_PRETTY_VALUES
                         PROPERTIES LABELS ${label} ${arg_PROPERTIES})
endfunction()

# etcdlab_script_test(NAME LABEL COMMAND...): a script, which finds the program in its arguments or in the variable ETCDLAB
function(etcdlab_script_test name label)
    add_test(NAME ${name} COMMAND ${ARGN} COMMAND_EXPAND_LISTS)
    set_tests_properties(${name} PROPERTIES LABELS ${label} SKIP_RETURN_CODE 77)
endfunction()

# Tests are where their subjects are, without "model" and "helper" in front. Those of folders that include no ns-3 make a program
# that links none.
set(folders ${ETCDLAB_PURE_FOLDERS} ${ETCDLAB_STUDIES_FOLDERS})
list(TRANSFORM folders REPLACE "^(model|helper)/" "")
list(TRANSFORM folders APPEND /*.cc)
file(GLOB sources CONFIGURE_DEPENDS ${folders})
etcdlab_test_program(etcdlab-test-pure "${sources}" ${ETCDLAB_PURE_PARTS} ${ETCDLAB_STUDIES_PARTS})
target_precompile_headers(etcdlab-test-pure PRIVATE ${ETCDLAB_STANDARD_HEADERS} <regex> <gtest/gtest.h>)

set(folders ${ETCDLAB_SIMULATED_FOLDERS} ${ETCDLAB_ANALYSIS_FOLDERS})
list(TRANSFORM folders REPLACE "^model/" "")
list(TRANSFORM folders APPEND /*.cc)
file(GLOB sources CONFIGURE_DEPENDS ${folders})
etcdlab_test_program(etcdlab-test-simulated "${sources}" ${ETCDLAB_ALL_PARTS} ${ETCDLAB_ALLOCATOR})
target_precompile_headers(etcdlab-test-simulated PRIVATE ${PROJECT_SOURCE_DIR}/model/ns3-headers.h
                          ${ETCDLAB_STANDARD_HEADERS} <regex> <gtest/gtest.h>)

# Those in system/ test whole runs, and the command line.
file(GLOB sources CONFIGURE_DEPENDS system/*-test.cc)
etcdlab_test_program(etcdlab-test-system "${sources}" ${ETCDLAB_ALL_PARTS} ${ETCDLAB_ALLOCATOR})
target_precompile_headers(etcdlab-test-system REUSE_FROM etcdlab-test-simulated)
target_compile_definitions(etcdlab-test-system PRIVATE
                           ETCDLAB_PROGRAM="${program}"
                           SEED_TOPOLOGY_PROGRAM="$<TARGET_FILE:seed-topology>"
                           NETANIM_REFERENCE_PROGRAM="${CMAKE_CURRENT_BINARY_DIR}/netanim-reference"
                           PROGRAM_WITH_SHOWN="${CMAKE_CURRENT_BINARY_DIR}/etcdlab")
add_dependencies(etcdlab-test-system etcdlab seed-topology)

add_custom_target(default-tests DEPENDS etcdlab-test-pure etcdlab-test-simulated etcdlab-test-system)

# These need programs that only the integration tests build or install.
set(integration_tests Documentation.WhatIsShownAsFilesWorks Program.LadderWritesWhatNetAnimReads Installed.*)
etcdlab_discover(etcdlab-test-pure quick EXCEPT ${ETCDLAB_SLOW_TESTS})
etcdlab_discover(etcdlab-test-simulated simulated EXCEPT ${ETCDLAB_SLOW_TESTS} Install.*)
etcdlab_discover(etcdlab-test-system system EXCEPT ${ETCDLAB_SLOW_TESTS} ${ETCDLAB_STUDY_TESTS} ${integration_tests})
etcdlab_discover(etcdlab-test-system studies ONLY ${ETCDLAB_STUDY_TESTS} EXCEPT ${ETCDLAB_SLOW_TESTS})
etcdlab_discover(etcdlab-test-system integration ONLY ${integration_tests})
foreach(tier pure simulated system)
    etcdlab_discover(etcdlab-test-${tier} slow ONLY ${ETCDLAB_SLOW_TESTS})
endforeach()

# One Helm install is simulated for all of these tests, which therefore share a process.
list(JOIN ETCDLAB_SLOW_TESTS ":" slow)
etcdlab_script_test(Install simulated etcdlab-test-simulated --gtest_filter=Install.*-${slow})

etcdlab_script_test(EverySourceFileSaysItsLicence quick ${tests}/structure.sh licences)
etcdlab_script_test(FoldersHaveNoCircles quick ${tests}/structure.sh cycles)
etcdlab_script_test(AnalysisFollowsItsLayers quick ${tests}/structure.sh layers)
etcdlab_script_test(LargeTemplatesAreCompiledOnce quick ${tests}/structure.sh templates)
etcdlab_script_test(OnlyBuildersNameFaults quick ${tests}/structure.sh faults)
etcdlab_script_test(CommandsWriteByOneRule quick ${tests}/structure.sh writes)
etcdlab_script_test(PureTestsLinkNoNs3 quick ${tests}/structure.sh no-ns3 $<TARGET_FILE:etcdlab-test-pure>)
etcdlab_script_test(LinksOfManualsLeadSomewhere quick ${tests}/links.py)

# The swarm, in shards that run in parallel: the scenarios that test/mutation uses.
etcdlab_script_test(Swarm.SaysTheSameWhateverTheNumberOfJobs system ${tests}/swarm.sh ${program} 1 3 1 3)
set(shards 0 1 2 3 4 5 6 7 12)
set(size 25)
if(ETCDLAB_SANITIZE) # each takes several times as long
    set(shards 0 1)
    set(size 15)
endif()
foreach(shard ${shards})
    math(EXPR first "${shard} * ${size} + 1")
    math(EXPR last "(${shard} + 1) * ${size}")
    etcdlab_script_test(Swarm.${first}-${last} slow ${tests}/swarm.sh ${program} ${first} ${last} 1)
    set_tests_properties(Swarm.${first}-${last} PROPERTIES COST 50)
endforeach()

# Checks of results that share no code with the product.
etcdlab_script_test(Properties.Results system ${tests}/properties/results.py ${program} --seeds 1-30)
etcdlab_script_test(Properties.Availability studies ${tests}/properties/availability.py ${program} --seeds 1-30)
etcdlab_script_test(Properties.LoadIndependence studies ${tests}/properties/load-independence.py ${program} --seeds 1-5)
etcdlab_script_test(Properties.RunLength studies ${tests}/properties/run-length.py ${program} --seeds 1-8)
etcdlab_script_test(Properties.Invariance studies ${tests}/properties/invariance.py ${program} --seeds 1-3)
etcdlab_script_test(Properties.Readers system ${tests}/properties/readers.py ${program} --seeds 1-3)
etcdlab_script_test(Properties.Reviews studies ${tests}/properties/reviews.py ${program} --seeds 1-4)
etcdlab_script_test(Properties.ControlPlane system ${tests}/properties/control-plane.py ${program} --seeds 1-5)
etcdlab_script_test(Properties.Verdicts slow ${tests}/properties/verdicts.py ${program} --seeds 1-10)
etcdlab_script_test(Properties.Capacity slow ${tests}/properties/capacity.py ${program} --seeds 1-2)
etcdlab_script_test(Properties.SteadyState slow ${tests}/properties/steady-state.py ${program} --seeds 1-7)

add_subdirectory(integration)
add_subdirectory(page)

# The rest would add nothing to a sanitized build.
if(ETCDLAB_SANITIZE)
    return()
endif()

etcdlab_script_test(SameBytes system ${tests}/same-bytes.sh ${program})
etcdlab_script_test(Outputs studies ${tests}/outputs.py ${program})
etcdlab_script_test(Instructions integration ${tests}/instructions.sh ${program})
etcdlab_script_test(OwnProjectFindsIt integration ${tests}/own-project.sh installed ${PROJECT_BINARY_DIR})
etcdlab_script_test(OwnProgram integration /usr/bin/python3 -B ${tests}/own-program.py ${PROJECT_BINARY_DIR})
etcdlab_script_test(OwnProjectFetchesIt packaging ${tests}/own-project.sh fetched)
etcdlab_script_test(WebAppIsUpToDate packaging ${PROJECT_SOURCE_DIR}/scenarios/page-sources.sh --check)
etcdlab_script_test(WebAppHasItsNotices packaging ${tests}/notices.sh ${PROJECT_SOURCE_DIR}/scenarios/etcdlab.html)
etcdlab_script_test(ContainerImage packaging ${tests}/image.sh ${program})

# The examples of the manual: one test for each page that has any. manual.py says why two pages are left out.
file(GLOB_RECURSE pages CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/docs/*.md)
list(FILTER pages EXCLUDE REGEX "/(reference/policies|developers/ns3-module)[.]md$")
foreach(page ${PROJECT_SOURCE_DIR}/README.md ${pages})
    set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${page})
    file(STRINGS ${page} examples REGEX "^ *```+(console|sh|python)$")
    file(RELATIVE_PATH name ${PROJECT_SOURCE_DIR} ${page})
    string(REGEX REPLACE "^docs/|[.]md$" "" name ${name})
    if(name MATCHES "^(README|getting-started/tutorial)$")
        etcdlab_script_test(Manual.${name} system ${tests}/manual.py ${program} ${page})
    elseif(examples)
        etcdlab_script_test(Manual.${name} slow ${tests}/manual.py ${program} ${page})
    endif()
endforeach()
etcdlab_script_test(ManualRunner system /usr/bin/python3 -B ${tests}/manual-test.py)

add_subdirectory(mutation)
add_subdirectory(python)
add_subdirectory(releases)
add_subdirectory(sanitizers)

etcdlab_script_test(Runner system /usr/bin/python3 -B ${tests}/runner/runner-test.py)
foreach(label quick system studies slow integration browser mutants packaging kubernetes)
    etcdlab_script_test(ScriptsCanFail.${label} ${label} ${tests}/scripts-can-fail.py ${CMAKE_CTEST_COMMAND} ${PROJECT_BINARY_DIR} ${label})
endforeach()
