# SPDX-License-Identifier: GPL-2.0-only
include(GoogleTest)

# Tests stand where what they test stands, without "model" and "helper" in front. Those of folders that include no ns-3 make a
# program that links none.
set(folders ${ETCDLAB_PURE_FOLDERS} ${ETCDLAB_STUDIES_FOLDERS})
list(TRANSFORM folders REPLACE "^(model|helper)/" "")
list(TRANSFORM folders APPEND /*.cc)
file(GLOB ETCDLAB_PURE_TESTS CONFIGURE_DEPENDS ${folders})
add_executable(etcdlab-test-pure ${ETCDLAB_PURE_TESTS})
target_link_libraries(etcdlab-test-pure PRIVATE etcdlab-studies etcdlab-pure GTest::gtest_main)
target_precompile_headers(etcdlab-test-pure PRIVATE ${ETCDLAB_STANDARD_HEADERS} <gtest/gtest.h>)

add_executable(netanim-reference system/netanim-reference.cc)
target_link_libraries(netanim-reference PRIVATE etcdlab-simulated etcdlab-pure ns3::netanim)
target_compile_options(netanim-reference PRIVATE -O0)

# The others simulate; those in system/ also run programs: etcdlab, and what it works with.
set(folders ${ETCDLAB_SIMULATED_FOLDERS} ${ETCDLAB_ANALYSIS_FOLDERS})
list(TRANSFORM folders REPLACE "^model/" "")
list(TRANSFORM folders APPEND /*.cc)
file(GLOB ETCDLAB_SIMULATED_TESTS CONFIGURE_DEPENDS ${folders})
file(GLOB ETCDLAB_SYSTEM_TESTS CONFIGURE_DEPENDS system/*-test.cc)
add_executable(etcdlab-test-simulated ${ETCDLAB_SIMULATED_TESTS})
add_executable(etcdlab-test-system ${ETCDLAB_SYSTEM_TESTS})
foreach(program etcdlab-test-simulated etcdlab-test-system)
    target_link_libraries(${program} PRIVATE etcdlab-analysis etcdlab-studies etcdlab-simulated etcdlab-pure GTest::gtest_main)
endforeach()
target_precompile_headers(etcdlab-test-simulated PRIVATE ${PROJECT_SOURCE_DIR}/model/ns3-headers.h
                          ${ETCDLAB_STANDARD_HEADERS} <gtest/gtest.h>)
target_precompile_headers(etcdlab-test-system REUSE_FROM etcdlab-test-simulated)

# The installs are simulated once for all their tests.
set(filter "-Install.*:Emulation.*")
if(ETCDLAB_SANITIZE)
    # What takes minutes there and does nothing but more of what others do: a thousand deaths of a leader, hours of
    # elections, ten thousand documents, further installs, further seeds, runs of shipped scenarios and of labs,
    # Slurm's and Prometheus' runs beside the others.
    string(APPEND filter ":*LeaderLossTrials.AreDistributed*:*ElectionRtt.IsToldByThePage*:*ElectionThreshold.*"
           ":Schema.AgreesWithTheReader*:ReportProgram.ShowsTheThesis*:RealPrometheus.ServesTheThesis*"
           ":*RandomWorlds.*/1:*RandomWorlds.*/2:*RandomWorlds.*/3:*RandomWorlds.*/4:*RandomWorlds.*/5:*RandomWorlds.*/6"
           ":*RandomWorlds.*/7:*RoughWorlds.*/1:*RoughWorlds.*/2:*RoughWorlds.*/3"
           ":*ReferenceFigures.*:Figures.TheLinkBetweenTheFollowersChangesNothing:Program.FitFindsDelaysAndProxyCost"
           ":SweepProgram.SensitivityFinds*:SweepPlans.LeaderOrProxy*:*/Labs.*:Documentation.EveryCommandRuns"
           ":Documentation.WhatIsShownAsFilesWorks:Fault.GracefulStopCutsOff*:Fault.GracefulStopThatDrains*"
           ":Crash.NothingAcknowledgedIsLostWhenAllMembersDieAtOnce:Slurm.*:Installed.*"
           ":WatchLinks.ForetellsFalseElectionsWithPreVote")
