#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-only
# The default tests with the ns-3 and the libraries of another Debian release. Its root directory and the build stay
# below build/, and are brought up to date. Needs root or sudo, for debootstrap and chroot.
#
#   test/other-ns3.sh [RELEASE]     [sid, which is Debian unstable and has the newest ns-3]
set -euo pipefail
cd "$(dirname "$0")/.."
[[ ${1:-} == --inside ]] || exec helper/packaging/in-debian.sh "${1:-sid}" test/other-ns3.sh --inside "build/${1:-sid}-release"

apt-get update >/dev/null
apt-get dist-upgrade --yes --no-install-recommends >/dev/null
scenarios/setup.sh --quick-tests --default-tests
cmake --preset release -B "$2" --log-level=warning >/dev/null
cmake --build "$2" --parallel "$(nproc)" --target default-tests
ctest --test-dir "$2" --label-regex '^(quick|simulated|system|studies)$' --parallel "$(nproc)" --no-tests=error --output-on-failure --progress
echo "These tests passed with ns-3 $(dpkg-query --show --showformat '${source:Upstream-Version}' libns3-dev)"
