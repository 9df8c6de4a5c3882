#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-only
# Runs typed-lines.py with kubeadm, in a network that has nothing but loopback.
#
#   test/integration/typed-lines.sh build/release/etcdlab
set -euo pipefail
ETCDLAB=$(realpath "$1")
export ETCDLAB
cd "$(dirname "$0")"
skip() {
    echo "What advise says to type is not tested: $1" >&2
    exit 77
}

isolated=(unshare --map-root-user --net --mount --pid --fork --kill-child)
"${isolated[@]}" true || skip "there are no user namespaces"
programs=$(./kubernetes-programs.sh)
export KUBEADM=$programs/kubeadm

# kubeadm looks for a container runtime in /run, and for a default route. etcd wants a peer's address in its
# certificate, and 127.0.0.1 is in all of them.
exec "${isolated[@]}" sh -ec '
    mount -t tmpfs none /run
    ip link set lo up
    ip address add 198.51.100.1/32 dev lo
    ip route add default via 198.51.100.1
    ip route add local 192.0.2.0/24 dev lo src 127.0.0.1
    python3 typed-lines.py'
