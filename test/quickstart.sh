#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-only
# The README's first command prints the README's table, both early and at its end.
set -euo pipefail
cd "$(dirname "$0")/.."
log=$(mktemp)
trap 'rm "$log"' EXIT
scenarios/quickstart.sh | tee "$log"

table=$(grep '^| ' "$log" | awk '!seen[$0]++')
if [[ $(grep '^| ' "$log") != "$table"$'\n'"$table" ]] || grep -vxFf README.md <<<"$table" >&2; then
    echo "quickstart does not print the README's table" >&2
    exit 1
fi
