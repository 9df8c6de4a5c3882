# SPDX-License-Identifier: GPL-2.0-only

# Two headers of ns-3 3.37 that core-module.h includes name constructors as C++20 does not allow. The target's sources get corrected
# copies first, whose include guards hide the originals.
function(etcdlab_correct_ns3_headers target scope directory)
    foreach(header singleton.h simulation-singleton.h)
        file(READ ${directory}/${header} text)
        string(REPLACE "Singleton<T>(" "Singleton(" corrected "${text}")
        if(NOT corrected STREQUAL text)
            string(REPLACE "\"simulator.h\"" "<ns3/simulator.h>" corrected "${corrected}")
            set(copy ${CMAKE_CURRENT_BINARY_DIR}/etcdlab-generated/${header})
            file(CONFIGURE OUTPUT ${copy} CONTENT "${corrected}" @ONLY)
            target_compile_options(${target} ${scope} "$<$<COMPILE_LANGUAGE:CXX>:-include${copy}>")
        endif()
    endforeach()
endfunction()

# Makes `etcdlab::etcdlab`, the same in a project that fetches etcdlab and in one that finds it installed.
function(etcdlab_library_target library headers definitions shipped)
    add_library(etcdlab-whole INTERFACE)
    # Whole, because a linker drops from a static library whatever registers itself.
    target_link_libraries(etcdlab-whole INTERFACE "$<LINK_LIBRARY:WHOLE_ARCHIVE,${library}>" etcdlab-ns3 Boost::headers
                          nlohmann_json::nlohmann_json fmt::fmt ${UTF8PROC_LIBRARY})
    target_include_directories(etcdlab-whole SYSTEM INTERFACE ${headers})
    target_compile_definitions(etcdlab-whole INTERFACE NS3_LOG_ENABLE NS3_ASSERT_ENABLE ${definitions})
    target_compile_features(etcdlab-whole INTERFACE cxx_std_23)

    get_target_property(directories ns3::core INTERFACE_INCLUDE_DIRECTORIES)
    find_path(ETCDLAB_NS3_INCLUDE ns3/singleton.h HINTS ${directories} REQUIRED)
    etcdlab_correct_ns3_headers(etcdlab-whole INTERFACE ${ETCDLAB_NS3_INCLUDE}/ns3)

    # The library can be moved after it was built, so the program tells it where the built-in files are.
    set(source ${CMAKE_CURRENT_BINARY_DIR}/etcdlab-generated/shipped-directory.cc)
    file(CONFIGURE OUTPUT ${source} @ONLY CONTENT [=[
#include "helper/scenario/shipped.h"
[[maybe_unused]] static const auto& shipped = etcdlab::ShippedDirectoryOfLibrary() = R"path(@shipped@)path";
]=])
    target_sources(etcdlab-whole INTERFACE ${source})
    add_library(etcdlab::etcdlab ALIAS etcdlab-whole)
endfunction()

# Makes `etcdlab::main`, which adds main() and all commands. The build ID tells versions of the user's code apart.
function(etcdlab_main_target commands needed)
    add_library(etcdlab-whole-main INTERFACE)
    target_link_libraries(etcdlab-whole-main INTERFACE "$<LINK_LIBRARY:WHOLE_ARCHIVE,${commands}>" etcdlab-whole ${needed})
    target_link_options(etcdlab-whole-main INTERFACE LINKER:--build-id=sha1)
    add_library(etcdlab::main ALIAS etcdlab-whole-main)
endfunction()
