# SPDX-License-Identifier: GPL-2.0-only
# Run by `cpack --preset wheel` after package-archive.cmake: builds the Python package with the archive's files in it (setup.py).
execute_process(COMMAND ${CMAKE_COMMAND} -E env ETCDLAB_ARCHIVE=${root}
                        /usr/bin/python3 -m pip wheel --quiet --no-deps --no-index --no-build-isolation
                        --wheel-dir ${CPACK_TOPLEVEL_DIRECTORY} ${CMAKE_CURRENT_LIST_DIR}/../..
                RESULT_VARIABLE failed)
if(failed)
    message(FATAL_ERROR "pip could not build the wheel (scenarios/setup.sh --wheel installs what it needs)")
endif()
file(GLOB CPACK_EXTERNAL_BUILT_PACKAGES ${CPACK_TOPLEVEL_DIRECTORY}/*.whl)
