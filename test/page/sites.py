# SPDX-License-Identifier: GPL-2.0-only
"""The view of sites says what `etcdlab advise` says, and its power cuts are runs of `etcdlab run`."""
import itertools
import json
import math
import pathlib
import subprocess
import tempfile

from page import Page
from places import OnFile, OnProgram, PROGRAM, ROOT
from selenium.webdriver.common.keys import Keys

# As a German spreadsheet saves it.
ALPS = ";Zürich;Genève;<b>Wien;Milano\r\nZürich;;4,5;12;5,5\r\nGenève;;;16;6\r\n<b>Wien;;;;14\r\nMilano;;;;\r\n"


class Sites(Page):
    def setUp(self):
        self.directory = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))

    def program(self, *arguments):
        return subprocess.run([PROGRAM, *arguments], cwd=self.directory, check=True, capture_output=True).stdout

    def offer(self, table, encoding="utf-8"):
        (self.directory / "table.csv").write_bytes(table.encode(encoding))
        self.find("#table-file").send_keys(str(self.directory / "table.csv"))
        return self.wait(lambda: self.text("#read"))


class SitesOnFile(OnFile, Sites):
    def test_the_advice_is_that_of_the_command_line(self):
        self.open()
        self.assertEqual(self.offer(ALPS, "utf-16"), "4 sites. The longest way is 16 ms, between Genève and <b>Wien.")
        self.change(self.press, "#use")
        self.assertEqual(self.text("h1"), "Members go to Zürich, Genève and Milano.")
        self.assertEqual(self.texts(".elsewhere"), ["<b>Wien"])
        (self.directory / "table.csv").write_text(ALPS, encoding="utf-8")
        expected = json.loads(self.program("advise", "table.csv", "--json"))
        self.wait(lambda: "Confirmed" in self.text("#remarks"))
        shown = json.loads(self.browser.execute_script("return JSON.stringify(etcdlab.state.advice)"))
        self.assertEqual((shown["answer"], shown["choices"][:3]), (expected["answer"], expected["choices"][:3]))
        self.assertFalse(shown["choices"][3]["simulated"])
        self.change(self.find(".choice").send_keys, Keys.UP)  # to the last, which is simulated now
        self.assertEqual(self.texts(".site strong"), [site["name"] for site in expected["choices"][3]["sites"]])
        self.wait(lambda: "Confirmed by simulation." in self.text("#remarks"))
        shown = json.loads(self.browser.execute_script("return JSON.stringify(etcdlab.state.advice)"))
        self.assertEqual(shown["choices"], expected["choices"])

    def test_what_is_no_table_is_told(self):
        self.open()
        self.assertIn('"far"', self.offer(",a,b,c\na,,1,2\nb,1,,far\nc,2,3,\n"))
        self.assertEqual(self.find("#use").get_attribute("aria-disabled"), "true")

    def test_a_power_cut_at_a_master_with_a_witness(self):
        self.open("table=witness")
        self.change(self.press, ".cut[data-key=dc1]")
        (self.directory / "sites.json").write_text(json.dumps(self.scenario()), encoding="utf-8")
        self.program("run", "sites.json", "--out", "out")
        summary = json.loads((self.directory / "out/summary.json").read_text(encoding="utf-8"))
        self.assertEqual(self.state("run.summary.outcomes"), summary["outcomes"])
        # One round trip of 42 ms for a majority, and another if the write has to go to the witness first.
        says = {"e2": r"dc2 leads now. A write takes 42 ms.* Had witness won: 84 ms",
                "e3": r"witness leads now. A write takes 84 ms.* Had dc2 won: 42 ms"}
        self.assertRegex(self.text("#says"), says[summary["outcomes"]["elections"][-1]["leader"]])
        seen = self.text("h1, #says, .cost")
        self.open(self.browser.execute_async_script("etcdlab.session.link().then(arguments[0])").split("#")[1])
        self.wait(lambda: self.text("h1, #says, .cost") == seen)
        leader = self.text("#says").split()[0]
        self.change(self.press, f".cut[data-key={leader}]")  # a new run, which the leader on screen begins
        self.assertIn("later", self.text("h1"))
        self.choose("witness", "Give it an API server")
        self.assertEqual(len(self.texts(".api")), 3)

    def test_the_bigger_of_two_sites_must_not_die(self):
        self.open("table=two-sites")
        self.change(self.press, ".cut .bad")
        self.assertEqual(self.text("h1"), "Writes stop.")
        self.assertIn("--force-new-cluster", self.text("#take"))

    def test_fifty_sites_do_not_hide_each_other(self):
        spots = {f"region-{i}": (3 * i * math.cos(i), 3 * i * math.sin(i)) for i in range(50)}
        self.open()
        self.offer("".join(f"{a},{b},{math.dist(spots[a], spots[b]):.1f}\n" for a in spots for b in spots if a < b))
        self.change(self.press, "#use")
        boxes = self.browser.execute_script("""return [...document.querySelectorAll("#sites > :not([hidden])")]
            .map((site) => site.getBoundingClientRect().toJSON())""")
        self.assertEqual(len(boxes), 50)
        for a, b in itertools.combinations(boxes, 2):
            gap = max(a["left"] - b["right"], b["left"] - a["right"], a["top"] - b["bottom"], b["top"] - a["bottom"])
            self.assertGreater(gap, -2)  # places and sizes are whole pixels
        self.change(self.press, ".elsewhere[data-key=region-49]")
        self.assertIn("region-49", self.text("h1"))


class SitesOnProgram(OnProgram, Sites):
    arguments = [ROOT / "scenarios/plans/three-regions.csv"]

    def test_from_a_table_to_a_write_and_back(self):
        self.open()
        headline = "Members go to us-east, us-west and europe."
        self.assertEqual(self.text("h1"), headline)
        self.assertIn("Red Hat", self.text("#limit"))
        self.change(self.press, "#to-write")
        # 61.3 ms for a majority, after 0, 61.3 and 67.9 ms to us-east and back.
        self.assertEqual(self.bars(), {"e1": "61.3 ms", "e2": "123 ms", "e3": "129 ms"})
        self.step_to("sends a copy")
        self.change(self.press, "#to-sites")
        self.assertEqual(self.text("h1"), headline)
