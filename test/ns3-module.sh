#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-only
# etcdlab as a module of an ns-3 tree: put it into contrib/, build, and let ns-3's test.py run its test suites and its examples.
#
#   test/ns3-module.sh [TREE|RELEASE]    the top directory of an ns-3 source tree, or a release of Debian, whose source of ns-3
#                                        is fetched into build/: bookworm (3.37, the default), sid (the newest)
set -euo pipefail
root=$(cd "$(dirname "$0")/.." && pwd)

tree=${1:-bookworm}
if [[ $tree =~ ^[a-z]+$ && ! -d $tree ]]; then
    "$root/helper/packaging/debian-source.sh" ns3 "$tree"
    tree=$(echo "$root/build/debian-source/ns3-$tree"/ns-3.*)
fi
[[ -x $tree/ns3 && -f $tree/test.py ]] ||
    { echo "$tree: expected the top directory of an ns-3 source tree (with ns3 and test.py)" >&2; exit 2; }
cd "$tree"

[[ -e contrib/etcdlab ]] || ln -s "$root" contrib/etcdlab
# Newer compilers warn of ns-3's own older code, whose Wi-Fi also lacks an include. With applications, its own tests need csma.
CXXFLAGS='-include cstdint' ./ns3 configure --build-profile=debug --enable-modules='etcdlab;applications;csma;flow-monitor;point-to-point-layout;wifi' \
    --filter-module-examples-and-tests=etcdlab --enable-tests --enable-examples --disable-werror -G Ninja

# Where a library is missing, the module is skipped, and the rest is configured.
cmake cmake-cache -D CMAKE_DISABLE_FIND_PACKAGE_nlohmann_json=ON | grep 'Skipping contrib/etcdlab: install '
cmake cmake-cache -U CMAKE_DISABLE_FIND_PACKAGE_nlohmann_json >/dev/null

# With a program that has nothing to do with etcdlab: it must compile as before.
cmake --build cmake-cache --target test-runner seed-topology etcdlab-{thesis,dumbbell,wifi,helm,traces} scratch_scratch-simulator
./test.py --no-build | tee test.log
for example in seed-topology etcdlab-{thesis,dumbbell,wifi,helm,traces}; do
    grep -q "PASS.*$example" test.log
done
./ns3 run --no-build seed-topology | tee seed-topology.log
grep -q '^mean of 90 puts: 450' seed-topology.log
./ns3 run --no-build "etcdlab-thesis --proxy"
"$root/test/examples.sh" build/contrib/etcdlab/examples "ns$(<VERSION)-" -debug
