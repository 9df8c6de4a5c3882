#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-only
# The container image of a build, unpacked by umoci, runs the Kubernetes Job and the other commands as an ordinary user. Needs root or
# sudo, for the namespaces.
#
#   test/image.sh PROGRAM
set -euo pipefail
build=$(dirname "$(realpath "$1")")
cd "$(dirname "$0")/.."
source=$PWD
((EUID == 0)) || exec sudo test/image.sh "$build/etcdlab"
unshare --mount true 2>/dev/null || { echo "This machine does not allow mounts" >&2; exit 77; }
fail() { echo "the image: $*" >&2; exit 1; }
work=$(mktemp -d)
trap 'rm -rf --one-file-system "$work"' EXIT
cpack --preset image --config "$build/CPackConfig.cmake" -B "$work" >/dev/null
cd "$work"

job() { sed -n "s/^ *$1: //p" "$source/scenarios/plans/sweep-job.yaml"; }
name=$(job image)
archive=$(echo etcdlab-*.oci.tar)
skopeo --insecure-policy copy --quiet "docker-archive:$archive:$name" dir:docker || fail "Docker would not load it as $name"
mkdir oci
tar --extract --file "$archive" --directory oci
grep -qF "\"$name\"" oci/index.json || fail "Podman would not load it as $name"
umoci unpack --image "oci:${name#*:}" bundle
"$source/test/notices.sh" bundle/rootfs

process() { jq --raw-output ".process.$1" bundle/config.json; }
mapfile -t entrypoint < <(process 'args[]')
mapfile -t environment < <(process 'env[]')
# inside COMMAND...: runs it as process 1 of a container, as $user in $directory
inside() {
    # shellcheck disable=SC2016 # the inner shell expands
    unshare --mount --net --pid --fork --kill-child bash -euc '
        mkdir -p "$0"/{dev,proc}
        mount -t proc proc "$0/proc"
        mount --rbind /dev "$0/dev"
        exec chroot --userspec="$1:$1" "$0" /bin/env -i "${@:2}"' bundle/rootfs "$user" "${environment[@]}" \
        /bin/sh -c 'cd "$0" && exec "$@"' "$directory" "$@"
}
etcdlab() { inside "${entrypoint[@]}" "$@"; }
# refuses TEXT ARGUMENT...
refuses() {
    if etcdlab "${@:2}" 2>log || ! grep -qF "$1" log; then
        fail "\`etcdlab ${*:2}\` should fail with \"$1\": $(<log)"
    fi
}

user=$(process user.uid)
directory=$(process cwd)
((user != 0)) || fail "its default user is root"
table=$(etcdlab reproduce | grep '^| ')
! grep -vxFf "$source/README.md" <<<"$table" || fail "\`etcdlab reproduce\` does not print the README's table"
etcdlab report results/baseline
etcdlab explore lan --save lan.html
etcdlab init
etcdlab change cluster.yaml crash member=fra at=1s --out changed.json
etcdlab lab start 1 lab
grep -qE '(^|[ `]|/bin/)etcdlab lab check' "bundle/rootfs$directory/lab/README.md" || fail "a lab does not name the image's command"
refuses 'no gRPC' emulate lan

# The Job, with a user that the image does not know.
user=54321
directory=$(job workingDir)
volume=bundle/rootfs$directory
install -d -o $user "$volume"
echo '{"scenario": "lan", "settings": {"workload.count": 20}, "replications": 2, "metrics": {"mean_ms": "/latency_ms/put/all/mean"},
       "axes": [{"grid": {"topology.members": [1, 3, 5], "default_link.rtt": ["1ms", "2ms", "3ms", "4ms", "5ms", "6ms"]}}]}' >"$volume/plan.json"
mapfile -t command < <(job command | jq --raw-output '.[]')
for ((index = 0; index < $(job completions); ++index)); do
    inside env JOB_COMPLETION_INDEX=$index "${command[@]}" >log 2>&1 || fail "shard $index fails: $(<log)"
done
inside sh -c 'etcdlab merge results/plan.db results/plan.*-of-16.db'
etcdlab verify results/plan.db plan.json --runs 36 | grep -F '36 of its 36 runs' || fail "the merged sweep is incomplete or differs"
etcdlab plot results/plan.db 2>log
grep -qF '[too-short]' log || fail "\`etcdlab plot\` does not warn that runs of 20 requests are too short"
! grep -vE '^etcdlab: warning: [0-9]+ of 36 runs: .* \[(too-short|start-up)]$' log ||
    fail "\`etcdlab plot\` should only warn that runs of 20 requests are too short: $(<log)"
pdffonts "$volume"/results/*.pdf | grep -q DejaVuSans || fail "the figure does not use its font"
grep -q glyph "$volume"/results/*.svg || fail "the SVG figure has no text"
refuses sbatch sweep plan.json --engine slurm --shards 2
