#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-only
"""Checks the results of small random scenarios against requests.csv, general laws and metamorphic relations."""
import json
import random
import re
import sys
from collections import Counter
from itertools import accumulate,  combinations, product
from statistics import fmean, median, quantiles

from harness import Failure, estimates, for_each_seed, half_widths, print_failure, run
from scenarios import random_scenario, renamed, with_load, with_null_fault

EPSILON = 0.001  # ms


def differs(what, reported, expected, tolerance=EPSILON):
    if abs(reported - expected) > tolerance:
        yield f"{what} is {reported:.8g}, expected {expected:.8g}"


def measured(rows, **attributes):
    return [r for r in rows if r.measured and all(getattr(r, key) == value for key, value in attributes.items())]


def leaderless(result):
    """The times without a leader between the first request and the end of the run."""
    first, last = result.rows[0].start, 1000 * result.summary["simulated_time_s"]
    edges = [first, *(t[key] for t in result.summary["outcomes"]["leaders"] for key in ("start_ms", "end_ms")), last]
    spans = [(max(a, first), min(b, last)) for a, b in zip(edges[::2], edges[1::2])]
    return [(a, b) for a, b in spans if b > a]


def down_times(summary):
    """For each API server, the times in which it was down."""
    servers = summary["outcomes"]["api_servers"].values()
    return [[(w["start_ms"], w["end_ms"]) for w in server.get("down", [])] for server in servers]


def without_api_server(summary):
    common = ((max(a for a, _ in each), min(b for _, b in each)) for each in product(*down_times(summary)))
    return [(a, b) for a, b in common if a < b]


def ends_of_loads(scenario, result):
    """When each API server had sent its last request. One that hangs, or whose load can move, counts to the end."""
    rows, count = measured(result.rows), scenario["workload"]["count"]
    ends = {}
    for name in {r.client for r in rows}:
        own = [r for r in rows if r.client == name]
        is_shared = "rate" in scenario["workload"] and "faults" in scenario
        ends[name] = own[-1].start if len(own) >= count and not is_shared else rows[-1].start
    return {r.client: min(ends.values()) for r in result.rows} | ends  # Some never end their warm-up.


