#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-only
# Keeps a small specimen of what a release writes and shows, as VERSION.tar.gz beside this script.
set -euo pipefail
shopt -s nullglob
here=$(realpath "$(dirname "$0")")
program=$(realpath "${1:?usage: add.sh PROGRAM [SOURCE]}")
source=$(realpath "${2:-$here/../..}")
etcdlab() { "$program" "$@"; }
version=$(etcdlab --version | grep -oE '[0-9]+\.[0-9]+\.[0-9]+' | sed -n 1p)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"

# The commands directly below this one. --help-all has a heading for each; up to 0.5.0, --help had one list of them.
subcommands() {
    {
        etcdlab --help-all | grep -B 1 '^==*$' | sed -nE "s/^etcdlab ${*:+$* }([a-z]+)\$/\\1/p" || true
        etcdlab "$@" --help | sed -nE '/^Subcommands:/,/^$/s/^  ([a-z]+).*/\1/p'
    } | awk '!seen[$0]++'
}
# A line for each command below this one, and for each option.
options() {
    local help name
    help=$(etcdlab "$@" --help)
    for name in $(sed -nE 's/^ {2,6}(-[-a-zA-Z0-9]+(, ?-[-a-zA-Z0-9]+)*).*/\1/p' <<<"$help" | tr , ' '); do
        echo "$* $name"
    done
    subcommands "$@" | while read -r name; do
        options "$@" "$name"
    done
}
options >options.txt

mkdir cpp sweep
cp -r "$source"/scenarios/template/examples cpp
cp "$source"/scenarios/examples/etcdlab-thesis.cc "$source"/scenarios/*.cc cpp
(cd "$source" && cp --parents scenarios/{.,plans,profiles}/*.{json,csv} "$work")
find scenarios -name '*.schema.json' -delete
"$here/defaults.py" "$program" >defaults.jsonl

run() {
    echo "{\"default_link\": {\"rtt\": \"2ms\"}, \"leader\": \"e1\", $2}" >"$1.json"
    etcdlab run "$1.json" --out "results/$1" >/dev/null
}
run calm '"workload": {"count": 12}'
run faults '"workload": {"count": 20, "rate": "5/s"}, "client": {"timeout": "1s"},
    "faults": [{"at": "1s", "type": "crash", "target": "leader", "for": "2s"}]'
run kubernetes '"topology": {"members": 1}, "kubernetes": {"settle": "1s", "duration": "2s"}'
run prometheus '"workload": {"count": 4, "rate": "1/s"},
    "prometheus": {"node": "api", "scrape_interval": "2s", "scrape_timeout": "1s", "drop": ["grpc_", "go_"]}'
etcdlab compare calm.json faults.json --replications 2 --jobs 1 --out seeds >/dev/null

echo '{"scenario": "../calm.json", "axes": [{"grid": {"default_link.rtt": ["1ms", "5ms"]}}],
    "metrics": {"put_ms": "/latency_ms/put/all/mean"}}' >sweep/plan.json
etcdlab sweep sweep/plan.json --jobs 1 --out sweep/whole.db >/dev/null
for part in 1 2; do
    etcdlab sweep sweep/plan.json --shard $part/2 --out sweep/part-$part.db >/dev/null
done
etcdlab export csv sweep/whole.db >sweep/whole.csv

# Labs as they were handed out, with the release's own solutions, and the marks that it gave.
for solution in "$source"/{scenarios/labs/solutions,test/system/lab-solutions}/*/; do
    lab=$(basename "$solution")
    etcdlab lab start "$lab" "labs/$lab" >/dev/null
    sed -i "s|$program|etcdlab|g; s|$source/||g; s|$work/||g" "labs/$lab"/*.md
    cp "$solution"/*.json "labs/$lab"
    sed -i -E 's|"extends": "[^"]*"|"extends": "given.json"|' "labs/$lab/scenario.json"
    etcdlab lab check "$lab" "labs/$lab" >"labs/$lab.txt"
done

if grep -q '^import ' options.txt; then
    cp "$source"/test/system/real-pages/e?-*.txt .
    etcdlab import e?-before.txt e?-after.txt --seconds 12 --out cluster.json >/dev/null
    rm e?-*.txt
fi
if grep -qx 'advise --out' options.txt; then
    printf '%s\n' ,a,b,c a,0,10,20 b,10,0,30 c,20,30,0 >sites.csv
    etcdlab advise sites.csv --keep 1 --replications 1 --jobs 1 --out advice.json >/dev/null
fi

if grep -q '^init ' options.txt; then
    etcdlab init --out starter.yaml >/dev/null
    sed -i '/yaml-language-server/d' starter.yaml # the path of the schema
    etcdlab run shared-line --set workload.count=12 --set workload.warmup=0 --out results/lines >/dev/null
fi

if grep -rlF -e "$work" -e "$source" -e "$(dirname "$program")" . >&2; then
    echo "These files name a path of this machine. No specimen was made." >&2
    exit 1
fi
tar --sort=name --owner=0 --group=0 --numeric-owner --mtime=2000-01-01 -czf "$here/$version.tar.gz" .
du -h "$here/$version.tar.gz"
