# SPDX-License-Identifier: GPL-2.0-only
# The fast unit and simulation tests, with the parsers and the core of the model under AddressSanitizer and
# UndefinedBehaviorSanitizer. Only these trees are compiled again; the tests and the rest of the product are the objects of the
# ordinary build. The preset asan+ubsan sanitizes everything.
set(core model/base model/raft model/storage model/etcd model/transport model/client model/proxy model/simulator)
# analysis/process sets no memory limit when it is sanitized: the sanitizer reserves more address space than any limit allows.
set(parsers helper/scenario analysis/yaml analysis/input model/monitoring analysis/real/import analysis/results analysis/stored
    analysis/migrate analysis/study/sweep analysis/study/advise analysis/process)
etcdlab_take_out(sources other_objects ${core} ${parsers})

add_library(etcdlab-sanitized OBJECT EXCLUDE_FROM_ALL ${sources})
target_link_libraries(etcdlab-sanitized PUBLIC etcdlab-flags Boost::headers nlohmann_json::nlohmann_json etcdlab-ns3
                      ${SQLITECPP_LIBRARY} SQLite3::SQLite3 fmt::fmt ${UTF8PROC_LIBRARY} ${YAML_LIBRARY})
target_compile_options(etcdlab-sanitized PRIVATE -Og -g1)
etcdlab_sanitize(etcdlab-sanitized PUBLIC address,undefined)
target_precompile_headers(etcdlab-sanitized PRIVATE ${PROJECT_SOURCE_DIR}/model/ns3-headers.h ${ETCDLAB_STANDARD_HEADERS})
etcdlab_join_by_folder(etcdlab-sanitized ${ETCDLAB_MEMBER_TREES} ${ETCDLAB_NETWORK_TREES} model helper/scenario
                       "analysis/(check|metric|results/length|results/numbers)" analysis/results ${ETCDLAB_STUDIES_TREES})

add_custom_target(sanitized-tests)
# Sanitized simulations take seven times as long, so those of other trees and the longest ones are left to the part asan+ubsan.
set(pure_objects $<TARGET_OBJECTS:etcdlab-test-pure>)
set(simulated_objects "$<FILTER:$<TARGET_OBJECTS:etcdlab-test-simulated>,EXCLUDE,[.]dir/([.]/)?(Unity/unity_test_)?(analysis|kubernetes)>")
string(JOIN ":" except ${ETCDLAB_SLOW_TESTS} ${ETCDLAB_TOO_SLOW_TO_SANITIZE} Recovery.* HealthChecks.MustConnect* Limits.AMemberThatIs*
       SweepTest.RunsThatEatMemory*) # the last needs a memory limit
foreach(tier pure simulated)
    set(name etcdlab-test-${tier}-sanitized)
    add_executable(${name} EXCLUDE_FROM_ALL ${other_objects} ${${tier}_objects})
    target_link_libraries(${name} PRIVATE etcdlab-sanitized GTest::gtest_main)
    add_dependencies(sanitized-tests ${name})
    # In shards, because a sanitized process takes longer to start than most tests take to run.
    foreach(shard 0 1 2 3)
        etcdlab_script_test(Sanitized.${tier}.${shard} sanitizers env GTEST_TOTAL_SHARDS=4 GTEST_SHARD_INDEX=${shard}
                            $<TARGET_FILE:${name}> --gtest_brief=1 --gtest_filter=-${except})
    endforeach()
endforeach()
