#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-only
# The README's first command prints the README's table, both early and at its end, and the README's first what-if runs after it.
set -euo pipefail
cd "$(dirname "$0")/.."
log=$(mktemp)
trap 'rm "$log"' EXIT
scenarios/quickstart.sh | tee "$log"

table=$(grep -A 4 "^| .* thesis' arithmetic" README.md | grep '^| ')
if [[ $(grep '^| ' "$log") != "$table"$'\n'"$table" ]]; then
    echo "quickstart does not print the README's table" >&2
    exit 1
fi
what_if=$(grep -m 1 '^etcdlab run .* --set ' README.md)
PATH=$PWD/build/${ETCDLAB_PRESET:-release}:$PATH
eval "$what_if" | grep ' ms'
