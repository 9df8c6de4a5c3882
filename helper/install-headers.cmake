# SPDX-License-Identifier: GPL-2.0-only
# Run by `cmake --install`: installs public-api.txt and its headers. Any other header is installed only if one of those needs it, and
# then says that it is internal. `source` and `generated`, the folders that have headers, come from package.cmake.
cmake_policy(VERSION 3.25)
set(destination "${CMAKE_INSTALL_PREFIX}/include/etcdlab")
set(list ${source}/helper/public-api.txt)
file(INSTALL ${list} DESTINATION ${destination})
file(STRINGS ${list} public REGEX "^[^#]+\\.h$")

set(waiting ${public})
set(installed)
while(waiting)
    list(POP_FRONT waiting header)
    if(header IN_LIST installed)
        continue()
    endif()
    list(APPEND installed ${header})
    set(file ${source}/${header})
    if(NOT EXISTS ${file})
        set(file ${generated}/${header})
    endif()
    get_filename_component(folder ${header} DIRECTORY)
    file(INSTALL ${file} DESTINATION ${destination}/${folder})

    if(NOT header IN_LIST public)
        file(READ ${file} text)
        file(WRITE "$ENV{DESTDIR}${destination}/${header}"
             "// This header is internal to etcdlab, and may change in any release. public-api.txt lists the public ones.
#if __INCLUDE_LEVEL__ == 1
#pragma message(\"${header} is internal to etcdlab, and may change in any release\")
#endif
${text}")
    endif()
    file(STRINGS ${file} included REGEX "^#include \"(model|helper|analysis)/")
    list(TRANSFORM included REPLACE "^#include \"([^\"]*)\".*" "\\1")
    list(APPEND waiting ${included})
endwhile()
