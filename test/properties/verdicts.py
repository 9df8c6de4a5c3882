#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-only
"""Checks verdicts on random pairs: equal in all commands, symmetric, true to the requests, and rarely due to chance."""
import csv
import json
import random
import re
import subprocess
import sys
import tempfile
from collections import Counter, defaultdict
from contextlib import closing, contextmanager
from functools import partial
from http.client import HTTPConnection
from math import inf
from pathlib import Path
from statistics import fmean, quantiles
from types import SimpleNamespace

from harness import Failure, for_each_seed, is_too_often, print_failure
from scenarios import random_scenario, with_load

MIRROR = {"better": "worse", "worse": "better"}
SETTINGS = {"member.disk": ["nvme", "ssd", "hdd"], "member.election_timeout": ["500ms", "1s", "3s"],
            "proxy": ["null", '{"listen_port":2479}'], "delay_factor": ["0.5", "1", "1.1", "2"],
            "client.balancer": ["round-robin", "leader-aware", "nearest", "pick-first"]}


def output(*command):
    done = subprocess.run(list(map(str, command)), capture_output=True, text=True, timeout=1800)
    if done.returncode:
        raise Failure(f"{command[1]}: exit code {done.returncode}: {done.stderr.strip()}")
    return done.stdout


@contextmanager
def web_app(program):
    """Yields a function that returns the engine's verdict on two sides, each given as the settings of its runs."""
    def ask(path, **question):
        with closing(HTTPConnection(address[1], timeout=1800)) as connection:
            connection.request("POST", address[2] + path, json.dumps(question), {"Content-Type": "application/json"})
            answer = json.load(connection.getresponse())
        if "error" in answer:
            raise Failure(f"web app: {path}: {answer['error']}")
        return answer

    def verdict(scenario, sides):
        point = partial(ask, "point", scenario=json.dumps(scenario))
        return ask("verdict", sides=[{"summaries": [point(settings=run)["summary"] for run in side]} for side in sides])

    with subprocess.Popen([program, "explore", "--no-browser"], stdout=subprocess.PIPE, text=True) as server:
        try:
            if not (address := re.search(r"http://(127\.0\.0\.1:\d+)(\S+)", server.stdout.readline())):
                raise Failure("explore printed no address")
            yield verdict
        finally:
            server.terminate()


def recomputed(directory, rate):
    """A run's metrics from requests.csv. The summary only says when faults and outages were."""
    summary = json.loads((directory / "summary.json").read_bytes())
    rows = list(csv.DictReader((directory / "requests.csv").read_text(encoding="utf-8").splitlines()))
    faults = [fault for fault in summary.get("faults", []) if fault["target"]]
    actions = [fault for fault in faults if fault["type"] in ("restart", "move-leader")]
    effects = [(f["start_ms"], min([f.get("end_ms", inf)] + [
        a["start_ms"] for a in actions if a["type"] == "restart" and a["members"] == f["members"]
        and a["start_ms"] > f["start_ms"] and f["type"] in ("crash", "pause", "graceful-stop")]))
        for f in faults if f not in actions]
    outages = summary["timelines"]["api_servers"]
    down = {name: [(p["start_ms"], p["end_ms"]) for p in periods if p["reason"] == "not-running"]
            for name, periods in outages.items()}
    edges = sorted({time for periods in down.values() for period in periods for time in period})
    bad = sum(b - a for a, b in zip(edges, edges[1:]) if all(any(s <= a < e for s, e in p) for p in down.values()))
    phases, following = defaultdict(list), {}
    for row in reversed(rows):
        client, start, end, ok = row["client"], float(row["start_ms"]), float(row["end_ms"]), row["outcome"] == "ok"
        if start >= summary["load_start_ms"] and (not ok or end - start > 1000):
            until = following.get(client, start + 1000 / rate if rate else end)
            bad += (min([until] + [s for s, _ in down[client] if s >= start]) - start) / len(down)
        following[client] = start
        phase = ("" if all(end < f["start_ms"] for f in faults)
                 else None if any(p["start_ms"] <= end and start < p["end_ms"] for p in outages[client])
                 else "degraded_" if any(s <= end and start < e for s, e in effects) else "changed_")
        if phase is not None and ok and row["warmup"] == "0":
            phases[phase + ("write" if row["operation"] == "put" else "read")].append(end - start)
    found = {"bad_s": bad / 1000,
             "failed_percent": 100 * fmean([row["outcome"] != "ok" for row in rows if row["warmup"] == "0"] or [0])}
    for name, values in phases.items():
        found[name + "_mean_ms"] = fmean(values)
        found[name + "_p99_ms"] = quantiles(values, n=100, method="inclusive")[98] if values[1:] else values[0]
    return found | {"summary": summary}


