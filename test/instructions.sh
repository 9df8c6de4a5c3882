#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-only
# How many instructions a run takes, counted by callgrind, and how many it may take. The count does not depend on the machine's speed
# or on what else it does. It does depend on the compiler and on ns-3: the limits are a tenth above what GCC 16 and
# Debian 12 need.
#
#   test/instructions.sh PROGRAM
set -euo pipefail
program=$(realpath "$1")
cd "$(dirname "$0")/.."
work=$(mktemp -d)
trap 'rm -r "$work"' EXIT

# @param requests that must succeed  @param scenario  @param further settings
count() {
    local run settings=("${@:3}")
    run=$(mktemp -d -p "$work")
    if ! valgrind --tool=callgrind --callgrind-out-file=/dev/null --log-file="$run.log" \
        "$program" run "$2" "${settings[@]/#/--set=}" --out "$run" >"$run.out" 2>&1 ||
        ! grep -qs "^    \"ok\": $1,\$" "$run/summary.json"; then
        cat "$run.out" >&2
        echo "$program did not complete $1 requests of ${*:2}" >&2
        return 1
    fi
    awk '/Collected/ { print $4; found = 1 } END { exit !found }' "$run.log"
}
# @param transport  @param requests
baseline() { count "$2" scenarios/baseline.json "transport=$1" "workload.count=$2"; }
# @param requests, at 1000/s
lan() { count "$1" scenarios/reference-lan.json transport=message workload.{rate=1000/s,warmup=0,count="$1"}; }
# @param requests per API server, one every 50 s
idle() {
    count $((5 * $1)) test/benchmark/clusters/five.yaml leader=e1 default_interfaces=false client.tls=false \
        workload.{rate=0.02/s,arrivals=even,staggered=false,warmup=0,count="$1"}
}

failed=0
# @param what  @param thousands of instructions  @param the limit for them
row() {
    printf '%-36s %8d thousand instructions, at most %d\n' "$@"
    (($2 <= $3)) || failed=1
}

# Assigned one by one: a failure inside an argument would go unnoticed.
one=$(baseline message 1)
few=$(baseline message 300)
many=$(baseline message 1300)
row 'a run of one request' $((one / 1000)) 51700
row 'a put, transport "message"' $(((many - few) / 1000 / 1000)) 200
few=$(baseline tcp 100)
many=$(baseline tcp 200)
row 'a put, transport "tcp"' $(((many - few) / 100 / 1000)) 4040
few=$(lan 1000)
many=$(lan 3000)
row 'a put in a LAN at 1000/s' $(((many - few) / 2000 / 1000)) 60
few=$(idle 2)
many=$(idle 6)
row 'an idle second of five members' $(((many - few) / 200 / 1000)) 630
exit $failed
