#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-only
# The headers that a build installs keep what the releases had, and nothing has become public by accident: api.sh BUILD
set -euo pipefail
here=$(realpath "$(dirname "$0")")
source=$(realpath "$here/../..")
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
fail() { echo "$*" >&2; exit 1; }
cmake --install "$1" --component library --prefix "$work" >/dev/null
installed=$work/include/etcdlab
compile() { "${CXX:-c++}" -std=c++20 -fsyntax-only -isystem "$installed" -DNS3_{LOG,ASSERT}_ENABLE -DETCDLAB_VERSION='""' "$@"; }

for archive in "$here"/*.tar.gz; do
    tar -xzf "$archive" --one-top-level="$work/$(basename "$archive")"
done
compile -w "$work"/*.tar.gz/api.cc
unlisted=$(sed -n 's/^#include "\(.*\)"$/\1/p' "$work"/*.tar.gz/api.cc | grep -vxFf "$installed/public-api.txt" || true)
[[ -z $unlisted ]] || fail "These headers are released, but helper/public-api.txt lacks them:"$'\n'"$unlisted"
"$here/api.py" check "$source" "$work"/*.tar.gz/api.txt

internal=$(cd "$installed" && find -- * -name '*.h' | grep -vxFf public-api.txt)
for header in $internal; do
    head -n 1 "$installed/$header" | grep -q 'is internal' || fail "$header does not say that it is internal"
done
said=$(compile -x c++ - <<<"#include \"$header\"" 2>&1)
[[ $said == *"$header is internal"* ]] || fail "the compiler does not say that $header is internal: $said"
