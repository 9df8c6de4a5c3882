# SPDX-License-Identifier: GPL-2.0-only
# Run by `cmake --install`: generates the man page, the shell completions, the manual, the changelog and the copyright file.
# `version`, `maintainer` and `source` come from package.cmake.
#
# Add the notice of a new header-only library here, and to scenarios/build-page.sh if the web app uses it. package-archive.cmake
# adds those of shared libraries, and test/notices.sh checks all.
set(prefix "$ENV{DESTDIR}${CMAKE_INSTALL_PREFIX}")

get_filename_component(prefix ${prefix} ABSOLUTE) # MkDocs would resolve a relative path in the source tree
set(documents ${prefix}/share/doc/etcdlab)

# The manual comes first, because the help says where it is.
set(manual_packages)
execute_process(COMMAND ${CMAKE_COMMAND} -E env PYTHONDONTWRITEBYTECODE=1
                        mkdocs build --config-file ${source}/mkdocs.yml --site-dir ${documents}/manual
                RESULT_VARIABLE failed OUTPUT_VARIABLE log ERROR_VARIABLE log)
find_program(MKDOCS mkdocs)
if(NOT failed)
    set(manual_packages mkdocs-material)
    file(WRITE ${prefix}/share/doc-base/etcdlab.manual "Document: etcdlab-manual
Title: etcdlab manual
Abstract: Tutorial, guides and reference of etcdlab, a simulator of etcd clusters
Section: Science/Engineering

Format: HTML
Index: /usr/share/doc/etcdlab/manual/index.html
Files: /usr/share/doc/etcdlab/manual/*/*.html
")
elseif(NOT MKDOCS OR log MATCHES "Unrecognised theme name|No module named")
    message(WARNING "No manual: MkDocs or its Material theme is missing (scenarios/setup.sh --docs installs them)")
else()
    message(FATAL_ERROR "The manual does not build:\n${log}")
endif()

# print(VARIABLE ARGUMENT...): what the installed program prints. `man` indents by 7 of 80 columns.
function(print variable)
    execute_process(COMMAND ${CMAKE_COMMAND} -E env COLUMNS=72 ${prefix}/bin/etcdlab ${ARGN}
                    OUTPUT_VARIABLE text COMMAND_ERROR_IS_FATAL ANY)
    set(${variable} "${text}" PARENT_SCOPE)
endfunction()

# The man page is `etcdlab --help-all` in its own layout, with a heading for each command.
print(page --help-all)
string(REGEX REPLACE ".*/_CPack_Packages/[^/]+/DEB/[^/]+" "" final "${CMAKE_INSTALL_PREFIX}") # without CPack's staging folder
string(REGEX REPLACE ".*/_CPack_Packages/.*" "." final "${final}")
string(REPLACE "${prefix}/" "${final}/" page "${page}")
string(REPLACE "\\" "\\e" page "${page}")
string(REPLACE "-" "\\-" page "${page}")
string(REPLACE "'" "\\(aq" page "${page}")
string(REPLACE "\n." "\n\\&." page "${page}")
string(REGEX REPLACE "\n+etcdlab ([^\n]+)\n=+\n+" "\n.SS \\1\n" page "${page}")
string(REGEX REPLACE "\n(Examples|Usage|Arguments|Options):" "\n\\\\fB\\1:\\\\fR" page "${page}")
string(FIND "${page}" "\n.SS " first)
if(first EQUAL -1)
    message(FATAL_ERROR "No man page: `etcdlab --help-all` printed no underlined heading of a command")
endif()
string(SUBSTRING "${page}" 0 ${first} description)
string(SUBSTRING "${page}" ${first} -1 commands)
string(REGEX REPLACE "\n[.]SS [^\n]+\n" "\\0.nf\n" commands "${commands}")
string(TIMESTAMP day "%Y-%m-%d" UTC)
file(WRITE ${prefix}/share/man/man1/etcdlab.1 ".TH ETCDLAB 1 ${day} \"etcdlab ${version}\" \"User Commands\"
.SH NAME
etcdlab \\- simulate Kubernetes API servers and their etcd cluster
.SH DESCRIPTION
.nf
${description}
.SH COMMANDS${commands}")

print(script completion bash)
file(WRITE ${prefix}/share/bash-completion/completions/etcdlab "${script}")
print(script completion zsh)
file(WRITE ${prefix}/share/zsh/vendor-completions/_etcdlab "${script}")
print(script completion fish)
file(WRITE ${prefix}/share/fish/vendor_completions.d/etcdlab.fish "${script}")

# Changes are told by CHANGES.md; Debian wants to know who made the package, too.
string(TIMESTAMP date "%a, %d %b %Y %H:%M:%S +0000" UTC)
file(WRITE ${documents}/changelog.Debian "etcdlab (${version}) unstable; urgency=medium

  * See changelog.gz for the changes in etcdlab.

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

The names and help texts of etcd's metrics, and the field names of its gRPC API, are copyright The etcd Authors,
under the Apache License 2.0 (/usr/share/common-licenses/Apache-2.0).

The web app, etcdlab.html, contains the notices of its own parts. Search its HTML source for id=\"licences\".

The programs and the manual contain parts of the following packages. Their copyright files follow.
")
set(packages libns3-dev nlohmann-json3-dev libcli11-dev libsqlitecpp-dev libfmt-dev ${manual_packages})
if(EXISTS ${prefix}/libexec/etcdlab/etcdlab-client AND NOT final STREQUAL ".") # the archive leaves that program out
    list(APPEND packages libgrpc++-dev libprotobuf-dev libabsl-dev)
endif()
foreach(package ${packages})
    file(GLOB copyright /usr/share/doc/${package}/copyright)
    if(copyright)
        file(READ ${copyright} text)
        file(APPEND ${documents}/copyright "\n==== ${package}\n${text}")
    endif()
endforeach()
# Boost's copyright file has 2 MB. The headers that etcdlab uses need only the license itself.
file(GLOB copyright /usr/share/doc/libboost1*[0-9]-dev/copyright)
if(copyright)
    list(GET copyright -1 copyright)
    file(READ ${copyright} text)
    string(REGEX MATCH "\nLicense: BSL-1.0(\n [^\n]*)+" text "${text}")
    file(APPEND ${documents}/copyright "\n==== Boost${text}\n")
endif()
