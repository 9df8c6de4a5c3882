# SPDX-License-Identifier: GPL-2.0-only
set(ETCDLAB_VERSION 0.8.0)

# Precompiled: what many files include and takes long to parse (a third of the build's time).
set(ETCDLAB_STANDARD_HEADERS <algorithm> <chrono> <deque> <filesystem> <functional> <map> <memory> <optional> <set>
    <sstream> <stdexcept> <string> <unordered_map> <variant> <vector> <fmt/core.h> <nlohmann/json.hpp>)

# The source folders. Only those in the right column may include ns-3, and three headers of model/base that they use. The tests of
# the others are linked without it.
#
#              without ns-3       with ns-3
# one run      etcdlab-pure       etcdlab-simulated    the model, its helpers, and the results of a run
# many runs    etcdlab-studies    etcdlab-analysis     what people do with results
set(ETCDLAB_PURE_FOLDERS
    model/base model/distribution model/raft model/storage model/etcd/store model/etcd/wire model/etcd/cpu model/etcd/metrics model/transport/balancer
    model/proxy/target-policy model/leader-policy model/workload model/fault model/monitoring/exposition model/kubernetes/api
    model/kubernetes/profile helper/scenario helper/scenario/migrate helper/topology
    analysis/results analysis/results/numbers analysis/results/outages analysis/results/length analysis/results/warnings
    analysis/results/files analysis/check analysis/metric)
set(ETCDLAB_SIMULATED_FOLDERS
    model/etcd model/etcd/peers model/etcd/server model/etcd/service model/etcd/member
    model/transport model/transport/grpc model/transport/message model/transport/tcp
    model/kubernetes model/kubernetes/api-server model/kubernetes/cluster model/kubernetes/connection model/kubernetes/release
    model/simulator model/client model/proxy model/monitoring helper helper/program analysis/run)
set(ETCDLAB_STUDIES_FOLDERS
    helper/schema analysis/migrate analysis/stored analysis/closed-form analysis/process analysis/yaml
    analysis/output analysis/output/ladder
    analysis/input analysis/input/roster analysis/input/rtt analysis/real analysis/real/import
    analysis/report analysis/report/advice analysis/report/compare analysis/report/import analysis/report/review
    analysis/report/run analysis/report/sweep
    analysis/study/batch analysis/study/advise analysis/study/capacity analysis/study/change analysis/study/compare analysis/study/lab
    analysis/study/leaders analysis/study/metrics analysis/study/review analysis/study/swarm analysis/study/sweep
    analysis/study/topology analysis/study/trust)
set(ETCDLAB_ANALYSIS_FOLDERS analysis/study/simulator analysis/real/emulate analysis/app/server)

include(${CMAKE_CURRENT_LIST_DIR}/helper/cmake/unity-build.cmake)

# In contrib/ of an ns-3 tree this is one of its modules, with what one run needs. ns-3 looks for the names of the
# modules it needs in this file's text: no other variable here may begin with "lib".
if(COMMAND build_lib)
    set(ns3_modules ${libcore} ${libnetwork} ${libinternet} ${libpoint-to-point} ${libtraffic-control})
    include(helper/cmake/ns3-module.cmake)
    return()
endif()

cmake_minimum_required(VERSION 4.4)
project(etcdlab VERSION ${ETCDLAB_VERSION} LANGUAGES CXX
        DESCRIPTION "ns-3 model of a Kubernetes API server and its external etcd cluster")

if(CMAKE_CXX_COMPILER_ID STREQUAL GNU AND CMAKE_CXX_COMPILER_VERSION VERSION_LESS 16)
    message(FATAL_ERROR "etcdlab needs GCC 16 or newer, and ${CMAKE_CXX_COMPILER} is ${CMAKE_CXX_COMPILER_VERSION}")
endif()
set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF) # there are none, and scanning rules out unity builds

