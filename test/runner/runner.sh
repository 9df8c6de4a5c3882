# SPDX-License-Identifier: GPL-2.0-only
# shellcheck shell=bash
# Runs parts of the test suite, counts their results, and keeps a journal of each from which it can be resumed. test/run.sh sources
# this file, and defines the parts: functions named part_NAME, which call `check` and `ctest_label`.
#
# A journal is the file build/journal/PART. Its first line is a checksum of the sources, each other line "STATUS TEST".

resume=no      # yes: do not repeat what has passed with the same sources
allowed_skips= # a file of the tests that may be skipped; empty: all may

sources_checksum() {
    find . \( -path ./build -o -path ./results -o -path ./.git -o -path ./.cache -o -name __pycache__ \) -prune -o -type f -print0 |
        LC_ALL=C sort -z | xargs -0 sha256sum | sha256sum
}

has_passed() { grep -qxF "passed $1" "$journal"; }

# record STATUS TEST
record() {
    if [[ $1 == skipped && -n $allowed_skips ]] && ! sed -n 's/^\([^# ]\+\) \+[^ ].*/\1/p' "$allowed_skips" | grep -qxF "$2"; then
        echo "$2 was skipped, and $allowed_skips gives no reason why it may be"
        set -- failed "$2"
    fi
    echo "$1 $2" >>"$journal"
}

# check TEST COMMAND...: a command that counts as one test. As in CTest and Automake, exit code 77 means skipped.
check() {
    local code=0
    ! has_passed "$1" || return 0
    "${@:2}" || code=$?
    case $code in
        0) record passed "$1" ;;
        77) record skipped "$1" ;;
        *) record failed "$1" ;;
    esac
}

# ctest_label BUILD_DIRECTORY REGEX: the tests whose label matches. Prints their progress, and the output of those that fail.
ctest_label() {
    local line number status listed=0 ended=0 total
    local -A passed=() pending=() # names; names by CTest's numbers
    while read -r status line; do
        [[ $status != passed ]] || passed[$line]=yes
    done <"$journal"
    while read -r line; do
        [[ $line =~ ^Test\ +#([0-9]+):\ (.*)$ ]] || continue
        listed=$((listed + 1))
        [[ -n ${passed[${BASH_REMATCH[2]}]:-} ]] || pending[${BASH_REMATCH[1]}]=${BASH_REMATCH[2]% (Disabled)}
    done < <(ctest --test-dir "$1" --show-only --label-regex "^($2)\$")
    ((listed > 0)) || { echo "$1 has no tests with the label $2" >&2; return 1; }
    total=${#pending[@]}
    ((total > 0)) || return 0

    echo "Running $total tests"
    while IFS= read -r line; do
        if [[ $line =~ ^\ *[0-9]+/[0-9]+\ Test\ +#([0-9]+):\  && -n ${pending[${BASH_REMATCH[1]}]:-} ]]; then
            number=${BASH_REMATCH[1]}
            case $line in
                *'   Passed '*) status=passed ;;
                *'***Skipped '* | *'***Not Run (Disabled) '*) status=skipped ;;
                *) status=failed ;;
            esac
            [[ $status == passed ]] || echo "$line"
            [[ $status != skipped ]] || echo "  To see why: ctest --test-dir $1 --verbose -I $number,$number"
            record "$status" "${pending[$number]}"
            unset "pending[$number]"
            ended=$((ended + 1))
            ((10 * ended / total == 10 * (ended - 1) / total)) || echo "  $ended of $total"
        elif [[ ! $line =~ ^\ +Start\ +[0-9]+: ]]; then
            echo "$line"
        fi
    done < <(ctest --test-dir "$1" -I "0,0,0$(printf ',%s' "${!pending[@]}")" --parallel "$(nproc)" --timeout 2400 \
        --output-on-failure --no-label-summary 2>&1 </dev/null)
    for line in "${pending[@]}"; do # CTest ended without their results
        record failed "$line"
    done
}

# counts JOURNAL...
counts() {
    awk '{ n[$1]++ } END { printf "%d passed, %d failed, %d skipped\n", n["passed"], n["failed"], n["skipped"] }' "$@"
}

# run_parts PART...: goes on after a failure, ends with one line of counts, and returns 1 if anything failed
run_parts() {
    local part journal journals=() rows=() checksum kept code started
    local resumption="To continue without what has passed: ${ETCDLAB_PRESET:+ETCDLAB_PRESET=$ETCDLAB_PRESET }"
    resumption+="test/run.sh --resume ${allowed_skips:+--allowed-skips ${allowed_skips@Q} }$*"
    checksum="$(sources_checksum) ${ETCDLAB_PRESET:-}"
    mkdir -p build/journal
    trap 'echo; echo "Interrupted. $resumption"; exit 130' INT TERM
    for part in "$@"; do
        echo "== $part"
        journal=build/journal/$part
        journals+=("$journal")
        kept=
        if [[ $resume == yes && -f $journal && $(head -n 1 "$journal") == "$checksum" ]]; then
            kept=$(grep '^passed ' "$journal" || true)
            echo "Resuming after $(grep -c . <<<"$kept") passed tests"
        elif [[ $resume == yes ]]; then
            echo "Starting from the beginning: this part has not run with these sources"
        fi
        printf '%s\n' "$checksum" ${kept:+"$kept"} >"$journal"
        started=$SECONDS
        # Not `( ... ) || ...`, in which bash would ignore `set -e`.
        set +e
        (
            set -e
            "part_$part"
        )
        code=$?
        set -e
        ((code == 0)) || record failed "its installation or build"
        rows+=("$(printf '%-14s %3d min %02d s   %s' "$part" $(((SECONDS - started) / 60)) $(((SECONDS - started) % 60)) \
            "$(counts "$journal")")")
    done
    trap - INT TERM

    echo
    printf '%s\n' "${rows[@]}"
    grep -HE '^(failed|skipped) ' "${journals[@]}" | sed -E 's|^build/journal/([^:]*):([a-z]*) |\2 in \1: |' || true
    code=0
    if grep -q '^failed ' "${journals[@]}"; then
        code=1
        echo "$resumption"
    fi
    counts "${journals[@]}"
    return "$code"
}
