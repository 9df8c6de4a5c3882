# SPDX-License-Identifier: GPL-2.0-only
# Today's program opens the specimens of all releases, and is built with the C++ that their manuals showed.
add_test(NAME Releases COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/open.py $<TARGET_FILE:etcdlab>)
set_tests_properties(Releases PROPERTIES LABELS system)

file(GLOB archives CONFIGURE_DEPENDS *.tar.gz)
foreach(archive ${archives})
    string(REGEX REPLACE ".*/|\\.tar\\.gz" "" version ${archive})
    set(objects $<TARGET_OBJECTS:etcdlab>)
    foreach(library analysis studies simulated pure)
        list(APPEND objects "$<FILTER:$<TARGET_OBJECTS:etcdlab-${library}>,EXCLUDE,cmake_pch>")
    endforeach()
    foreach(module core network internet point-to-point traffic-control)
        list(APPEND objects $<TARGET_FILE:ns3::${module}>)
    endforeach()
    add_test(NAME Releases.Cpp.${version} COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/compile.sh ${archive} "${objects}"
             COMMAND_EXPAND_LISTS)
    set_tests_properties(Releases.Cpp.${version} PROPERTIES LABELS long ENVIRONMENT CXX=${CMAKE_CXX_COMPILER})
endforeach()