def against_requests(verdict, sides, table):
    """Yields differences that requests.csv contradicts, and metrics in which the winner is worse."""
    def value(run, metric):
        stored = run["summary"]
        for key in metric["path"].split("/")[1:]:
            stored = stored.get(key, {})
        return run.get(metric["name"], stored)

    for name, contrast in verdict["metrics"].items():
        metric = table[name]
        pairs = [pair for runs in zip(*sides) if {} not in (pair := [value(run, metric) for run in runs])]
        if contrast["outcome"] == MIRROR.get(verdict["verdict"]):
            yield f"dominance: {verdict['verdict']}, but {name} is {contrast}"
        if not pairs or contrast["outcome"] == "not comparable":
            continue
        a, b = map(fmean, zip(*pairs))
        if abs(b - a - contrast.get("difference", b - a)) > 1e-3:
            yield f"recomputed: {name} is {a:.6g} and {b:.6g}, but {contrast}"
        loss = (b - a) * {"better": 1, "worse": -1}.get(verdict["verdict"], 0) * (-1) ** (metric["better"] == "more")
        if "difference" not in contrast:
            continue  # It lasts to the end, so its length only measures the run.
        end = contrast["low" if b > a else "high"]
        margin = inf if end is None else end - contrast["difference"]
        if loss > max(abs(margin), metric["least_amount"], metric["least_share"] * max(a, b)) + 1e-5:
            yield f"dominance: {verdict['verdict']}, but {name} is {a:.6g} and {b:.6g}: {contrast}"


def against_its_numbers(text):
    """Yields a winner's sentence if its two times point the other way. Less time is better in every metric."""
    time = r"([\d,.]+) (m?s)"
    if found := re.search(rf"(?:faster|available|sooner|deadline)[^:]*: [a-zA-Z9 ]+ {time} instead of {time}\.", text):
        winner, loser = (float(found[i].replace(",", "")) * {"ms": 1, "s": 1000}[found[i + 1]] for i in (1, 3))
        if winner >= loser:
            yield f"direction: {text}"


def outcomes(verdict):
    return {"verdict": verdict["verdict"]} | {name: each["outcome"] for name, each in verdict["metrics"].items()}