# Adding a policy is adding a file: the lists are globs, looked at again by every build. Object libraries, because a linker
# drops from static ones whatever registers itself.
foreach(part PURE SIMULATED STUDIES ANALYSIS)
    list(TRANSFORM ETCDLAB_${part}_FOLDERS APPEND /*.cc OUTPUT_VARIABLE sources)
    file(GLOB ETCDLAB_${part} CONFIGURE_DEPENDS ${sources})
endforeach()

set(commit ${PROJECT_BINARY_DIR}/build-commit.cc)
add_custom_target(etcdlab-commit BYPRODUCTS ${commit}
                  COMMAND ${CMAKE_COMMAND} -Dout=${commit} -P ${PROJECT_SOURCE_DIR}/helper/cmake/build-commit.cmake)
set_source_files_properties(${commit} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON SKIP_PRECOMPILE_HEADERS ON)
list(APPEND ETCDLAB_PURE ${commit})

option(ETCDLAB_MAIN "build the commands and etcdlab::main, which need more packages than the library" ${PROJECT_IS_TOP_LEVEL})
if(ETCDLAB_MAIN)
    include(analysis/app/web/embed.cmake)
endif()
if(NOT PROJECT_IS_TOP_LEVEL)
    set(CMAKE_UNITY_BUILD ON) # as the presets have it
    set(CMAKE_COMPILE_WARNING_AS_ERROR OFF) # a warning in etcdlab must not break the project that fetches it
endif()

set(ETCDLAB_DEFINITIONS ETCDLAB_VERSION="${PROJECT_VERSION}"
    # Quantiles to 16 digits will do; and valgrind, which knows no longer doubles, can run the program.
    BOOST_MATH_PROMOTE_DOUBLE_POLICY=false
    # With -O0, a pragma of fmt 11 leaves __OPTIMIZE__ defined, and GCC then rejects the SSE code of Boost 1.92.
    BOOST_UUID_NO_SIMD)

if(EMSCRIPTEN)
    include(analysis/app/server/web-engine.cmake)
    return()
endif()

set(ETCDLAB_SANITIZE "" CACHE STRING "value of -fsanitize=, empty for none")
option(ETCDLAB_BENCHMARKS "build the benchmark programs" OFF)

include(helper/cmake/find-ns3.cmake)
find_package(Boost 1.74 REQUIRED CONFIG)
find_package(nlohmann_json 3.11 REQUIRED)
find_package(fmt 9 REQUIRED)
find_library(UTF8PROC_LIBRARY utf8proc REQUIRED)

# One set of flags for every target. Debian's ns-3 is built with logging and assertions, and the layout of
# some of its classes depends on the two macros, yet its imported targets define neither.
add_library(etcdlab-flags INTERFACE)
target_compile_definitions(etcdlab-flags INTERFACE NS3_LOG_ENABLE NS3_ASSERT_ENABLE ${ETCDLAB_DEFINITIONS})
# With -O1, GCC takes a moved variant, and parts of std::regex, for uninitialised.
target_compile_options(etcdlab-flags INTERFACE -Wall -Wextra -Wpedantic -Wshadow -Wno-maybe-uninitialized)
if(CMAKE_UNITY_BUILD)
    # GCC takes the files joined for headers, whose unnamed namespaces it would be right to mind.
    target_compile_options(etcdlab-flags INTERFACE -Wno-subobject-linkage)
endif()
# __FILE__, which ns-3's logs have, names no directory of the machine that builds.
target_compile_options(etcdlab-flags INTERFACE -fmacro-prefix-map=${PROJECT_SOURCE_DIR}/=)
target_include_directories(etcdlab-flags INTERFACE ${PROJECT_SOURCE_DIR})
include(helper/cmake/fast-build.cmake)

function(etcdlab_sanitize target scope sanitizers)
    # A third of the build's time is checks of null and of alignment: AddressSanitizer reports the first, x86 has no need
    # of the second.
    target_compile_options(${target} ${scope} -fsanitize=${sanitizers} -fno-sanitize=null,alignment
                           -fno-sanitize-recover=all -fno-omit-frame-pointer)
    target_link_options(${target} ${scope} -fsanitize=${sanitizers})
endfunction()
if(ETCDLAB_SANITIZE)
    etcdlab_sanitize(etcdlab-flags INTERFACE ${ETCDLAB_SANITIZE})
endif()

# What needs no ns-3 is compiled, and its tests are linked, without it.
include(analysis/app/cli/first-table.cmake)
add_library(etcdlab-pure-first OBJECT ${ETCDLAB_PURE_FIRST})
target_link_libraries(etcdlab-pure-first PUBLIC etcdlab-flags Boost::headers nlohmann_json::nlohmann_json fmt::fmt ${UTF8PROC_LIBRARY})
target_precompile_headers(etcdlab-pure-first PRIVATE ${ETCDLAB_STANDARD_HEADERS})

add_library(etcdlab-simulated-first OBJECT ${ETCDLAB_SIMULATED_FIRST})
target_link_libraries(etcdlab-simulated-first PUBLIC etcdlab-pure-first etcdlab-ns3)
target_precompile_headers(etcdlab-simulated-first PRIVATE model/ns3-headers.h ${ETCDLAB_STANDARD_HEADERS})

add_library(etcdlab-studies-first OBJECT EXCLUDE_FROM_ALL ${ETCDLAB_STUDIES_FIRST})
target_link_libraries(etcdlab-studies-first PUBLIC etcdlab-pure-first)
target_compile_options(etcdlab-studies-first PRIVATE ${ETCDLAB_LIBRARY_FLAGS})
target_precompile_headers(etcdlab-studies-first REUSE_FROM etcdlab-pure-first)
etcdlab_join_by_folder(etcdlab-studies-first analysis)

# The groups of the unity build. The first two are the engine, which every message passes.
set(ETCDLAB_MEMBER_TREES "model/(etcd|raft|storage|simulator)")
set(ETCDLAB_NETWORK_TREES "model/(transport|client|proxy|workload|distribution)")
set(ETCDLAB_LIBRARY_TREES ${ETCDLAB_MEMBER_TREES} ${ETCDLAB_NETWORK_TREES} model helper
    "analysis/(check|metric|results/length|results/numbers)" analysis)
foreach(part pure simulated)
    string(TOUPPER ETCDLAB_${part} sources)
    add_library(etcdlab-${part} OBJECT ${${sources}})
    target_link_libraries(etcdlab-${part} PUBLIC etcdlab-${part}-first)
    target_precompile_headers(etcdlab-${part} REUSE_FROM etcdlab-${part}-first)
    foreach(target etcdlab-${part}-first etcdlab-${part})
        etcdlab_join_by_folder(${target} ${ETCDLAB_LIBRARY_TREES})
        target_compile_options(${target} PRIVATE ${ETCDLAB_LIBRARY_FLAGS})
        etcdlab_compile_group(${target} ${ETCDLAB_MEMBER_TREES} ${ETCDLAB_ENGINE_FLAGS})
        etcdlab_compile_group(${target} ${ETCDLAB_NETWORK_TREES} ${ETCDLAB_ENGINE_FLAGS})
    endforeach()
endforeach()
add_dependencies(etcdlab-pure etcdlab-commit)

# What programs link. The order matters: of a template that several objects instantiate, the linker keeps the first copy, so the
# fully optimised objects come first.
set(ETCDLAB_PURE_PARTS etcdlab-pure-first etcdlab-pure)
set(ETCDLAB_LIBRARY_PARTS ${ETCDLAB_PURE_PARTS} etcdlab-simulated-first etcdlab-simulated)
set(ETCDLAB_STUDIES_PARTS etcdlab-studies-first etcdlab-studies)
set(ETCDLAB_ALL_PARTS ${ETCDLAB_LIBRARY_PARTS} ${ETCDLAB_STUDIES_PARTS} etcdlab-analysis)

# One run as a library, for programs of one's own. A project that fetches this one gets no more by default.
list(TRANSFORM ETCDLAB_LIBRARY_PARTS REPLACE ".+" "$<TARGET_OBJECTS:\\0>" OUTPUT_VARIABLE objects)
add_library(etcdlab-library STATIC ${objects})
set_target_properties(etcdlab-library PROPERTIES OUTPUT_NAME etcdlab)
include(helper/cmake/library-target.cmake)
# helper/ is on the include path for ns3/etcdlab-module.h.
etcdlab_library_target(etcdlab-library "${PROJECT_SOURCE_DIR};${PROJECT_SOURCE_DIR}/helper" "${ETCDLAB_DEFINITIONS}"
                       ${PROJECT_SOURCE_DIR}/scenarios)
if(NOT ETCDLAB_MAIN)
    return()
endif()

find_package(CLI11 REQUIRED)
find_package(SQLite3 REQUIRED)
find_library(SQLITECPP_LIBRARY SQLiteCpp REQUIRED)
find_library(YAML_LIBRARY yaml REQUIRED)
find_package(GTest QUIET)

# A simulation allocates and frees small objects all the time, and mimalloc takes half of glibc's instructions for that. Its own
# `new` aborts where there is no memory. The one of libstdc++ calls a handler, and so comes first.
set(ETCDLAB_ALLOCATOR)
if(NOT ETCDLAB_SANITIZE)
    find_package(mimalloc REQUIRED)
    set(ETCDLAB_ALLOCATOR stdc++ mimalloc)
endif()

add_library(etcdlab-studies OBJECT ${ETCDLAB_STUDIES})
target_link_libraries(etcdlab-studies PUBLIC etcdlab-pure ${SQLITECPP_LIBRARY} SQLite3::SQLite3 ${YAML_LIBRARY})
target_compile_options(etcdlab-studies PRIVATE ${ETCDLAB_COMMAND_FLAGS})
target_precompile_headers(etcdlab-studies PRIVATE ${ETCDLAB_STANDARD_HEADERS})

add_library(etcdlab-analysis OBJECT ${ETCDLAB_ANALYSIS})
target_link_libraries(etcdlab-analysis PUBLIC etcdlab-studies etcdlab-simulated)
target_compile_options(etcdlab-analysis PRIVATE ${ETCDLAB_COMMAND_FLAGS})
target_precompile_headers(etcdlab-analysis PRIVATE model/ns3-headers.h ${ETCDLAB_STANDARD_HEADERS})

file(GLOB commands CONFIGURE_DEPENDS analysis/app/cli/*.cc)
list(FILTER commands EXCLUDE REGEX "/(first-table|own-main)\\.cc$")
add_library(etcdlab-commands OBJECT ${commands})
target_link_libraries(etcdlab-commands PRIVATE etcdlab-analysis CLI11::CLI11)
target_compile_options(etcdlab-commands PRIVATE ${ETCDLAB_COMMAND_FLAGS})
target_precompile_headers(etcdlab-commands REUSE_FROM etcdlab-analysis)

set(ETCDLAB_STUDIES_TREES analysis/report "analysis/study/(advise|sweep)" analysis/study "analysis/(input|real)" "analysis|helper")
etcdlab_join_by_folder(etcdlab-studies ${ETCDLAB_STUDIES_TREES})
block()
    if(ETCDLAB_UNITY_BYTES) # Asio, Beast and CLI11 take half of the time that an edit may cost
        math(EXPR ETCDLAB_UNITY_BYTES "${ETCDLAB_UNITY_BYTES} / 2")
    endif()
    etcdlab_join_by_folder(etcdlab-analysis analysis/real analysis)
    etcdlab_join_by_folder(etcdlab-commands)
endblock()

# The command line for a program with policies of one's own. Its libraries are given as files, which the installed package can repeat.
add_library(etcdlab-main STATIC analysis/app/cli/own-main.cc $<TARGET_OBJECTS:etcdlab-studies-first> $<TARGET_OBJECTS:etcdlab-studies>
            $<TARGET_OBJECTS:etcdlab-analysis> $<TARGET_OBJECTS:etcdlab-commands>)
target_include_directories(etcdlab-main PRIVATE $<TARGET_PROPERTY:etcdlab-studies,INCLUDE_DIRECTORIES>)
set(ETCDLAB_MAIN_NEEDS)
foreach(needed ${SQLITECPP_LIBRARY} SQLite3::SQLite3 ${YAML_LIBRARY} ${ETCDLAB_ALLOCATOR})
    if(TARGET ${needed})
        get_target_property(needed ${needed} LOCATION)
    endif()
    list(APPEND ETCDLAB_MAIN_NEEDS ${needed})
endforeach()
etcdlab_main_target(etcdlab-main "${ETCDLAB_MAIN_NEEDS}")
if(NOT PROJECT_IS_TOP_LEVEL)
    return()
endif()

add_executable(etcdlab)
target_link_libraries(etcdlab PRIVATE ${ETCDLAB_ALL_PARTS} etcdlab-commands ${ETCDLAB_ALLOCATOR})
add_dependencies(etcdlab etcdlab-library etcdlab-main) # so that `cmake --install` finds all

# Quickstart's first program, and one as an ns-3 user would write it.
add_executable(first-table analysis/app/cli/first-table.cc)
target_link_libraries(first-table PRIVATE etcdlab-simulated-first etcdlab-pure-first etcdlab-studies-first)
add_executable(seed-topology scenarios/seed-topology.cc)
target_link_libraries(seed-topology PRIVATE ${ETCDLAB_LIBRARY_PARTS})
foreach(target first-table seed-topology)
    target_compile_options(${target} PRIVATE ${ETCDLAB_LIBRARY_FLAGS})
    target_precompile_headers(${target} REUSE_FROM etcdlab-simulated-first)
endforeach()

# The client that `etcdlab emulate` starts: a program of its own, because libgrpc takes longer to load than a simulation to run.
find_library(GRPC_LIBRARY grpc++)
find_program(GRPC_PLUGIN grpc_cpp_plugin)
find_package(Protobuf QUIET)
find_package(absl QUIET)
if(GRPC_LIBRARY AND GRPC_PLUGIN AND Protobuf_FOUND AND absl_FOUND)
    set(client analysis/real/emulate/client)
    add_custom_command(
        OUTPUT ${client}/etcd.pb.cc ${client}/etcd.pb.h ${client}/etcd.grpc.pb.cc ${client}/etcd.grpc.pb.h
        COMMAND ${CMAKE_COMMAND} -E make_directory ${client}
        COMMAND protobuf::protoc --proto_path=${PROJECT_SOURCE_DIR} --cpp_out=. --grpc_out=.
                --plugin=protoc-gen-grpc=${GRPC_PLUGIN} ${PROJECT_SOURCE_DIR}/${client}/etcd.proto
        DEPENDS ${client}/etcd.proto)
    file(GLOB client_sources CONFIGURE_DEPENDS ${client}/*.cc)
    add_executable(etcdlab-client ${client_sources} analysis/real/emulate/real-requests.cc
                   ${client}/etcd.pb.cc ${client}/etcd.grpc.pb.cc)
    set_target_properties(etcdlab-client PROPERTIES UNITY_BUILD OFF)
    target_include_directories(etcdlab-client SYSTEM PRIVATE ${PROJECT_BINARY_DIR})
    target_compile_options(etcdlab-client PRIVATE ${ETCDLAB_COMMAND_FLAGS} -Wno-cpp) # Debian's Abseil includes <ciso646>
    target_link_libraries(etcdlab-client PRIVATE ${ETCDLAB_PURE_PARTS} ${GRPC_LIBRARY} grpc gpr absl::synchronization
                          protobuf::libprotobuf)
else()
    message(STATUS "gRPC is missing: `etcdlab emulate` will have no client (scenarios/setup.sh --emulation installs it)")
endif()

include(helper/packaging/package.cmake)

if(ETCDLAB_BENCHMARKS)
    add_subdirectory(test/benchmark)
endif()

if(GTest_FOUND)
    enable_testing()
    add_subdirectory(test)
else()
    message(STATUS "GoogleTest is missing: no tests are built (test/run.sh installs it)")
endif()
