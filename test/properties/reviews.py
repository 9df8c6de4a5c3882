#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-only
"""Reviews random layouts, and checks the results against a quorum rule, single runs and simulated years of failures."""
import heapq
import json
import random
import re
import shlex
import subprocess
import sys
import tempfile
from functools import cache, partial
from itertools import combinations, pairwise, product
from math import comb, isclose, sqrt
from pathlib import Path
from statistics import mean, stdev

from harness import Failure, check_seeds

ELECTION_TIMEOUT, HEARTBEAT = 1, 0.1  # s, the defaults
YEAR = 365.25 * 24  # h
HISTORIES, STUDENT = 40, 5.07  # 99.999 % at 39 degrees of freedom: 200 seeds raise a false alarm once in 1,000 times.
NODE, LINK, SITE = "node-loss", "link-cut", "site-loss"
DOUBLES = {"two-nodes": (NODE, NODE), "node-and-link": (NODE, LINK), "node-and-site": (NODE, SITE),
           "two-links": (LINK, LINK), "site-and-link": (SITE, LINK), "two-sites": (SITE, SITE)}
WORST_FIRST = ["Quorum lost|No leader", "No API server|All API", "Repeated", ".* cut off", r"\d.* outage", "No write"]


class Layout:
    """A random layout and its quorum rule. A fault is a type and a target, and a case is a set of faults."""

    def __init__(self, rng):
        self.members = [f"e{i}" for i in range(rng.choice([1, 2, 2, 3, 3, 3, 3, 3, 3, 3, 4, 4, 5, 5, 6, 7]))]
        small, stacked = len(self.members) <= 3, rng.random() < 0.5
        servers = self.members[:rng.randint(1, 4)] if stacked else ["api1", "api2"][:rng.randint(1, 2)]
        nodes, count = sorted({*self.members, *servers}), rng.randint(1, 4)
        self.home = {n: n if i and rng.random() < 0.1 else f"s{i if i < count else rng.randrange(count)}"
                     for i, n in enumerate(rng.sample(nodes, len(nodes)))}
        self.sites = sorted(set(self.home.values()))
        named = {s: [n for n in nodes if self.home[n] == s] for s in self.sites if s not in nodes}
        self.regions = {"west": rng.sample(list(named), 2)} if len(named) > 1 and rng.random() < 0.4 else {}
        self.routers = ["r1", "r2", "r3"][:rng.randint(1, 3)] if len(self.members) <= 5 and rng.random() < 0.15 else []
        self.home |= {r: r for r in self.routers}
        self.links = list(combinations(self.routers or self.sites, 2))
        if self.routers:
            self.links += [(rng.choice(self.routers), s) for s in self.sites]
        elif len(self.sites) > 2 and rng.random() < 0.25:
            self.links.remove(rng.choice(self.links))
        self.links = [tuple(sorted(link)) for link in self.links]
        rtts = rng.choice([[10], [4, 30], range(2, 80)])
        links = {f"{s}-{s}": {"rtt": "0.5ms"} for s in named if len(named[s]) > 1}
        for a, b in self.links:  # A scenario cannot link a node to a site, only to its nodes.
            ends = [(a, b)] if self.routers or a in named else product([a], named.get(b, [b]))
            links |= dict.fromkeys(map("-".join, ends), {"rtt": f"{rng.choice(rtts)}ms"})
        self.scenario = {
            "seed": rng.randint(1, 1000),
            "topology": {"type": "stacked" if stacked else "external", "members": self.members, "api_servers": servers,
                         "sites": named, "regions": self.regions, "routers": self.routers},
            "links": links,
        } | rng.choice([{}] * 6 + [{"workload": {"concurrency": 4}}] + [{"kubernetes": {}}] * small)
        self.pairs = "survived" if small and rng.random() < 0.4 else "none"
        self.wires = {(a, b): link for a, b in product(self.home, repeat=2)
                      if (link := tuple(sorted((self.home[a], self.home[b])))) in self.links or link[0] == link[1]}
        routed = any(pair not in self.wires for pair in combinations(self.members, 2))
        self.forwarders = set(self.routers or nodes) if routed else set()
        self.singles = {
            "member-crash": [("crash", m) for m in self.members], "member-hang": [("pause", m) for m in self.members],
            NODE: [("power-off", n) for n in nodes] + [("site-loss", r) for r in self.routers],
            LINK: [("link-down", "-".join(link)) for link in self.links],
            "site-cut": [("partition", s) for s in self.sites if len(self.sites) > 1],
            SITE: [("site-loss", s) for s in self.sites],
            "region-loss": [("site-loss", s) for s in [*self.regions, *self.sites]
                            if s not in self.regions.get("west", [])]}

    @cache
    def nodes_of(self, target):
        return {n for n, site in self.home.items() if n == target or site in self.regions.get(target, [target])}

    def hit(self, case, *types):
        return {n for kind, target in case if kind in types for n in self.nodes_of(target)}

    @cache
    def reached(self, case, a):
        """The running members that a node reaches. A site that is cut off forwards nothing, and a direct link has no
        detour."""
        def carries(a, b):
            return (a, b) in self.wires and ("link-down", "-".join(self.wires[a, b])) not in case

        off, isolated = self.hit(case, "power-off", "site-loss"), self.hit(case, "partition")
        hops = [a]
        for hop in hops:
            hops += [n for n in set(self.routers or self.home) - off - isolated if n not in hops and carries(hop, n)]
        return {b for b in set(self.members) - off - self.hit(case, "crash", "pause")
                if a not in off and (self.home[a] == self.home[b] or not {a, b} & isolated)
                and any(carries(hop, b) for hop in ([a] if (a, b) in self.wires else hops))}

    def leaders(self, case):
        return {m for m in self.members
                if m in self.reached(case, m) and 2 * len(self.reached(case, m)) > len(self.members)}

    @cache
    def has_quorum(self, case):
        return bool(self.leaders(case))

    @cache
    def has_api(self, case):
        """Whether an API server reaches one of its endpoints, and that a possible leader."""
        topology = self.scenario["topology"]
        return any(self.reached(case, endpoint) & self.leaders(case)
                   for server in topology["api_servers"] for endpoint in self.reached(case, server)
                   if topology["type"] == "external" or endpoint == server)

    def cases(self, name):
        if name in self.singles:
            return {frozenset([fault]) for fault in self.singles[name]}
        carriers = self.forwarders | set(self.members)
        one, other = ([f for f in self.singles[part] if all(self.nodes_of(end) & carriers for end in f[1].split("-"))]
                      for part in DOUBLES[name])
        pairs = {frozenset([a, b]) for a, b in product(one, other) if a != b and self.home.get(a[1]) != b[1]}
        return pairs or {frozenset([fault]) for fault in one + other if not self.has_quorum(frozenset([fault]))}


