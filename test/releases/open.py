#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-only
"""Opens the specimens of all releases with today's program: open.py PROGRAM REREAD [-k TEST]"""
import csv
import json
import re
import sqlite3
import subprocess
import sys
import tempfile
import unittest
from contextlib import closing
from pathlib import Path

PROGRAM = Path(sys.argv.pop(1)).resolve()
REREAD = Path(sys.argv.pop(1)).resolve()
# The files of a result that etcdlab only writes, or passes on.
NOT_REREAD = {"api-requests.csv", "etcd-requests.csv", "metrics.om", "scenario.json.crc32", "targets.json"}
# Stored values that are meant to be read differently, as "pointer=stored value".
UPGRADED = re.compile("|".join([
    r".*/cpu/(request=140us|message=80us|apply=18us)",  # The costs of the profile `server` are the model's.
    r"(/\d+)?/leader=",  # It meant an election, which has the name `elected`.
    r"/\d+/utilization=.*",  # It is derived from rounded columns of lines.csv.
]))
# Defaults that were wrong. Only a stored run keeps them.
CORRECTED = re.compile(r"/(automatic.*|transport|leader|default_interfaces|client/tls|"
                       r"kubernetes/(api_server/cores|node_controller/zones)|"
                       r"workload/(rate|arrivals|staggered|connections)|.*/(queue|peer_read_deadline))")
# 0.1.0 also saved the settings of policies that the scenario does not use. These are left out on reading.
UNUSED = re.compile(r".*/(client/pinned_endpoint|proxy/(listen_address|pinned_target)|"
                    r"workload/(get|list|update|create|delete|log|loop|put|\w+_range|txn))")


def rows(text):
    return list(csv.DictReader(text.splitlines()))


