# SPDX-License-Identifier: GPL-2.0-only
# The simulator as WebAssembly, for the page of `etcdlab explore` where no program answers: engine.js and engine.wasm.
# CMakeLists.txt includes this when emscripten compiles, from scenarios/build-page.sh. There Debian's packages give no libraries,
# only headers and sources.

enable_language(C)
set(packages ${PROJECT_SOURCE_DIR}/build/debian-source)
file(GLOB ns3 ${packages}/ns3-bookworm/ns-3.*)
set(utf8proc ${packages}/utf8proc-bookworm)
set(yaml ${packages}/libyaml-bookworm)
if(NOT (ns3 AND EXISTS ${utf8proc} AND EXISTS ${yaml}))
    message(FATAL_ERROR "the sources of ns-3, utf8proc and libyaml are missing: scenarios/build-page.sh fetches them")
endif()

# Links, because /usr/include as a whole has another C library's headers, and ns-3's are to be included as ns3/….
set(headers ${PROJECT_BINARY_DIR}/include)
file(MAKE_DIRECTORY ${headers}/ns3)
foreach(library boost nlohmann fmt fast_float)
    file(CREATE_LINK /usr/include/${library} ${headers}/${library} SYMBOLIC)
endforeach()
foreach(module core network bridge internet point-to-point traffic-control)
    foreach(folder model helper utils)
        file(GLOB found ${ns3}/src/${module}/${folder}/*.h)
        foreach(header ${found})
            get_filename_component(name ${header} NAME)
            file(CREATE_LINK ${header} ${headers}/ns3/${name} SYMBOLIC)
        endforeach()
        file(GLOB found ${ns3}/src/${module}/${folder}/*.cc)
        list(APPEND ns3_files ${found})
    endforeach()
endforeach()
foreach(has STDINT_H INTTYPES_H SYS_TYPES_H SYS_STAT_H DIRENT_H STDLIB_H GETENV SIGNAL_H __UINT128_T)
    string(APPEND ns3_config "#define HAVE_${has} 1\n")
endforeach()
file(CONFIGURE OUTPUT ${headers}/ns3/core-config.h CONTENT "#define INT64X64_USE_128\n${ns3_config}")

# Not what needs further modules or other systems, and not what no simulation of etcdlab uses.
string(JOIN "|" ns3_unused .*-probe .*-calculators point-to-point-remote-channel example-as-test version win32-fd-reader
       int64x64-cairo des-metrics length csv-reader .*ipv6-address-helper rip.* packet-socket-client packet-socket-server packetbb
       radiotap-header sll-header simple-.* error-channel delay-jitter-estimation bit-.*serializer
       "tcp-(bic|dctcp|highspeed|htcp|hybla|illinois|ledbat|lp|scalable|vegas|veno|westwood|yeah)"
       "(cobalt|fq-cobalt|fq-pie|pie|mq|red|tbf)-queue-disc")
list(FILTER ns3_files EXCLUDE REGEX "/(${ns3_unused})\\.cc$")

# -fmath-errno: without it Clang 19 crashes at std::pow of long doubles, which ns-3's headers call.
add_compile_options(-fwasm-exceptions -fmath-errno)
include_directories(SYSTEM ${headers})

add_library(ns3 OBJECT ${ns3_files})
target_compile_options(ns3 PRIVATE -w)
# Joined files: each has a variable called g_log, and these have further names in common with others.
set_source_files_properties(${ns3}/src/network/utils/mac48-address.cc ${ns3}/src/network/utils/mac64-address.cc
                            ${ns3}/src/network/utils/net-device-queue-interface.cc PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
set_target_properties(ns3 PROPERTIES CXX_STANDARD 17 UNITY_BUILD_BATCH_SIZE 40 UNITY_BUILD_UNIQUE_ID NS3_FILE
                      UNITY_BUILD_CODE_BEFORE_INCLUDE "#define NS3_JOIN(a, b) a##b
#define NS3_NAME(a, b) NS3_JOIN(a, b)
#define g_log NS3_NAME(g_log, NS3_FILE)")

add_library(utf8proc OBJECT ${utf8proc}/utf8proc.c)

# Only libyaml's parser. Its own build would define the version, which nothing here asks for.
add_library(yaml OBJECT ${yaml}/src/api.c ${yaml}/src/reader.c ${yaml}/src/scanner.c ${yaml}/src/parser.c)
target_include_directories(yaml SYSTEM PUBLIC ${yaml}/include)
target_compile_definitions(yaml PRIVATE YAML_VERSION_MAJOR=0 YAML_VERSION_MINOR=0 YAML_VERSION_PATCH=0 YAML_VERSION_STRING="")
target_compile_options(yaml PRIVATE -w)
set_target_properties(yaml PROPERTIES UNITY_BUILD OFF) # its private header has no include guard

# Of what people do with results, the page needs this. Where it begins to need more, the linker names that.
set(studies ${ETCDLAB_STUDIES} ${ETCDLAB_ANALYSIS})
string(JOIN "|" needed "(advice|advise|change|closed-form|import|input|lab|ladder|leaders|metrics|review|stored|topology|yaml|app/server)/.*"
       report/run/.* migrate/older-results process/tried-run emulatable "batch/(shorthand|task)"
       "compare/(clients|clients-report|figures|comparison|comparison-report|thesis-measurements)"
       "output/(charts|document|html|html-page|renderers|wrapping)" report-assets "(leader|metric|verdict|warning)-words"
       variant-table run-logged watch-silences
       "sweep/(expression|formula|plan-value|usual-metrics|reported-sweep|sweep-(view|metrics|comparison|headline|verdict)|plot-axes)")
list(FILTER studies INCLUDE REGEX "/(${needed})\\.cc$")
string(JOIN "|" unused page-server built-page starter             # they serve, or read files
       ask-prometheus http-get                               # nothing leaves the browser
       timers-report capacity-report                         # the page does not ask that
       lab-directories lab-mistakes submission download      # for the directories of labs
       advise timers class-grades)                                # they start processes
list(FILTER studies EXCLUDE REGEX "/(${unused})\\.cc$")

set(precompiled model/ns3-headers.h ${ETCDLAB_STANDARD_HEADERS})
add_library(etcdlab-pure OBJECT ${ETCDLAB_PURE})
target_include_directories(etcdlab-pure PUBLIC ${PROJECT_SOURCE_DIR} ${utf8proc})
target_compile_definitions(etcdlab-pure PUBLIC ${ETCDLAB_DEFINITIONS} FMT_HEADER_ONLY)
target_precompile_headers(etcdlab-pure PRIVATE ${precompiled})
add_library(etcdlab-simulated OBJECT ${ETCDLAB_SIMULATED})
target_link_libraries(etcdlab-simulated PUBLIC etcdlab-pure)
target_precompile_headers(etcdlab-simulated REUSE_FROM etcdlab-pure)

add_executable(engine ${studies})
target_link_libraries(engine PRIVATE etcdlab-simulated etcdlab-pure ns3 utf8proc yaml)
target_precompile_headers(engine REUSE_FROM etcdlab-pure)
foreach(target etcdlab-pure etcdlab-simulated engine)
    etcdlab_join_by_folder(${target})
endforeach()
# The program finds its files beside itself (helper/scenario/shipped.h).
file(GLOB_RECURSE shipped CONFIGURE_DEPENDS RELATIVE ${PROJECT_SOURCE_DIR}/scenarios scenarios/*.json scenarios/*.csv)
list(FILTER shipped EXCLUDE REGEX "schema|grafana/")
# Only lab-directories reads the editions of older releases. Labs may extend the scenarios beside them.
list(FILTER shipped EXCLUDE REGEX "^labs/[0-9.]+/[^/]+/")
# The page brings the labs themselves (LabsElement in page-scenario.h).
list(FILTER shipped EXCLUDE REGEX "/lab\\.json$")
foreach(file ${shipped})
    target_link_options(engine PRIVATE "--embed-file=${PROJECT_SOURCE_DIR}/scenarios/${file}@/share/etcdlab/${file}")
    set_property(TARGET engine APPEND PROPERTY LINK_DEPENDS ${PROJECT_SOURCE_DIR}/scenarios/${file})
endforeach()
target_link_options(engine PRIVATE -fwasm-exceptions --no-entry -sMODULARIZE -sEXPORT_NAME=Engine
                    -sEXPORTED_FUNCTIONS=_Answer,_InstallLab -sEXPORTED_RUNTIME_METHODS=ccall -sENVIRONMENT=web,worker,node -sFORCE_FILESYSTEM
                    -sALLOW_MEMORY_GROWTH -sINITIAL_MEMORY=56MB -sMAXIMUM_MEMORY=2GB
                    -sSTACK_SIZE=28MB) # ccall puts a request of up to 24 MB on the stack