def check_statistics(scenario, result):
    """Counts, latencies and throughput follow from the rows, and an overloaded run is named as one."""
    summary, rows = result.summary, result.rows
    good, servers = measured(rows, ok=True), scenario["topology"]["api_servers"]
    for name, counts in [(None, summary["requests"]), *summary["outcomes"]["api_servers"].items()]:
        own = [r for r in rows if name in (None, r.client)]
        for key in ("ok", "failed"):
            yield from differs(f"{key} of {name or 'all'}", counts[key], len(measured(own, ok=key == "ok")))
    for operation in {r.operation for r in good}:
        latencies = [r.latency for r in good if r.operation == operation]
        p99 = quantiles(latencies, n=100, method="inclusive")[98] if len(latencies) > 1 else latencies[0]
        for key, value in {"count": len(latencies), "mean": fmean(latencies), "p99": p99}.items():
            yield from differs(f"{operation} {key}", summary["latency_ms"][operation]["all"][key], value)
    for key, (value, low, high) in estimates(summary).items():
        if not low - EPSILON <= value <= high + EPSILON:
            yield f"{key} is {value}, outside its own interval from {low} to {high}"
    throughput, starts = summary["throughput_per_s"], [r.start for r in measured(rows)]
    offered = float(scenario["workload"].get("rate", "0/s")[:-2]) * len(servers)
    yield from differs("offered_per_s", summary.get("offered_per_s", 0), offered)
    if "overloaded" in result.warnings:
        begin = 0.75 * min(r.end for r in rows) + 0.25 * starts[-1]
        if 2 * begin < rows[0].start + starts[-1] and not summary.get("faults"):
            completed = sum(r.ok and begin < r.end <= starts[-1] for r in rows)
            average = all(r.ok for r in rows) * len(rows) / (max(r.end for r in rows) - rows[0].start)
            expected = 1000 * max(completed / (starts[-1] - begin), average)
            yield from differs("throughput", throughput, expected, throughput / 100)
        if not result.headline.startswith("Overloaded") or re.search(r"All \d+", result.headline):
            yield "the headline hides the overload"
    elif summary.get("faults") or summary["requests"]["failed"]:
        low = high = 0
        for name, end in ends_of_loads(scenario, result).items():
            count = sum(r.ok and r.client == name and starts[0] <= r.end <= end for r in rows)
            low, high = low + 1000 * (count - 1) / (end - starts[0]), high + 1000 * (count + 1) / (end - starts[0])
        if not low <= throughput <= high:
            yield f"throughput is {throughput}, expected {low:.6g} to {high:.6g}"
    elif not scenario.get("faults"):
        # Little's law, while all API servers are active: requests in flight = throughput x latency.
        a = max(measured(rows, client=name)[0].start for name in servers)
        b = min(measured(rows, client=name)[-1].start for name in servers)
        inside = [r.latency for r in rows if a <= r.start < b]
        cycle = (b - a) * scenario["workload"].get("concurrency", 1) * len(servers) / max(1, len(inside))
        if len(inside) > 100 and b - a > 20 * max(fmean(inside), cycle):
            flying = sum(max(0, min(r.end, b) - max(r.start, a)) for r in rows) / (b - a)
            tolerance = 0.05 + 3 * (scenario["workload"].get("arrivals") == "poisson") / len(inside) ** 0.5
            yield from differs("throughput x latency", throughput * fmean(inside) / 1000, flying, tolerance * flying)
    if offered and not scenario.get("faults") and "overloaded" not in result.warnings:
        completed = sum(r.ok and r.end <= starts[-1] for r in rows if r.end >= starts[0])
        backlog = sum(r.start <= starts[-1] < r.end for r in rows)
        if completed < 0.7 * len(starts) and backlog > 0.3 * len(starts):
            yield f"{completed} requests succeeded while {len(starts)} arrived, but no overload is reported"


def check_laws(scenario, result):
    """No link exceeds its rate, and the times with and without a leader make up the run."""
    summary, outcomes = result.summary, result.summary["outcomes"]
    for name, link in scenario["links"].items():
        for a, b in (name.split("-"), name.split("-")[::-1]):
            rate = 8e-6 * summary["links"].get(a, {}).get(b, {}).get("ip_bytes", 0) / summary["simulated_time_s"]
            if rate > float(link["rate"][:-4]):
                yield f"the link {a}->{b} of {link['rate']} carried {rate:.4g} Mbps"
    first, last, terms = result.rows[0].start, 1000 * summary["simulated_time_s"], outcomes["leaders"]
    led = sum(max(0, min(t["end_ms"], last) - max(t["start_ms"], first)) for t in terms)
    yield from differs("time with a leader + leaderless_ms", led + outcomes["leaderless_ms"], last - first)
    gaps = leaderless(result)
    if (outcomes["failover_ms"] or 0) < max((b - a for a, b in gaps), default=0) - EPSILON:
        yield f"failover_ms is {outcomes['failover_ms']}, but there was no leader in {gaps}"
    if terms and terms[-1]["end_ms"] >= last - EPSILON and summary["leader"] != terms[-1]["leader"]:
        yield f"leader is '{summary['leader']}', but {terms[-1]['leader']} led at the end"
    for a, b in gaps:
        if any(r.ok and r.write and a < r.start and r.end < b for r in result.rows):
            yield f"a write began and succeeded without a leader, between {a} and {b} ms"


def check_outages(scenario, result):
    """The totals follow from the periods until the run had settled."""
    summary = result.summary
    for key, report in summary["outcomes"]["unavailable"].items():
        yield from differs(f"unavailable.{key}.total_ms", report["total_ms"], total(report["windows"]))
    end = summary.get("settling", summary["timelines"])["end_ms"]
    for key in ("quorum", "commit"):
        counted = [p | {"end_ms": min(end, p["end_ms"])} for p in summary["timelines"][key] if p["start_ms"] < end]
        yield from differs(f"no_{key}_ms", summary["timelines"][f"no_{key}_ms"], total(counted))