def values(value, path=""):
    """A document as pairs of a JSON pointer and a value."""
    if isinstance(value, (dict, list)) and value:
        for key, part in value.items() if isinstance(value, dict) else enumerate(value):
            yield from values(part, f"{path}/{key}")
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

    def probes(self):
        return [json.loads(line) for line in (self.folder / "defaults.jsonl").read_text().splitlines()]

    def reread(self, result):
        return json.loads(subprocess.run([REREAD, result], stdout=subprocess.PIPE, check=True).stdout)

    def assert_whole(self, stored, read):
        """Every stored value has been read. What was read may have more."""
        read = dict(values(read))
        lost = []
        for path, value in values(stored):
            if path not in read:
                if not (self.release == "0.1.0" and UNUSED.fullmatch(path)):
                    lost.append(f"{path}: {value} is missing")
            elif read[path] != value and not UPGRADED.fullmatch(f"{path}={value}"):
                lost.append(f"{path}: {value} is read as {read[path]}")
        self.assertFalse(lost, "\n".join(["", *lost]))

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
            elif option not in [*re.split(r"[\s,]", helps[name]), "--source"]:  # 0.7.0 no longer documented it
                # A hidden option is known if the complaint is only about the unknown one.
                self.assertNotIn(option, self.etcdlab(*command, option + "=1", "--unknown", code=2))

    def test_scenarios(self):
        own = [file for file in self.files("*.json") if ".measured" not in file.suffixes]
        self.etcdlab("check", *self.files("scenarios/*.json"), *own, *self.folder.glob("*.yaml"))

    def effective(self, name, scenarios):
        files = [self.folder / f"{name}-{number}.json" for number in range(len(scenarios))]
        for file, scenario in zip(files, scenarios):
            file.write_text(json.dumps(scenario))
        return [each["effective"] for each in json.loads(self.etcdlab("check", "--effective", "--json", *files))]

    def test_defaults(self):
        """With `defaults`, a scenario describes the cluster that its release made of it, apart from corrections."""
        def cluster_of(scenario):
            return {path: value for path, value in values(scenario) if not CORRECTED.fullmatch(path)}

        probes = self.probes()
        self.assertGreater(len(probes), 50)
        named = {"defaults": self.release, "name": "probe"}
        stored = [probe["effective"] | named for probe in probes]
        given = self.effective("given", [probe["given"] | named for probe in probes])
        for probe, then, now, saved in zip(probes, stored, given, self.effective("saved", stored), strict=True):
            with self.subTest(probe["given"]):
                self.assert_whole(then, saved)
                self.assertEqual(cluster_of(now), cluster_of(saved),
                                 "helper/scenario/migrate/older-defaults.cc lacks a default")

    def test_saved_scenarios_keep_their_links_without_defaults(self):
        probes = self.probes()
        stored = [probe["effective"] for probe in probes if "a-b" in probe["given"].get("links", {})]
        if not stored:
            self.skipTest("the release has no links between sites")
        for scenario, read in zip(stored, self.effective("saved", stored), strict=True):
            self.assertEqual(read["links"]["a-b"].get("shared"), scenario["links"]["a-b"].get("shared", False))

    def test_results(self):
        for result in self.files("results/*"):
            with self.subTest(result.name):
                self.etcdlab("report", result)
                self.etcdlab("run", result / "scenario.json", "--out", "again")
                shown = self.etcdlab("compare", result, "again", "--details")
                for latency in json.loads((result / "summary.json").read_text())["latency_ms"].values():
                    self.assertIn(f"{latency['all']['mean']:.2f}", shown)

    def test_prometheus(self):
        def samples(text):
            return [line.rsplit(" ", 1)[0] for line in text.splitlines() if not line.startswith("#")]

        stored = samples((self.folder / "results/prometheus/metrics.om").read_text())
        self.assertGreater(len(stored), 100)
        self.assert_whole(stored, samples(self.etcdlab("export", "prometheus", "results/prometheus")))

    def test_results_are_read_whole(self):
        for result in self.files("results/*") + self.files("seeds/*"):
            read = self.reread(result)
            for file in [*result.iterdir(), *result.glob("seed-*/summary.json")]:
                name = str(file.relative_to(result))
                if file.is_file() and file.name not in NOT_REREAD:
                    parse = rows if file.suffix == ".csv" else json.loads
                    with self.subTest(f"{result.name}/{name}"):
                        self.assert_whole(parse(file.read_text()), parse(read[name]))

    def test_a_result_has_its_faults(self):
        [fault] = json.loads(self.reread(self.folder / "results/faults")["summary.json"])["faults"]
        self.assertEqual((fault["type"], round(fault["end_ms"] - fault["start_ms"])), ("crash", 2000))

    def test_results_are_compared_by_their_loads_and_healthy_latencies(self):
        compared = json.loads(self.etcdlab("compare", "results/calm", "results/prometheus", "--json"))
        [verdict] = compared["verdicts"]
        self.assertEqual(verdict["verdict"], "different loads")
        first, second = (run["latency_ms"]["put"]["all"]["mean"] for run in compared["runs"])
        self.assertAlmostEqual(verdict["metrics"]["write_mean_ms"]["difference"], second - first)

    def test_seeds(self):
        self.etcdlab("compare", "seeds/calm", "seeds/faults")
        self.etcdlab("report", "seeds/calm", "seeds/faults")

    def test_what_was_not_recorded_is_not_zero(self):
        self.etcdlab("compare", "faults.json", "--replications=2", "--jobs=1", "--out", "today")
        compared = json.loads(self.etcdlab("compare", "seeds/faults", "today/faults", "--replications=2", "--json"))
        [changes] = [row["values"][0] for row in compared["figures"] if row["figure"] == "changes of the leader"]
        stored = json.loads((self.folder / "seeds/faults/summary.json").read_text())
        self.assertEqual(changes is not None, "leader_changes" in stored["outcomes"])

    def test_measured_cluster(self):
        for file in self.folder.glob("*.measured.json"):
            self.etcdlab("compare", file, "--set", "workload.count=50")

    def test_sweeps(self):
        stored = rows((self.folder / "sweep/whole.csv").read_text())
        self.etcdlab("merge", "merged.db", *self.files("sweep/part-*.db"))
        self.assertIn("of them already in the file", self.etcdlab("sweep", "sweep/plan.json", "--out", "merged.db"))
        self.etcdlab("sweep", "sweep/plan.json", "--out", "again.db")
        parts = [row for file in self.files("sweep/part-*.db") for row in rows(self.etcdlab("export", "csv", file))]
        self.assertEqual([row["put_ms"] for row in parts], [row["put_ms"] for row in stored])
        for file, expected in (("sweep/whole.db", stored), ("merged.db", parts)):
            self.assert_whole(expected, rows(self.etcdlab("export", "csv", file)))
            self.etcdlab("report", file)
        self.etcdlab("plot", "sweep/whole.db")

    def test_a_resumed_sweep_keeps_its_plan_and_files(self):
        def tables():
            with closing(sqlite3.connect(self.folder / "sweep/whole.db")) as database:
                names = [name for name, in database.execute("SELECT name FROM sqlite_master WHERE type = 'table'")]
                return {name: database.execute(f"SELECT * FROM {name}").fetchall() for name in names}

        stored = tables()
        for key, command in (("plan", "plan"), ("base", "scenario")):
            if text := dict(stored["sweep"]).get(key):
                self.assertEqual(json.loads(self.etcdlab("export", command, "sweep/whole.db")), json.loads(text))
        self.etcdlab("sweep", "sweep/plan.json", "--out", "sweep/whole.db")
        resumed = tables()
        self.assert_whole([list(row) for row in stored["runs"]], [list(row) for row in resumed["runs"]])
        self.assertEqual(resumed["kept"], stored.get("kept", []))

    def test_verify_does_not_blame_the_sweep_for_another_model(self):
        done = subprocess.run([PROGRAM, "verify", "sweep/whole.db", "sweep/plan.json"], cwd=self.folder,
                              capture_output=True, text=True)
        opening = {0: "sweep/whole.db was produced by",
                   1: f"etcdlab: sweep/whole.db was written by etcdlab {self.release}"}
        self.assertTrue((done.stdout + done.stderr).startswith(opening[done.returncode]), done.stderr)

    def test_labs(self):
        def points(text):
            return re.findall(r"^ +\d+/\d+|\d+ of \d+ points", text, re.MULTILINE)

        for marks in self.files("labs/*.txt"):
            with self.subTest(marks.stem):
                stored = points(marks.read_text())
                self.assertGreater(len(stored), 1)
                self.assertEqual(points(self.etcdlab("lab", "check", marks.stem, marks.with_suffix(""))), stored)
        given = [json.loads(file.read_text()) for file in self.files("labs/*/given.json")]
        self.assert_whole(given, self.effective("given", given))


def load_tests(loader, tests, _pattern):
    for archive in sorted(Path(__file__).resolve().parent.glob("*.tar.gz")):
        specimen = {"archive": archive, "release": archive.name.removesuffix(".tar.gz")}
        tests.addTests(loader.loadTestsFromTestCase(type(archive.name, (Specimen, unittest.TestCase), specimen)))
    assert tests.countTestCases() > 0, "There are no specimens: add.sh makes them."
    return tests


unittest.main()
