# SPDX-License-Identifier: GPL-2.0-only
# Deliberately broken builds of etcdlab, one for each patch: etcdlab-mutant-NAME. A patch is applied to
# copies of the files it names, and these stand in for the originals when the program is linked; so a
# mutant costs the compilation of a file or two, and nothing in the product is there for its sake.
# Patches change .cc files only: other files would not see a changed header.
file(GLOB patches CONFIGURE_DEPENDS *.patch)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${patches})

# The trees that patches may touch are compiled once more, with an object of its own for each file that one does touch.
etcdlab_take_out(sources other_objects model/raft model/storage model/etcd)
add_library(etcdlab-mutable OBJECT EXCLUDE_FROM_ALL ${sources})
target_link_libraries(etcdlab-mutable PUBLIC etcdlab-flags Boost::headers nlohmann_json::nlohmann_json etcdlab-ns3
                      ${SQLITECPP_LIBRARY} SQLite3::SQLite3 fmt::fmt ${UTF8PROC_LIBRARY} ${YAML_LIBRARY} ${ETCDLAB_ALLOCATOR})
target_precompile_headers(etcdlab-mutable PRIVATE ${PROJECT_SOURCE_DIR}/model/ns3-headers.h)
etcdlab_join_by_folder(etcdlab-mutable model/etcd)

add_custom_target(mutants)
foreach(patch ${patches})
    get_filename_component(name ${patch} NAME_WE)
    file(STRINGS ${patch} touched REGEX "^[+][+][+] b/")
    list(TRANSFORM touched REPLACE "^[+][+][+] b/" "")
    set(directory ${CMAKE_CURRENT_BINARY_DIR}/${name})
    list(TRANSFORM touched PREPEND "${directory}/" OUTPUT_VARIABLE mutated)
    list(TRANSFORM touched PREPEND "${PROJECT_SOURCE_DIR}/" OUTPUT_VARIABLE originals)
    set_source_files_properties(${originals} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
    add_custom_command(
        OUTPUT ${mutated}
        COMMAND sh ${CMAKE_CURRENT_SOURCE_DIR}/apply.sh ${patch} ${directory} ${touched}
        WORKING_DIRECTORY ${PROJECT_SOURCE_DIR}
        DEPENDS ${patch} ${originals} ${CMAKE_CURRENT_SOURCE_DIR}/apply.sh
        VERBATIM)
    list(JOIN touched "|" pattern)
    add_executable(etcdlab-mutant-${name} EXCLUDE_FROM_ALL ${mutated} ${other_objects} $<TARGET_OBJECTS:etcdlab-commands>
                   "$<FILTER:$<TARGET_OBJECTS:etcdlab-mutable>,EXCLUDE,/(${pattern})[.]o$>")
    # Only what it links: its objects are named above.
    target_link_libraries(etcdlab-mutant-${name} PRIVATE $<TARGET_PROPERTY:etcdlab-mutable,INTERFACE_LINK_LIBRARIES>)
    add_dependencies(mutants etcdlab-mutant-${name})
    etcdlab_script_test(Mutation.${name} mutants ${CMAKE_CURRENT_SOURCE_DIR}/caught.sh $<TARGET_FILE:etcdlab-mutant-${name}>)
endforeach()

# A violated invariant ends `etcdlab run` with exit code 3 and leaves evidence, not results.
etcdlab_script_test(Mutation.EvidenceIsKept mutants
                    ${CMAKE_CURRENT_SOURCE_DIR}/evidence.sh $<TARGET_FILE:etcdlab-mutant-acknowledge-before-sync>)

# CI builds no mutant, but notices when the code has moved away from a patch.
etcdlab_script_test(Mutation.PatchesApply integration sh -c [[cat "$@" | patch --dry-run --force --strip=1 --fuzz=0]] - ${patches})
set_tests_properties(Mutation.PatchesApply PROPERTIES WORKING_DIRECTORY ${PROJECT_SOURCE_DIR})