endif()

# What the manual shows as files to add is added: to the program, and to one of tests.
set(program_with_shown)
if(NOT ETCDLAB_SANITIZE)
    file(GLOB pages CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/model/*/README.md ${PROJECT_SOURCE_DIR}/model/*/*/README.md
         ${PROJECT_SOURCE_DIR}/helper/*/README.md ${PROJECT_SOURCE_DIR}/analysis/*/README.md)
    set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${pages})
    set(shown ${CMAKE_CURRENT_BINARY_DIR}/shown)
    file(REMOVE_RECURSE ${shown})
    execute_process(COMMAND awk -v to=${shown} -f ${CMAKE_CURRENT_SOURCE_DIR}/shown-files.awk ${pages}
                    COMMAND_ERROR_IS_FATAL ANY)
    file(GLOB_RECURSE all RELATIVE ${shown} ${shown}/*.cc)
    foreach(file ${all})
        if(EXISTS ${PROJECT_SOURCE_DIR}/${file}) # somebody has followed the manual
            file(WRITE ${shown}/${file} "")
        endif()
    endforeach()
    file(GLOB_RECURSE shown_policies ${shown}/model/*.cc ${shown}/helper/*.cc ${shown}/analysis/*.cc)
    file(GLOB_RECURSE shown_tests ${shown}/test/*.cc)
    add_library(etcdlab-shown OBJECT ${shown_policies})
    target_link_libraries(etcdlab-shown PRIVATE etcdlab-pure)
    add_executable(etcdlab-with-shown $<TARGET_OBJECTS:etcdlab>)
    set_target_properties(etcdlab-with-shown PROPERTIES OUTPUT_NAME etcdlab)
    add_executable(etcdlab-test-shown ${shown_tests})
    target_compile_options(etcdlab-test-shown PRIVATE -O0)
    target_link_libraries(etcdlab-test-shown PRIVATE GTest::gtest_main)
    foreach(program etcdlab-with-shown etcdlab-test-shown)
        target_link_libraries(${program} PRIVATE etcdlab-shown etcdlab-analysis etcdlab-studies etcdlab-simulated etcdlab-pure)
    endforeach()
    gtest_discover_tests(etcdlab-test-shown DISCOVERY_TIMEOUT 60)
    set(program_with_shown $<TARGET_FILE:etcdlab-with-shown>)
endif()

target_compile_definitions(etcdlab-test-system PRIVATE
                           ETCDLAB_PROGRAM="$<TARGET_FILE:etcdlab>"
                           SEED_TOPOLOGY_PROGRAM="$<TARGET_FILE:seed-topology>"
                           NETANIM_REFERENCE_PROGRAM="$<TARGET_FILE:netanim-reference>"
                           PROGRAM_WITH_SHOWN="${program_with_shown}")
add_dependencies(etcdlab-test-system etcdlab seed-topology netanim-reference)

# `ctest -L quick` runs those that simulate nothing, `-L simulated` and `-L system` the others.
foreach(tier quick=pure simulated=simulated system=system)
    string(REPLACE "=" ";" tier ${tier})
    list(GET tier 0 label)
    list(GET tier 1 program)
    target_compile_definitions(etcdlab-test-${program} PRIVATE ETCDLAB_SOURCE_DIR="${PROJECT_SOURCE_DIR}")
    target_compile_options(etcdlab-test-${program} PRIVATE -O0)
    etcdlab_join_by_folder(etcdlab-test-${program})
    # Parameters have names, or numbers: their values make lines of up to 282 characters of every other one, too.
    gtest_discover_tests(etcdlab-test-${program} DISCOVERY_TIMEOUT 60 TEST_FILTER "${filter}" NO_PRETTY_VALUES
                         PROPERTIES LABELS ${label})
endforeach()

set(installs "Install.*")
if(ETCDLAB_SANITIZE)
    string(APPEND installs "-Install.SameWork*:Install.ACrash*:Install.TheFitted*:Install.Todays*")
endif()
add_test(NAME Install COMMAND etcdlab-test-simulated --gtest_filter=${installs})
set_tests_properties(Install PROPERTIES LABELS simulated COST 60) # what takes long begins first, beside what does not

# Alone: other work makes its packets late.
add_test(NAME Emulation COMMAND etcdlab-test-system --gtest_filter=Emulation.*)
set_tests_properties(Emulation PROPERTIES LABELS system RUN_SERIAL ON)

add_test(NAME EverySourceFileSaysItsLicence
         COMMAND sh -c "! grep -rL SPDX-License-Identifier --include=*.cc --include=*.h --include=*.cmake --include=CMakeLists.txt \
                        --include=*.sh --include=*.js --include=*.ts --include=*.css --include=*.py model helper analysis scenarios test | grep ."
         WORKING_DIRECTORY ${PROJECT_SOURCE_DIR})
# Folders include each other one way: tsort fails where there is a circle. Old names of headers do not count.
add_test(NAME FoldersHaveNoCircles
         COMMAND sh -c "grep -rL '^// This header has moved' --include=*.cc --include=*.h model helper analysis |
                        xargs grep -H '^#include \"' |
                        sed -E 's|^(.*)/[^/]*:#include \"(.*)/[^/]*\"|\\1 \\2|' | sort -u | tsort"
         WORKING_DIRECTORY ${PROJECT_SOURCE_DIR})
add_test(NAME LinksOfManualsLeadSomewhere COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/links.py)
add_test(NAME PureTestsLinkNoNs3 COMMAND sh -c "! ldd '$<TARGET_FILE:etcdlab-test-pure>' | grep libns3")

# The page's modules, as Node.js runs them. Its stories are those of runs that the program tells.
find_program(NODE_PROGRAM NAMES node nodejs)
function(add_node_test name folder label)
    add_test(NAME ${name}
             COMMAND sh -c "rm -rf ${name} && '${ESBUILD_PROGRAM}' --bundle --platform=node --format=esm --out-extension:.js=.mjs \
                            --log-level=warning --outdir=${name} '${CMAKE_CURRENT_SOURCE_DIR}/${folder}'/*-test.js && \
                            '${NODE_PROGRAM}' --test ${name}/*.mjs")
    set_tests_properties(${name} PROPERTIES LABELS ${label} ENVIRONMENT "ETCDLAB=$<TARGET_FILE:etcdlab>")
endfunction()
if(NODE_PROGRAM)
    add_node_test(PageModules analysis/explore quick)
    add_node_test(PageStories analysis/explore/story system)
else()
    message(STATUS "Node.js is missing: the modules of the page are not tested")
endif()

# The swarm, in parts that run beside each other: as many worlds as it takes to notice each mutant (test/mutation).
# Sanitizers make each world several times as slow.
set(shards 0 1 2 3 4 5 6 7)
set(worlds 25)
if(ETCDLAB_SANITIZE)
    set(shards 0 1)
    set(worlds 15)
endif()
foreach(shard ${shards})
    math(EXPR first "${shard} * ${worlds} + 1")
    math(EXPR last "(${shard} + 1) * ${worlds}")
    add_test(NAME Swarm.${first}-${last} COMMAND etcdlab swarm --seeds ${first}-${last} --jobs 1 --limit 300)
    set_tests_properties(Swarm.${first}-${last} PROPERTIES LABELS simulated COST 50)
endforeach()
if(NOT ETCDLAB_SANITIZE)
    add_test(NAME Swarm.SaysTheSameWhateverTheNumberOfJobs
             COMMAND sh -c "test \"$($0 swarm --seeds 1-6 --jobs 1)\" = \"$($0 swarm --seeds 1-6 --jobs 5)\""
             $<TARGET_FILE:etcdlab>)
    add_test(NAME ExplorePage COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/page/run.sh chromium OnProgram)
    add_test(NAME ReportPage COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/page/run.sh chromium Reports)
    add_test(NAME PageInFirefox COMMAND env EVERY_WAY=yes ${CMAKE_CURRENT_SOURCE_DIR}/page/run.sh firefox OnFile Motion Still)
    add_test(NAME PageInEveryWay COMMAND env EVERY_WAY=yes ${CMAKE_CURRENT_SOURCE_DIR}/page/run.sh chromium Tour)
    add_test(NAME PageIsOfTodaysSources COMMAND ${PROJECT_SOURCE_DIR}/scenarios/page-sources.sh --check)
    set_tests_properties(ExplorePage ReportPage PageInFirefox PageInEveryWay
                         PROPERTIES ENVIRONMENT "ETCDLAB=$<TARGET_FILE:etcdlab>" SKIP_RETURN_CODE 77 COST 60)
    set_tests_properties(ExplorePage ReportPage PROPERTIES LABELS system)
    set_tests_properties(PageInFirefox PageInEveryWay PageIsOfTodaysSources PROPERTIES LABELS long TIMEOUT 2400)
    add_test(NAME TypedLines COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/system/typed-lines.sh $<TARGET_FILE:etcdlab>)
    set_tests_properties(TypedLines PROPERTIES LABELS long SKIP_RETURN_CODE 77 TIMEOUT 900)
    set(python ${CMAKE_CURRENT_SOURCE_DIR}/python)
    add_test(NAME Python COMMAND /usr/bin/python3 -B ${python}/package.py)
    add_test(NAME PythonWholeStudy COMMAND env WHOLE_STUDY=yes /usr/bin/python3 -B ${python}/package.py Study)
    set_tests_properties(Python PythonWholeStudy PROPERTIES
                         ENVIRONMENT "ETCDLAB=$<TARGET_FILE:etcdlab>;PYTHONPATH=${PROJECT_SOURCE_DIR}/analysis/python")
    add_test(NAME PythonByPip COMMAND ${python}/install.sh $<TARGET_FILE:etcdlab>)
    add_test(NAME OwnProjectFindsIt COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/own-project.sh installed ${PROJECT_BINARY_DIR})
    add_test(NAME OwnProjectFetchesIt COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/own-project.sh fetched)
    set_tests_properties(Python OwnProjectFindsIt PROPERTIES LABELS system COST 40)
    set_tests_properties(PythonWholeStudy PythonByPip OwnProjectFetchesIt PROPERTIES LABELS long TIMEOUT 1500)
    add_test(NAME SameBytes COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/same-bytes.sh $<TARGET_FILE:etcdlab>)
    add_test(NAME Instructions COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/instructions.sh $<TARGET_FILE:etcdlab>)
endif()

# What sanitizers would say of programs that are wrong on purpose is of no use.
if(NOT ETCDLAB_SANITIZE)
    add_subdirectory(mutation)
    add_subdirectory(releases)
endif()

# A minute of fuzzing, and ns-3 with etcdlab in its contrib/, each in a build of its own by Clang, which takes half as long as
# GCC where nothing is optimised.
find_program(CLANG_PROGRAM clang++)
if(CLANG_PROGRAM AND NOT ETCDLAB_SANITIZE)
    add_test(NAME Ns3Module COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/ns3-module.sh)
    # The last one leaves out debug information, which takes a sixth of the time.
    set_tests_properties(Ns3Module PROPERTIES TIMEOUT 3000 COST 300 LABELS long
                         ENVIRONMENT "CC=clang;CXX=clang++;CCC_OVERRIDE_OPTIONS=#x-g")
    add_test(NAME Fuzz COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/fuzz/run.sh 60)
    set_tests_properties(Fuzz PROPERTIES TIMEOUT 1500 COST 200 LABELS long) # most of it is Clang's, beside the other tests
endif()
