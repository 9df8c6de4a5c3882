#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-only
"""Checks that the harm of random faults does not depend on the length of the run, with and without Kubernetes.

Without Kubernetes, it also recomputes bad seconds, phases and percentiles from requests.csv of the longest run.
"""
import random
import sys
from itertools import pairwise
from math import ceil, floor, inf

from availability import DEADLINE, stopping_faults
from harness import Failure, check_seeds, run
from scenarios import random_fault, random_scenario

EPSILON = 0.001  # ms
CLUSTER = "kubernetes/availability/"
METRICS = ["timelines/no_quorum_ms", "timelines/no_commit_ms", "timelines/cut_off_ms", "clients/bad_s",
           "clients/lasting_share", "outcomes/writes_lost", "pod_downtime_s", CLUSTER + "disrupted/total_s",
           CLUSTER + "api/unavailable/total_s", CLUSTER + "controllers_idle_s", CLUSTER + "nodes_not_ready",
           CLUSTER + "pods_evicted"]


def scenario_of(seed):
    rng = random.Random(seed)
    scenario = random_scenario(rng)
    scenario |= {"member": {"disk": "ssd"}, "faults": stopping_faults(rng, scenario)}
    for link in scenario["links"].values():
        link["rate"] = "1Gbps"
    if rng.random() < 0.3:
        scenario["faults"] = [random_fault(rng, scenario, 20) for _ in range(rng.randint(1, 3))]
    if seed % 2 == 0:
        del scenario["workload"], scenario["client"]
        if sites := scenario["topology"].get("sites"):
            scenario["topology"]["workers"] = {site: rng.randint(1, 2) for site in sites}
            scenario["default_link"] = {"rtt": "1ms"}
        return scenario | {"kubernetes": {"pods": 6}}
    loads = [{"rate": "10/s", "arrivals": "even", "staggered": False}, {"rate": "5/s", "tied": True},
             {"concurrency": 2, "think_time": "100ms"}]
    return scenario | {"workload": rng.choice(loads) | {"warmup": 10, "linearizable_range": rng.choice([0, 1])}}


def lasting(scenario, seconds):
    section = "kubernetes" if "kubernetes" in scenario else "workload"
    return scenario | {section: scenario[section] | {"duration": f"{seconds}s"}}


def metrics_of(summary):
    def at(path):
        value = summary
        for key in path.split("/"):
            value = value.get(key, {})
        return value or 0

    return {path: at(path) for path in METRICS}


def check_recovery(scenario, result):
    """After all repairs, harm may be called lasting only if the end of the long run shows it."""
    summary = result.summary
    if all("for" in fault for fault in scenario["faults"]) and summary["clients"].get("lasting_share"):
        settled = summary["settling"]["end_ms"]
        if not any(period["end_ms"] > settled for period in summary["clients"]["bad_periods"]):
            yield "harm is called lasting, but no request is bad after the run has settled"


def check_bad_seconds(scenario, result):
    """A request stands for its API server's share of the load until the next one is offered there."""
    summary, servers = result.summary, scenario["topology"]["api_servers"]
    start, end = summary["load_start_ms"], summary["settling"]["end_ms"]
    rows = [r for r in result.rows if r.start > start - EPSILON]

    def is_bad(row):
        return not row.ok or row.latency > DEADLINE

    if scenario["workload"].get("rate") == "10/s":  # The requests are 100 ms apart, wherever they are sent.
        total = sum(min(100, end - r.start) for r in rows if is_bad(r) and r.start < end)
    else:
        total = sum(min(after.start, end) - r.start for name in servers
                    for r, after in pairwise(r for r in rows if r.client == name) if is_bad(r) and r.start < end)
    if abs(total / 1000 / len(servers) - summary["clients"]["bad_s"]) > EPSILON:
        yield f"{summary['clients']['bad_s']} bad seconds, expected {total / 1000 / len(servers)}"


def phase_of(row, summary):
    faults = [fault for fault in summary["faults"] if fault["target"]]

    def overlaps(period):
        return period["start_ms"] <= row.end and row.start < (period.get("end_ms") or inf)

    if all(row.end < fault["start_ms"] for fault in faults):
        return "healthy"
    if any(overlaps(period) for period in summary["timelines"]["api_servers"][row.client]):
        return "outage"
    return "degraded" if any(map(overlaps, faults)) else "changed"


def percentile(rows, share):
    ranked = sorted(row.latency if row.ok else inf for row in rows)
    rank = share * (len(ranked) - 1)
    low, high = ranked[floor(rank)], ranked[ceil(rank)]
    return inf if high == inf else low + (rank - floor(rank)) * (high - low)


def check_phases(result):
    phases = {}
    for row in (row for row in result.rows if row.measured):
        phases.setdefault(phase_of(row, result.summary), []).append(row)
    for name in sorted({*phases, *result.summary["latency_by_phase_ms"]}):
        rows, found = phases.get(name, []), result.summary["latency_by_phase_ms"].get(name, {}).get("all", {})
        ok = sum(row.ok for row in rows)
        if (found.get("count"), found.get("failed")) != (ok, len(rows) - ok):
            yield f"the phase {name} is {found}, expected {ok} successes of {len(rows)}"
            continue
        for key, share in (("p50", 0.5), ("p99", 0.99)):
            value, expected = inf if found[key] == "failed" else found[key], percentile(rows, share)
            if value != expected and not abs(value - expected) < EPSILON:
                yield f"the {key} of the phase {name} is {found[key]}, expected {expected}"


def check(program, seed):
    scenario = scenario_of(seed)
    has_rows = "kubernetes" not in scenario
    try:
        default = run(program, scenario, rows=False).summary
        seconds = ceil(4 * (default["timelines"]["end_ms"] - default["load_start_ms"]) / 1000)
        short = run(program, lasting(scenario, 12), rows=False).summary
        long = run(program, lasting(scenario, seconds), rows=has_rows)
    except Failure as failure:
        return scenario, [str(failure)]
    problems = [f"{path} is {value}, but {metrics_of(other)[path]} with a duration of {length} s"
                for length, other in ((12, short), (seconds, long.summary))
                for path, value in metrics_of(default).items() if value != metrics_of(other)[path]]
    problems += check_recovery(scenario, long)
    if has_rows and not any(row.hangs for row in long.rows):
        problems += check_bad_seconds(scenario, long)
        if all(fault["type"] in ("crash", "pause", "partition", "link-down") for fault in scenario["faults"]):
            problems += check_phases(long)
    return scenario, problems


if __name__ == "__main__":
    sys.exit(check_seeds(check, __doc__, "1-200"))
