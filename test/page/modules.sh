#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-only
# Runs a folder's *-test.js in Node.js, with the web app's modules that they import: modules.sh FOLDER
set -euo pipefail
work=$(mktemp -d)
trap 'rm -r "$work"' EXIT
esbuild --bundle --platform=node --format=esm --out-extension:.js=.mjs --log-level=warning --outdir="$work" "$1"/*-test.js
node --test "$work"/*.mjs
