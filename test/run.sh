#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-only
# Set up what is missing, build, and run tests.
#
#   test/run.sh quick        linters, and what needs no simulation: a minute once it is built
#   test/run.sh release      everything, as released
#   test/run.sh asan+ubsan   the same under the sanitizers, but for what would take hours
#   test/run.sh              what CI has the time for: the release without its long tests (label "long": fuzzing, ns-3 built with
#                            etcdlab in it, the page in Firefox and on every screen, and whether it is of today's sources),
#                            and under the sanitizers all but test/system
#
# ETCDLAB_LINT=no leaves out the linters.
set -euo pipefail
cd "$(dirname "$0")/.."
(($# < 2)) || { echo "expected at most one of quick, release, asan+ubsan; found: $*" >&2; exit 2; }

# @param preset  @param targets; empty: all  @param what ctest needs to choose tests; none: all
run() {
    cmake --preset "$1"
    cmake --build --preset "$1" ${2:+--target $2}
    ctest --test-dir "build/$1" --no-tests=error --output-on-failure --parallel "$(nproc)" --timeout 600 "${@:3}"
}

lint() { [[ ${ETCDLAB_LINT:-yes} == no ]] || test/lint.sh; }

if [[ ${1:-} == quick ]]; then
    scenarios/setup.sh --quick-tests
    lint
    run release etcdlab-test-pure --label-regex quick
    exit
fi

# The newcomer's path, by the README's commands: from the clone to the first what-if. Its build is the tests' build, begun.
if [[ ${1:-release} == release ]]; then
    SECONDS=0
    scenarios/quickstart.sh
    (PATH=$PWD/build/release:$PATH; eval "$(grep -m 1 '^etcdlab run .* --set ' README.md)")
    echo "From the clone to the first what-if: $SECONDS s"
fi

scenarios/setup.sh --tests
if (($# > 0)); then
    [[ $1 != release ]] || scenarios/setup.sh --firefox
    run "$1"
else
    lint
    run release '' --label-exclude long
    run asan+ubsan 'etcdlab etcdlab-test-pure etcdlab-test-simulated' --label-regex 'quick|simulated'
fi
