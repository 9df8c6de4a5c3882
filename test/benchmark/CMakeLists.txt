# SPDX-License-Identifier: GPL-2.0-only
# Figures, not tests: see benchmark.cc. `run.sh` here builds the preset and prints the table.
file(GLOB ETCDLAB_BENCHMARK_SOURCES CONFIGURE_DEPENDS *.cc)
add_executable(etcdlab-benchmark ${ETCDLAB_BENCHMARK_SOURCES})
target_link_libraries(etcdlab-benchmark PRIVATE ${ETCDLAB_ALL_PARTS})
target_compile_definitions(etcdlab-benchmark PRIVATE ETCDLAB_PROGRAM="$<TARGET_FILE:etcdlab>"
                           ETCDLAB_SOURCE_DIR="${PROJECT_SOURCE_DIR}")
add_dependencies(etcdlab-benchmark etcdlab)
set_target_properties(etcdlab-benchmark PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}) # beside the shipped files
