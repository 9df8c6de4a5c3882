# SPDX-License-Identifier: GPL-2.0-only
# Run by `cmake --install`: the man page, the changelog and the copyright file, from what says it already.
# `version`, `maintainer` and `source` come from package.cmake.
set(prefix "$ENV{DESTDIR}${CMAKE_INSTALL_PREFIX}")

# The man page is `etcdlab --help-all`, with a heading for each command.
find_program(HELP2MAN help2man)
if(HELP2MAN)
    execute_process(COMMAND ${HELP2MAN} --no-info --help-option=--help-all
                            "--name=network simulation of a Kubernetes API server and its etcd cluster" ${prefix}/bin/etcdlab
                    OUTPUT_VARIABLE page COMMAND_ERROR_IS_FATAL ANY)
    string(REGEX REPLACE "\n[.]PP\nSubcommands:\n([a-z]+)\n[.]IP\n" "\n.SH COMMANDS\n.SS \\1\n" page "${page}")
    string(REGEX REPLACE "\n[.]PP\n([a-z]+)\n[.]IP\n" "\n.SS \\1\n" page "${page}")
    string(REGEX REPLACE "\n([.]IP\n)?(Positionals|Options|Subcommands):\n" "\n.PP\n\\2:\n" page "${page}")
    file(WRITE ${prefix}/share/man/man1/etcdlab.1 "${page}")
else()
    message(WARNING "No man page: help2man is missing (scenarios/setup.sh --package installs it)")
endif()

# Changes are told by CHANGES.md; Debian wants to know who made the package, too.
set(documents ${prefix}/share/doc/etcdlab)
string(TIMESTAMP date "%a, %d %b %Y %H:%M:%S +0000" UTC)
file(WRITE ${documents}/changelog.Debian "etcdlab (${version}) unstable; urgency=medium

  * What is new in etcdlab itself stands in changelog.gz.

 -- ${maintainer}  ${date}
")
configure_file(${source}/CHANGES.md ${documents}/changelog COPYONLY)
file(GLOB compressed ${prefix}/share/man/man1/etcdlab.1 ${documents}/changelog*)
execute_process(COMMAND gzip -9nf ${compressed} COMMAND_ERROR_IS_FATAL ANY)

# Some libraries become part of the program, and want to be named with it.
file(WRITE ${documents}/copyright "etcdlab is free software: you can use, change and share it under the terms of the GNU General
Public License, version 2 and no other. On Debian systems the license is in
/usr/share/common-licenses/GPL-2.

Copyright: the authors of etcdlab

The program has parts of these libraries in it, and below is what their packages say of them.
")
foreach(package nlohmann-json3-dev libcli11-dev libfmt-dev)
    file(GLOB copyright /usr/share/doc/${package}/copyright)
    if(copyright)
        file(READ ${copyright} text)
        file(APPEND ${documents}/copyright "\n==== ${package}\n${text}")
    endif()
endforeach()
