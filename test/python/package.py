# SPDX-License-Identifier: GPL-2.0-only
"""The Python package, and the study of test/python/size-and-loss.json as it grows. ETCDLAB names the program."""
import contextlib
import json
import os
import pathlib
import re
import shutil
import sqlite3
import subprocess
import tempfile
import unittest
import warnings

import etcdlab

ROOT = pathlib.Path(__file__).resolve().parents[2]
PROGRAM = os.environ["ETCDLAB"]
MEAN = "/latency_ms/put/all/mean"
STUDY = json.loads(re.sub(r"(?m)^//.*", "", (ROOT / "test/python/size-and-loss.json").read_text(encoding="utf-8")))
if os.environ.get("WHOLE_STUDY") != "yes":  # the same 162 points, in a fiftieth of the time
    STUDY["settings"]["workload.count"] = 20
    STUDY["replications"] = 2
RUNS = 162 * STUDY["replications"]


class InEmptyDirectory(unittest.TestCase):
    def setUp(self):
        self.enterContext(contextlib.chdir(self.enterContext(tempfile.TemporaryDirectory())))

    def etcdlab(self, *words, code=0):
        done = subprocess.run([PROGRAM, *words], capture_output=True, encoding="utf-8")
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return done.stdout + done.stderr

    def assert_only_new_runs(self, before, after, count):
        """A run that is made again has another time on the clock."""
        def made(runs):
            return set(zip(runs.scenario, runs.wall_s))
        self.assertLessEqual(made(before), made(after))
        self.assertEqual(len(made(after) - made(before)), count)
        self.assertEqual(len(after), len(before) + count)


