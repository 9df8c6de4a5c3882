# SPDX-License-Identifier: GPL-2.0-only
"""The tab Failures of Compare, and the report that it saves."""
import base64
import json
import pathlib
import subprocess
import tempfile
import zlib

import browsers
from compare import Comparing
from page import Page
from places import PROGRAM, OnFile, OnProgram
from selenium.webdriver.common.keys import Keys

HOSTILE = "<img src=x onerror=alert(1)>"
LAYOUTS = {
    side: json.dumps({"topology": {"type": "stacked", "members": ["a1", "b1", "c1"],
                                   "sites": {"a": ["a1"], "b": ["b1"], "c": ["c1"]}},
                      "default_link": {"rtt": rtt}, "transport": "message"})
    for side, rtt in {"A": "1ms", "B": "30ms"}.items()}
CELL = "[data-key='cell site-loss 0']"
OBJECTIVE = ".scores tr:first-child input"


class Review(Comparing):
    def assert_it_shows(self, review):
        self.find("[data-key=doubles]").send_keys(Keys.ENTER)
        rows = [score["values"] for score in review["scores"]] + [failure["cells"] for failure in review["failures"]]
        self.assertEqual(self.texts(":is(.value, .cell) b"), [entry["text"] for row in rows for entry in row])
        self.find(CELL).send_keys(Keys.SPACE)
        self.assertEqual(self.browser.switch_to.active_element, self.find(CELL + "[aria-pressed=true]"))
        cells = next(failure["cells"] for failure in review["failures"] if failure["name"] == "site-loss")
        self.assertEqual(self.text(".selected-run > p"), review["runs"][cells[0]["run"]]["text"])
        self.assertIn(HOSTILE, self.text(".review thead"))
        self.assertEqual(self.texts("img"), [])
        self.assert_it_is_accessible()

    def timeline(self, within):
        return self.find(f"{within} .timelines").get_attribute("aria-label").split("can communicate")[1]

    def test_the_tab_and_its_report_show_the_review_of_the_command(self):
        folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        for side, scenario in LAYOUTS.items():
            (folder / f"{side}.json").write_text(scenario)
        review = json.loads(subprocess.check_output(
            [PROGRAM, "review", "A.json", "B.json", "--json", "--objective", "write_mean_ms <= 20",
             "--failure-rate", "site-loss=0.2,240m"], cwd=folder))

        pair = {side: {"title": HOSTILE + side, "scenario": scenario} for side, scenario in LAYOUTS.items()}
        link = zlib.compress(json.dumps({"view": "compare", "compare": pair}).encode())
        self.open("1" + base64.urlsafe_b64encode(link).decode())
        self.headline()  # which moves the controls
        for control in ("#to-failures", "#set-objectives", "#set-rates"):
            self.compared(self.press, control)
        self.assertEqual(self.texts("#failures input:not(:placeholder-shown)"), [])
        self.compared(self.type, f"tr:has({CELL}) input", "0.2", Keys.TAB, "240", Keys.ENTER)
        self.assertIn("Only one variant meets", self.compared(self.type, OBJECTIVE, "20", Keys.ENTER))
        self.assert_it_shows(review)
        (folder / "report.html").write_bytes(self.saved(self.pick, "#export", "Report"))
        self.assertNotIn("objective", self.compared(self.press, "#undo"))
        self.assertEqual(self.find(OBJECTIVE).get_property("value"), "")
        timeline = self.timeline(".selected-run")
        self.change(self.press, ".selected-run [data-key=open]")
        self.assertEqual(self.timeline("#availability"), timeline)

        browsers.resize(self.browser, 390, 844)
        self.browser.get((folder / "report.html").as_uri())
        self.assert_it_shows(review)
        self.assertTrue(self.find(f"tr:has({CELL}) + tr .selected-run").is_displayed())
        if browsers.NAME == "chromium":
            pdf = self.browser.execute_cdp_cmd("Page.printToPDF", {"preferCSSPageSize": True})["data"]
            slide = subprocess.check_output(["pdftotext", "-l", "1", "-", "-"], input=base64.b64decode(pdf)).decode()
            self.assertIn("Simulated, not measured", slide)  # the footer
        self.browser.execute_script("navigator.clipboard.writeText = async (text) => { window.copied = text; }")
        self.press(".selected-run button:last-child")
        self.open(self.wait(lambda: self.browser.execute_script("return window.copied"))[1:])
        self.assertEqual(self.timeline("#availability"), timeline)


class ReviewOnProgram(OnProgram, Review, Page):
    pass


class ReviewOnFile(OnFile, Review, Page):
    pass
