#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-only
"""Opens the specimens of all releases with today's program: open.py PROGRAM [-k TEST]"""
import csv
import json
import re
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

PROGRAM = Path(sys.argv.pop(1)).resolve()


def rows(text, columns=("point", "replication", "seed", "status", "put_ms")):
    return [[row[name] for name in columns] for row in csv.DictReader(text.splitlines())]


def settings(value, path=""):
    """A scenario as pairs of a JSON pointer and a value."""
    if isinstance(value, (dict, list)) and value:
        for key, part in value.items() if isinstance(value, dict) else enumerate(value):
            yield from settings(part, f"{path}/{key}")
    else:
        yield path, value


class Specimen:
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        subprocess.run(["tar", "-xzf", self.archive, "-C", self.folder], check=True)

    def etcdlab(self, *words, code=0):
        done = subprocess.run([PROGRAM, *words], cwd=self.folder, capture_output=True, text=True)
        self.assertEqual(done.returncode, code, f"{words}\n{done.stdout}{done.stderr}")
        return done.stderr if code else done.stdout

    def files(self, pattern):
        found = sorted(self.folder.glob(pattern))
        self.assertTrue(found, pattern)
        return found

    def test_options(self):
        helps = {}
        for line in (self.folder / "options.txt").read_text().splitlines():
            *command, option = line.split()
            name = " ".join(command)
            if name not in helps:
                helps[name] = self.etcdlab(*command, "--help")
                self.assertRegex(helps[name], rf"Usage: \S+ {name}")
            if option in ("-h", "--help", "--help-all", "--version"):
                self.assertIn("etcdlab", self.etcdlab(*command, option))
            elif option not in re.split(r"[\s,]", helps[name]):
                # A hidden option is known if the complaint is only about the unknown one.
                self.assertNotIn(option, self.etcdlab(*command, option + "=1", "--unknown", code=2))

    def test_scenarios(self):
        own = [file for file in self.files("*.json") if ".measured" not in file.suffixes]
        self.etcdlab("check", *self.files("scenarios/*.json"), *own, *self.folder.glob("*.yaml"))

    def test_defaults(self):
        """With `defaults`, a scenario means today what the effective scenario that its release made of it means."""
        probes = [json.loads(line) for line in (self.folder / "defaults.jsonl").read_text().splitlines()]
        self.assertGreater(len(probes), 50)

        def read(name, scenarios):
            files = [self.folder / f"{name}-{number}.json" for number in range(len(scenarios))]
            for file, scenario in zip(files, scenarios):
                file.write_text(json.dumps(scenario))
            checked = json.loads(self.etcdlab("check", "--effective", "--json", *files))
            return [dict(settings({**each["effective"], "name": "", "defaults": ""})) for each in checked]

        named = {"defaults": self.archive.name.removesuffix(".tar.gz")}
        given = read("given", [probe["given"] | named for probe in probes])
        saved = read("saved", [probe["effective"] | named for probe in probes])
        changed = {f"{key} was {then.get(key)} and is {now.get(key)}": probe["given"]
                   for probe, now, then in zip(probes, given, saved, strict=True)
                   for key in now | then if now.get(key) != then.get(key)}
        self.assertFalse(changed, "\n".join(["helper/scenario/older-defaults.cc lacks:", *changed]))

    def test_results(self):
        for result in self.files("results/*"):
            with self.subTest(result.name):
                self.etcdlab("report", result)
                self.etcdlab("run", result / "scenario.json", "--out", "again")
                shown = self.etcdlab("compare", result, "again", "--details")
                for latency in json.loads((result / "summary.json").read_text())["latency_ms"].values():
                    self.assertIn(f"{latency['all']['mean']:.2f}", shown)
        self.assertIn("etcd_server_has_leader", self.etcdlab("export", "prometheus", "results/prometheus"))

    def test_seeds(self):
        self.etcdlab("compare", "seeds/calm", "seeds/faults")
        self.etcdlab("report", "seeds/calm", "seeds/faults")

    def test_measured_cluster(self):
        for file in self.folder.glob("*.measured.json"):
            self.etcdlab("compare", file, "--set", "workload.count=50")

    def test_sweeps(self):
        stored = rows((self.folder / "sweep/whole.csv").read_text())
        self.etcdlab("merge", "merged.db", *self.files("sweep/part-*.db"))
        self.assertIn("of them already in the file", self.etcdlab("sweep", "sweep/plan.json", "--out", "merged.db"))
        self.etcdlab("sweep", "sweep/plan.json", "--out", "again.db")
        for file in ("sweep/whole.db", "merged.db"):
            self.assertEqual(rows(self.etcdlab("export", "csv", file)), stored)
            self.etcdlab("report", file)
        self.etcdlab("plot", "sweep/whole.db")

    def test_verify_does_not_blame_the_sweep_for_another_model(self):
        done = subprocess.run([PROGRAM, "verify", "sweep/whole.db", "sweep/plan.json"], cwd=self.folder,
                              capture_output=True, text=True)
        release = self.archive.name.removesuffix(".tar.gz")
        opening = {0: "sweep/whole.db was produced by", 1: f"etcdlab: sweep/whole.db was written by etcdlab {release}"}
        self.assertTrue((done.stdout + done.stderr).startswith(opening[done.returncode]), done.stderr)

    def test_labs(self):
        for marks in self.files("labs/*.txt"):
            points = re.findall(r"\d+ of \d+ points", marks.read_text())[-1]
            self.assertIn(points, self.etcdlab("lab", "check", marks.stem, marks.with_suffix("")))


def load_tests(loader, tests, _pattern):
    for archive in sorted(Path(__file__).resolve().parent.glob("*.tar.gz")):
        tests.addTests(loader.loadTestsFromTestCase(
            type(archive.name, (Specimen, unittest.TestCase), {"archive": archive})))
    assert tests.countTestCases() > 0, "There are no specimens: add.sh makes them."
    return tests


unittest.main()
