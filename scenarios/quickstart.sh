#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-only
# From nothing to the thesis' comparison: install what is missing, build, simulate, print the table.
set -euo pipefail
cd "$(dirname "$0")/.."

scenarios/setup.sh

log=$(mktemp)
trap 'rm -f "$log"' EXIT
build() {
    { cmake --preset release && cmake --build --preset release --target "$1"; } >"$log" 2>&1 || { cat "$log" >&2; exit 1; }
}

echo "Building what the table needs (the first time takes some minutes)"
build first-table
echo "Simulating four runs of 330 requests each"
echo
build/release/first-table

echo
echo "Building everything else (three times as long)"
build etcdlab
build/release/etcdlab reproduce >/dev/null
build/release/etcdlab report results/baseline-thesis results/optimised-thesis results/baseline results/optimised \
    --out results/report.html >/dev/null
cat <<'TEXT'

Report: results/report.html, for any browser.
Results: results/{baseline-thesis,optimised-thesis,baseline,optimised}, each with summary.json,
requests.csv and scenario.json, the effective scenario.

Next:
  PATH=$PWD/build/release:$PATH                      so that the shell finds etcdlab
  etcdlab explain baseline                           where the milliseconds come from
  etcdlab run baseline --set links.api-e1.rtt=20ms   what if e1 were 20 ms away?
  etcdlab --help                                     everything else
TEXT
