#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-only
# Formatters, linters and type checkers. Files that existed in 0.4.0 are exempt.
#
#   test/lint.sh         the files that have changed since the commit `linted` below
#   test/lint.sh --all   all that are not exempt, also with the path-insensitive checks of Clang's static analyzer
#   test/lint.sh --fix   formats the changed C++, TypeScript and JavaScript first
set -euo pipefail
cd "$(dirname "$0")/.."
exempt=9272b0d # released as 0.4.0
linted=db67b90 # .ci/run has passed on it. Move it forward from time to time
[[ $* != --help ]] || exec sed -n '3,/^set /s/^# \{0,1\}//p' test/lint.sh
[[ $* =~ ^(--all|--fix)?$ ]] || { echo "expected nothing, --all or --fix; found: $*" >&2; exit 2; }
[[ ! -e .git ]] || scenarios/setup.sh --linters # git is one of them
for commit in $exempt $linted; do
    if ! git rev-parse --quiet --verify "$commit^{commit}" >/dev/null 2>&1; then
        echo "Nothing is linted: it takes git, and the history back to $commit, to know which files are new" >&2
        exit 77
    fi
done
work=$PWD/build/lint
mkdir -p "$work"
rm -f "$work"/*.cc

# A moved file is as old as it was before.
git diff -l0 --find-renames --diff-filter=A --name-only $exempt | sort >"$work/new"
analyzer=()
if [[ $* == --all ]]; then
    cp "$work/new" "$work/files"
else
    git diff --no-renames --name-only $linted | sort | comm -12 - "$work/new" >"$work/files"
    analyzer=('--checks=-clang-analyzer-*')
fi
git ls-files --others --exclude-standard >>"$work/files"
failed=0
check() { "$@" || failed=1; }

mapfile -t shell < <(xargs -r -d '\n' grep -IlE '^#!.*\b(ba)?sh$|^# shellcheck shell=' <"$work/files" | grep -E '\.sh$|/[^.]+$')
((${#shell[@]} == 0)) || check shellcheck --external-sources "${shell[@]}"

mapfile -t python < <(grep '\.py$' "$work/files")
((${#python[@]} == 0)) || check flake8 --max-line-length 120 "${python[@]}"
mapfile -t typed < <(grep '\.py$' "$work/files" | grep -v '^test/')
((${#typed[@]} == 0)) || check mypy --strict --cache-dir "$work" "${typed[@]}"

mapfile -t web < <(grep -E '\.(js|mjs|ts|css)$' "$work/files")
if ((${#web[@]} > 0)); then
    cp test/lint/package*.json "$work"
    npm ci --prefix "$work" --no-audit --no-fund --loglevel=error
    [[ $* != --fix ]] || "$work/node_modules/.bin/biome" format --write "${web[@]}"
    check "$work/node_modules/.bin/biome" check --error-on-warnings "${web[@]}"
    check "$work/node_modules/.bin/tsc" --project .
fi

# Last, because it takes longest.
mapfile -t cpp < <(grep -E '\.(cc|h)$' "$work/files")
if ((${#cpp[@]} > 0)); then
    # Each version of clang-format breaks lines in its own way.
    if clang-format --version | grep -q 'version 14\.'; then
        [[ $* != --fix ]] || clang-format -i "${cpp[@]}"
        check clang-format --dry-run --Werror "${cpp[@]}"
    else
        echo "The format of C++ is not checked: that needs clang-format 14, which Debian 12 has" >&2
    fi
    # Most of the time goes into the headers that files share, so those below one folder (model/etcd, test/analysis) are read as
    # one, and in analysis/ those of each folder.
    for file in "${cpp[@]}"; do
        group=$(dirname "$file")
        [[ $group == analysis/* ]] || group=$(cut -d / -f 1,2 <<<"$group")
        ! grep -qE '^(main|LLVMFuzzerTestOneInput)\(' "$file" || group=${file%.cc} # a group cannot have two programs
        echo "#include \"$file\"" >>"$work/${group//\//-}.cc"
    done
    files=$(IFS='|'; echo "${cpp[*]//./\\.}")
    echo "Running clang-tidy on ${#cpp[@]} files, which takes about half a minute for each folder"
    check xargs --no-run-if-empty -P "$(nproc)" -I {} clang-tidy-22 --quiet "${analyzer[@]}" --header-filter="/($files)$" {} -- \
        --gcc-install-dir="$(dirname "$(c++ -print-libgcc-file-name)")" \
        -std=c++23 -fno-caret-diagnostics -I. -Ihelper -DETCDLAB_{VERSION,SOURCE_DIR,PROGRAM}='"text"' -DNS3_{LOG,ASSERT}_ENABLE \
        < <(find "$work" -maxdepth 1 -name '*.cc')
fi
echo "Linted: ${#cpp[@]} C++, ${#shell[@]} shell, ${#python[@]} Python, ${#web[@]} for the web"
exit "$failed"
