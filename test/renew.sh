#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-only
# Builds etcdlab, and writes anew all files that it generates. `git diff` then shows what your change has moved.
#
#   test/renew.sh          all of them
#   test/renew.sh quick    without the trust page, which takes some minutes
set -euo pipefail
cd "$(dirname "$0")/.."
[[ $* =~ ^(quick)?$ ]] || { echo "expected nothing or quick, found: $*" >&2; exit 2; }
cmake --preset release >/dev/null
cmake --build --preset release --target etcdlab
etcdlab=build/release/etcdlab

# renew FILE COMMAND...: a command that fails leaves the file as it is
renew() {
    local text
    text=$("${@:2}" && echo .)
    printf %s "${text%.}" >"$1"
}
commands() {
    sed '/^```text$/q' analysis/app/cli/commands.md && "$etcdlab" --help-all && echo '```'
}

renew scenarios/etcdlab.schema.json "$etcdlab" schema
renew scenarios/profiles/profile.schema.json "$etcdlab" schema --profiles
renew scenarios/reference.md "$etcdlab" schema --reference
renew analysis/results/figures.md "$etcdlab" schema --results
renew analysis/app/cli/commands.md commands
test/same-bytes.sh "$etcdlab" --renew
[[ $* == quick ]] || "$etcdlab" trust --output analysis/study/trust/how-far-to-trust-it.md
