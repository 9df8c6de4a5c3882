# SPDX-License-Identifier: GPL-2.0-only
"""What `etcdlab report` writes, as its readers get it."""
import base64
import json
import pathlib
import subprocess
import tempfile

import browsers
from page import Page
from places import PROGRAM, ROOT
from selenium.webdriver.common.keys import Keys

HOSTILE = "=1+1<img src=x onerror=alert(1)><script>"


class Reports(Page):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.folder = pathlib.Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        cls.etcdlab("run", "leader-crash", "--out", "crash")

    @classmethod
    def etcdlab(cls, *arguments):
        subprocess.run([PROGRAM, *arguments], cwd=cls.folder, check=True, stdout=subprocess.DEVNULL)

    def report(self, *results, size=(1440, 900)):
        self.etcdlab("report", *results)
        browsers.resize(self.browser, *size)
        self.browser.get((self.folder / "report.html").as_uri())

    def unfold(self):
        self.browser.execute_script("for (const each of document.querySelectorAll('details')) each.open = true")
        self.wait(lambda: not self.texts(".inside:empty"))

    def copied_tables(self):
        return self.browser.execute_script("""
            const texts = [];
            navigator.clipboard.writeText = async (text) => texts.push(text);
            for (const button of document.querySelectorAll(".table > button:first-of-type")) button.click();
            return texts.join("\\t").split(/[\\t\\n]/);""")

    def test_the_outage_is_enlarged_and_read(self):
        self.report("crash")
        self.press(".views button + button")
        self.press(".sheet[tabindex]")  # its middle
        self.assertRegex(self.text(".reading"), "there is no leader.*outage.*in flight will fail")
        self.find(".sheet[tabindex]").send_keys("0", Keys.RIGHT * 5)
        self.assertRegex(self.text(".reading"), r"e\d is the leader\. The write latency is")
        self.hand.drag(self.find(".sheet[tabindex]"), 3)
        self.assertEqual(self.texts(".views [aria-pressed=true]"), [])

    def test_the_timelines_of_two_runs_share_an_axis(self):
        self.etcdlab("run", "lan", "--set", "transport=message", "--duration", "15s", "--out", "quorum",
                     "--fault", "crash:e1@5s+5s", "--fault", "crash:e2@5s+5s")
        self.report("crash", "quorum")
        hints = self.texts(".timelines .gap title")
        self.assertEqual(hints.count("no quorum, from 5.00 s to 10.00 s"), 3)
        starts = self.browser.execute_script(
            "return [...document.querySelectorAll('.timelines .gap')].map((box) => box.getAttribute('x'))")
        self.assertRegex(hints[0], "^no leader, from 5.00 s")
        self.assertEqual(len({x for x, hint in zip(starts, hints) if "from 5.00 s" in hint}), 1)

    def test_the_election_is_replayed(self):
        self.report("crash")
        self.unfold()
        self.wait(lambda: self.text(".film .says"))
        self.assertEqual(self.texts(".film .node.leader b"), ["e1"])
        self.assertIn("the loss of the leader, at 5.00 s", self.text(".film > small"))
        self.find(".film input").send_keys(Keys.END)
        winner = json.loads((self.folder / "crash/summary.json").read_bytes())["leader"]
        self.assertEqual(self.texts(".film .node.leader b"), [winner])

    def test_tables_show_three_digits_and_copy_all(self):
        self.report("crash")
        self.unfold()
        mean = json.loads((self.folder / "crash/summary.json").read_bytes())["latency_ms"]["put"]["all"]["mean"]
        self.assertIn(f"{mean:#.3g}", self.texts("td"))
        self.assertIn(str(mean), self.copied_tables())

    def test_a_run_fits_one_sheet_of_paper(self):
        self.report("crash")
        pdf = base64.b64decode(self.browser.execute_cdp_cmd("Page.printToPDF", {"preferCSSPageSize": True})["data"])
        text = subprocess.check_output(["pdftotext", "-", "-"], input=pdf).decode()
        self.assertEqual(text.count("\f"), 1)
        self.assertIn("mean", text)  # of a folded table
        self.assertNotIn("Copy", text)
        self.assertEqual(self.texts("[open]"), [])

    def test_a_phone_shows_the_chart_first_and_all_is_accessible(self):
        self.report("crash", size=(390, 844))
        chart = self.find(".chart").rect
        self.assertLessEqual(chart["y"] + chart["height"], 844)
        self.unfold()
        self.assertLessEqual(self.find("html").get_property("scrollWidth"), 390)
        self.assert_it_is_accessible()

    def test_names_in_a_comparison_stay_text(self):
        scenario = {"extends": str(ROOT / "scenarios/baseline.json"), "name": HOSTILE, "description": "</script><img>"}
        (self.folder / "hostile.json").write_text(json.dumps(scenario))
        self.etcdlab("run", "hostile.json", "--set", "workload.count=6", "--out", "a")
        self.etcdlab("run", "optimised", "--set", "workload.count=6", "--out", "b")
        self.report("a", "b")
        self.press("#theme")
        self.unfold()
        self.assertLessEqual({HOSTILE, "710 ms", "210 ms", "430 ms"}, set(self.texts("main > .chart text")))
        self.assertEqual(self.texts("img, main script"), [])
        self.assertIn("'" + HOSTILE, self.copied_tables())
        self.assert_it_is_accessible()

    def test_the_points_of_a_sweep_are_filtered_and_sorted(self):
        self.etcdlab("sweep", ROOT / "scenarios/plans/leader-or-proxy.json", "--out", "sweep.db")
        self.report("sweep.db")
        self.unfold()
        # 9 places, 3 leaders, 2 routes. From 0.5 on there are 5 places.
        self.find("[aria-label='filter leader']").send_keys("e2")
        self.find("[aria-label='filter place']").send_keys(">0.45")
        self.assertEqual(self.text(".about[role=status]"), "10 of 54 points")
        for _ in range(2):
            self.press("th button")
        self.assertEqual(self.texts("table:has(.filters) tbody th")[0], "51")
