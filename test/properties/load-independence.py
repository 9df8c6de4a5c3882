#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-only
"""Runs random clusters and faults under five loads, and checks that their availability is the same."""
import sys
from itertools import combinations, pairwise

from availability import check_quorum, scenario_of
from harness import Failure, check_seeds, run

ELECTION_TIMEOUT = 1000  # ms, the default
SECONDS = 20  # The last fault ends after at most 18 s.


def loads_of(scenario):
    most = 1000 // len(scenario["topology"]["api_servers"])
    return [{"rate": 1}, {"rate": 10}, {"rate": 100}, {"rate": most}, {"concurrency": 4, "think_time": "20ms"}]


def outages(summary, timeline):
    """Its periods during the load, as start, end and the share that failed."""
    zero, end = summary["load_start_ms"], 1000 * SECONDS
    return [(min(end, p["start_ms"] - zero), end if p.get("down_at_end") else min(end, p["end_ms"] - zero),
             1 - p.get("share", 0)) for p in timeline]


def distance(one, other):
    """The area between two timelines, in ms."""
    def value(periods, time):
        return sum(share for start, end, share in periods if start <= time < end)

    times = sorted({time for period in one + other for time in period[:2]})
    return sum((end - start) * abs(value(one, start) - value(other, start)) for start, end in pairwise(times))


def check_commits(pair):
    """A leader may step down at its next quorum check, within one election timeout. A campaign follows within two."""
    elections = max(sum(p["reason"] == "election" for p in each["timelines"]["commit"]) for each in pair)
    apart = distance(*(outages(each, each["timelines"]["commit"]) for each in pair))
    if apart > 3 * ELECTION_TIMEOUT * elections + 0.001:
        yield f"the times without commits are {apart:.0f} ms apart, after {elections} elections"


def check_bad_seconds(pair):
    """They agree within 1 s or 15 %, apart from the time in which the API servers' state differed."""
    servers = pair[0]["timelines"]["api_servers"]
    state = sum(distance(*(outages(each, each["timelines"]["api_servers"][name]) for each in pair))
                for name in servers) / len(servers) / 1000
    low, high = sorted(each["clients"]["bad_s"] for each in pair)
    if high - low > max(1, 0.15 * high) + state:
        yield f"{low} and {high} bad seconds, although the state differed for only {state:.2f} s"


def check(program, seed):
    scenario = scenario_of(seed) | {"transport": "message"}
    runs, problems = [], []
    for load in loads_of(scenario):
        workload = load | {"duration": f"{SECONDS}s"} | ({"rate": f"{load['rate']}/s"} if "rate" in load else {})
        try:
            summary = run(program, scenario | {"workload": workload}, rows=False).summary
        except Failure as failure:
            return scenario, [f"{load}: {failure}"]
        problems += [f"{load}: {problem}" for problem in check_quorum(scenario, summary)]
        runs.append((load, summary))
    for (a, one), (b, other) in combinations(runs, 2):
        checks = [check_commits] + [check_bad_seconds] * (min(a.get("rate", 0), b.get("rate", 0)) >= 10)
        problems += [f"{a} and {b}: {problem}" for each in checks for problem in each((one, other))]
    return scenario, problems


if __name__ == "__main__":
    sys.exit(check_seeds(check, __doc__, "1-200"))