def execute(program, scenario, command):
    """The JSON output of a command line that names the scenario as layout.json."""
    with tempfile.TemporaryDirectory() as directory:
        Path(directory, "layout.json").write_text(json.dumps(scenario), encoding="utf-8")
        try:
            done = subprocess.run([Path(program).absolute(), *shlex.split(command)[1:], "--json"], cwd=directory,
                                  capture_output=True, text=True, timeout=1800)
        except (OSError, subprocess.TimeoutExpired) as error:
            raise Failure(error) from error
    if done.returncode or not done.stdout.startswith("{"):
        raise Failure(f"{command}: no result, exit code {done.returncode}: {done.stderr.strip()}")
    return json.loads(done.stdout)


class Review:
    def __init__(self, program, scenario, rates, options):
        self.run = cache(partial(execute, program, scenario))
        options += "".join(f" --failure-rate {kind}={n},{hours}h" for kind, (n, hours) in rates.items())
        result = self.run(f"etcdlab review layout.json --jobs 1 {options}")
        self.cells = {row["name"]: row["cells"][0] for row in result["failures"]}
        self.scores = {row["name"]: row["values"][0] for row in result["scores"]}
        self.commands = {name: run["command"] for name, run in result["runs"].items()}
        if rates:
            def failovers(key):
                return sum(t["minutes"] for t in result["layouts"][0][key] if t["cause"] == "Failovers")

            self.failovers = failovers("etcd_downtime")
            self.no_quorum = self.scores["etcd_downtime_min"]["value"] - self.failovers
            self.no_api = self.scores["downtime_min"]["value"] - failovers("downtime")

    def repeat(self, cell):
        return self.run(self.commands[cell["run"]])


def read(text):
    """A cell's words, its time in seconds, and the rounding error of that time."""
    if not (found := re.fullmatch(r"(\d+\.?(\d*)) (ms|s|min) (.*)", text)):
        return text, 0, 0
    unit = {"ms": 0.001, "s": 1, "min": 60}[found[3]]
    return found[4], float(found[1]) * unit, unit / 2 / 10 ** len(found[2])


