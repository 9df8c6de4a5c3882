#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-only
# Install what is missing from Debian's packages. Needs root (or sudo) only if something is. GCC, CMake and Node.js must be
# on the PATH, because Debian 12 and 13 have older releases than etcdlab needs.
#
#   scenarios/setup.sh                  what building and running etcdlab needs
#   scenarios/setup.sh --emulation      also what `etcdlab emulate` builds with and runs
#   scenarios/setup.sh --package        also what makes a Debian package, and the archive for any Linux
#   scenarios/setup.sh --wheel          that, and what makes the Python wheel
#   scenarios/setup.sh --image          that, and what makes the container image
#   scenarios/setup.sh --tests          also what all tests need. test/run.sh installs only what its parts need
#   scenarios/setup.sh --docs           only what builds the manual (`mkdocs build`)
#   scenarios/setup.sh --prometheus     only Prometheus, for results to be looked at in it
#   scenarios/setup.sh --page           only what builds the page (scenarios/build-page.sh)
#
# Options can be combined. --check installs nothing, and fails with the command that installs what is missing. The other options
# below belong to the parts of test/run.sh, and to test/renew.sh.
set -euo pipefail

build=(
    g++ cmake ninja-build        # the tools
    libc6-dev binutils           # what any build of GCC needs from the system
    libns3-dev ns3               # ns-3; its CMake files name a program of the second package
    libgsl-dev libxml2-dev libsqlite3-dev # ns-3's libraries do not link without, and do not depend on them
    libboost-dev nlohmann-json3-dev
    libcli11-dev                 # command lines with subcommands and help
    libfmt-dev                   # formats text
    libsqlitecpp-dev             # sweeps keep their results in SQLite
    libyaml-dev                  # YAML scenarios and plans
    libutf8proc-dev              # accents and capitals in names
    libmimalloc-dev              # small objects in half of glibc's time
    esbuild                      # joins the scripts of pages and reports
    gnuplot-nox poppler-utils    # draw figures for print
)
declare -A oldest=([g++]=16 [cmake]=4.4 [node]=26) # of the tools that are not taken from Debian
packages=()
check=no
need() { packages+=("$@"); }
add() {
    local option
    for option in "$@"; do
        case $option in
            --emulation) # the client is a real gRPC client; OpenSSL makes the members' certificate
                need "${build[@]}" libgrpc++-dev libprotobuf-dev protobuf-compiler-grpc etcd-server etcd-client haproxy openssl ;;
            --package) need "${build[@]}" dpkg-dev file && add --docs ;; # these find its dependencies; it contains the manual
            --wheel) need python3-{pip,setuptools,wheel} && add --package ;;
            --image) need umoci busybox tini fonts-dejavu-core && add --package ;;
            --docs) need mkdocs mkdocs-material ;;
            --screenshots) need python3-pil gifsicle fonts-urw-base35 && add --browser ;;
            --prometheus) need prometheus ;;
            --page) # Emscripten brings Node.js; git says where the source is, which the page names; Zopfli keeps it small
                need emscripten cmake ninja-build bzip2 git libboost-dev nlohmann-json3-dev lib{fmt,fast-float}-dev esbuild zopfli ;;
            --tests)
                add --{quick-tests,default-tests,emulation,wheel,image-tests,integration,browser,mutants,slurm,kubernetes,fuzz,ns3-module} ;;
            --quick-tests) need "${build[@]}" libgtest-dev python3 node ;;   # Node.js runs the web app's modules
            --default-tests) need python3-pandas python3-matplotlib ;;       # for the Python package and the manual's examples
            --linters) need "${build[@]}" libgtest-dev git clang-format clang-tidy-22 shellcheck flake8 mypy mkdocs node ;;
            --integration) # tshark reads packets, and Valgrind counts instructions
                need prometheus tshark valgrind zsh fish ;;
            --browser) # layout tests need Arial's widths, which Liberation has; npm fetches axe, which checks accessibility
                need chromium chromium-driver python3-selenium fonts-liberation node ;;
            --firefox) need firefox-esr python3-selenium ;;
            --mutants) need patch ;;
            --notebook) need git python3-{venv,pip,setuptools,wheel,pandas,matplotlib,nbclient,ipykernel} ;;
            --image-tests) need skopeo jq && add --image ;;
            --slurm) need slurm-wlm munge ;;
            --kubernetes) need iproute2 ;;
            --fuzz) need "${build[@]}" clang-22 libclang-rt-22-dev ;;
            --ns3-module) need bzip2 python3 ;;                              # unpack ns-3's source, and drive its build
            --check) check=yes ;;
            --help) exec sed -n '3,/^set /s/^# \{0,1\}//p' "$0" ;;
            *)
                echo "scenarios/setup.sh: unknown option \"$option\". The usual ones are:" >&2
                sed -n 's/^#   /  /p' "$0" >&2
                exit 2
                ;;
        esac
    done
}
add "$@"
((${#packages[@]} > 0)) || need "${build[@]}"

# Debian 12 is the first with an ns-3 that is new enough; its glibc is 2.36.
if ! command -v apt-get >/dev/null ||
    [[ ${packages[*]} == *libns3-dev* && $(printf '%s\n' 'glibc 2.36' "$(getconf GNU_LIBC_VERSION)" | sort -V | head -n 1) != 'glibc 2.36' ]]; then
    if [[ ${1:-} == --prometheus ]]; then
        echo "prometheus or promtool is missing: install your system's package, or take both from https://prometheus.io/download" >&2
        exit 2
    fi
    system=$(sed -n 's/^PRETTY_NAME="*\([^"]*\)"*$/\1/p' /etc/os-release 2>/dev/null || uname -s)
    cat >&2 <<TEXT
etcdlab is built on Debian 12 or newer, and this is ${system/Darwin/macOS}. You can use one of these instead:
  etcdlab.html                 the web app, for any browser; it is in scenarios/
  etcdlab-*-linux-*.tar.gz     the command, for any Linux
  etcdlab-*.whl                the command and the Python package, for pip on any Linux
  etcdlab-*.oci.tar            the command as a container image, for Docker or Podman on macOS, Windows and Linux
docs/getting-started/installation.md explains how to build the last three on Debian.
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

# require TOOL: refuses one that is missing or too old
require() {
    local version
    version=$("$1" --version 2>/dev/null | head -n 1 | grep -oE '[0-9]+(\.[0-9]+)+' | tail -n 1 || true)
    printf '%s\n' "${oldest[$1]}" "${version:-0}" | sort --version-sort --check=quiet && return
    echo "etcdlab needs $1 ${oldest[$1]} or newer on the PATH, and found ${version:-none}. See docs/getting-started/installation.md" >&2
    exit 2
}

install() {
    local missing=() sudo=() package status
    for package in "$@"; do
        if [[ ${oldest[$package]:-} ]]; then
            require "$package"
            continue
        fi
        status=$(dpkg-query -W -f '${db:Status-Status}' "$package" 2>/dev/null || true)
        [[ $status == installed || " ${missing[*]} " == *" $package "* ]] || missing+=("$package")
    done
    ((${#missing[@]} > 0)) || return 0

    if [[ $check == yes ]]; then
        echo "Some Debian packages are missing. Install them with:" >&2
        echo "  sudo apt-get update && sudo apt-get install --no-install-recommends ${missing[*]}" >&2
        exit 1
    fi
    if ((EUID != 0)); then
        command -v sudo >/dev/null || { echo "these packages are missing, and only root can install them: ${missing[*]}" >&2; exit 1; }
        sudo=(sudo)
    fi
    echo "Installing: ${missing[*]}"
    apt update
    apt install -y --no-install-recommends "${missing[@]}"
}

install "${packages[@]}"