class Package(InEmptyDirectory):
    def test_a_run(self):
        # Through e1 20 + 300 + 160, through e2 50 + 160, through e3 110 + 160 + 160.
        result = etcdlab.run({"extends": "baseline", "transport": "message"}, {"links.api-e1.rtt": "20ms"}, seed=7)
        self.assertAlmostEqual(result["latency_ms"]["put"]["all"]["mean"], 1120 / 3, delta=0.1)
        self.assertAlmostEqual(result.requests.query("member == 'e1'").latency_ms.median(), 480, delta=0.1)
        self.assertEqual((result["seed"], os.listdir()), (7, []))
        self.assertIn(f"(commit {result['commit']})", self.etcdlab("--version"))

    def test_a_missed_objective_is_a_result(self):
        result = etcdlab.run("baseline", {"transport": "message", "objectives": ["write_mean_ms <= 1ms"]})
        self.assertGreater(result["latency_ms"]["put"]["all"]["mean"], 1)

    def test_warnings_are_pythons(self):
        def codes(call):
            with warnings.catch_warnings(record=True) as caught:
                warnings.simplefilter("always")
                call()
            return [each.message.code for each in caught if each.category is etcdlab.EtcdlabWarning]
        overload = {"transport": "message", "workload.rate": "100000/s", "workload.count": 3000}
        self.assertEqual(codes(lambda: etcdlab.run("lan", overload)), ["overloaded"])
        self.assertEqual(codes(lambda: etcdlab.sweep("lan", {"leader": ["e1"]}, {"mean": MEAN}, overload)),
                         ["overloaded"])
        self.assertEqual(codes(lambda: etcdlab.run("lan", {"transport": "message"})), [])

    def test_wrong_input_is_told(self):
        with self.assertRaisesRegex(etcdlab.EtcdlabError, 'did you mean "leader"') as raised:
            etcdlab.sweep("lan", {"leeder": ["e1"]}, {"mean": MEAN})
        self.assertEqual(raised.exception.code, 2)
        with self.assertRaisesRegex(etcdlab.EtcdlabError, "expected a list"):
            etcdlab.sweep("lan", {"leader": "e1"}, {"mean": MEAN})
        with self.assertRaisesRegex(etcdlab.EtcdlabError, "expected the results of a sweep"):
            etcdlab.load("nothing.db")

    def test_load_takes_what_sweep_takes(self):
        made = etcdlab.sweep("baseline", {"links.api-e2.rtt": ["50ms", "80ms"]}, {"mean": MEAN},
                             {"transport": "message", "workload.count": 30}, out="a.db")
        loaded = etcdlab.load("a.db", {"path": MEAN, "name": "write_mean_ms"})
        self.assertEqual(set(loaded), {*made, "path", "name"})
        self.assertEqual([list(loaded["path"]), list(loaded["name"])], [list(made["mean"])] * 2)
        self.assertEqual(list(etcdlab.load("a.db", ["write_mean_ms"])["write_mean_ms"]), list(made["mean"]))
        pathlib.Path("plan.json").write_text(made.attrs["plan"], encoding="utf-8")
        self.assertEqual(list(etcdlab.sweep("plan.json")["mean"]), list(made["mean"]))

    def test_functions_and_grids_that_come_and_go(self):
        metrics = {"mean": lambda run: run["latency_ms"]["put"]["all"]["mean"],
                   "reads": lambda run: run["latency_ms"]["linearizable_range"]["all"]["mean"]}

        def sweep(rtts, **more):
            return etcdlab.sweep("baseline", {"links.api-e2.rtt": rtts, "workload.linearizable_range": range(2)},
                                 metrics, {"transport": "message", "workload.count": 30}, **more)
        first = sweep(["50ms", "80ms"], replications=2)
        self.assertEqual(list(first["links.api-e2.rtt"]), ["50ms"] * 4 + ["80ms"] * 4)
        self.assertEqual(list(first.reads.isna()), [True, True, False, False] * 2)
        self.assertEqual([round(first["mean"][i]) for i in (0, 4)], [450, 460])
        self.assertEqual(list(sweep(["20ms"]).links_api_e2_rtt_ms), [20, 20])
        self.assert_only_new_runs(first, sweep(["80ms", "50ms"], replications=2), 0)

    def test_figures_agree_with_pandas(self):
        runs = etcdlab.sweep("lan", {"default_link.rtt": ["1ms", "4ms"], "client.balancer": ["pinned", "round-robin"]},
                             {"ms": MEAN, "per_s": "/throughput_per_s", "slowest": lambda run: run.requests.query(
                                 "warmup == 0").latency_ms.max()}, {"transport": "message", "workload.count": 50}, 3)
        means = runs.groupby(["client_balancer", "default_link_rtt_ms"])[["ms", "per_s"]].mean()
        file = runs.attrs["file"]
        gain = etcdlab.figure_data(file, ratio_to={"client.balancer": "pinned"}).set_index("default_link_rtt_ms")
        self.assertLess((gain["mean"] - means.ms["round-robin"] / means.ms["pinned"]).abs().max(), 1e-9)
        self.assertTrue(((gain.low < gain["mean"]) & (gain["mean"] < gain.high)).all())
        curve = etcdlab.figure_data(file, "ms", x="per_s").set_index(["client_balancer", "default_link_rtt_ms"])
        self.assertLess((curve.x - means.per_s).abs().max(), 1e-6)
        cdf = etcdlab.figure_data(file, cdf="latency", only={"default_link.rtt": "4ms"})
        self.assertEqual(set(cdf.requests), {150})
        self.assertAlmostEqual(cdf.value.max(), runs.query("default_link_rtt_ms == 4").slowest.max(), delta=0.001)

    def test_one_version(self):
        version = self.etcdlab("--version").split()[1]
        self.assertIn(f'version = "{version}"', (ROOT / "pyproject.toml").read_text(encoding="utf-8"))
        self.assertIn(f"version: {version}", (ROOT / "CITATION.cff").read_text(encoding="utf-8"))


