#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-only
# How many instructions a run takes, counted by callgrind, and how many it may take. The count does not depend on the machine's speed
# or on what else it does. It does depend on the compiler and on ns-3: the limits are a tenth above what Debian 12 needs.
#
#   test/instructions.sh PROGRAM
set -euo pipefail
program=$(realpath "$1")
cd "$(dirname "$0")/.."
work=$(mktemp -d)
trap 'rm -r "$work"' EXIT

# @param transport  @param requests
count() {
    local run=$work/$1.$2
    if ! valgrind --tool=callgrind --callgrind-out-file=/dev/null --log-file="$run.log" \
        "$program" run scenarios/baseline.json --set "transport=$1" --set "workload.count=$2" --out "$run" >"$run.out" 2>&1 ||
        ! grep -qs "^    \"ok\": $2,\$" "$run/summary.json"; then
        cat "$run.out" >&2
        echo "$program did not complete $2 requests over $1" >&2
        return 1
    fi
    awk '/Collected/ { print $4; found = 1 } END { exit !found }' "$run.log"
}

failed=0
# @param what  @param thousands of instructions  @param the limit for them
row() {
    printf '%-36s %8d thousand instructions, at most %d\n' "$@"
    (($2 <= $3)) || failed=1
}

# Assigned one by one: a failure inside an argument would go unnoticed.
one=$(count message 1)
few=$(count message 300)
many=$(count message 1300)
row 'a run of one request' $((one / 1000)) 51700
row 'a put, transport "message"' $(((many - few) / 1000 / 1000)) 225
few=$(count tcp 100)
many=$(count tcp 200)
row 'a put, transport "tcp"' $(((many - few) / 100 / 1000)) 4150
exit $failed