def outcome(summary):
    """What a cell would say about this run."""
    timelines, writes = summary["timelines"], summary["outcomes"]["unavailable"]["writes"]
    for name, text in ("quorum", "Quorum lost"), ("commit", "No leader"):
        if any(p.get("down_at_end") for p in timelines[name]):
            return text
    servers = timelines["api_servers"].values()
    running = [s for s in servers if not any(p.get("down_at_end") and p["reason"] == "not-running" for p in s)]
    shares = [p.get("share", 0) for periods in running for p in periods if p.get("down_at_end")]
    if shares.count(0) == len(running):
        return "All API servers cut off" if running else "No API server left"
    if shares and len(servers) == 1:
        return "API server partly cut off"
    if shares:
        return f"{shares.count(0) or len(shares)} of {len(servers)} API servers {'partly ' * all(shares)}cut off"
    stopped = writes["total_ms"] / 1000
    impaired = max(sum(p["end_ms"] - p["start_ms"] for p in periods) for periods in running) / 1000
    if impaired > stopped + 1 or impaired and not stopped:
        return f"{impaired:.9f} s partial outage"
    return f"{stopped:.9f} s outage" if stopped else "No write outage"


def check_counts(layout, review):
    for name in [*layout.singles, *DOUBLES]:
        cell, cases = review.cells[name], layout.cases(name)
        lost = sum(not layout.has_quorum(case) for case in cases)
        with_quorum = sum(case["has_quorum"] for case in cell["not_survived"])
        if (cell["total"], cell["lost"] - with_quorum, cell["text"] == "Quorum lost") != (len(cases), lost, lost > 0):
            yield f"{name}: {lost} of {len(cases)} lose the quorum, but the cell is {cell}"
        if cases and "run" not in cell and (name in layout.singles or layout.pairs != "none"):
            yield f"{name} has no command"


def check_commands(review):
    for name, cell in review.cells.items():
        if "run" in cell:
            found = outcome(review.repeat(cell))
            (words, time, rounding), (expected, exact, _) = read(cell["text"]), read(found)
            if words != expected or abs(time - exact) > rounding + 1e-9:
                yield f"{name}: '{cell['text']}', but '{found}' in {review.commands[cell['run']]}"
    for name, score in review.scores.items():
        if "run" in score:
            summary = review.repeat(score)
            if name == "outage_ms":
                writes = summary["outcomes"]["unavailable"]["writes"]
                value = writes["total_ms"] if writes.get("recovered", True) else None
            elif name == "disrupted_s":
                state = summary["kubernetes"]["availability"]
                endless = any(w["end_ms"] >= 1000 * state["end_s"] - 0.001 for w in state["disrupted"]["windows"])
                value = None if endless else state["disrupted"]["total_s"]
            elif name == "recovery_ms":
                value = summary["timelines"]["recovery_ms"]
            else:
                phase, kind, statistic, _ = name.split("_")
                value = summary["latency_by_phase_ms"][phase][kind + "s"][statistic]
            # The command's duration is rounded to seconds, which can add a request that arrives at random.
            if value != score["value"] and not (value and isclose(value, score["value"] or 0, rel_tol=0.001)):
                yield f"{name}: {score['value']}, but {value} in {review.commands[score['run']]}"


def check_other_case(layout, review, rng):
    """Nothing is worse than a lost quorum, so this takes one of the other cells."""
    def rank(text):
        return next(i for i, pattern in enumerate(WORST_FIRST) if re.match(pattern, text))

    if names := [name for name in layout.singles if layout.singles[name] and not review.cells[name]["lost"]]:
        cell = review.cells[name := rng.choice(names)]
        fault = ":".join(rng.choice(layout.singles[name]))
        command = re.sub(r"--fault .+@", f"--fault {fault}@",
                         re.sub(r"leader=\w+", "leader=" + rng.choice(layout.members), review.commands[cell["run"]]))
        if rank(found := outcome(review.run(command))) < rank(cell["text"]):
            yield f"{name}: the worst is '{cell['text']}', but '{found}' in {command}"


def renamed(scenario, rng):
    names = rng.sample(["ams", "fra", "lon", "zrh"], 4)
    twin = json.loads(re.sub(r"\bs(\d)\b", lambda found: names[int(found[1])], json.dumps(scenario)))
    for parent, key in (twin["topology"], "sites"), (twin, "links"):
        parent[key] = dict(rng.sample(list(parent[key].items()), len(parent[key])))
    return twin


