#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-only
# caught.sh PROGRAM: runs random scenarios until this mutant violates an invariant, and prints the seed and the finding.
set -euo pipefail
code=0
output=$("$1" swarm --seeds "${SEEDS:-1-200}" --limit "${LIMIT:-120}" --first 2>/dev/null) || code=$?
# "seed 17: VIOLATION of raft:", with the finding on the next line.
finding=$(sed -n '/^seed [0-9]*: VIOLATION/{N;s/\n */ /;p;q}' <<<"$output")
if ((code != 3)) || [[ -z $finding ]]; then
    echo "SURVIVED (exit code $code): ${output%%$'\n'*}"
    exit 1
fi
echo "$finding"
