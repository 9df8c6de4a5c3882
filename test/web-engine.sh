#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-only
# What scenarios/build-page.sh has built: its results have the bytes of the program's, and it is small enough to be mailed.
set -euo pipefail
cd "$(dirname "$0")"
./same-bytes.sh page/engine.js
page=../build/page/etcdlab.html
size=$(stat --format %s "$page")
((size < 6000000)) || { echo "$page: expected less than 6 MB, found $size bytes" >&2; exit 1; }
grep -q 'GNU General' "$page" || { echo "$page does not name its licence" >&2; exit 1; }
