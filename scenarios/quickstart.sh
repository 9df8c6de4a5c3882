#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-only
# From nothing to the thesis' comparison: install what is missing, build, simulate, print the table.
set -euo pipefail
cd "$(dirname "$0")/.."

preset=${ETCDLAB_PRESET:-release}
built=build/$preset

scenarios/setup.sh

log=$(mktemp)
trap 'rm -f "$log"' EXIT

# Turns Ninja's status lines into one line that a terminal updates, or elsewhere into a line for each step.
progress() {
    local line start='' end='\n'
    [[ ! -t 1 ]] || { start='\r'; end=''; }
    while IFS= read -r line; do
        [[ $line =~ ^step\ ([0-9]+)\ of\ ([0-9]+) && ${BASH_REMATCH[1]} != 0 ]] || continue
        printf '%b  step %d of %d, after %d min %02d s %b' "$start" "${BASH_REMATCH[@]:1}" $((SECONDS / 60)) $((SECONDS % 60)) "$end"
    done
    [[ ! -t 1 ]] || echo
}

build() {
    cmake --preset "$preset" >"$log" 2>&1 &&
        NINJA_STATUS='step %f of %t: ' cmake --build --preset "$preset" --target "$1" 2>&1 | tee "$log" | progress && return
    cat "$log" >&2
    exit 1
}

echo "Building what the main comparison needs (about 3 minutes on two cores)"
build first-table
echo "Simulating four runs of 330 requests each"
echo
"$built/first-table"

echo
echo "Building the etcdlab command (about 7 more minutes)"
build etcdlab
echo
"$built/etcdlab" reproduce
"$built/etcdlab" report results/baseline-thesis results/optimised-thesis results/baseline results/optimised \
    --out results/report.html >/dev/null
cat <<TEXT

Report: results/report.html, for any browser.
Results: results/{baseline-thesis,optimised-thesis,baseline,optimised}, each with summary.json,
requests.csv and scenario.json, the effective scenario.

Next:
  PATH=\$PWD/$built:\$PATH                      so that the shell finds etcdlab
  etcdlab explain baseline                           where the milliseconds come from
  etcdlab run baseline --set links.api-e1.rtt=20ms   what if e1 were 20 ms away?
  etcdlab --help                                     everything else
TEXT