def check_pair(program, case, directory, engine):
    scenario, file, load = case.scenario, directory / "s.json", case.scenario["workload"]
    file.write_text(json.dumps(scenario), encoding="utf-8")
    pair = [file, *case.options, "--jobs", 1]
    first = json.loads(output(program, "compare", *pair, "--json", "--out", directory))
    verdict, seeds = first["verdicts"][0], range(scenario["seed"], scenario["seed"] + case.seeds)
    case.verdict = kind = verdict["verdict"]
    yield from against_its_numbers(first["answer"])
    if first["unbeaten"] != {"better": [1], "worse": [0]}.get(kind, [0, 1]):
        yield f"unbeaten: {first['unbeaten']}, but {kind}"
    saved = [directory / name for name in first.get("scenarios") or [run["scenario"] for run in first["runs"]]]
    swapped = outcomes(json.loads(output(program, "compare", *saved[::-1], "-n", case.seeds, "--json"))["verdicts"][0])
    if swapped != {name: MIRROR.get(outcome, outcome) for name, outcome in outcomes(verdict).items()}:
        yield f"swapped: {swapped} does not mirror {outcomes(verdict)}"
    table = {m["name"]: m for m in json.loads(output(program, "list", "metrics", "--json"))["result_metrics"]}
    runs = [[recomputed(run, int(load.get("rate", "0/s")[:-2]))
             for run in [side] + [side / f"seed-{seed}" for seed in seeds[1:]]] for side in saved]
    yield from against_requests(verdict, runs, table)
    line = " ".join(output(program, "sweep", *pair, "--out", directory / "sweep.db").split("\n\n")[0].split())
    in_ms = partial(re.sub, r"(?<==)([\d.]+)s\b", lambda seconds: f"{1000 * float(seconds[1]):g}ms")
    if not in_ms(line).startswith(in_ms(first["answer"])):
        yield f"sweep: '{line}' instead of '{first['answer']}'"
    file.write_text(json.dumps(with_load(scenario, count=2 * load["count"])), encoding="utf-8")
    longer = json.loads(output(program, "compare", *pair, "--json", "--out", directory / "longer"))
    if longer["verdicts"][0]["verdict"] == MIRROR.get(kind):
        yield f"doubled: '{longer['answer']}' instead of '{first['answer']}'"
    web = engine(scenario, [[[f"{case.key}={value}", f"seed={seed}"] for seed in seeds] for value in case.values])
    if web["verdict"] != kind:
        yield f"web app: {web['verdict']} instead of {kind}: {web['sentence']}"


def check(program, seed):
    rng = random.Random(seed)
    scenario = random_scenario(rng)
    members = scenario["topology"]["members"]
    key, values = rng.choice([(k, v) for k, v in (SETTINGS | {"leader": members}).items() if len(v) > 1
                              and (k != "client.balancer" or scenario["topology"]["type"] == "external")])
    case = SimpleNamespace(scenario=scenario, key=key, values=rng.sample(values, 2), problems=[], verdict="none",
                           seeds=rng.choice([1] * 12 + [3, 4, 5]), twins={})
    case.options = ["--vary", f"{key}={','.join(case.values)}", "-n", str(case.seeds)]
    try:
        with tempfile.TemporaryDirectory() as directory, web_app(program) as engine:
            case.problems.extend(check_pair(program, case, Path(directory), engine))
            for name, count in [("one seed", 1)] + [("five seeds", 5)] * (seed % 3 == 0):
                twin = {k: v for k, v in scenario.items() if k != "leader" or count == 1}
                runs = [[f"seed={scenario['seed'] + i}"] for i in range(2 * count)]
                case.twins[name] = engine(twin, [runs[:count], runs[count:]])
                case.problems.extend(against_its_numbers("{sentence} {why}".format_map(case.twins[name])))
    except (Failure, OSError, subprocess.TimeoutExpired) as failure:
        case.problems.append(str(failure))
    return case


def main():
    verdicts, pairs, different, failed = Counter(), Counter(), Counter(), 0
    for seed, case in for_each_seed(check, __doc__, "1-300"):
        verdicts[case.verdict] += 1
        for name, answer in case.twins.items():
            pairs[name] += 1
            if answer["verdict"] != "no difference":
                different[name] += 1
                print(f"seed {seed}: differs from itself with {name}: {answer['sentence']} {answer['why']}", flush=True)
        if case.problems:
            failed += 1
            print_failure(seed, case.scenario, [" ".join(case.options)] + case.problems)
    for name, n in pairs.items():
        too_many = is_too_often(different[name], n, 20)
        failed += too_many
        print(f"{'FAILED: ' * too_many}With {name}, {different[name]} of {n} identical scenarios were called different "
              f"({different[name] / n:.1%})")
    print("FAILED:" if failed else "Passed:", f"{sum(verdicts.values())} seeds, {failed} failures", dict(verdicts))
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
