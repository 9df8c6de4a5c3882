#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-only
# The checksum of what scenarios/etcdlab.html is made of. The page carries it.
#
#   scenarios/page-sources.sh           prints it
#   scenarios/page-sources.sh --check   fails if the committed page has another one
set -euo pipefail
cd "$(dirname "$0")/.."
sum=$(find CMakeLists.txt CMakePresets.json model helper analysis scenarios -type f |
    grep -E '\.(cc|h|in|ts|css|json|csv)$|/page\.html$|/(web-engine|embed|unity-build)\.cmake$|/build-page\.sh$|^CMakeLists' |
    grep -vE '^analysis/(app/cli|real/emulate|study/(swarm|trust))/' |
    LC_ALL=C sort | xargs -d '\n' sha256sum | sha256sum | cut -d ' ' -f 1)
if [[ ${1:-} != --check ]]; then
    echo "$sum"
elif ! grep -qF "id=\"sources\">$sum" scenarios/etcdlab.html; then
    echo "scenarios/etcdlab.html is out of date. Run: scenarios/build-page.sh && cp build/page/etcdlab.html scenarios/" >&2
    exit 1
fi