def total(periods):
    return sum(period["end_ms"] - period["start_ms"] for period in periods)


def joined(periods):
    """The start and end of each run of adjacent periods."""
    runs = []
    for period in periods:
        if runs and runs[-1][1] == period["start_ms"]:
            runs[-1][1] = period["end_ms"]
        else:
            runs.append([period["start_ms"], period["end_ms"]])
    return runs


def partial_sums(lengths):
    """Of two or more. A long list has too many subsets, so it gives those of its longest and of its first values."""
    if len(lengths) > 12:
        return [*accumulate(sorted(lengths, reverse=True)), *accumulate(lengths)]
    return [sum(some) for n in range(2, len(lengths) + 1) for some in combinations(lengths, n)]


def timeline_phrases(summary):
    """Each duration in a finding is that of one stretch of a timeline, or the sum of some of them."""
    timelines = summary["timelines"]
    lines = [timelines["quorum"], timelines["commit"]]
    for own in timelines["api_servers"].values():
        lines += [[p for p in own if "share" in p], [p for p in own if p["reason"] == "not-running"],
                  [p for p in own if "share" not in p and p["reason"] != "not-running"]]
    stretches = [joined(line) for line in lines] + [without_api_server(summary)]
    lengths = [[b - a for a, b in line] for line in stretches]
    single = [length for line in lengths for length in line]
    sums = [total for line in lengths for total in partial_sums(line)]
    return {
        r"(?:(?<=twice)|(?<=times)), for (?:up to )?# in total \(longest #\)": [sums, single],
        r"no quorum for #": [lengths[0]],
        r"could not commit writes for #": [lengths[1]],
        r"(?:the leader|down|running) for (?:up to )?#": [single],
        r"(?<!bad )from # on": [[line[-1][0] - summary["load_start_ms"] for line in stretches if line]],
    }


def check_headline(scenario, result):
    """Each number of the headline is, as rounded, one that its phrase can mean. An unknown phrase is a failure."""
    summary, outcomes = result.summary, result.summary["outcomes"]
    text = re.sub(r"(?<=\d),(?=\d{3})", "", result.headline.split(" Warning:")[0])
    rows, failed = measured(result.rows), measured(result.rows, ok=False)
    writes, reads = ([r.latency for r in measured(rows, ok=True, write=write)] for write in (True, False))
    clients, throughput = summary["clients"], summary["throughput_per_s"]

    first_done = min(max(r.start for r in rows if r.client == name) for name in {r.client for r in rows})
    together = [r for r in result.rows if rows[0].start <= r.start <= first_done]

    def mean(values):
        return [fmean(values)] if values else []

    phrases = timeline_phrases(summary) | {
        r"While all were active, mean latency was #": [mean([r.latency for r in together if r.write or not writes])],
        r"# requests? did not succeed within # \(# bad":
            [[clients["bad_requests"]], [1000], [clients["bad_s"]]],
        r"without faults, # % of": [[100 * summary.get("without_faults", {}).get("bad_share", 0)]],
        r"before any fault, # request": [[clients["bad_while_healthy"]]],
        r"# % of the load is bad from \d+ s on, because requests fail or take over #":
            [[100 * clients.get("lasting_share", 0)], [1000]],
        r"All # \w+ failed": [[len(failed)] if len(failed) == len(rows) else []],
        r"# of # \w+ failed": [[len(failed)], [len(rows)]],
        r"each after #": [[median(r.latency for r in failed)] + mean([r.latency for r in failed]) if failed else []],
        r"latency was # for (?:successful )?writes and # for": [mean(writes), mean(reads)],
        r"(?:write latency|successful writes) was #": [mean(writes)],
        r"completed # of # \w+ per second": [[throughput], [summary.get("offered_per_s", 0)]],
        r"# % busy": [[100 * summary.get("bottleneck", {}).get("utilization", 0)]],
        r"# (?:faults were injected|times)": [range(2 * len(summary.get("faults", [])) + 2)],
        r"group of # nodes": [range(2, len(scenario["links"]) + 2)],
        r"had # leader change": [[sum(e["time_ms"] > result.rows[0].start for e in outcomes["elections"])]],
    }
    rest = text
    for phrase, meanings in phrases.items():
        pattern = phrase.replace("#", r"\b(\d+(?:\.\d+)?(?: (?:ms|s|min|h)\b)?)")
        for match in re.finditer(pattern, rest):
            for shown, values in zip(match.groups(), meanings):
                if not any(rounds_to(shown, value, value) for value in values):
                    yield f"'{match[0]}' in the headline, expected {list(values)}"
        rest = re.sub(pattern, "", rest)
    if re.search(r"(?<!/)\b\d", rest):
        yield f"the headline has a number that is not checked: {rest}"
    if summary["timelines"]["quorum"] and "had no quorum" not in text.split(". ")[0] and not outcomes["lost"]:
        yield f"the first sentence does not name the lost quorum: {text}"
    if "there was no outage" in text.lower() and outcomes["unavailable"]["writes"]["windows"]:
        yield f"the headline denies an outage: {text}"


