#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-only
# The random scenarios of these seeds all pass, and the report is the same with each number of jobs.
#
#   test/swarm.sh PROGRAM FIRST_SEED LAST_SEED JOBS...
set -euo pipefail
(($# >= 4)) || { echo "expected PROGRAM FIRST_SEED LAST_SEED JOBS..." >&2; exit 2; }
count=$(($3 - $2 + 1))
for jobs in "${@:4}"; do
    report=$("$1" swarm --seeds "$2-$3" --jobs "$jobs" --limit 900) || { echo "$report"; exit 1; }
    echo "$report"
    [[ $report == "$count simulation"*": $count passed"* ]] || { echo "expected a report of $count scenarios that passed" >&2; exit 1; }
    [[ $report == "${previous:-$report}" ]] || { echo "with $jobs jobs, the report is another" >&2; exit 1; }
    previous=$report
done
