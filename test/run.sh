#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-only
# Install what is missing, build, and run tests.
#
#   test/run.sh                  the unit, simulation and command-line tests: the part "default"
#   test/run.sh PART...          those parts
#   test/run.sh release          all parts, which takes hours
#
#   --resume                     leave out the tests that have passed with the same sources
#   --allowed-skips FILE         a skipped test fails unless FILE lists it with a reason
#   ETCDLAB_PRESET=NAME          build with this CMake preset [release]
#   ETCDLAB_LINT=no              skip the linters
#
# The parts (docs/developers/building-and-testing.md says which change needs which):
set -euo pipefail
caller=$PWD
cd "$(dirname "$0")/.."
# shellcheck source=test/runner/runner.sh
source test/runner/runner.sh
preset=${ETCDLAB_PRESET:-release}

# build TARGET...
build() {
    cmake --preset "$preset" --log-level=warning >/dev/null
    cmake --build --preset "$preset" --parallel "${CMAKE_BUILD_PARALLEL_LEVEL:-$(nproc)}" --target "$@"
}
run() { ctest_label "build/$preset" "$1"; }
# Whatever is built with the tests needs these.
setup() { scenarios/setup.sh --quick-tests "$@"; }
lint() {
    if [[ ${ETCDLAB_LINT:-yes} == no ]]; then
        record skipped Lint
    else
        check Lint test/lint.sh "$@"
    fi
}

# The parts, in the order of a release. --help prints the comments.
part_quickstart() { # the README's first command prints the README's table
    check Quickstart test/quickstart.sh
}
part_default() { # the unit, simulation and command-line tests
    setup --default-tests
    build default-tests
    run 'quick|simulated|system'
}
part_studies() { # reviews, advice, comparisons and the length of runs, which take many simulations each
    setup --default-tests
    build default-tests
    run studies
}
part_quick() { # a short check: the linters, and only those tests of "default" that simulate nothing
    setup
    lint
    build etcdlab-test-pure
    run quick
}
part_lint() { # formatters, linters and type checkers, on the files that have changed recently
    lint
}
part_integration() { # with real etcd, HAProxy, Prometheus, Wireshark and Valgrind; the Debian package; the manual's extensions
    setup --emulation --package --integration --mutants
    build integration-tests
    run integration
}
part_browser() { # `etcdlab explore` and reports in Chromium
    setup --browser
    build etcdlab
    run browser
}
part_docs() { # the manual builds without warnings; in Chromium, its search works and it makes no network request
    scenarios/setup.sh --docs --browser
    mkdocs build --strict
    check ManualSite test/manual-site.py
}
part_sanitizers() { # the parsers and the core of the model under AddressSanitizer and UndefinedBehaviorSanitizer
    setup
    build sanitized-tests
    run sanitizers
}
part_slow() { # long simulations: validation against measurements, statistics, Helm installs, 225 random scenarios; the manual's examples
    setup --default-tests
    build default-tests
    run slow
}
part_mutants() { # the random scenarios catch each deliberately broken protocol
    setup --mutants
    build mutants
    run mutants
}
part_packaging() { # pip and a notebook, the container image, FetchContent, the C++ of the released manual; the committed web app is up to date
    setup --notebook --wheel --image-tests
    build etcdlab
    run packaging
}
part_slurm() { # a sweep as a job array on a real Slurm
    setup --slurm
    build etcdlab-test-integration
    run slurm
}
part_kubernetes() { # with a real kube-apiserver and kubeadm
    setup --emulation --kubernetes
    build etcdlab-test-integration
    run kubernetes
}
part_fuzz() { # a minute of fuzzing of the parsers
    scenarios/setup.sh --fuzz
    check Fuzz test/fuzz/run.sh 60
}
part_lint-all() { # "lint" on all files that are newer than 0.4.0
    lint --all
}
part_asan+ubsan() { # the whole product and nearly all tests under the sanitizers
    preset=asan+ubsan
    setup --default-tests --emulation --integration
    build all
    run 'quick|simulated|system|studies|slow|integration'
}
part_ns3-module() { # etcdlab in contrib/ of an ns-3 tree
    setup --ns3-module
    check Ns3Module test/ns3-module.sh
}
part_other-debian() { # the README's two commands, the portable archive and pip, in a clean root of the other Debian release
    preset=release
    setup --wheel
    build etcdlab
    check CleanRoot test/clean-root.sh
}
part_newest-ns3() { # "default" with the ns-3 of Debian unstable, in a root of that
    check NewestNs3 test/other-ns3.sh sid
}
part_web() { # builds the web app (WebAssembly) in build/page, and tests it in Node.js and Chromium
    setup --browser
    build etcdlab
    scenarios/build-page.sh
    run web
}
part_screens() { # the web app in Chromium, at every screen size and with every input device
    setup --browser
    build etcdlab
    run screens
}
part_firefox() { # the same in Firefox
    setup --browser --firefox
    build etcdlab
    run firefox
}

mapfile -t known < <(sed -n 's/^part_\(.*\)() {.*/\1/p' test/run.sh)
refuse() { echo "test/run.sh: $1 (see --help)" >&2; exit 2; }
parts=()
release=no
while (($# > 0)); do
    case $1 in
        -h | --help)
            sed -n '3,/^set /s/^# \{0,1\}//p' test/run.sh
            sed -n 's/^part_\(.*\)() { # /\1\t/p' test/run.sh | awk -F '\t' '{ printf "  %-14s %s\n", $1, $2 }'
            exit
            ;;
        --resume) resume=yes ;;
        --allowed-skips)
            allowed_skips=${2:-}
            [[ $allowed_skips == /* || $caller == "$PWD" ]] || allowed_skips=$caller/$allowed_skips
            [[ -f $allowed_skips ]] || refuse "--allowed-skips: expected a file, found \"${2:-}\""
            shift
            ;;
        release) release=yes ;;
        *)
            declare -F -- "part_$1" >/dev/null || refuse "expected release, or some of: ${known[*]}; found \"$1\""
            [[ " ${parts[*]} " == *" $1 "* ]] || parts+=("$1")
            ;;
    esac
    shift
done
grep -qsF "\"name\": \"$preset\"" CMakePresets.json CMakeUserPresets.json ||
    refuse "ETCDLAB_PRESET: expected a preset of CMakePresets.json, found \"$preset\""
if [[ $release == yes ]]; then
    ((${#parts[@]} == 0)) || refuse "release means all parts. To run only some, leave it out: test/run.sh ${parts[*]}"
    mapfile -t parts < <(printf '%s\n' "${known[@]}" | grep -vxE 'quick|lint') # other parts contain these
fi
run_parts "${parts[@]:-default}"
