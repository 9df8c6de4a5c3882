#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-only
# Run a command in a root directory of another release of Debian. It is made in build/RELEASE if it is not there, and stays. Needs
# root, or sudo. The root sees /opt and /usr/local of this machine, for the tools that are newer than Debian's.
#
#   helper/packaging/in-debian.sh RELEASE COMMAND [ARGUMENT...]    begins in this clone, which is at the same place there
set -euo pipefail
cd "$(dirname "$0")/../.."
release=$1
root=$PWD/build/$release
refuse() { echo "This needs a root directory of Debian $release, and $1. On Debian $release itself it needs none." >&2; exit 2; }

[[ $(uname) == Linux ]] || refuse "this is no Linux"
mkdir -p build # by this user, not by root
if ((EUID != 0)); then
    command -v sudo >/dev/null || refuse "only root can make one: run this as root, or install sudo"
    exec sudo helper/packaging/in-debian.sh "$@"
fi
if ! command -v debootstrap >/dev/null; then
    { apt-get update && apt-get install -y --no-install-recommends debootstrap; } >/dev/null 2>&1 ||
        refuse "debootstrap is missing: install your system's package"
fi
unshare --mount true 2>/dev/null || refuse "this machine, probably a container, allows root no mounts"

if [[ ! -d $root ]]; then
    echo "Making a root directory of Debian $release: $root"
    mirror=$(apt-get indextargets --format "\$(REPO_URI)" 'Created-By: Packages' 'Label: Debian' 2>/dev/null | head -n 1 || true)
    rm -rf "$root.new"
    # If it is killed, its mounts go with it.
    unshare --mount --propagation private \
        debootstrap --variant=minbase "$release" "$root.new" "${mirror:-http://deb.debian.org/debian}" >"$root.log" 2>&1 ||
        { cat "$root.log" >&2; refuse "debootstrap failed (see above)"; }
    mv "$root.new" "$root"
fi
# It reaches the mirror as this machine does, which may be through a proxy or a snapshot.
cp -L /etc/resolv.conf /etc/hosts "$root/etc/"
apt-config dump 2>/dev/null | grep -iE '^Acquire::(https?::Proxy|Check-)' >"$root/etc/apt/apt.conf.d/50host" || true
cp -L /etc/ld.so.conf.d/*.conf "$root/etc/ld.so.conf.d/" # for the libraries of that GCC
mkdir -p "$root$PWD"
# What is mounted there goes with the command.
# shellcheck disable=SC2016 # the inner shell expands
exec unshare --mount --propagation private bash -euc '
    mount -t proc proc "$0/proc"
    mount --rbind /dev "$0/dev"
    mount --bind --read-only /opt "$0/opt"
    mount --bind --read-only /usr/local "$0/usr/local"
    mount --bind . "$0$PWD"
    chroot "$0" ldconfig
    exec chroot "$0" env -i -C "$PWD" DEBIAN_FRONTEND=noninteractive HOME=/root \
        PATH=/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin "$@"' "$root" "${@:2}"
