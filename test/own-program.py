#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-only
"""Builds scenarios/template with further policies against an installed etcdlab, and uses it: own-program.py BUILD"""
import csv
import itertools
import json
import os
import shlex
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
BUILD = Path(sys.argv.pop(1)).resolve()
OWN, STOCK = "build/my-etcdlab", "prefix/bin/etcdlab"
FAST = "--set transport=message"


def call(command, code=0):
    done = subprocess.run(shlex.split(command), capture_output=True, text=True)
    assert done.returncode == code, f"{command}: exit code {done.returncode}\n{done.stdout}{done.stderr}"
    return done.stderr if code else done.stdout


def setUpModule():
    os.chdir(unittest.enterModuleContext(tempfile.TemporaryDirectory()))
    call(f"cmake --install '{BUILD}' --prefix prefix")
    shutil.copytree("prefix/share/etcdlab/template", ".", dirs_exist_ok=True)
    shown = [file.read_text() for file in sorted(Path("examples").glob("*.cc"))]
    cases = [(ROOT / f"test/system/cases/extending/{name}.cc.txt").read_text() for name in ("mine", "uneven")]
    Path("more.cc").write_text("".join(shown + cases))
    with open("CMakeLists.txt", "a") as file:
        file.write("target_sources(my-etcdlab PRIVATE more.cc)\n")
    call(f"cmake -B build -G Ninja -DCMAKE_PREFIX_PATH={Path('prefix').resolve()}")
    call("cmake --build build")


def five_regions(jitter):
    rows = list(csv.reader((ROOT / "scenarios/plans/regions.csv").read_text().splitlines()[1:]))
    links = {f"e{a}-e{b}": {"rtt": rows[a][b] + "ms", "jitter": jitter}
             for a, b in itertools.combinations(range(1, 6), 2)}
    Path("five.json").write_text(json.dumps({"topology": {"type": "stacked", "members": 5}, "links": links}))
    return "five.json"


class OwnProgram(unittest.TestCase):
    def test_the_example_ends_at_the_best_leader_of_the_formula(self):
        for scenario, size in (("baseline", 3), ("optimised", 3), (five_regions("0ms"), 5)):
            means = {f"e{i}": json.loads(call(f"{STOCK} explain {scenario} --leader e{i} --json"))["etcd"]["mean_ms"]
                     for i in range(1, size + 1)}
            for first in means:
                run = call(f"{OWN} run {scenario} {FAST} --set leader={first} --set leader_policy.type=fastest "
                           "--set leader_policy.least_gain=0ms --duration 2s --json")
                self.assertEqual(json.loads(run)["leader"], min(means, key=lambda member: means[member]["put"]))

    def test_the_example_does_not_oscillate_under_jitter(self):
        for scenario, seed in itertools.product((five_regions("10ms"), "lan --set default_link.jitter=20ms"), range(5)):
            run = call(f"{OWN} run {scenario} {FAST} --set seed={seed + 1} --set leader_policy.type=fastest "
                       "--rate 1/s --duration 5m --json")
            # Its first choice rests on a few probes, so it may later return to the elected leader.
            chosen = [each["leader"] for each in json.loads(run)["outcomes"]["leaders"][1:]]
            self.assertEqual(len(chosen), len(set(chosen)), chosen)

    def test_the_stock_program_reads_runs_with_all_seeds(self):
        for number, options in enumerate((
                "--set client.balancer=split --set client.split_interval=2s", "--set proxy.target_policy=closest",
                "--set leader_policy.type=fastest", "--fault power-cut@1s+1s", "--fault prefer-leader:e3@1s",
                "--set workload.type=read-back --set workload.value_distribution=two-sizes",
                """--set 'metrics=[{"type": "service-level", "limit": "1s"}]'""")):
            call(f"{OWN} compare lan three-regions {FAST} {options} --rate 10/s --duration 8s -n 2 -o r{number}")
            saved = f"r{number}/lan r{number}/three-regions"
            self.assertEqual(call(f"{STOCK} compare {saved} -n 2"), call(f"{OWN} compare {saved} -n 2"))
            call(f"{STOCK} report r{number}/lan")
            self.assertIn("over 2 seeds", Path("report.html").read_text())
            call(f"{STOCK} report r{number}/lan/seed-2")
            self.assertIn("this program does not have the", Path("report.html").read_text())
            self.assertIn("unknown", call(f"{STOCK} run r{number}/lan/scenario.json", 2))
        self.assertIn("service-level.requests", call(f"{STOCK} compare {saved} --by max:service-level.requests"))

    def test_a_sweep_belongs_to_one_version_of_the_code(self):
        sweep = f"{OWN} sweep baseline {FAST} --vary client.balancer=round-robin,split -n 2"
        self.assertIn("210", call(f"{sweep} -o all.sqlite"))  # 50 ms to the leader, and 160 ms to its quorum
        call(f"{sweep} -o all.sqlite")
        call(f"{sweep} --shard 1/2 -o one.sqlite")
        call(f"{sweep} --shard 2/2 -o two.sqlite")
        call(f"{STOCK} merge merged.sqlite one.sqlite two.sqlite")
        for command in ("plot", "report", "export csv"):
            call(f"{STOCK} {command} merged.sqlite")
        self.assertIn("that program", call(f"{STOCK} verify all.sqlite", 2))

        Path("idea.cc").write_text(Path("idea.cc").read_text().replace("milliseconds(1)", "microseconds(999)"))
        call("cmake --build build")
        self.assertIn("other code", call(f"{sweep} -o all.sqlite", 2))
        call(f"{sweep} --shard 2/2 -o new.sqlite")
        self.assertIn("other code", call(f"{OWN} merge mixed.sqlite one.sqlite new.sqlite", 2))

    def test_a_balancer_is_cut_off_only_by_the_member_that_it_uses(self):
        for member in ("e2", "e3"):
            run = f"{OWN} run lan {FAST} --rate 10/s --duration 6s --fault pause:{member}@1s+3s --json --set client."
            own, pinned = (json.loads(call(f"{run}balancer={name} --set client.{name}_endpoint=e2"))["timelines"]
                           for name in ("preferred", "pinned"))
            self.assertEqual(own, pinned)

    def test_an_api_server_is_cut_off_by_the_share_of_its_writes(self):
        # Without keepalive, the client never leaves a paused member.
        run = (f"{OWN} run lan {FAST} --rate 100/s --duration 21s --json --set client.timeout=1s "
               "--set client.keepalive_time=0s")

        def periods(fault):
            result = json.loads(call(f"{run} --set client.balancer=uneven --fault {fault}@1s"))
            return result["timelines"]["api_servers"]["api"]

        for member, working in (("e2", 0.1), ("e3", 0.9)):
            [period] = periods(f"pause:{member}")
            self.assertEqual((period["cause"], period["down_at_end"]), (0, True))
            self.assertAlmostEqual(period["share"], working, delta=4 * (0.1 * 0.9 / 2000) ** 0.5)
        last = periods("crash:e2")[-1]  # From its next write on, it waits, although two members are ready.
        self.assertEqual((last.get("share"), last["down_at_end"]), (None, True))

    def test_swarm_takes_a_policy(self):
        self.assertIn("2 passed", call(f"{OWN} swarm --seeds 1-2 {FAST} --set client.balancer=split"))
        self.assertIn("unknown balancer", call(f"{STOCK} swarm --set client.balancer=split", 2))


if __name__ == "__main__":
    unittest.main()
