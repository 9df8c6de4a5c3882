# SPDX-License-Identifier: GPL-2.0-only
# Run by `cpack --preset archive` on what it has installed into a folder: makes that run on any Linux, from anywhere. The wheel and
# the container image are made of the same folder.
#
# The libraries that the program needs go with it, glibc included: a program that was built with Debian 12's glibc does not start
# with the older one of RHEL 8 or Ubuntu 22.04. A glibc works with its own loader only, and a program names its loader by an
# absolute path. ($ORIGIN and patchelf find libraries, not loaders, and Debian has no ns-3 to link statically.) So bin/etcdlab is a
# script that starts the loader, and the loader starts the program:
#
#   bin/etcdlab           the script
#   lib/etcdlab           the loader, by the name that `top` and `killall` shall know
#   lib/etcdlab-program   the program; /proc/self/exe names the loader, so everything else lies where it looks: in ../share
#   lib/lib*.so.*         its libraries. --library-path is for this one process. The programs that it starts, a shell or gnuplot,
#                         have the system's own, as they would not with LD_LIBRARY_PATH.
if(NOT CPACK_GENERATOR MATCHES "^(TGZ|External)$")
    return() # Debian's package needs none of this
endif()
set(root ${CPACK_TEMPORARY_INSTALL_DIRECTORY})
set(program ${root}/bin/etcdlab)
file(MAKE_DIRECTORY ${root}/lib)
file(RENAME ${program} ${root}/lib/etcdlab-program)
file(WRITE ${program} [=[#!/bin/sh
# Start etcdlab with the libraries that lie beside it, whatever this system has.
file=$(readlink -f -- "$0")
lib=${file%/bin/*}/lib
case $lib in
*[:\;]*) echo "etcdlab: libraries are not found in a folder with \":\" or \";\" in its name: rename $lib" >&2; exit 2 ;;
esac
# The program uses its name in the commands that it prints. The wheel's command passes its own.
name=${ETCDLAB_ARGV0:-$0}
unset ETCDLAB_ARGV0
[ "$(command -v etcdlab)" != "$name" ] || name=etcdlab
exec "$lib/etcdlab" --argv0 "$name" --library-path "$lib" "$lib/etcdlab-program" "$@"
]=])
file(CHMOD ${program} FILE_PERMISSIONS OWNER_READ OWNER_WRITE OWNER_EXECUTE GROUP_READ GROUP_EXECUTE WORLD_READ WORLD_EXECUTE)

# The client of `etcdlab emulate` stays at home: its gRPC is as large as all the rest, and etcd comes from packages, too.
file(REMOVE_RECURSE ${root}/libexec)
file(REMOVE_RECURSE ${root}/share/doc-base) # only Debian reads it

set(documents ${root}/share/doc/etcdlab)

# libraries_of(VARIABLE PROGRAM...): the paths of the libraries that the programs load, including the loader
function(libraries_of variable)
    execute_process(COMMAND ldd ${ARGN} OUTPUT_VARIABLE libraries COMMAND_ERROR_IS_FATAL ANY)
    string(REGEX MATCHALL "/[^ \n]+ \\(" libraries "${libraries}")
    string(REPLACE " (" "" libraries "${libraries}")
    list(REMOVE_DUPLICATES libraries)
    set(${variable} ${libraries} PARENT_SCOPE)
endfunction()

# add_notices(INTRODUCTION FILE...): adds the notices of the Debian packages that own these files to etcdlab's copyright file
function(add_notices introduction)
    foreach(file ${ARGN})
        get_filename_component(name ${file} NAME)
        file(REAL_PATH ${file} file)
        string(REGEX REPLACE "^/usr/" "/" alias ${file}) # /lib and /usr/lib are one, but dpkg knows only one of the two paths
        execute_process(COMMAND dpkg-query --search ${file} ${alias} OUTPUT_VARIABLE package ERROR_QUIET)
        if(NOT package)
            message(FATAL_ERROR "${file} belongs to no Debian package, so its licence is unknown")
        endif()
        string(REGEX REPLACE ":.*" "" package "${package}")
        list(APPEND packages ${package})
        string(APPEND files_of_${package} " ${name}")
    endforeach()
    list(REMOVE_DUPLICATES packages)
    file(APPEND ${documents}/copyright "\n${introduction}\n")
    foreach(package ${packages})
        execute_process(COMMAND dpkg-query --show "--showformat=\${source:Package}/\${source:Version}" ${package}
                        OUTPUT_VARIABLE source COMMAND_ERROR_IS_FATAL ANY)
        file(READ /usr/share/doc/${package}/copyright text)
        file(APPEND ${documents}/copyright "\n==== ${package}, source: https://snapshot.debian.org/package/${source}/\n"
                                           "Included files:${files_of_${package}}\n\n${text}")
    endforeach()
    file(READ ${documents}/copyright text)
    string(REGEX MATCHALL "/usr/share/common-licenses/[A-Za-z0-9]+(-[0-9.]*[0-9])?" licenses "${text}")
    list(REMOVE_DUPLICATES licenses)
    file(MAKE_DIRECTORY ${documents}/common-licenses)
    foreach(license ${licenses})
        get_filename_component(name ${license} NAME)
        string(REGEX REPLACE "(GPL-.)[.]0$" "\\1" license ${license}) # some packages misspell GPL-2
        file(COPY_FILE ${license} ${documents}/common-licenses/${name}) # no symbolic links: Windows unpacks none
    endforeach()
endfunction()

libraries_of(libraries ${root}/lib/etcdlab-program)
foreach(library ${libraries})
    get_filename_component(name ${library} NAME)
    if(name MATCHES "^libgsl")
        # ns-3's libraries name GSL and call none of it. Its license is GPL 3, and ns-3's GPL 2: they cannot be given away as one.
        execute_process(COMMAND c++ -shared -nostdlib -s -Wl,-soname,${name} -o ${root}/lib/${name} -x c++ /dev/null
                        COMMAND_ERROR_IS_FATAL ANY)
        list(REMOVE_ITEM libraries ${library})
        continue()
    endif()
    if(name MATCHES "^ld")
        set(name etcdlab)
    endif()
    file(COPY_FILE ${library} ${root}/lib/${name})
    if(name MATCHES "^lib(stdc[+][+]|gcc_s|atomic)[.]") # The compiler need not be Debian's.
        execute_process(COMMAND strip --strip-unneeded ${root}/lib/${name} COMMAND_ERROR_IS_FATAL ANY)
        list(REMOVE_ITEM libraries ${library})
        string(APPEND runtime " ${name}")
    endif()
endforeach()
execute_process(COMMAND git rev-parse HEAD WORKING_DIRECTORY ${CMAKE_CURRENT_LIST_DIR} OUTPUT_VARIABLE commit ERROR_QUIET)
add_notices("The source of etcdlab itself is its repository, here as of commit ${commit}
The libraries in lib/ are Debian's, apart from GCC's. Below is what their packages say of them, and where the source is. The licenses
that they name are in common-licenses/, beside this file.

==== GCC ${CPACK_ETCDLAB_GCC_VERSION}, source: https://gcc.gnu.org/releases.html
Included files:${runtime}

Copyright Free Software Foundation, Inc. Licensed under the GNU General Public License, version 3 (/usr/share/common-licenses/GPL-3),
with the GCC Runtime Library Exception, version 3.1 (https://www.gnu.org/licenses/gcc-exception-3.1.html)." ${libraries})

set(pages)
if(EXISTS ${documents}/manual/index.html)
    string(APPEND pages "\n  share/doc/etcdlab/manual/index.html            the manual; open it in a browser")
endif()
if(EXISTS ${root}/share/etcdlab/etcdlab.html)
    string(APPEND pages "\n  share/etcdlab/etcdlab.html                     the web app; open it in a browser")
endif()
file(WRITE ${root}/README "etcdlab ${CPACK_PACKAGE_VERSION} for any Linux. It needs no installation, and you can move this folder anywhere.

  bin/etcdlab --help                             lists the commands
  ln -s \"$PWD/bin/etcdlab\" ~/.local/bin/         puts etcdlab on your PATH
  . share/bash-completion/completions/etcdlab    enables completion in Bash (for zsh and fish: etcdlab completion --help)
  man -l share/man/man1/etcdlab.1.gz             shows all commands and options${pages}

The built-in scenarios are in share/etcdlab. share/doc/etcdlab/copyright has the licenses, and links to the source of the libraries.
")
