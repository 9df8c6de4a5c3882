# SPDX-License-Identifier: GPL-2.0-only
# Deliberately broken builds of etcdlab, one for each patch: etcdlab-mutant-NAME. A patch is applied to
# copies of the files it names, and these stand in for the originals when the program is linked; so a
# mutant costs the compilation of a file or two, and nothing in the product is there for its sake.
# Patches change .cc files only: other files would not see a changed header.
find_program(PATCH_PROGRAM patch)
if(NOT PATCH_PROGRAM)
    message(STATUS "patch is missing: no mutation tests (test/run.sh installs it)")
    return()
endif()

# What takes the place of a whole object needs one to take.
file(GLOB patches CONFIGURE_DEPENDS *.patch)
foreach(patch ${patches})
    file(STRINGS ${patch} touched REGEX "^[+][+][+] b/")
    list(TRANSFORM touched REPLACE "^[+][+][+] b/" "${PROJECT_SOURCE_DIR}/")
    set_source_files_properties(${touched} TARGET_DIRECTORY etcdlab-pure PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
endforeach()

# Those that continuous integration builds and runs; test/mutation/run.sh does all.
set(ETCDLAB_TESTED_MUTATIONS acknowledge-before-sync read-before-own-commit skip-read-index-round)

foreach(patch ${patches})
    get_filename_component(name ${patch} NAME_WE)
    file(STRINGS ${patch} touched REGEX "^[+][+][+] b/")
    list(TRANSFORM touched REPLACE "^[+][+][+] b/" "")
    set(directory ${CMAKE_CURRENT_BINARY_DIR}/${name})
    list(TRANSFORM touched PREPEND "${directory}/" OUTPUT_VARIABLE mutated)
    list(TRANSFORM touched PREPEND "${PROJECT_SOURCE_DIR}/" OUTPUT_VARIABLE originals)
    set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${patch})
    add_custom_command(
        OUTPUT ${mutated}
        COMMAND sh ${CMAKE_CURRENT_SOURCE_DIR}/apply.sh ${patch} ${directory} ${touched}
        WORKING_DIRECTORY ${PROJECT_SOURCE_DIR}
        DEPENDS ${patch} ${originals} ${CMAKE_CURRENT_SOURCE_DIR}/apply.sh
        VERBATIM)
    set(objects "$<TARGET_OBJECTS:etcdlab-analysis>" "$<TARGET_OBJECTS:etcdlab-studies>" ${ETCDLAB_OBJECTS})
    set(kept "${objects}")
    foreach(file ${touched})
        string(REPLACE "." "[.]" pattern "/${file}")
        set(kept "$<FILTER:${kept},EXCLUDE,${pattern}[.]o$>")
    endforeach()
    add_executable(etcdlab-mutant-${name} EXCLUDE_FROM_ALL
                   $<TARGET_OBJECTS:etcdlab> ${mutated} ${kept})
    # The objects are named above, and must not be linked a second time.
    target_link_libraries(etcdlab-mutant-${name} PRIVATE etcdlab-flags Boost::headers nlohmann_json::nlohmann_json
                          etcdlab-ns3 CLI11::CLI11 ${UTF8PROC_LIBRARY})
endforeach()

foreach(name ${ETCDLAB_TESTED_MUTATIONS})
    set_target_properties(etcdlab-mutant-${name} PROPERTIES EXCLUDE_FROM_ALL FALSE)
    add_test(NAME Mutation.${name}
             COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/run.sh --built-in ${PROJECT_BINARY_DIR} ${name})
endforeach()

# A broken promise ends `etcdlab run` with exit code 3 and leaves evidence, not results.
add_test(NAME Mutation.EvidenceIsKept
         COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/evidence.sh $<TARGET_FILE:etcdlab-mutant-acknowledge-before-sync>)
