#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-only
# Results have the bytes whose checksums test/same-bytes.sha256 holds, whatever version of ns-3, Boost and compiler made
# the program. No packet is lost with tcp: how ns-3's TCP recovers from that differs between its versions.
#
#   test/same-bytes.sh PROGRAM           compare
#   test/same-bytes.sh PROGRAM --renew   write the checksums anew, after a change to the model that is meant
set -euo pipefail
program=$(realpath "$1")
root=$(cd "$(dirname "$0")/.." && pwd)
sums=$root/test/same-bytes.sha256

results=$(mktemp -d)
trap 'rm -r "$results"' EXIT
cd "$results"
for transport in tcp message; do
    run() { "$program" run "$root/scenarios/$1.json" --out "$transport/$1" --set "transport=$transport" "${@:2}" >/dev/null; }
    run baseline --set workload.count=60
    run optimised --set workload.count=10 --set workload.warmup=0 --set workload.value_size=975kB
    run monitoring # with a crash
    run idle-cluster --set kubernetes.settle=5s --set kubernetes.duration=10s
done
run lan --set default_link.rtt=20ms --set default_link.loss=2% --set workload.count=1000 --set workload.warmup=30
# What a new version of etcdlab changes in any case.
rm ./*/*/scenario.json*
sed -i '/^  "version"/d; /^  "commit"/d' ./*/*/summary.json

if [[ ${2:-} == --renew ]]; then
    sha256sum ./*/*/* >"$sums"
elif ! sha256sum --check --quiet "$sums"; then
    echo "These results have changed. If the model was meant to change: test/renew.sh" >&2
    exit 1
fi
