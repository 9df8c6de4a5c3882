#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-only
"""Checks that a handicap does not raise a random cluster's capacity, and that runs confirm that capacity."""
import json
import random
import subprocess
import sys
import tempfile

from harness import Failure, check_seeds, run

PRECISION = 1.06  # of the search
HANDICAPS = ["member.disk=hdd", "default_link.rtt=20ms", "default_link.loss=1%", "workload.value_size=8kB",
             "workload.watchers=5", "client.tls=true", "member.cpu.cores=1", "topology.members=7"]


def capacity(program, scenario, *options):
    with tempfile.NamedTemporaryFile("w", suffix=".json") as file:
        json.dump(scenario, file)
        file.flush()
        done = subprocess.run([program, "capacity", file.name, "--json", *options], capture_output=True, text=True)
    if done.returncode:
        raise Failure(done.stderr)
    return json.loads(done.stdout)["capacity_per_s"]


def check(program, seed):
    choose = random.Random(seed).choice
    scenario = {"seed": seed, "transport": "message", "leader": "e1", "topology": {"members": choose([1, 3, 5])},
                "default_link": {"rtt": choose(["0.2ms", "1ms", "5ms"])}, "client": {"balancer": "pinned"},
                "member": {"disk": choose(["nvme", "ssd", "block-storage"]),
                           "cpu": {"cores": choose([2, 4]), "time_factor": choose([1, 2, 4])}},
                "workload": {"value_size": choose(["256B", "1kB", "4kB"])}}
    handicap = HANDICAPS[seed % len(HANDICAPS)]
    rate, slower = capacity(program, scenario), capacity(program, scenario, "--set", handicap)
    problems = [f"{handicap} raises {rate}/s to {slower}/s"] if slower > PRECISION * rate else []
    for share in (0.9, 1.15):
        load = {**scenario["workload"], "rate": f"{share * rate:.1f}/s", "count": 150_000}
        if ("overloaded" in run(program, {**scenario, "workload": load}, rows=False).warnings) != (share > 1):
            problems.append(f"a run at {share} times {rate}/s disagrees")
    return scenario, problems


if __name__ == "__main__":
    sys.exit(check_seeds(check, __doc__, "1-16"))
