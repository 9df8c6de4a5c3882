#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-only
"""What people wait for: everyday commands, and a run, a sweep and an advice at 1, 10 and 100 times the usual size.

    test/benchmark/growth.py PROGRAM OTHER      OTHER: another etcdlab, to compare with

Times are those of a processor, with the start of the program and all its workers, unless a line says otherwise.
"""
import contextlib
import dataclasses
import json
import math
import os
import pathlib
import random
import shutil
import sqlite3
import subprocess
import sys
import tempfile
import time

TESTS = pathlib.Path(__file__).resolve().parents[1]
SIZES = (1, 10, 100)
COMMANDS = ("run cluster.yaml",
            "run cluster.yaml --fault crash:leader@5s",
            "compare cluster.yaml witness.yaml",
            "compare cluster.yaml witness.yaml --fault crash:leader@5s",
            "capacity lan",
            "advise regions",
            "review cluster.yaml witness.yaml",
            "review five.yaml",
            "review zones.yaml")


@dataclasses.dataclass
class Cost:
    first_line: float  # seconds on the clock
    processor: float  # seconds
    megabytes: float  # of the largest process


def measure(*command):
    began = time.monotonic()
    with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL) as process:
        process.stdout.readline()
        first_line = time.monotonic() - began
        process.stdout.read()
        _, status, usage = os.wait4(process.pid, 0)
        process.returncode = os.waitstatus_to_exitcode(status)
    if process.returncode != 0:
        raise subprocess.CalledProcessError(process.returncode, command)
    return Cost(first_line, usage.ru_utime + usage.ru_stime, usage.ru_maxrss * 1024 / 1e6)


def least(*commands):
    """Of five turns each, in alternation: whatever else the machine does only adds."""
    turns = [[measure(*command) for command in commands] for _ in range(5)]
    return [min(costs, key=lambda cost: cost.processor) for costs in zip(*turns)]


def run(program, scenario, *settings):
    """Each program reads its own edition of a built-in scenario."""
    return (program, "run", scenario, "--out", tempfile.mkdtemp(dir="."),
            *(f"--set={setting}" for setting in ("transport=message", *settings)))


def runs(program, other, size):
    own, theirs = least(*(run(each, "baseline", f"workload.count={300 * size}") for each in (program, other)))
    return {"**a run** over `message`: requests": f"{300 * size}",
            "seconds": f"{own.processor:.2f}",
            "as a share of the other commit's": f"{own.processor / theirs.processor:.2f}",
            "memory, MB": f"{own.megabytes:.0f}"}


def sweep(program, count, **settings):
    """The main comparison with other delays. Gives its cost, and of each run the mean and the command."""
    delays = {"delay_factor": {"from": 0.2, "to": 1.2, "count": count // 2}}
    routes = {"$route": {"round robin": {"client.balancer": "round-robin"}, "leader proxy": {"proxy": {}}}}
    pathlib.Path("plan.json").write_text(json.dumps({
        "scenario": "seed", "settings": {"transport": "message", **settings},
        "axes": [{"grid": delays}, {"variants": routes}], "metrics": {"mean": "/latency_ms/put/all/mean"}}))
    cost = measure(program, "sweep", "plan.json", "--out", "sweep.db")
    with contextlib.closing(sqlite3.connect("sweep.db")) as file:
        rows = file.execute("SELECT mean, command FROM runs ORDER BY point").fetchall()
    os.remove("sweep.db")
    return cost, rows


def sweeps(program, other, size):
    count = 20 * size
    own, rows = sweep(program, count)
    theirs, _ = sweep(other, count)
    early, early_rows = sweep(program, count, until={"within": "1%"})
    apart = sum(measure("sh", "-c", f'exec "$0" {command.removeprefix("etcdlab ")} --out run', program).processor
                for _, command in rows)
    error = max(abs(short[0] / whole[0] - 1) for short, whole in zip(early_rows, rows))
    return {"**a sweep** of the main comparison: runs": f"{count}",
            "runs a second": f"{count / own.processor:.0f}",
            "time, as a share of the other commit's": f"{own.processor / theirs.processor:.2f}",
            "time, as a share of that with a process for each run": f"{own.processor / apart:.2f}",
            "memory, MB": f"{own.megabytes:.0f}",
            "with `until`: runs a second": f"{count / early.processor:.0f}",
            "with `until`: the largest change of a mean, %": f"{100 * error:.3f}"}


def advice(program, other, size):
    """Sites at random on a plane whose diagonal takes 280 ms."""
    draw = random.Random(size).uniform
    sites = [(draw(0, 200), draw(0, 200)) for _ in range(5 * size)]
    lines = [["", *(f"s{i}" for i in range(len(sites)))]]
    lines += [[f"s{i}", *(f"{1 + math.dist(a, b):.1f}" for b in sites)] for i, a in enumerate(sites)]
    pathlib.Path("sites.csv").write_text("".join(",".join(line) + "\n" for line in lines))
    own, *sides = least((program, "advise", "sites.csv"), run(program, "baseline"), run(program, "optimised"))
    theirs = measure(other, "advise", "sites.csv")
    comparison = sum(side.processor for side in sides)
    return {"**an advice**: sites": f"{len(sites)}",
            "seconds on the clock to the first sentence": f"{own.first_line:.2f}",
            "seconds in all": f"{own.processor:.2f}",
            "as a share of the other commit's": f"{own.processor / theirs.processor:.2f}",
            "in main comparisons, each two runs over `message`": f"{own.processor / comparison:.0f}",
            "memory, MB": f"{own.megabytes:.0f}"}


def print_commands(program, other):
    """Each program has its own defaults."""
    shutil.copytree(TESTS / "benchmark/clusters", ".", dirs_exist_ok=True)
    shutil.copy(TESTS / "system/cases/kubernetes/zones.yaml", ".")
    print("| command | seconds | the other commit's |\n|---|---|---|")
    for number, command in enumerate(COMMANDS):
        own = measure(program, *command.split(), "--out", f"own-{number}")
        theirs = measure(other, *command.split(), "--out", f"other-{number}")
        print(f"| `{command}` | {own.processor:.2f} | {theirs.processor:.2f} |", flush=True)


def main():
    program, other = (os.path.abspath(path) for path in sys.argv[1:])
    with tempfile.TemporaryDirectory() as directory, contextlib.chdir(directory):
        print_commands(program, other)
        print("\n| figure | usual | x 10 | x 100 |\n|---|---|---|---|")
        for part in (runs, sweeps, advice):
            columns = [part(program, other, size) for size in SIZES]
            for figure in columns[0]:
                print(f"| {figure} | {' | '.join(column[figure] for column in columns)} |", flush=True)


if __name__ == "__main__":
    main()