def noise(summary, words, time):
    """A campaign starts after 1.5 +- 0.5 timeouts, a split vote adds up to two, and clients' retries vary by 20 %."""
    terms = [b["term"] - a["term"] for a, b in pairwise(summary["outcomes"]["elections"])]
    return sum(0.5 + 2 * (n - 1) for n in terms) * ELECTION_TIMEOUT + HEARTBEAT + 0.2 * time * ("partial" in words)


def check_twin(review, twin):
    for name, a in review.cells.items():
        b = twin.cells[name]
        (words, time, rounding), (other_words, other, other_rounding) = read(a["text"]), read(b["text"])
        excess = abs(time - other) - rounding - other_rounding
        if ((a["total"], a["lost"], words) != (b["total"], b["lost"], other_words)
                or excess > 0 and excess > noise(review.repeat(a), words, time) + noise(twin.repeat(b), words, other)):
            yield f"{name}: renaming the sites turns {a} into {b}"


def history(layout, works, rates, rng):
    """Minutes per year in which `works` is false, in about 2,500 failures and repairs from the steady state."""
    targets = [(fault, YEAR / n, hours) for kind, (n, hours) in rates.items() for fault in layout.singles[kind]]
    down = {i for i, (_, life, repair) in enumerate(targets) if rng.random() < repair / (life + repair)}

    def next_change(i):
        _, life, repair = targets[i]
        return now + rng.expovariate(1 / (repair if i in down else life)), i

    now, lost, end = 0, 0, 2500 / sum(1 / (life + repair) for _, life, repair in targets)
    events = sorted(map(next_change, range(len(targets))))
    while now < end:
        time, target = events[0]
        if not works(frozenset(targets[i][0] for i in down)):
            lost += min(time, end) - now
        now, down = time, down ^ {target}
        heapq.heapreplace(events, next_change(target))
    return lost / end * YEAR * 60


def check_downtime(layout, review, rates, rng):
    for works, minutes in (layout.has_quorum, review.no_quorum), (layout.has_api, review.no_api):
        sample = [history(layout, works, rates, rng) for _ in range(HISTORIES)]
        margin = STUDENT * stdev(sample) / sqrt(HISTORIES)
        if abs(minutes - mean(sample)) > margin:
            yield f"{works.__name__}, {rates}: {minutes:.0f} min, but {mean(sample):.0f} +- {margin:.0f} simulated"


def check_formula(program, per_year=4, hours=24):
    """Only a leader's crash costs an election, which follows one to two timeouts after its last heartbeat."""
    down = per_year * hours / (YEAR + per_year * hours)
    for n in 3, 5:
        review = Review(program, {"topology": {"members": n}, "default_link": {"rtt": "1ms"}},
                        {"member-crash": (per_year, hours)}, "--pairs none")
        expected = YEAR * 60 * sum(comb(n, k) * down ** k * (1 - down) ** (n - k) for k in range(n // 2 + 1, n + 1))
        if not isclose(review.no_quorum, expected, rel_tol=0.01):
            yield f"{n} members: {review.no_quorum} min of downtime, but {expected} by the binomial formula"
        if not ELECTION_TIMEOUT - HEARTBEAT <= 60 * review.failovers / per_year <= 2 * ELECTION_TIMEOUT:
            yield f"{n} members: {60 * review.failovers} s of failovers for {per_year} crashes of the leader"


def check(program, seed):
    rng = random.Random(seed)
    layout, rates, problems = Layout(rng), {}, []
    if seed % 2:  # Nodes fail so often that even seven members lose their quorum several times in each history.
        rates = {kind: (rng.randint(2, 12), rng.randint(10, 100)) for kind in rng.sample(list(layout.singles), 3)}
        rates[NODE] = rng.randint(12, 20), rng.randint(80, 120)
    try:
        review = Review(program, layout.scenario, rates, f"--pairs {layout.pairs}")
        problems += [*check_counts(layout, review), *check_commands(review), *check_other_case(layout, review, rng)]
        problems += check_twin(review, Review(program, renamed(layout.scenario, rng), {}, f"--pairs {layout.pairs}"))
        if rates:
            problems += check_downtime(layout, review, rates, rng)
        if seed == 1:
            problems += check_formula(program)
    except Failure as failure:
        problems.append(str(failure))
    return layout.scenario, problems


if __name__ == "__main__":
    sys.exit(check_seeds(check, __doc__, "1-200"))
