# SPDX-License-Identifier: GPL-2.0-only
# The examples as a project of their own, with an installed etcdlab (docs/developers/ns3-module.md).
cmake_minimum_required(VERSION 4.4)
project(etcdlab-examples CXX)
find_package(etcdlab REQUIRED)

# example(NAME MODULE...): the ns-3 modules that it needs besides those of etcdlab
function(example name)
    add_executable(etcdlab-${name} etcdlab-${name}.cc)
    target_link_libraries(etcdlab-${name} PRIVATE etcdlab::etcdlab ${ARGN})
endfunction()

example(thesis)
example(dumbbell ns3::applications ns3::flow-monitor ns3::point-to-point-layout)
example(wifi ns3::mobility ns3::wifi)
example(helm ns3::point-to-point-layout)
example(traces ns3::point-to-point-layout)
