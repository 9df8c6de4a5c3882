#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-only
# Build the preset `benchmark` and another commit, and print the times of commands and how they grow (growth.py), and figures with their limits
# (benchmark.cc). A machine that does nothing else gives the narrowest spreads. test/run.sh does not run it: timings are figures to
# look at, not tests.
#
#   test/benchmark/run.sh [REPETITIONS [COMMIT]]
#
# REPETITIONS of a run against the bare ns-3 program; default 15. COMMIT to compare with; default 1df8ab89, as in docs/developers/benchmarks.md.
set -euo pipefail
cd "$(dirname "$0")/../.."

commit=$(git rev-parse --verify --short "${2:-1df8ab89}^{commit}") || exit 2
other=build/benchmark/commit-$commit
{
    scenarios/setup.sh
    cmake --preset benchmark
    cmake --build --preset benchmark --target etcdlab-benchmark
    if [[ ! -x $other/build/release/etcdlab ]]; then
        rm -rf "$other"
        git clone --quiet --shared --no-checkout . "$other"
        (cd "$other" && git checkout --quiet "$commit" && cmake --preset release && cmake --build --preset release --target etcdlab)
    fi
} >&2

echo "$(build/benchmark/etcdlab --version) against $commit, on $(nproc) cores of$(grep -m 1 'model name' /proc/cpuinfo | cut -d: -f2)"
echo
test/benchmark/growth.py build/benchmark/etcdlab "$other/build/release/etcdlab"
echo
build/benchmark/etcdlab-benchmark "${1:-15}"
