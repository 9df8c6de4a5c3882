# SPDX-License-Identifier: GPL-2.0-only
cmake_minimum_required(VERSION 4.4)
set(CMAKE_BUILD_TYPE Release CACHE STRING "")
project(my-etcdlab CXX)
find_package(etcdlab REQUIRED)
add_executable(my-etcdlab idea.cc)
target_link_libraries(my-etcdlab PRIVATE etcdlab::main)
