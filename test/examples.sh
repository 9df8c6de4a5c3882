#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-only
# The examples of scenarios/examples print what their comments and the manual say.
#
#   test/examples.sh DIRECTORY [PREFIX [SUFFIX]]   where the programs are, and what ns-3 adds to their names
set -euo pipefail
directory=$(cd "$1" && pwd)
prefix=${2:-} suffix=${3:-}
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"

example() { "$directory/${prefix}etcdlab-$1$suffix" "${@:2}"; }
# between LOW HIGH EXAMPLE [OPTION...]: the first number with a unit that it prints
between() {
    example "${@:3}" >out
    value=$(grep -m 1 -oE '[0-9.]+ m?s$' out)
    echo "${*:3}: $value"
    awk -v value="${value% *}" -v low="$1" -v high="$2" 'BEGIN { exit !(low <= value && value <= high) }' ||
        { echo "expected $1 to $2" >&2; exit 1; }
}

between 450 450.3 thesis
between 210 210.3 thesis --proxy
between 310 310.3 thesis --proxy --etcdlab::TcpProxy::Delay=50ms
between 710 710.3 thesis --etcdlab::KvClient::Balancer=pinned

# An RTT of 20 ms, an fsync, and about 1 ms for each packet at 10 Mbit/s. A full FIFO queue adds up to 120 ms.
between 22 26 dumbbell --bulk=false
between 22 32 dumbbell
grep -q ':5001: .* mean delay' out
between 80 150 dumbbell --qdisc=ns3::FifoQueueDisc

between 2 10 wifi
between 20 120 helm
grep -q '^release: installed' out

for option in --ipv6=false --ipv6; do
    example traces $option >out
    grep -qE '^\+1[0-2]\.[0-9]+s /NodeList/./ApplicationList/0/.etcdlab::EtcdMember/Leader e[23]$' out
    grep -q '"verdict": "ok"' results/traces/summary.json
done

# SEM reads the options from --PrintHelp, and repeats a run with --RngRun.
example wifi --PrintHelp | grep -E '^ *--distance: .*\[10\]$'
for run in 2 3; do example wifi --RngRun=$run --results=$run; done
example wifi --RngRun=2 --results=again
cmp 2/requests.csv again/requests.csv
! cmp -s 2/requests.csv 3/requests.csv || { echo "--RngRun changes nothing" >&2; exit 1; }

if [[ -n ${ETCDLAB:-} ]]; then
    "$ETCDLAB" report results/traces --out traces.html
    "$ETCDLAB" report results/helm --out helm.html
    "$ETCDLAB" compare 2 3
fi
