#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-only
# The page in a real browser.
#
#   test/page/run.sh                     what scenarios/build-page.sh has built, in Chromium: as a file, on a web server, and when
#                                        the program ends that served it
#   test/page/run.sh BROWSER [PLACE...]  chromium or firefox; OnFile, OnWebServer, OnProgram (which is `etcdlab explore`), or a
#                                        part of a test's name
#
# ETCDLAB is the program to compare with [build/release/etcdlab].
set -euo pipefail
cd "$(dirname "$0")"
export BROWSER=${1:-chromium}
places=("${@:2}")
((${#places[@]} > 0)) || places=(OnFile OnWebServer EndOnProgram)

# Debian has no driver for Firefox.
if [[ $BROWSER == firefox ]]; then
    skip() { echo "Firefox is not tested: $1" >&2; exit 77; }
    command -v firefox-esr firefox >/dev/null || skip "it is missing, and scenarios/setup.sh --firefox installs it"
    driver=$(realpath ../../build)/geckodriver
    PATH=$PATH:$driver/bin
    if ! command -v geckodriver >/dev/null; then
        command -v micromamba >/dev/null || skip "neither geckodriver, which drives it, nor micromamba, which installs that, is here"
        micromamba create --yes --quiet --prefix "$driver" --channel conda-forge geckodriver >&2
    fi
fi

axe=../../build/axe
mkdir -p "$axe"
(
    flock 9 # tests start in parallel
    if ! cmp --silent package-lock.json "$axe/installed"; then
        cp package*.json "$axe"
        npm ci --prefix "$axe" --no-audit --no-fund --loglevel=error >&2
        cp package-lock.json "$axe/installed"
    fi
) 9>"$axe/lock"

# Debian's Python has its python3-selenium.
log=$(mktemp)
trap 'rm "$log"' EXIT
/usr/bin/python3 -B -m unittest discover --verbose --pattern '*.py' "${places[@]/#/-k}" 2>&1 | tee "$log"
! grep -q '^Ran 0 tests' "$log" || { echo "no test has any of these in its name: ${places[*]}" >&2; exit 2; }
