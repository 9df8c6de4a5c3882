#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-only
"""Checks the timelines of random scenarios against quorum arithmetic and against requests.csv, under any load."""
import random
import sys
from collections import Counter
from itertools import pairwise

from harness import Failure, for_each_seed, print_failure, run
from scenarios import random_scenario

EPSILON = 0.001  # ms
DEADLINE = 1000  # ms, the default
POLL = 10  # ms, the interval at which the observer looks at a stalled connection


def stopping_faults(rng, scenario):
    """Up to three faults that stop members or cut paths. No member is stopped twice."""
    topology, links = scenario["topology"], list(scenario["links"])
    untouched, faults = set(topology["members"]), []
    for _ in range(rng.randint(1, 3)):
        kind = rng.choice(["crash", "pause", "power-off"] + ["partition", "link-down"] * bool(links)
                          + ["site-loss"] * ("sites" in topology))
        fault = {"type": kind, "at": f"{rng.randrange(500, 6000)}ms"}
        if kind == "partition":
            nodes = sorted({node for link in links for node in link.split("-")})
            fault["groups"] = [rng.sample(nodes, rng.randint(1, len(nodes) // 2))]
            fault["one_way"] = rng.random() < 0.2
        elif kind == "link-down":
            fault["link"] = rng.choice(links).replace("-", rng.choice(["-", "->"]))
        else:
            fault["target"] = rng.choice(list(topology["sites"]) if kind == "site-loss" else topology["members"])
            stopped = stopped_by(fault, topology)
            if not stopped <= untouched:
                continue
            untouched -= stopped
        if rng.random() < 0.8:
            fault["for"] = f"{rng.choice([200, 700, 2000, 5000, 12000])}ms"
        faults.append(fault)
    return faults


def stopped_by(fault, topology):
    nodes = topology["sites"][fault["target"]] if fault["type"] == "site-loss" else [fault.get("target")]
    return set(nodes) & set(topology["members"])


def random_load(rng):
    if rng.random() < 0.7:
        return {"duration": "10s", "rate": f"{rng.choice([1, 3, 10, 10, 30, 100, 330])}/s"}
    return {"duration": "10s", "concurrency": rng.choice([1, 4]), "think_time": rng.choice(["20ms", "500ms"])}


def has_quorum(topology, faults):
    """Whether a running member has two-way paths to a majority, while these faults are in effect."""
    def is_cut(a, b):
        return any({a, b} == set(fault.get("link", "").replace(">", "").split("-"))
                   or any((a in group) != (b in group) for group in fault.get("groups", [])) for fault in faults)

    running = set(topology["members"]).difference(*(stopped_by(fault, topology) for fault in faults))
    return any(2 * sum(not is_cut(a, b) for b in running) > len(topology["members"]) for a in running)


def check_quorum(scenario, summary):
    """The periods without a quorum follow from the scenario's faults alone, so they cannot depend on the load."""
    never, zero = float("inf"), summary["load_start_ms"]
    times = [(int(f["at"][:-2]), int(f["at"][:-2]) + int(f["for"][:-2]) if "for" in f else never)
             for f in scenario["faults"]]
    expected = []
    for start, end in pairwise(sorted({never, *(time for both in times for time in both)})):
        if not has_quorum(scenario["topology"], [f for f, (a, b) in zip(scenario["faults"], times) if a <= start < b]):
            begin = expected.pop()[0] if expected and expected[-1][1] == start else start
            expected.append((begin, end))
    found = [(round(p["start_ms"] - zero, 3), never if p.get("down_at_end") else round(p["end_ms"] - zero, 3))
             for p in summary["timelines"]["quorum"]]
    if found != expected:
        yield f"no quorum in {found}, expected {expected}"


def check_requests(scenario, result):
    """No write gets through while a timeline is false, and every write succeeds while it is true."""
    timelines = result.summary["timelines"]
    # A cut in one direction lets a request through, and its response is in flight until the path returns.
    is_one_way = any(fault.get("one_way") or "->" in fault.get("link", "") for fault in scenario["faults"])
    # After a repair, a member may have to post its messages, four in each RTT. A high rate overloads that.
    is_busy = float(scenario["workload"].get("rate", "0").removesuffix("/s")) >= 100
    repaired = min((fault["end_ms"] for fault in result.summary["faults"] if fault.get("end_ms")), default=float("inf"))
    for row in result.rows:
        if not row.write or not row.measured:
            continue
        own = timelines["api_servers"][row.client]
        for period in timelines["commit"] + [p for p in own if "share" not in p and not is_one_way]:
            if row.ok and period["start_ms"] < row.start and row.end < period["end_ms"] - POLL:
                yield f"a write of {row.client} succeeded from {row.start} to {row.end} ms, during {period}"
                return
        meets_period = any(p["start_ms"] < row.start + DEADLINE and row.start < p["end_ms"] + EPSILON for p in own)
        if not row.ok and not meets_period and not (is_busy and row.end > repaired):
            yield f"a write of {row.client} at {row.start} ms failed, although its timeline was true"
            return


def scenario_of(seed):
    rng = random.Random(seed)
    scenario = random_scenario(rng)
    scenario |= {"faults": stopping_faults(rng, scenario), "workload": random_load(rng), "member": {"disk": "ssd"},
                 "transport": "tcp" if seed % 10 == 0 else "message"}
    for link in scenario["links"].values():
        link["rate"] = "1Gbps"  # An overload would fail requests while everything is up.
    return scenario


def check(program, seed):
    scenario = scenario_of(seed)
    try:
        result = run(program, scenario)
    except Failure as failure:
        return scenario, [str(failure)], False
    problems = [*check_quorum(scenario, result.summary), *check_requests(scenario, result)]
    return scenario, problems, bool(result.summary["timelines"]["quorum"])


def main():
    total = Counter()
    for seed, (scenario, problems, lost_quorum) in for_each_seed(check, __doc__, "1-200"):
        total += Counter(seeds=1, lost=lost_quorum, failed=bool(problems))
        if problems:
            print_failure(seed, scenario, problems)
    print("{seeds} seeds ({lost} without a quorum): {failed} failed".format_map(total))
    return 1 if total["failed"] else 0


if __name__ == "__main__":
    sys.exit(main())
