#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-only
"""Checks that the answer for a random cluster with default settings depends on nothing but the cluster.

Names, the command and the transport must not change it. The verdicts are counted over all seeds: a cluster may be
called different from itself in 5 % of the comparisons, and a difference of 10 % must be found in 90 %.
"""
import itertools
import json
import random
import sqlite3
import subprocess
import sys
import tempfile
from collections import Counter
from pathlib import Path

from harness import Failure, for_each_seed, is_too_often, print_failure
from scenarios import renamed

METRIC = "write_mean_ms"


def cluster_of(rng):
    """Members in sites of their own, at random points of a plane."""
    members = [f"m{i}" for i in range(1, rng.choice([3, 3, 3, 5]) + 1)]
    kind = rng.choice(["stacked", "external"])
    servers = members if kind == "stacked" else [f"a{i}" for i in range(1, rng.randint(1, 3) + 1)]
    sites = {f"s{i + 1}": list(dict.fromkeys([member, *servers[i:i + 1]])) for i, member in enumerate(members)}
    scale = rng.choice([1, 5, 20, 60])
    points = {site: complex(rng.random(), rng.random()) for site in sites}
    links = {f"{a}-{b}": {"rtt": f"{0.3 + scale * abs(points[a] - points[b]):.3f}ms"}
             for a, b in itertools.combinations(sites, 2)}
    return {"seed": rng.randrange(1, 10 ** 6), "default_link": {"rtt": "0.2ms"}, "links": links,
            "topology": {"type": kind, "members": members, "api_servers": servers, "sites": sites}}


class Program:
    """Runs commands in a directory, on scenarios that it writes there."""

    def __init__(self, path, directory):
        self.path, self.directory, self.files = Path(path).resolve(), Path(directory), 0

    def file(self, content):
        self.files += 1
        name = f"input{self.files}.json"
        (self.directory / name).write_text(json.dumps(content), encoding="utf-8")
        return name

    def output(self, *words):
        done = subprocess.run([self.path, *words], cwd=self.directory, capture_output=True, text=True, check=False)
        if done.returncode:
            raise Failure(f"{' '.join(words)}: exit code {done.returncode}: {done.stderr.strip()}")
        return done.stdout

    def latency(self, scenario):
        """The mean over the leaders, and the half-width of its interval."""
        summary = json.loads(self.output("run", self.file(scenario), "--json"))
        if "leaders" in summary:
            own = [each["metrics"][METRIC] for each in summary["leaders"].values()]
            return summary["mean_over_leaders"][METRIC], max(each["above"] for each in own)
        mean = summary["latency_by_phase_ms"]["healthy"]["writes"]["mean"]
        return mean, summary["intervals"]["latency_by_phase_ms"]["healthy"]["writes"]["mean"]["high"] - mean

    def comparison(self, one, other, seeds):
        return json.loads(self.output("compare", self.file(one), self.file(other), f"-n{seeds}", "-j1", "--json"))

    def by_formula(self, scenario):
        by_leader = json.loads(self.output("explain", self.file(scenario), "--json"))["mean_ms_by_leader"]
        return sum(by_leader.values()) / len(by_leader)


def latencies_by_command(program, scenario, comparison):
    name = program.file(scenario)
    review = json.loads(program.output("review", name, "--pairs=none", "-j1", "--json"))
    plan = {"scenario": name, "axes": [{"grid": {"description": ["only"]}}]}
    advice = json.loads(program.output("advise", program.file(plan), "-j1", "-n1", "--proxy-restart=0.1s", "--json"))
    program.output("sweep", program.file(plan | {"metrics": [METRIC]}), "-j1", "--out=sweep.db")
    with sqlite3.connect(program.directory / "sweep.db") as database:
        swept = database.execute(f"SELECT {METRIC} FROM runs").fetchone()[0]
    return {"compare": comparison["figures"][0]["values"][0]["mean"], "sweep": swept,
            "review": next(each for each in review["scores"] if each["name"] == METRIC)["values"][0]["mean"],
            "advise": advice["choices"][0]["mean_ms"]}


def check_cluster(program, scenario, rng, has_commands):
    other = renamed(rng, scenario) | {"seed": scenario["seed"] + 1000}
    mean, margin = program.latency(scenario)
    problems = []
    other_mean, other_margin = program.latency(other)
    if abs(other_mean - mean) > margin + other_margin:
        problems.append(f"the latency is {mean}, but {other_mean} with other names")
    packets, packets_margin = program.latency(scenario | {"transport": "tcp"})
    if abs(packets - mean) > max(0.05 * packets, margin + packets_margin):
        problems.append(f"the latency is {mean}, but {packets} with tcp")
    formula = program.by_formula(scenario)
    factor = 1 + 0.1 * mean / (program.by_formula(scenario | {"delay_factor": 2}) - formula)
    fault = {}
    if rng.random() < 0.3:
        fault = {"faults": [{"type": rng.choice(["crash", "pause"]), "target": "leader", "at": "10s"}]}
    counts = Counter()
    for seeds in (3, 5):
        same = program.comparison(scenario | fault, other | fault, seeds)
        slower = program.comparison(scenario, other | {"delay_factor": round(factor, 4)}, seeds)
        counts[f"called different with {seeds} seeds"] = same["verdicts"][0]["verdict"] != "no difference"
        counts[f"10 % missed with {seeds} seeds"] = slower["verdicts"][0]["metrics"][METRIC]["outcome"] != "worse"
    if has_commands:
        problems += [f"the latency is {mean} in run, but {value} in {command}"
                     for command, value in latencies_by_command(program, scenario, slower).items()
                     if abs(value - mean) > 2 * margin]
    return problems, counts


def check(path, seed):
    rng = random.Random(seed)
    scenario = cluster_of(rng)
    with tempfile.TemporaryDirectory() as directory:
        try:
            # A review and an advice take ten times as long as the rest.
            return scenario, *check_cluster(Program(path, directory), scenario, rng, has_commands=seed % 10 == 1)
        except Failure as failure:
            return scenario, [str(failure)], Counter()


def main():
    seeds, failed, totals = 0, 0, Counter()
    for seed, (scenario, problems, counts) in for_each_seed(check, __doc__, "1-200"):
        seeds += 1
        failed += bool(problems)
        totals.update(counts)
        if problems:
            print_failure(seed, scenario, problems)
    print(f"{seeds} seeds: {failed} failed", *(f"{what}: {count}" for what, count in sorted(totals.items())), sep="; ")
    too_often = [what for what, count in totals.items() if is_too_often(count, seeds, 10 if "missed" in what else 20)]
    return int(bool(failed or too_often))


if __name__ == "__main__":
    sys.exit(main())
