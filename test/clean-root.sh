#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-only
# In a clean root of Debian, as an ordinary user with sudo and without git: the portable archive and the wheel of build/release work,
# the README's two commands pass, and pip installs the program from the sources. Needs root or sudo, for debootstrap and chroot.
#
#   test/clean-root.sh [RELEASE]     bookworm or trixie [the one that this machine does not have]
set -euo pipefail
cd "$(dirname "$0")/.."

# What is done in that root, by its own copy of this file.
if [[ ${1:-} == --inside ]]; then
    useradd --create-home tester
    chown -R tester: .
    runuser -u tester test/archive.sh /etcdlab-*.tar.gz # before anything is installed here
    apt() { apt-get --yes --no-install-recommends "$@" >/dev/null; }
    apt update
    apt install python3-venv python3-pandas
    runuser -u tester test/archive.sh /etcdlab-*.whl
    apt purge --autoremove python3-venv python3-pandas # the README's commands must install what they need
    apt install sudo
    echo 'tester ALL=(ALL) NOPASSWD: ALL' >/etc/sudoers.d/tester
    runuser -u tester test/run.sh quickstart default studies
    scenarios/setup.sh --wheel
    apt install python3-venv
    exec runuser -u tester test/archive.sh "$PWD" # this reuses the build, which a Git URL would repeat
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
helper/packaging/in-debian.sh "$release" true
for preset in archive wheel; do
    cpack --preset $preset -B "$PWD/build/archive" >/dev/null
done
"${sudo[@]}" mv build/archive/etcdlab-*.{tar.gz,whl} "$root"
"${sudo[@]}" mkdir "$root/etcdlab"
tar --create --anchored --exclude=./{build,results,.git,.cache} . | "${sudo[@]}" tar --extract --directory "$root/etcdlab"
helper/packaging/in-debian.sh "$release" /etcdlab/test/clean-root.sh --inside
"${sudo[@]}" rm -rf "$root/etcdlab" # the rest serves scenarios/build-page.sh