class Study(InEmptyDirectory):
    def test_on_the_command_line(self):
        plan = json.loads(json.dumps(STUDY))

        def sweep(out="study.db"):
            pathlib.Path("study.json").write_text(json.dumps(plan), encoding="utf-8")
            self.etcdlab("sweep", "study.json", "--out", out)
            return etcdlab.load(out)
        first = sweep()
        self.assertEqual(list(first.columns[3:7]), ["topology_members", "client_balancer", "loss", "distance_ms"])
        self.etcdlab("plot", "study.db")
        figure = pathlib.Path("study.csv").read_text(encoding="utf-8")
        self.assertIn('"3 members, round-robin",0.5 % loss,5,', figure)
        plan["metrics"] |= {"put_p95_ms": "/latency_ms/put/all/p95", "per_s": "/throughput_per_s",
                            "reads_ms": "/latency_ms/linearizable_range/all/p99"}  # no run has reads
        size = os.path.getsize("study.db")
        second = sweep()
        self.assert_only_new_runs(first, second, 0)
        self.assertLess(os.path.getsize("study.db"), 1.2 * size)
        self.assertTrue((second.put_p95_ms <= second.put_p99_ms).all() and (second.per_s > 0).all())
        plan["axes"][0]["grid"]["$distance"] = [f"{5 + 15 * i}ms" for i in range(7)]
        third = sweep()
        self.assert_only_new_runs(second, third, RUNS // 6)
        plan["axes"].append({"grid": {"member.disk": ["nvme", "ssd"]}})  # lan has the second
        fourth = sweep()
        self.assert_only_new_runs(third, fourth, len(third))
        self.etcdlab("plot", "study.db", "--y", "put_mean_ms", "put_p95_ms")
        self.assertIn("gave the same results", self.etcdlab("verify", "study.db", "study.json", "--runs", "40"))

    def test_in_python(self):
        grid = STUDY["axes"][0]["grid"] | {"$distance": [f"{5 + 15 * i}ms" for i in range(6)]}
        metrics = dict(STUDY["metrics"])

        def sweep():
            return etcdlab.sweep("lan", grid, metrics, STUDY["settings"], STUDY["replications"])
        first = sweep()
        self.assertEqual(len(first), RUNS)
        self.etcdlab("plot", first.attrs["file"])
        metrics["own_mean"] = lambda run: run.requests.query("warmup == 0").latency_ms.mean()
        second = sweep()
        self.assert_only_new_runs(first, second, 0)
        self.assertLess((second.own_mean - second.put_mean_ms).abs().max(), 0.001)
        del metrics["own_mean"]
        grid["$distance"].append("95ms")
        third = sweep()
        self.assert_only_new_runs(second, third, RUNS // 6)
        grid["member.disk"] = ["nvme", "ssd"]
        self.assert_only_new_runs(third, sweep(), len(third))


class Published(InEmptyDirectory):
    def sweep(self, leaders, out="a.db", code=0, *more):
        plan = {"scenario": "mine.json", "axes": [{"grid": {"leader": leaders}}], "metrics": {"mean": MEAN}}
        os.makedirs("study", exist_ok=True)
        pathlib.Path("study/mine.json").write_text('{"extends": "lan", "workload": {"count": 20}}', encoding="utf-8")
        pathlib.Path("study/plan.json").write_text(json.dumps(plan), encoding="utf-8")
        return self.etcdlab("sweep", "study/plan.json", "--out", out, *more, code=code)

    def change(self, file, sql):
        with contextlib.closing(sqlite3.connect(file)) as database, database:
            database.execute(sql)

    def test_the_file_alone_is_enough(self):
        self.sweep(["e1", "e2"])
        shutil.rmtree("study")
        self.assertIn("2 of its 2 runs", self.etcdlab("verify", "a.db"))
        self.assertEqual(json.loads(self.etcdlab("export", "plan", "a.db"))["scenario"], "mine.json")
        self.assertEqual(json.loads(self.etcdlab("export", "scenario", "a.db"))["workload"]["count"], 20)
        for command in ("plot", "report"):
            self.etcdlab(command, "a.db")
        row = etcdlab.load("a.db").iloc[1]
        subprocess.run(f"{row.command} --out again", shell=True, check=True, capture_output=True,
                       env={"PATH": f"{os.path.dirname(PROGRAM)}:/usr/bin:/bin"})
        again = json.loads(pathlib.Path("again/summary.json").read_text(encoding="utf-8"))
        self.assertEqual(again["latency_ms"]["put"]["all"]["mean"], row["mean"])

    def test_data_that_were_touched_are_noticed(self):
        self.sweep(["e1", "e2"])
        for sql, says in (("UPDATE runs SET mean = mean * 1.001 WHERE point = 1", "leader=e2 with seed 1 had mean"),
                          ("UPDATE runs SET leader = 'e3' WHERE point = 1", "a run that is not in this plan"),
                          ("UPDATE runs SET status = 'timeout' WHERE point = 1", "status timeout, but now has ok"),
                          ("DELETE FROM runs WHERE point = 1", "is missing runs")):
            shutil.copy("a.db", "b.db")
            self.change("b.db", sql)
            self.assertIn(says, self.etcdlab("verify", "b.db", "study/plan.json", code=1))

    def test_another_build_goes_on_only_with_the_same_results(self):
        self.sweep(["e1", "e2"])
        self.change("a.db", "UPDATE sweep SET value = 'abc' WHERE key = 'commit'")
        shutil.copy("a.db", "old.db")
        shutil.copy("a.db", "other.db")
        self.assertIn("2 of its runs were repeated", self.sweep(["e3", "e1", "e2"]))
        self.assertIn("(commit abc)", etcdlab.load("a.db").attrs["earlier_builds"])
        self.change("other.db", "UPDATE runs SET mean = mean + 1")
        before = pathlib.Path("other.db").read_bytes()
        self.assertIn("a different --out", self.sweep(["e3", "e1", "e2"], "other.db", 2))
        self.assertEqual(pathlib.Path("other.db").read_bytes(), before)
        self.sweep(["e3", "e1", "e2"], "new.db", 0, "--shard", "1/3")
        self.assertIn("may differ", self.etcdlab("merge", "all.db", "other.db", "new.db", code=2))
        self.etcdlab("merge", "all.db", "old.db", "new.db")
        self.assertEqual(list(etcdlab.load("all.db")["mean"]), list(etcdlab.load("a.db")["mean"]))

    def test_a_sweep_of_0_4_0_is_opened_and_plotted_but_not_mixed_with_another_cpu_model(self):
        subprocess.run(["tar", "xzf", ROOT / "test/releases/0.4.0.tar.gz"], check=True)
        os.chdir(next(pathlib.Path().rglob("whole.db")).parent)
        before = etcdlab.load("whole.db")
        self.etcdlab("plot", "whole.db")
        plan = json.loads(pathlib.Path("plan.json").read_text(encoding="utf-8"))
        plan["axes"].insert(0, {"grid": {"workload.keys": [7, 100]}})
        pathlib.Path("plan.json").write_text(json.dumps(plan), encoding="utf-8")
        self.assertIn("a different --out", self.etcdlab("sweep", "plan.json", "--out", "whole.db", code=2))
        self.assert_only_new_runs(before, etcdlab.load("whole.db"), 0)

    def test_load_warns_of_a_missing_shard(self):
        self.sweep(["e1", "e2"], "a.db", 0, "--shard", "1/2")
        with self.assertWarnsRegex(etcdlab.EtcdlabWarning, r"1 of 2 points. \[incomplete\]"):
            etcdlab.load("a.db")

    def test_a_changed_script_stays_and_draws(self):
        self.sweep(["e1", "e2"])
        self.etcdlab("plot", "a.db")
        self.assertNotIn("edited", self.etcdlab("plot", "a.db", "--log", "y"))
        script = pathlib.Path("a.gp")
        own = script.read_text(encoding="utf-8").replace("set xlabel 'leader'", "set xlabel 'who leads'")
        script.write_text(own, encoding="utf-8")
        self.assertIn("a.new.gp", self.etcdlab("plot", "a.db", "--log", "y"))
        self.assertEqual(script.read_text(encoding="utf-8"), own)
        self.assertIn(b"who leads", subprocess.check_output(["pdftotext", "a.pdf", "-"]))


if __name__ == "__main__":
    unittest.main()
