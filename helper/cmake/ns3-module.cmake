# SPDX-License-Identifier: GPL-2.0-only
# etcdlab as a module of an ns-3 tree, included by its CMakeLists.txt. `ns3_modules`: those it needs.
find_package(Boost 1.74 QUIET CONFIG)
find_package(nlohmann_json 3.11 QUIET)
find_package(fmt 9 QUIET)
find_library(UTF8PROC_LIBRARY utf8proc)
if(NOT (Boost_FOUND AND nlohmann_json_FOUND AND fmt_FOUND AND UTF8PROC_LIBRARY))
    message(${HIGHLIGHTED_STATUS} "Skipping contrib/etcdlab: install Boost 1.74, nlohmann/json 3.11 and {fmt} 9 or newer, and utf8proc "
            "(libboost-dev, nlohmann-json3-dev, libfmt-dev, libutf8proc-dev)")
    return()
endif()
get_target_property(FMT_LIBRARY fmt::fmt LOCATION) # ns-3 repeats a module's libraries where this target is unknown

set(CMAKE_CXX_STANDARD 23) # ns-3 has an older one until 3.45
set(CMAKE_UNITY_BUILD ON)
add_compile_options($<$<CXX_COMPILER_ID:GNU>:-Wno-subobject-linkage>) # as in CMakeLists.txt
add_compile_definitions(ETCDLAB_NS3_MODULE ETCDLAB_VERSION="${ETCDLAB_VERSION}" ETCDLAB_SOURCE_DIR="${CMAKE_CURRENT_SOURCE_DIR}"
                        BOOST_MATH_PROMOTE_DOUBLE_POLICY=false)

set(folders ${ETCDLAB_PURE_FOLDERS} ${ETCDLAB_SIMULATED_FOLDERS} helper/schema)
list(TRANSFORM folders APPEND /*.cc)
file(GLOB sources CONFIGURE_DEPENDS ${folders})

set(commit ${CMAKE_CURRENT_BINARY_DIR}/build-commit.cc)
add_custom_target(etcdlab-commit BYPRODUCTS ${commit}
                  COMMAND ${CMAKE_COMMAND} -Dout=${commit} -P ${CMAKE_CURRENT_SOURCE_DIR}/helper/cmake/build-commit.cmake)
set_source_files_properties(${commit} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON SKIP_PRECOMPILE_HEADERS ON)

# What users include as ns3/…; ns-3 makes headers there that lead to these.
file(STRINGS helper/ns3/etcdlab-module.h headers REGEX "^#include")
list(TRANSFORM headers REPLACE "#include \"(.*)\"" "\\1")

# The tests that need nothing but the module, and take a moment: an ns-3 suite for each of these folders.
set(test_folders base raft storage etcd/store etcd/wire kubernetes/api kubernetes/profile monitoring/exposition monitoring
    transport transport/balancer transport/grpc transport/message transport/tcp)
string(JOIN " " names ${test_folders})
set_source_files_properties(test/ns3-test-suites.cc PROPERTIES
                            COMPILE_DEFINITIONS "ETCDLAB_TEST_FOLDERS=\"${names}\""
                            SKIP_UNITY_BUILD_INCLUSION ON)
find_package(GTest QUIET)
set(tests)
if(GTest_FOUND)
    set(tests test/ns3-test-suites.cc)
    foreach(folder ${test_folders})
        file(GLOB found CONFIGURE_DEPENDS test/${folder}/*.cc)
        list(APPEND tests ${found})
    endforeach()
endif()

build_lib(LIBNAME etcdlab IGNORE_PCH
          SOURCE_FILES ${sources} ${commit}
          HEADER_FILES ${headers}
          LIBRARIES_TO_LINK ${ns3_modules} ${FMT_LIBRARY} ${UTF8PROC_LIBRARY}
          TEST_SOURCES ${tests})
target_include_directories(${libetcdlab} INTERFACE $<BUILD_INTERFACE:${CMAKE_CURRENT_SOURCE_DIR}>)

set(compiled ${libetcdlab})
if(TARGET ${libetcdlab}-obj) # in ns-3 3.37
    set(compiled ${libetcdlab}-obj)
endif()
add_dependencies(${compiled} etcdlab-commit)
target_link_libraries(${compiled} PRIVATE Boost::headers nlohmann_json::nlohmann_json fmt::fmt)
target_include_directories(${compiled} PRIVATE ${CMAKE_CURRENT_SOURCE_DIR})
target_precompile_headers(${compiled} PRIVATE model/ns3-headers.h ${ETCDLAB_STANDARD_HEADERS})
etcdlab_join_by_folder(${compiled})
if(TARGET ${libetcdlab}-test)
    etcdlab_join_by_folder(${libetcdlab}-test)
    target_link_libraries(${libetcdlab}-test nlohmann_json::nlohmann_json GTest::gtest)
    target_precompile_headers(${libetcdlab}-test PRIVATE model/ns3-headers.h ${ETCDLAB_STANDARD_HEADERS} <gtest/gtest.h>)
endif()

# Programs on top of the module. test.py looks for them where a folder `examples` would have them. A program needs the modules
# whose headers it includes, and is left out if one of them is not enabled.
if(ENABLE_EXAMPLES)
    include(helper/cmake/library-target.cmake)
    file(GLOB programs CONFIGURE_DEPENDS scenarios/*.cc scenarios/examples/*.cc)
    foreach(program ${programs})
        file(STRINGS ${program} needed REGEX "^#include [<\"]ns3/.*-module\\.h")
        list(TRANSFORM needed REPLACE ".*ns3/(.*)-module.*" "\\1")
        list(REMOVE_ITEM needed etcdlab)
        set(targets ${libetcdlab} ${ns3_modules})
        foreach(module ${needed})
            if(module IN_LIST libs_to_build OR module IN_LIST contrib_libs_to_build)
                list(APPEND targets ${lib${module}})
                list(REMOVE_ITEM needed ${module})
            endif()
        endforeach()
        get_filename_component(name ${program} NAME_WE)
        if(NOT needed)
            build_exec(EXECNAME ${name} IGNORE_PCH
                       SOURCE_FILES ${program}
                       LIBRARIES_TO_LINK ${targets}
                       EXECUTABLE_DIRECTORY_PATH ${CMAKE_RUNTIME_OUTPUT_DIRECTORY}/contrib/etcdlab/examples/)
            etcdlab_correct_ns3_headers(${name} PRIVATE ${PROJECT_SOURCE_DIR}/src/core/model)
        endif()
    endforeach()
endif()
