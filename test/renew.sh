#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-only
# Builds etcdlab, and regenerates the files that come from it. `git diff` then shows the effect of your change.
#
#   test/renew.sh               the schemas, the generated pages, and the output of the manual's examples
#   test/renew.sh quick         the same without docs/explanation/validation-data.md, which takes some minutes
#   test/renew.sh screenshots   the figures, screenshots and animation in docs/images; run scenarios/build-page.sh first
set -euo pipefail
cd "$(dirname "$0")/.."
[[ $* =~ ^(quick|screenshots)?$ ]] || { echo "expected nothing, quick or screenshots; found: $*" >&2; exit 2; }
cmake --preset release >/dev/null
cmake --build --preset release --target etcdlab
etcdlab=build/release/etcdlab

if [[ $* == screenshots ]]; then
    scenarios/setup.sh --screenshots
    test/figures.py "$etcdlab"
    ETCDLAB=$etcdlab test/screenshots.py
    exec test/page-picture.py
fi

# renew FILE COMMAND...: a command that fails leaves the file as it is
renew() {
    local text
    text=$("${@:2}" && echo .)
    printf %s "${text%.}" >"$1"
}
commands() {
    sed '/^```text$/q' docs/reference/commands.md && COLUMNS=100 "$etcdlab" --help-all && echo '```'
}

renew scenarios/etcdlab.schema.json "$etcdlab" schema
renew scenarios/profiles/profile.schema.json "$etcdlab" schema --profiles
renew docs/reference/scenario-keys.md "$etcdlab" schema --reference
renew docs/reference/result-keys.md "$etcdlab" schema --results
renew docs/reference/ns3-attributes.md "$etcdlab" schema --attributes
renew docs/reference/commands.md commands
test/same-bytes.sh "$etcdlab" --renew
[[ $* == quick ]] || "$etcdlab" trust --output docs/explanation/validation-data.md
scenarios/setup.sh --default-tests
test/manual.py "$etcdlab" --renew
