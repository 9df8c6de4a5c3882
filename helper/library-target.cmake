# SPDX-License-Identifier: GPL-2.0-only
# Makes `etcdlab::etcdlab`, the same in a project that fetches etcdlab and in one that finds it installed.
function(etcdlab_library_target library headers definitions)
    add_library(etcdlab-whole INTERFACE)
    # Whole, because a linker drops from a static library whatever registers itself.
    target_link_libraries(etcdlab-whole INTERFACE "$<LINK_LIBRARY:WHOLE_ARCHIVE,${library}>" etcdlab-ns3 Boost::headers
                          nlohmann_json::nlohmann_json ${UTF8PROC_LIBRARY})
    target_include_directories(etcdlab-whole SYSTEM INTERFACE ${headers})
    target_compile_definitions(etcdlab-whole INTERFACE NS3_LOG_ENABLE NS3_ASSERT_ENABLE ${definitions})
    target_compile_features(etcdlab-whole INTERFACE cxx_std_$<IF:$<VERSION_LESS:${ns3_VERSION},3.46>,20,23>)
    add_library(etcdlab::etcdlab ALIAS etcdlab-whole)
endfunction()
