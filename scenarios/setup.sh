#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-only
# Install what is missing from Debian's packages. Needs root (or sudo) only if something is.
#
#   scenarios/setup.sh                what building and running etcdlab needs
#   scenarios/setup.sh --prometheus   only Prometheus, for results to be looked at in it
#   scenarios/setup.sh --emulation    also what `etcdlab emulate` builds with and runs
#   scenarios/setup.sh --package      also what makes a Debian package, and the archive for any Linux
#   scenarios/setup.sh --quick-tests  also what the tests without simulation need
#   scenarios/setup.sh --linters      only the linters
#   scenarios/setup.sh --tests        also what all tests need
#   scenarios/setup.sh --page         only what builds the page (scenarios/build-page.sh)
#   scenarios/setup.sh --firefox      only what opens the page in Firefox, too
#   scenarios/setup.sh --notebook     only what installs the Python package, and runs it in a notebook
set -euo pipefail

packages=(
    g++ cmake ninja-build        # the tools
    libns3-dev ns3               # ns-3; its CMake files name a program of the second package
    libgsl-dev libxml2-dev libsqlite3-dev # ns-3's libraries do not link without, and do not depend on them; sweeps keep results in SQLite
    libboost-dev nlohmann-json3-dev
    libcli11-dev                 # command lines with subcommands and help
    libutf8proc-dev              # accents and capitals in names
    libmimalloc-dev              # small objects in half of glibc's time
    esbuild                      # joins the scripts of pages and reports
    gnuplot-nox poppler-utils    # draw figures for print
)
if [[ ${1:-} == --prometheus ]]; then
    packages=(prometheus)        # promtool and the server
fi
if [[ ${1:-} == --linters ]]; then
    packages=(git clang-format clang-tidy shellcheck flake8 mypy)
    command -v npm >/dev/null || packages+=(npm)
fi
if [[ ${1:-} == --page ]]; then
    packages=(
        emscripten               # compiles for browsers, and brings Node.js
        cmake ninja-build bzip2
        git                      # says where the source is, which the page names
        libboost-dev nlohmann-json3-dev esbuild
    )
fi
if [[ ${1:-} == --firefox ]]; then
    packages=(firefox-esr python3-selenium)
fi
if [[ ${1:-} == --notebook ]]; then
    packages=(git python3-{venv,pip,setuptools,wheel,pandas,matplotlib,nbclient,ipykernel})
fi
if [[ ${1:-} == --emulation || ${1:-} == --tests ]]; then
    packages+=(
        libgrpc++-dev libprotobuf-dev protobuf-compiler-grpc # the client is a real one
        etcd-server etcd-client haproxy
        openssl                  # makes the members' certificate
    )
fi
if [[ ${1:-} == --package || ${1:-} == --tests ]]; then
    packages+=(dpkg-dev file help2man) # what it depends on, and the man page
fi
if [[ ${1:-} == --quick-tests || ${1:-} == --tests ]]; then
    packages+=(libgtest-dev)
fi
if [[ ${1:-} == --tests ]]; then
    packages+=(
        prometheus
        patch                    # makes the deliberately broken builds
        clang                    # fuzzing
        bzip2 python3            # unpack ns-3's source, and drive its build
        python3-pandas           # the Python package gives its tables
        jq                       # looks into results as a user would
        tshark                   # reads packets as Wireshark does
        valgrind                 # counts instructions
        slurm-wlm munge          # a sweep as a job array, on a Slurm of one machine
        nodejs                   # runs the modules of the page of `etcdlab explore`, and its engine
        chromium                 # opens the reports as readers do
        chromium-driver python3-selenium # and plays with that page
    )
    command -v npm >/dev/null || packages+=(npm) # fetches axe, which judges its accessibility
fi

# Debian 12 is the first with an ns-3 that is new enough; its glibc is 2.36.
if ! command -v apt-get >/dev/null ||
    [[ ${packages[*]} == *libns3-dev* && $(printf '%s\n' 'glibc 2.36' "$(getconf GNU_LIBC_VERSION)" | sort -V | head -n 1) != 'glibc 2.36' ]]; then
    if [[ ${1:-} == --prometheus ]]; then
        echo "prometheus or promtool is missing: install your system's package, or take both from https://prometheus.io/download" >&2
        exit 2
    fi
    system=$(sed -n 's/^PRETTY_NAME="*\([^"]*\)"*$/\1/p' /etc/os-release 2>/dev/null || uname -s)
    cat >&2 <<TEXT
etcdlab is built on Debian 12 or newer, and this is ${system/Darwin/macOS}. What was built there runs here:
  etcdlab.html                 the page, in any browser; it stands in scenarios/
  etcdlab-*-linux-*.tar.gz     the command line, on any Linux; \`cpack --preset archive\` makes it
The README says more.
TEXT
    exit 2
fi

log=$(mktemp)
trap 'rm -f "$log"' EXIT
# RUNLEVEL=1: the packages' daemons (etcd, Prometheus) stay down; who needs one starts it.
apt() {
    "${sudo[@]}" env DEBIAN_FRONTEND=noninteractive RUNLEVEL=1 apt-get "$@" >"$log" 2>&1 ||
        { cat "$log" >&2; echo "apt-get $1 failed (see above)" >&2; exit 1; }
}

install() {
    local missing=() sudo=() package status
    for package in "$@"; do
        status=$(dpkg-query -W -f '${db:Status-Status}' "$package" 2>/dev/null || true)
        [[ $status == installed ]] || missing+=("$package")
    done
    ((${#missing[@]} > 0)) || return 0

    if ((EUID != 0)); then
        command -v sudo >/dev/null || { echo "these packages are missing, and only root can install them: ${missing[*]}" >&2; exit 1; }
        sudo=(sudo)
    fi
    echo "Installing: ${missing[*]}"
    apt update
    apt install -y --no-install-recommends "${missing[@]}"
}

install "${packages[@]}"
if [[ ${1:-} == --tests ]]; then
    clang=$(clang -dumpversion)
    install "libclang-rt-${clang%%.*}-dev" # the part of Clang that fuzzers link; its name has the version
fi
