#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-only
# Builds today's program with a specimen's policies, and runs them: compile.sh ARCHIVE COMMAND.o[:COMMAND.o...] OBJECT...
set -euo pipefail
source=$(realpath "$(dirname "$0")/../..")
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
tar -xzf "$1" -C "$work"
cd "$work"
compile() { "${CXX:-c++}" -std=c++23 -I"$source" -I"$source/helper" -DNS3_{LOG,ASSERT}_ENABLE "$@" -lSQLiteCpp -lsqlite3 -lfmt -lutf8proc -lyaml; }

find cpp -mindepth 2 -name '*.cc' -printf '#include "%p"\n' >shown.cc
IFS=: read -ra commands <<<"$2"
compile shown.cc "${commands[@]}" "${@:3}" -o etcdlab
run() { ./etcdlab run "$@" --out run >/dev/null; }

# All 12 requests go to that member.
run calm.json --set client.balancer=preferred --set client.preferred_endpoint=e2
python3 -c 'import json; assert json.load(open("run/summary.json"))["latency_ms"]["put"]["e2"]["count"] == 12'
run faults.json --set 'faults=[{"type": "power-cut", "at": "1s", "for": "1s"}]'
grep -q '"target": "e1, e2, e3"' run/summary.json
run calm.json --set proxy.target_policy=first --set workload.type=read-back --set 'metrics=["service-level"]'
grep -q linearizable_range run/summary.json
run calm.json --set topology.type=witness

# The library's target gives its programs corrected copies of two headers of ns-3 3.37 (helper/cmake/library-target.cmake).
mapfile -t corrected < <(find "$BUILD/etcdlab-generated" -name '*singleton.h' -printf '-include%p\n')
for program in cpp/*.cc; do
    compile "${corrected[@]}" "$program" "${@:3}" -o program
    ./program
done
