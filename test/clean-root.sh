#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-only
# In a clean root of Debian, as an ordinary user with sudo and without git: the portable archive of build/release works, and the
# README's two commands pass. Needs root or sudo, for debootstrap and chroot.
#
#   test/clean-root.sh [RELEASE]     bookworm or trixie [the one that this machine does not have]
set -euo pipefail
cd "$(dirname "$0")/.."

# What is done in that root, by its own copy of this file.
if [[ ${1:-} == --inside ]]; then
    useradd --create-home tester
    chown -R tester: .
    runuser -u tester test/archive.sh /etcdlab-*.tar.gz # before anything is installed here
    { apt-get update && apt-get install -y --no-install-recommends sudo; } >/dev/null
    echo 'tester ALL=(ALL) NOPASSWD: ALL' >/etc/sudoers.d/tester
    exec runuser -u tester test/run.sh quickstart default
fi

release=trixie
if grep -q '^VERSION_CODENAME=trixie' /etc/os-release; then
    release=bookworm
fi
release=${1:-$release}
[[ $release =~ ^(bookworm|trixie)$ ]] || { echo "expected bookworm or trixie, found \"$release\"" >&2; exit 2; }
sudo=()
((EUID == 0)) || sudo=(sudo)

root=$PWD/build/$release
"${sudo[@]}" rm -rf --one-file-system "$root"
helper/in-debian.sh "$release" true
cpack --preset archive -B "$PWD/build/archive" >/dev/null
"${sudo[@]}" mv build/archive/etcdlab-*.tar.gz "$root"
"${sudo[@]}" mkdir "$root/etcdlab"
tar --create --anchored --exclude=./{build,results,.git,.cache} . | "${sudo[@]}" tar --extract --directory "$root/etcdlab"
helper/in-debian.sh "$release" /etcdlab/test/clean-root.sh --inside
"${sudo[@]}" rm -rf "$root/etcdlab" # the rest serves scenarios/build-page.sh
