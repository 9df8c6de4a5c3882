# SPDX-License-Identifier: GPL-2.0-only
# Finds an installed ns-3, 3.37 or newer, and gives `etcdlab-ns3`, what the model links, and `ns3::…` for any other of its
# modules. What differs between ns-3's versions stands here.

# ns-3's package takes a version asked for as that one version. GLOBAL lets a project that fetches etcdlab link other modules.
find_package(ns3 REQUIRED GLOBAL)
if(ns3_VERSION VERSION_LESS 3.37)
    message(FATAL_ERROR "etcdlab needs ns-3 3.37 or newer, and this is ${ns3_VERSION} (${ns3_DIR})")
endif()

get_property(ns3_targets DIRECTORY PROPERTY IMPORTED_TARGETS)
list(FILTER ns3_targets INCLUDE REGEX "^ns3::")
list(FILTER ns3_targets EXCLUDE REGEX "-creator$") # programs
foreach(target ${ns3_targets})
    # Debian's package names directories of its own build machine that need not exist here (python3.11).
    get_target_property(directories ${target} INTERFACE_INCLUDE_DIRECTORIES)
    list(FILTER directories EXCLUDE REGEX "python")
    set_target_properties(${target} PROPERTIES INTERFACE_INCLUDE_DIRECTORIES "${directories}")
    # ns3::core is called ns3::libcore in 3.37.
    string(REPLACE "ns3::lib" "ns3::" name ${target})
    if(NOT TARGET ${name})
        add_library(${name} ALIAS ${target})
    endif()
endforeach()

add_library(etcdlab-ns3 INTERFACE)
target_link_libraries(etcdlab-ns3 INTERFACE ns3::core ns3::network ns3::internet ns3::point-to-point ns3::traffic-control)
