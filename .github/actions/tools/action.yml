name: Tools
description: Installs the GCC, CMake and Node.js that etcdlab needs, which are newer than Debian's.
runs:
  using: composite
  steps:
    - run: apt-get install -y --no-install-recommends bzip2
      shell: bash
    - uses: mamba-org/setup-micromamba@v2
      with:
        micromamba-root-path: /opt/mamba
        environment-name: tools
        create-args: -c conda-forge gxx_impl_linux-64=16 cmake=4.4 nodejs=26
        init-shell: none
    - name: Put them on the PATH, and let GCC use Debian's headers and libraries
      shell: bash
      run: |
        tools=/opt/mamba/envs/tools
        ln -s "$tools"/bin/{cmake,ctest,cpack,node,npm} /usr/local/bin
        for name in gcc:gcc cc:gcc g++:g++ c++:g++; do
            printf '#!/bin/sh\nexec %s --sysroot=/ "$@"\n' "$tools/bin/x86_64-conda-linux-gnu-${name#*:}" |
                install /dev/stdin "/usr/local/bin/${name%:*}"
        done
        mkdir /opt/gcc-runtime
        cp -a "$tools"/lib/lib{stdc++,gcc_s,atomic,asan,ubsan}.so* /opt/gcc-runtime
        echo /opt/gcc-runtime >/etc/ld.so.conf.d/00-gcc.conf
        ldconfig
