# SPDX-License-Identifier: GPL-2.0-only
# A unity build compiles a group of files as one translation unit, which instantiates the templates that they share only once.
# Most compile time goes into those. For the same reason, the product uses model/base/json-text.h and regular-expression.h instead of
# nlohmann's parse and dump, and of std::regex.

# etcdlab_join_by_folder(TARGET [TREE...])
# Makes one group of each folder. All folders in a TREE (the first that matches) make one group together. A TREE is a regular
# expression, so it can join several folders. Names that are local to a file can clash only inside its group.
#
# With ETCDLAB_UNITY_BYTES, each folder is instead split into groups with at most that much source, so that an edit recompiles less.
function(etcdlab_join_by_folder target)
    get_filename_component(root ${CMAKE_CURRENT_FUNCTION_LIST_DIR}/../.. ABSOLUTE)
    get_target_property(sources ${target} SOURCES)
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
        else()
            foreach(tree ${ARGN})
                if("${folder}/" MATCHES "^(${tree})/")
                    string(MAKE_C_IDENTIFIER ${tree} group)
                    break()
                endif()
            endforeach()
        endif()
        set_source_files_properties(${source} PROPERTIES UNITY_GROUP ${group})
    endforeach()
    set_target_properties(${target} PROPERTIES UNITY_BUILD_MODE GROUP)
endfunction()

# etcdlab_compile_group(TARGET TREE OPTION...)
# Gives further options to the group of a TREE, if the build has that group. GCC would take some options from a precompiled header, so
# the group does without.
function(etcdlab_compile_group target tree)
    string(MAKE_C_IDENTIFIER ${tree} group)
    set_source_files_properties(${CMAKE_CURRENT_BINARY_DIR}/CMakeFiles/${target}.dir/Unity/unity_${group}_cxx.cxx
                                PROPERTIES COMPILE_OPTIONS "${ARGN}" SKIP_PRECOMPILE_HEADERS ON)
endfunction()

# etcdlab_take_out(SOURCES OBJECTS TREE...)
# For a program in which some trees of the product are compiled differently. Sets SOURCES to the files of all groups that have files
# in those trees, and OBJECTS to the compiled objects of everything else.
function(etcdlab_take_out sources_variable objects_variable)
    list(JOIN ARGN "|" trees)
    set(taken)
    set(objects)
    foreach(part ${ETCDLAB_ALL_PARTS})
        get_target_property(sources ${part} SOURCES)
        set(groups)
        foreach(source ${sources})
            get_source_file_property(group_of_${source} ${source} TARGET_DIRECTORY ${part} UNITY_GROUP)
            if(source MATCHES "^${PROJECT_SOURCE_DIR}/(${trees})/")
                list(APPEND groups ${group_of_${source}})
            endif()
        endforeach()
        set(left_out cmake_pch)
        foreach(source ${sources})
            if(group_of_${source} IN_LIST groups)
                list(APPEND taken ${source})
                file(RELATIVE_PATH file ${PROJECT_SOURCE_DIR} ${source})
                list(APPEND left_out Unity/unity_${group_of_${source}}_cxx ${file})
            endif()
        endforeach()
        list(REMOVE_DUPLICATES left_out)
        list(JOIN left_out "|" left_out)
        list(APPEND objects "$<FILTER:$<TARGET_OBJECTS:${part}>,EXCLUDE,[.]dir/([.]/)?(${left_out})>")
    endforeach()
    set(${sources_variable} ${taken} PARENT_SCOPE)
    set(${objects_variable} ${objects} PARENT_SCOPE)
endfunction()
