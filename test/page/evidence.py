# SPDX-License-Identifier: GPL-2.0-only
"""Import: evidence from a real cluster becomes a verdict and a scenario."""
import subprocess
import tempfile

from page import Page
from places import OnFile, OnProgram, PROGRAM, ROOT

LOG = ROOT / "test/analysis/real/import/logs/3.4-disk-stall.log"
OTHER_LOG = LOG.with_name("3.5-lossy-link.log")


class Evidence:
    def test_a_long_log_gets_the_verdict_of_the_command_and_opens_its_cluster(self):
        self.open()
        self.press("#to-evidence")
        with tempfile.TemporaryDirectory() as directory, open(f"{directory}/etcd.log", "w", encoding="utf-8") as log:
            padding = "{" + '"a":"b",' * 125 + '"caller":"a","msg":"x"}\n'  # JSON escapes half of it
            log.write(LOG.read_text(encoding="utf-8") + padding * 9000)
            log.flush()
            printed = subprocess.run([PROGRAM, "import", log.name], cwd=directory, check=True,
                                     capture_output=True, text=True)
            self.find("#evidence-files").send_keys(log.name)
            self.assertEqual(self.wait(lambda: self.text("#evidence-verdict")), printed.stdout.splitlines()[0])
        self.assertIn("--election-timeout=4000", self.text("#findings"))
        self.assert_it_is_accessible()
        self.change(self.press, "#open-cluster")
        self.assertEqual(sorted(self.state("run.cluster.nodes.map((node) => node.name)")), ["api", "m1", "m2", "m3"])

    def test_a_paste_goes_to_the_dialog_that_reads_it(self):
        self.open()
        self.paste("<b>etcd</b> --election-timeout=60000")
        self.assertIn("expected election-timeout from 1 to 50000", self.wait(lambda: self.text("#evidence-verdict")))
        self.assertEqual(self.find("#open-cluster").get_attribute("aria-disabled"), "true")
        self.press("#clear-evidence")
        self.paste("etcd --initial-cluster=m1=http://a:2380,m2=http://b:2380,m3=http://c:2380")
        self.assertIn("ping", self.wait(lambda: self.texts("#findings code")))
        self.assertNotIn("`", self.text("#findings"))
        self.find("#evidence-seconds").send_keys("`<b>`")
        self.wait(lambda: 'found "`<b>`"' in self.text("#evidence-verdict"))
        self.press("#leave-evidence")
        self.paste(",a,b,c\na,,7,9\nb,,,5\n")
        self.assertIn("Found 3 sites", self.wait(lambda: self.text("#read")))

    def test_the_engine_decides_what_a_paste_is(self):
        self.open()
        self.paste("| site | Rome | Nice |\n|---|---|---|\n| Rome | | 12 |\n| Nice | 12 | |\n")
        self.assertIn("Found 2 sites", self.wait(lambda: self.text("#read")))
        self.press("#leave")
        self.change(self.paste, "extends: lan\nmember: {election_timeout: 2s}\n")
        self.assertEqual(self.state("run.cluster.election_ms"), 2000)

    def test_the_logs_of_two_clusters_are_not_merged(self):
        self.open()
        self.press("#to-evidence")
        self.find("#evidence-files").send_keys(str(LOG))
        self.wait(lambda: self.text("#evidence-verdict"))
        self.find("#evidence-files").send_keys(str(OTHER_LOG))
        self.wait(lambda: f"another cluster: {LOG.name}" in self.text("#findings"))
        self.change(self.press, "#open-cluster")
        self.assertEqual(self.state("run.cluster.nodes.filter((node) => node.member).length"), 3)


class EvidenceOnFile(Evidence, OnFile, Page):
    def test_typing_does_not_start_a_worker_for_each_key(self):
        self.open()
        self.press("#to-evidence")
        self.browser.execute_script(
            "window.started = 0;"
            "window.Worker = class extends Worker { constructor(code) { super(code); ++started; } }")
        self.find("#evidence-text").send_keys("etcd --name=m1 --heartbeat-interval=100 --election-timeout=60000")
        self.wait(lambda: "60000" in self.text("#evidence-verdict"))
        self.assertLessEqual(self.browser.execute_script("return started"), 2)


class EvidenceOnProgram(Evidence, OnProgram, Page):
    pass
