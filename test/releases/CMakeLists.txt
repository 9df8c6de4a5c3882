# SPDX-License-Identifier: GPL-2.0-only
# Today's program opens the specimens of all releases, and is built with the C++ of the manual of 0.7.0.
add_executable(reread reread.cc)
target_link_libraries(reread PRIVATE ${ETCDLAB_PURE_PARTS} ${ETCDLAB_STUDIES_PARTS})
target_compile_options(reread PRIVATE -O0)
add_dependencies(default-tests reread)
etcdlab_script_test(Releases system ${CMAKE_CURRENT_SOURCE_DIR}/open.py ${program} $<TARGET_FILE:reread>)

set(objects)
foreach(part ${ETCDLAB_ALL_PARTS})
    list(APPEND objects "$<FILTER:$<TARGET_OBJECTS:${part}>,EXCLUDE,cmake_pch>")
endforeach()
foreach(module core network internet point-to-point traffic-control)
    list(APPEND objects $<TARGET_FILE:ns3::${module}>)
endforeach()
etcdlab_script_test(Releases.Cpp packaging env CXX=${CMAKE_CXX_COMPILER} BUILD=${PROJECT_BINARY_DIR} ${CMAKE_CURRENT_SOURCE_DIR}/compile.sh
                    ${CMAKE_CURRENT_SOURCE_DIR}/0.7.0.tar.gz "$<JOIN:$<TARGET_OBJECTS:etcdlab-commands>,:>" ${objects})
