# SPDX-License-Identifier: GPL-2.0-only
# Run by `cpack --preset image` after package-archive.cmake, whose variables and functions it uses: writes a container image as an
# OCI archive. This needs no root, daemon or registry, because the image's only layer is made of this machine's files:
#
#   /opt/etcdlab   the portable archive
#   /usr, /lib     the programs that etcdlab starts, with their libraries and fonts; BusyBox as the shell; tini, because the kernel
#                  does not let Ctrl-C or SIGTERM end process 1
#   /work, /tmp    writable for every user
set(files /usr/bin/gnuplot-nox /usr/bin/pdftocairo /bin/busybox /usr/bin/tini)
set(data /usr/share/fonts/truetype/dejavu/DejaVuSans.ttf /usr/share/fonts/truetype/dejavu/DejaVuSans-Bold.ttf /etc/fonts/fonts.conf)
foreach(terminal d/dumb x/xterm) # gnuplot 6 warns without them
    file(GLOB found /lib/terminfo/${terminal} /usr/share/terminfo/${terminal})
    list(APPEND data ${found})
endforeach()
foreach(file ${files} ${data} /usr/bin/umoci)
    if(NOT EXISTS ${file})
        message(FATAL_ERROR "${file} is missing (scenarios/setup.sh --image installs it)")
    endif()
endforeach()

set(work ${CPACK_TOPLEVEL_DIRECTORY})
set(layer ${work}/layer)
function(run)
    execute_process(COMMAND ${ARGN} WORKING_DIRECTORY ${work} COMMAND_ERROR_IS_FATAL ANY)
endfunction()
file(MAKE_DIRECTORY ${layer}/opt ${layer}/tmp ${layer}/work ${layer}/usr/lib)

# gnuplot's license is not compatible with the GPL, and libgd links codecs that are under the GPL. etcdlab draws with Cairo, so
# libgd is replaced by a stub with the same symbols. This also saves 35 MB.
libraries_of(gd /usr/bin/gnuplot-nox)
list(FILTER gd INCLUDE REGEX "/libgd[.]")
get_filename_component(name ${gd} NAME)
execute_process(COMMAND nm --dynamic --defined-only ${gd} OUTPUT_VARIABLE stub COMMAND_ERROR_IS_FATAL ANY)
string(REGEX REPLACE "[0-9a-f]+ T ([^\n]+)" "void \\1(void) { errx(1, \"this image has no libgd: use the terminal pngcairo\"); }" stub "${stub}")
string(REGEX REPLACE "[0-9a-f]+ [BDR] ([^\n]+)" "void* \\1;" stub "${stub}")
file(WRITE ${work}/stub.c "#include <err.h>\n${stub}")
run(cc -shared -fPIC -s -Wl,-soname,${name} -o ${layer}/usr/lib/${name} stub.c)

# The other programs share etcdlab's copy of GCC's libraries, which need not be Debian's.
foreach(name libstdc++.so.6 libgcc_s.so.1)
    file(CREATE_LINK /opt/etcdlab/lib/${name} ${layer}/usr/lib/${name} SYMBOLIC)
endforeach()

set(ENV{LD_LIBRARY_PATH} ${layer}/usr/lib)
libraries_of(libraries ${files})
unset(ENV{LD_LIBRARY_PATH})
list(FILTER libraries EXCLUDE REGEX "/lib(gd|stdc[+][+]|gcc_s)[.]")
run(cp --parents --dereference ${files} ${libraries} ${data} ${layer})
add_notices("The container image also has these files of Debian, outside /opt/etcdlab. They belong to separate programs."
            ${files} ${libraries} ${data})
file(CREATE_LINK gnuplot-nox ${layer}/usr/bin/gnuplot SYMBOLIC)
file(RENAME ${root} ${layer}/opt/etcdlab)

execute_process(COMMAND /bin/busybox --list OUTPUT_VARIABLE commands COMMAND_ERROR_IS_FATAL ANY)
string(REGEX MATCHALL "[a-z][^\n]*" commands "${commands}")
list(REMOVE_ITEM commands busybox)
foreach(command ${commands})
    file(CREATE_LINK busybox ${layer}/bin/${command} SYMBOLIC)
endforeach()
run(chmod -R u=rwX,go=rX ${layer})
run(chmod 1777 ${layer}/tmp ${layer}/work)
run(tar --create --file layer.tar --sort=name --owner=0 --group=0 --numeric-owner --directory ${layer} .)

set(image oci:${CPACK_PACKAGE_VERSION})
run(umoci init --layout oci)
run(umoci new --image ${image})
run(umoci raw add-layer --image ${image} layer.tar)
run(umoci config --image ${image} --config.user 1000:1000 --config.workingdir /work
    --config.env PATH=/opt/etcdlab/bin:/usr/bin:/bin --config.env HOME=/tmp
    --config.entrypoint tini --config.entrypoint=-s --config.entrypoint=-- --config.entrypoint etcdlab)
run(umoci gc --layout oci)

# Name the image as `docker save` does: in index.json for Podman and containerd, and in manifest.json for Docker's classic store.
# Only a name with a host means the same to all three.
set(tag localhost/etcdlab:${CPACK_PACKAGE_VERSION})
function(blob variable json)
    string(JSON digest GET "${json}" ${ARGN} digest)
    string(REPLACE "sha256:" "blobs/sha256/" path ${digest})
    set(${variable} ${path} PARENT_SCOPE)
endfunction()
file(READ ${work}/oci/index.json index)
string(JSON index SET "${index}" manifests 0 annotations io.containerd.image.name "\"${tag}\"")
file(WRITE ${work}/oci/index.json "${index}")
blob(manifest "${index}" manifests 0)
file(READ ${work}/oci/${manifest} manifest)
blob(config "${manifest}" config)
blob(content "${manifest}" layers 0)
file(WRITE ${work}/oci/manifest.json "[{\"Config\": \"${config}\", \"RepoTags\": [\"${tag}\"], \"Layers\": [\"${content}\"]}]\n")

set(CPACK_EXTERNAL_BUILT_PACKAGES ${work}/${CPACK_PACKAGE_FILE_NAME}.oci.tar)
run(tar --create --file ${CPACK_EXTERNAL_BUILT_PACKAGES} --owner=0 --group=0 --numeric-owner --mode=a+rX --directory oci
    oci-layout index.json manifest.json blobs)
