# SPDX-License-Identifier: GPL-2.0-only
# What `cmake --install` installs, and what is made of it: a Debian package by `cpack --preset release`, and by
# `cpack --preset archive` an archive that runs on any Linux. The presets `wheel` and `image` repackage that archive's files.

# The program looks for its data beside itself (helper/scenario/shipped.h): in the build, too.
file(MAKE_DIRECTORY ${PROJECT_BINARY_DIR}/share)
file(CREATE_LINK ${PROJECT_SOURCE_DIR}/scenarios ${PROJECT_BINARY_DIR}/share/etcdlab SYMBOLIC)

set(CMAKE_INSTALL_DEFAULT_DIRECTORY_PERMISSIONS
    OWNER_READ OWNER_WRITE OWNER_EXECUTE GROUP_READ GROUP_EXECUTE WORLD_READ WORLD_EXECUTE)
install(TARGETS etcdlab DESTINATION bin)
if(TARGET etcdlab-client)
    add_dependencies(etcdlab etcdlab-client)
    install(TARGETS etcdlab-client DESTINATION libexec/etcdlab)
    # It links GPL-2.0-only code with libraries under Apache-2.0, so helper/packaging/release.sh must not distribute it.
    install(CODE [[set(staged "$ENV{DESTDIR}${CMAKE_INSTALL_PREFIX}")
                   if(DEFINED ENV{ETCDLAB_PUBLISH} AND staged MATCHES "/_CPack_Packages/")
                       file(REMOVE_RECURSE "${staged}/libexec")
                   endif()]])
endif()
install(DIRECTORY scenarios/ DESTINATION share/etcdlab
        FILES_MATCHING PATTERN *.json PATTERN *.csv PATTERN sweep-job.yaml PATTERN etcdlab.html)
install(DIRECTORY scenarios/template DESTINATION share/etcdlab)
install(PROGRAMS scenarios/prometheus.sh scenarios/setup.sh DESTINATION share/etcdlab)
install(DIRECTORY analysis/app/python/etcdlab DESTINATION lib/python3/dist-packages FILES_MATCHING PATTERN *.py PATTERN py.typed
        PATTERN __pycache__ EXCLUDE)

# For `find_package(etcdlab)`. The packages leave it out: it fits only the ns-3 that it was built with.
include(CMakePackageConfigHelpers)
configure_file(helper/cmake/etcdlab-config.cmake.in package/etcdlab-config.cmake @ONLY)
write_basic_package_version_file(package/etcdlab-config-version.cmake COMPATIBILITY AnyNewerVersion)
install(FILES ${PROJECT_BINARY_DIR}/package/etcdlab-config.cmake ${PROJECT_BINARY_DIR}/package/etcdlab-config-version.cmake
              helper/cmake/find-ns3.cmake helper/cmake/library-target.cmake DESTINATION lib/cmake/etcdlab COMPONENT library)
install(TARGETS etcdlab-library etcdlab-main DESTINATION lib COMPONENT library)
foreach(folder ${ETCDLAB_PURE_FOLDERS} ${ETCDLAB_SIMULATED_FOLDERS} model)
    file(GLOB headers CONFIGURE_DEPENDS ${folder}/*.h)
    install(FILES ${headers} DESTINATION include/etcdlab/${folder} COMPONENT library)
endforeach()
install(DIRECTORY helper/ns3 DESTINATION include/etcdlab COMPONENT library)
set(CPACK_INSTALL_CMAKE_PROJECTS "${PROJECT_BINARY_DIR};${PROJECT_NAME};Unspecified;/")

set(CPACK_GENERATOR DEB)
set(CPACK_PACKAGE_CONTACT "etcdlab maintainers <maintainers@users.noreply.etcdlab.example>")
set(CPACK_PACKAGE_DESCRIPTION "etcdlab simulates Kubernetes API servers and their etcd cluster on ns-3. It
predicts write latency, throughput and failover time from the round-trip times,
disks and CPUs of a cluster, and shows the effect of crashes and partitions.")
set(CPACK_STRIP_FILES ON)
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_PACKAGE_RELEASE 1)
set(CPACK_DEBIAN_PACKAGE_SECTION science)
set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS ON)
set(CPACK_DEBIAN_PACKAGE_RECOMMENDS "bash-completion, gnuplot-nox, poppler-utils, python3-pandas")
set(CPACK_DEBIAN_PACKAGE_SUGGESTS "prometheus, etcd-server, etcd-client, haproxy, openssl")
set(CPACK_INSTALL_DEFAULT_DIRECTORY_PERMISSIONS ${CMAKE_INSTALL_DEFAULT_DIRECTORY_PERMISSIONS})
set(CPACK_PACKAGE_FILE_NAME ${PROJECT_NAME}-${PROJECT_VERSION}-linux-${CMAKE_SYSTEM_PROCESSOR}) # the archive's
set(CPACK_ETCDLAB_GCC_VERSION ${CMAKE_CXX_COMPILER_VERSION})
set(CPACK_PRE_BUILD_SCRIPTS ${PROJECT_SOURCE_DIR}/helper/packaging/package-archive.cmake)
set(CPACK_EXTERNAL_ENABLE_STAGING ON) # for the wheel and the image
include(CPack)

install(CODE "set(version ${PROJECT_VERSION}-${CPACK_DEBIAN_PACKAGE_RELEASE})
              set(maintainer \"${CPACK_PACKAGE_CONTACT}\")
              set(source \"${PROJECT_SOURCE_DIR}\")")
install(SCRIPT helper/packaging/package-documents.cmake)
