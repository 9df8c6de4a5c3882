# SPDX-License-Identifier: GPL-2.0-only
# Tests with real components: etcd, HAProxy, Prometheus, Wireshark, Slurm, Kubernetes.
file(GLOB sources CONFIGURE_DEPENDS *-test.cc)
etcdlab_test_program(etcdlab-test-integration "${sources}" ${ETCDLAB_ALL_PARTS})
target_precompile_headers(etcdlab-test-integration REUSE_FROM etcdlab-test-simulated)
target_compile_definitions(etcdlab-test-integration PRIVATE ETCDLAB_PROGRAM="${program}")
add_dependencies(etcdlab-test-integration etcdlab)

# Emulations run alone, because other work delays their packets.
etcdlab_discover(etcdlab-test-integration integration EXCEPT Emulation.* RealApiServer.* Slurm.*)
etcdlab_discover(etcdlab-test-integration integration ONLY Emulation.* PROPERTIES RUN_SERIAL ON)
etcdlab_discover(etcdlab-test-integration kubernetes ONLY RealApiServer.* PROPERTIES RUN_SERIAL ON)
etcdlab_discover(etcdlab-test-integration slurm ONLY Slurm.* PROPERTIES RESOURCE_LOCK slurm-ports)
etcdlab_script_test(Emulation.Outputs integration ${tests}/outputs.py ${program} emulate)
set_tests_properties(Emulation.Outputs PROPERTIES RUN_SERIAL ON)
etcdlab_script_test(TypedLines kubernetes ${CMAKE_CURRENT_SOURCE_DIR}/typed-lines.sh ${program})

add_executable(netanim-reference netanim-reference.cc)
target_link_libraries(netanim-reference PRIVATE ${ETCDLAB_LIBRARY_PARTS} ns3::netanim)
target_compile_options(netanim-reference PRIVATE -O0)

add_custom_target(integration-tests DEPENDS etcdlab-test-integration etcdlab-test-system netanim-reference)
if(ETCDLAB_SANITIZE)
    return()
endif()

# The template's examples of policies are built into the program, and into a test program.
file(GLOB shown_policies CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/scenarios/template/examples/*.cc)
add_library(etcdlab-shown OBJECT ${shown_policies})
target_link_libraries(etcdlab-shown PRIVATE etcdlab-pure)
add_executable(etcdlab-with-shown $<TARGET_OBJECTS:etcdlab-commands>)
set_target_properties(etcdlab-with-shown PROPERTIES OUTPUT_NAME etcdlab)
add_executable(etcdlab-test-shown shown-policies.cc)
target_link_libraries(etcdlab-test-shown PRIVATE GTest::gtest_main)
foreach(target etcdlab-shown etcdlab-test-shown)
    target_compile_options(${target} PRIVATE -O0)
endforeach()
foreach(target etcdlab-with-shown etcdlab-test-shown)
    target_link_libraries(${target} PRIVATE ${ETCDLAB_ALL_PARTS} etcdlab-shown)
    add_dependencies(integration-tests ${target})
endforeach()
etcdlab_discover(etcdlab-test-shown integration)
