# SPDX-License-Identifier: GPL-2.0-only
# What shortens the build. None of it changes a result, and a launcher or linker that the user has chosen stays.

option(ETCDLAB_FAST_COMPILE "optimise less where that costs more build time than it saves run time (the presets do)" OFF)
set(ETCDLAB_ENGINE_FLAGS)  # for the code that every message passes
set(ETCDLAB_LIBRARY_FLAGS) # for the rest of one run
set(ETCDLAB_COMMAND_FLAGS) # for code in which no simulated time passes
if(ETCDLAB_FAST_COMPILE)
    set(ETCDLAB_ENGINE_FLAGS $<$<CONFIG:Release>:-O3>)
    set(ETCDLAB_LIBRARY_FLAGS $<$<CONFIG:Release>:-O1>)
    set(ETCDLAB_COMMAND_FLAGS $<IF:$<CONFIG:Release>,-Og,-O0>)
    if(CMAKE_CXX_COMPILER_ID STREQUAL GNU)
        # These two parts of -O2 take time, and save no instructions of a run.
        target_compile_options(etcdlab-flags INTERFACE -fno-devirtualize-speculatively -fno-schedule-insns2)
        # GCC collects its garbage from 256 MB on, which every group exceeds. With this it begins at 1 GB.
        target_compile_options(etcdlab-flags INTERFACE --param=ggc-min-heapsize=524288)
    endif()
endif()

if(NOT PROJECT_IS_TOP_LEVEL)
    return()
endif()

option(ETCDLAB_CCACHE "use ccache if it is installed" ON)
find_program(CCACHE_PROGRAM ccache)
if(ETCDLAB_CCACHE AND CCACHE_PROGRAM AND NOT CMAKE_CXX_COMPILER_LAUNCHER)
    # Without this sloppiness ccache ignores files that use a precompiled header (its manual, "Precompiled headers"). The depend
    # mode spares a cache miss the preprocessor run.
    set(CMAKE_CXX_COMPILER_LAUNCHER env CCACHE_SLOPPINESS=pch_defines,time_macros CCACHE_DEPEND=1 ${CCACHE_PROGRAM})
endif()

if(NOT CMAKE_LINKER_TYPE AND NOT "${CMAKE_CXX_FLAGS} ${CMAKE_EXE_LINKER_FLAGS}" MATCHES "-fuse-ld|--ld-path|-flto"
   AND NOT CMAKE_INTERPROCEDURAL_OPTIMIZATION)
    # Not cached, so that a linker which is installed or removed later is noticed.
    foreach(linker mold lld)
        execute_process(COMMAND ${CMAKE_CXX_COMPILER} -fuse-ld=${linker} -Wl,--version
                        RESULT_VARIABLE failed OUTPUT_QUIET ERROR_QUIET)
        if(NOT failed)
            add_link_options(-fuse-ld=${linker})
            break()
        endif()
    endforeach()
endif()
