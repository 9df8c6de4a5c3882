# SPDX-License-Identifier: GPL-2.0-only
# Fuzzers of what reads text, a project of its own: libFuzzer needs Clang, and a part of the pure sources is all it takes.
#
#   cmake -G Ninja -S test/fuzz -B build/fuzz -DCMAKE_CXX_COMPILER=clang++-22
cmake_minimum_required(VERSION 4.4)
project(etcdlab-fuzz LANGUAGES CXX)

if(NOT CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
    message(FATAL_ERROR "libFuzzer comes with Clang: give -DCMAKE_CXX_COMPILER=clang++-22")
endif()
set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)
# Clang uses the standard library of the GCC that builds the product.
execute_process(COMMAND g++ -print-libgcc-file-name OUTPUT_VARIABLE libgcc COMMAND_ERROR_IS_FATAL ANY)
cmake_path(GET libgcc PARENT_PATH gcc)
string(APPEND CMAKE_CXX_FLAGS " --gcc-install-dir=${gcc}")
set(root ${CMAKE_CURRENT_SOURCE_DIR}/../..)

find_package(Boost 1.74 REQUIRED CONFIG)
find_package(nlohmann_json 3.11 REQUIRED)
find_package(fmt 9 REQUIRED)
find_library(UTF8PROC_LIBRARY utf8proc REQUIRED)
find_library(YAML_LIBRARY yaml REQUIRED)

# The readers, what they take names and sizes from, and whatever registers itself by a name that scenarios use. Compiling
# with sanitizers takes longer than the fuzzing: the linker says when a file is missing here.
file(GLOB sources CONFIGURE_DEPENDS ${root}/model/base/*.cc ${root}/model/fault/*.cc ${root}/model/transport/balancer/*.cc
     ${root}/model/proxy/target-policy/*.cc ${root}/model/workload/*.cc ${root}/helper/scenario/*.cc ${root}/helper/topology/*.cc
     ${root}/analysis/real/import/*.cc ${root}/analysis/input/rtt/*.cc ${root}/analysis/yaml/*.cc ${root}/analysis/input/*.cc
     ${root}/helper/scenario/migrate/*.cc ${root}/analysis/results/*.cc ${root}/analysis/results/*/*.cc
     ${root}/analysis/stored/*.cc ${root}/model/leader-policy/*.cc)
list(FILTER sources EXCLUDE REGEX /diagnosis[.]cc$) # it simulates
foreach(file
        model/etcd/wire/replay-log model/etcd/wire/wire-size
        model/kubernetes/profile/profile model/kubernetes/api/request-log model/kubernetes/api/resource-type
        model/monitoring/exposition/metric-page model/monitoring/exposition/scrape
        model/storage/disk-profile model/storage/sync-times model/storage/wal model/etcd/store/retention
        analysis/closed-form/closed-form analysis/study/trust/fit analysis/closed-form/message-sizes
        analysis/study/swarm/random-world analysis/study/topology/placements analysis/study/topology/choose-sites
        analysis/study/sweep/axes analysis/study/sweep/columns analysis/study/sweep/expression analysis/study/sweep/formula
        analysis/study/topology/site-layouts analysis/study/sweep/topology-axes analysis/study/sweep/input-files analysis/study/batch/shorthand
        analysis/study/sweep/plan analysis/study/sweep/plan-value analysis/study/sweep/points analysis/study/metrics/metric-table
        model/etcd/cpu/cpu-costs)
    list(APPEND sources ${root}/${file}.cc)
endforeach()
add_library(etcdlab-readers OBJECT ${sources})
set_target_properties(etcdlab-readers PROPERTIES UNITY_BUILD ON UNITY_BUILD_BATCH_SIZE 12)
target_include_directories(etcdlab-readers PUBLIC ${root})
target_compile_options(etcdlab-readers PUBLIC -O1 -g1 -fsanitize=fuzzer-no-link,address,undefined
                       -fno-sanitize-recover=all)
target_link_libraries(etcdlab-readers PUBLIC Boost::headers nlohmann_json::nlohmann_json fmt::fmt ${UTF8PROC_LIBRARY} ${YAML_LIBRARY})
target_precompile_headers(etcdlab-readers PRIVATE <algorithm> <functional> <map> <sstream> <string> <nlohmann/json.hpp>)

foreach(name scenario yaml setting profile plan sweep-plan rtt-matrix reference replay-log scraped-page summary quantity network-file evidence)
    add_executable(fuzz-${name} fuzz-${name}.cc)
    target_link_libraries(fuzz-${name} PRIVATE etcdlab-readers)
    target_link_options(fuzz-${name} PRIVATE -fsanitize=fuzzer,address,undefined)
endforeach()