def rounds_to(shown, low, high):
    """Whether a value between low and high can be printed as shown. Durations are compared in ms."""
    digits, _, unit = shown.partition(" ")
    scale = {"s": 1e3, "min": 6e4, "h": 3.6e6}.get(unit, 1)
    error = 0.5001 * 10 ** -len(digits.partition(".")[2])
    return low / scale - error <= float(digits) <= high / scale + error


def check_relations(program, rng, scenario):
    """Compares a run without faults with variants of it that must have the same steady state."""
    servers = len(scenario["topology"]["api_servers"])
    scenario = with_load(scenario, count=1200 // servers) | {"faults": []}
    base = run(program, scenario)
    if set(base.warnings) - {"too-short"}:
        return
    scenario = with_load(scenario, warmup=base.summary["requests"]["warmup"] // servers)
    variants = {"renaming": renamed(rng, scenario)}
    if scenario["links"]:
        variants["a null fault"] = with_null_fault(rng, scenario)
    if not base.warnings:
        variants["a longer run"] = with_load(scenario, count=12000 // servers)
    for name, variant in variants.items():
        other = run(program, variant, rows=False)
        theirs = estimates(other.summary)
        for key, ours in estimates(base.summary).items():
            if name == "a null fault" and key[0] == "throughput":
                continue  # It has another definition in runs with faults.
            distance = half_widths(ours, theirs[key][0])
            if name != "a longer run":
                distance = min(distance, half_widths(theirs[key], ours[0]))
            if distance > 3:
                yield f"{name} changes {key} from {ours} to {theirs[key]}: {json.dumps(variant)}"


def check(program, seed):
    rng = random.Random(seed)
    scenario, problems, counts = random_scenario(rng), [], Counter(seeds=1)
    try:
        result = run(program, scenario)
        for part in (check_statistics, check_laws, check_outages, check_headline):
            problems += part(scenario, result)
        counts.update(faults="faults" in scenario, overloaded="overloaded" in result.warnings,
                      outages=any(s["longest_outage_ms"] for s in result.summary["outcomes"]["api_servers"].values()))
        if rng.random() < 0.12:
            counts.update(relations=1)
            problems += check_relations(program, rng, scenario)
    except Failure as failure:
        problems.append(str(failure))
    return scenario, problems, counts


def main():
    total = Counter()
    for seed, (scenario, problems, counts) in for_each_seed(check, __doc__, "1-100"):
        total += counts + Counter(failed=bool(problems))
        if problems:
            print_failure(seed, scenario, problems)
    print("{seeds} seeds ({faults} with faults, {outages} with an outage, {overloaded} overloaded, {relations} with "
          "metamorphic relations): {failed} failed".format_map(total))
    return 1 if total["failed"] else 0


if __name__ == "__main__":
    sys.exit(main())
