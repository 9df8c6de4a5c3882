# SPDX-License-Identifier: GPL-2.0-only
# A unity build compiles a group of files as one translation unit, which instantiates the templates that they share only once.

# etcdlab_join_by_folder(TARGET [TREE...])
# Makes one group of each folder. All folders in a TREE (the first that matches) make one group together. Names that are local to a
# file can clash only inside its group.
#
# With ETCDLAB_UNITY_BYTES, each folder is instead split into groups with at most that much source, so that an edit recompiles less.
function(etcdlab_join_by_folder target)
    get_filename_component(root ${CMAKE_CURRENT_FUNCTION_LIST_DIR}/../.. ABSOLUTE)
    get_target_property(sources ${target} SOURCES)
    list(JOIN ARGN "|" trees)
    set(bytes 0)
    foreach(source ${sources})
        get_filename_component(folder ${source}/.. ABSOLUTE)
        file(RELATIVE_PATH folder ${root} ${folder})
        string(MAKE_C_IDENTIFIER "${folder}" group)
        if(ETCDLAB_UNITY_BYTES AND EXISTS ${source})
            file(SIZE ${source} size)
            math(EXPR bytes "${bytes} + ${size}")
            if(bytes GREATER ETCDLAB_UNITY_BYTES OR NOT folder STREQUAL previous_folder)
                get_filename_component(first_file ${source} NAME_WE)
                set(bytes ${size})
            endif()
            set(previous_folder ${folder})
            string(APPEND group _${first_file})
        elseif(trees AND "${folder}/" MATCHES "^(${trees})/")
            string(MAKE_C_IDENTIFIER ${CMAKE_MATCH_1} group)
        endif()
        set_source_files_properties(${source} PROPERTIES UNITY_GROUP ${group})
    endforeach()
    set_target_properties(${target} PROPERTIES UNITY_BUILD_MODE GROUP)
endfunction()

# etcdlab_take_out(SOURCES OBJECTS TREE...)
# For a program in which some trees of the product are compiled differently. Sets SOURCES to the files in those trees, and OBJECTS to
# the compiled objects of everything else. Each tree must consist of whole groups.
function(etcdlab_take_out sources_variable objects_variable)
    list(JOIN ARGN "|" trees)
    string(REGEX REPLACE "[/-]" "_" groups "${trees}")
    set(all_sources)
    set(objects)
    foreach(part ${ETCDLAB_ALL_PARTS})
        get_target_property(sources ${part} SOURCES)
        list(APPEND all_sources ${sources})
        list(APPEND objects "$<FILTER:$<TARGET_OBJECTS:${part}>,EXCLUDE,[.]dir/([.]/)?(cmake_pch|Unity/unity_(${groups})_|(${trees})/)>")
    endforeach()
    list(FILTER all_sources INCLUDE REGEX "/(${trees})/.*[.]cc$")
    set(${sources_variable} ${all_sources} PARENT_SCOPE)
    set(${objects_variable} ${objects} PARENT_SCOPE)
endfunction()
