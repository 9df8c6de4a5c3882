#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-only
# The usual linters, on every file that has come since 0.4.0. Older files are exempt.
set -euo pipefail
cd "$(dirname "$0")/.."
since=9272b0d # released as 0.4.0
if ! git rev-parse --quiet --verify "$since^{commit}" >/dev/null 2>&1; then
    echo "Nothing is linted: without the history of $since nobody knows which files are new" >&2
    exit
fi
scenarios/setup.sh --linters
tree=$PWD/build/lint
rm -rf "$tree"
mkdir -p "$tree"

# New files that match one of the patterns. A moved file is as old as before.
new() {
    git diff --find-renames --diff-filter=A --name-only "$since" -- "$@"
    git ls-files --others --exclude-standard -- "$@"
}
failed=0
check() { "$@" || failed=1; }

mapfile -t cpp < <(new '*.cc' '*.h')
if ((${#cpp[@]} > 0)); then
    # Each version of clang-format breaks lines in its own way.
    if clang-format --version | grep -q 'version 14\.'; then
        check clang-format --dry-run --Werror "${cpp[@]}"
    fi
    # The new files of a folder are read as one: most of the time goes into the headers that they share.
    # The old name of a moved header has no code.
    while read -r file; do
        folder=$(dirname "$file")
        echo "#include \"$file\"" >>"$tree/${folder//\//-}.cc"
    done < <(grep -L '^// This header has moved' "${cpp[@]}")
    files=$(IFS='|'; echo "${cpp[*]//./\\.}")
    check xargs -P "$(nproc)" -I {} clang-tidy --quiet --header-filter="/($files)$" {} -- \
        -std=c++20 -I. -DETCDLAB_{VERSION,SOURCE_DIR,PROGRAM}='"text"' -DNS3_{LOG,ASSERT}_ENABLE \
        < <(ls "$tree"/*.cc)
fi

mapfile -t shell < <(new | while read -r file; do ! sed -n 1p "$file" | grep -qE '^#!.*\b(ba)?sh\b' || echo "$file"; done)
((${#shell[@]} == 0)) || check shellcheck "${shell[@]}"

mapfile -t python < <(new '*.py')
if ((${#python[@]} > 0)); then
    check flake8 --max-line-length 120 "${python[@]}"
    mapfile -t sources < <(printf '%s\n' "${python[@]}" | grep -v '^test/')
    ((${#sources[@]} == 0)) || check mypy --strict --cache-dir "$tree" "${sources[@]}"
fi

mapfile -t pages < <(new '*.js' '*.mjs' '*.ts' '*.css')
if ((${#pages[@]} > 0)); then
    cp test/lint/package*.json "$tree"
    npm ci --prefix "$tree" --no-audit --no-fund --loglevel=error
    check "$tree/node_modules/.bin/biome" lint --error-on-warnings "${pages[@]}"
    mapfile -t sources < <(printf '%s\n' "${pages[@]}" | grep '\.ts$')
    ((${#sources[@]} == 0)) || check "$tree/node_modules/.bin/tsc" --noEmit --strict --target es2022 --lib es2023,dom "${sources[@]}"
fi
exit "$failed"
