# SPDX-License-Identifier: GPL-2.0-only
"""The view of sites says what `etcdlab advise` says, and its power cuts are runs of `etcdlab run`."""
import itertools
import json
import math
import pathlib
import re
import subprocess
import tempfile

import browsers
from page import Page
from places import OnFile, OnProgram, PROGRAM, ROOT
from selenium.webdriver.common.keys import Keys

# As a German spreadsheet saves it.
ALPS = ";Zürich;Genève;<b>Wien;Milano\r\nZürich;;4,5;12;5,5\r\nGenève;;;16;6\r\n<b>Wien;;;;14\r\nMilano;;;;\r\n"


def without_kubernetes(choices):
    """The web app simulates Kubernetes only for a choice that is selected."""
    def strip(part):
        return {key: value for key, value in part.items() if not key.startswith("kubernetes")}
    return json.loads(json.dumps(choices), object_hook=strip)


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
        self.assertEqual(self.offer(ALPS, "utf-16"),
                         "Found 4 sites. The highest RTT is 16 ms, between Genève and <b>Wien.")
        self.change(self.press, "#use")
        self.assertEqual(self.text("#headline"), "Place the members in Zürich, Genève and Milano.")
        self.assertEqual(self.texts(".elsewhere"), ["<b>Wien"])
        (self.directory / "table.csv").write_text(ALPS, encoding="utf-8")
        expected = json.loads(self.program("advise", "table.csv", "--json"))
        self.wait(lambda: "Confirmed" in self.text("#remarks"))
        shown = json.loads(self.browser.execute_script("return JSON.stringify(etcdlab.state.advice)"))
        self.assertEqual((shown["answer"], shown["choices"][0]), (expected["answer"], expected["choices"][0]))
        self.assertFalse(shown["choices"][3]["simulated"])
        self.change(self.find(".choice").send_keys, Keys.UP)  # to the last, which is simulated now
        self.assertEqual(self.texts(".site strong"), [site["name"] for site in expected["choices"][3]["sites"]])
        self.wait(lambda: "Confirmed by simulation." in self.text("#remarks"))
        shown = json.loads(self.browser.execute_script("return JSON.stringify(etcdlab.state.advice)"))
        for own, usual in zip(shown["choices"][3]["sites"], expected["choices"][3]["sites"], strict=True):
            own |= {nodes: usual[nodes] for nodes in ("members", "api_servers")}  # the moved cluster's own names
        self.assertEqual(shown["choices"][3], expected["choices"][3])
        self.assertEqual(without_kubernetes(shown["choices"]), without_kubernetes(expected["choices"]))

    def test_what_is_no_table_is_told(self):
        self.open()
        self.assertIn('"far"', self.offer(",a,b,c\na,,1,2\nb,1,,far\nc,2,3,\n"))
        self.assertEqual(self.find("#use").get_attribute("aria-disabled"), "true")

    def test_a_power_cut_in_a_cluster_with_a_witness(self):
        self.open("table=witness")
        self.change(self.press, ".cut[data-key=dc1]")
        (self.directory / "sites.json").write_text(json.dumps(self.scenario()), encoding="utf-8")
        self.program("run", "sites.json", "--out", "out")
        summary = json.loads((self.directory / "out/summary.json").read_text(encoding="utf-8"))
        self.assertEqual(self.state("run.summary.outcomes"), summary["outcomes"])
        # One round trip of 42 ms for a majority, and another if the write has to go to the witness first.
        # The default disk and CPU add 2 to 3 ms.
        says = {"e2": r"leader is in dc2. Write latency is 44\S* ms.* in witness, it would be 86\S* ms",
                "e3": r"leader is in witness. Write latency is 86\S* ms.* in dc2, it would be 44\S* ms"}
        self.assertRegex(self.text("#says"), says[summary["outcomes"]["elections"][-1]["leader"]])
        seen = self.text("#headline, #says, .cost")
        self.open(self.link())
        self.wait(lambda: self.text("#headline, #says, .cost") == seen)
        leader = re.search(r"leader is in (\w+)", self.text("#says"))[1]
        self.change(self.press, f".cut[data-key={leader}]")  # a new run, which the leader on screen begins
        self.assertIn("Writes resume after", self.text("#headline"))
        self.choose("witness", "Add API server")
        self.assertEqual(len(self.texts(".api")), 3)

    def test_the_bigger_of_two_sites_must_not_be_lost(self):
        self.open("table=two-sites")
        self.change(self.press, ".cut .bad")
        self.assertEqual(self.text("#headline"), "Writes are unavailable.")
        self.assertIn("--force-new-cluster", self.text("#take"))

    def test_a_new_size_moves_the_sites_and_keeps_the_focus(self):
        self.open("table=witness")
        site = self.find(".site[data-key=dc2]")
        before = site.get_attribute("style")
        self.hand.press(site)
        self.addCleanup(browsers.resize, self.browser, 1440, 900)
        browsers.resize(self.browser, 1024, 768)
        self.wait(lambda: site.get_attribute("style") != before)
        self.find("#menu button").send_keys(Keys.ESCAPE)
        self.assertEqual(self.browser.switch_to.active_element, site)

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
        self.assertIn("region-49", self.text("#headline"))


class SitesOnProgram(OnProgram, Sites):
    arguments = [ROOT / "scenarios/plans/three-regions.csv"]

    def test_the_power_buttons_describe_the_run_that_they_start(self):
        self.open("table=witness")
        self.wait(lambda: "mean outage" in self.text("#power") and not self.state("confirming"))
        self.assertRegex(self.text(".cut[data-key=dc1] small"), r"^failover, mean outage \d\.\d s$")
        # 2 ms from dc1 and 4 ms from dc2. An fsync and the CPUs add 2.3 ms.
        self.assertEqual(self.text(".cut[data-key=witness] small"), "no failover, then 5.3 ms")
        self.change(self.press, ".cut[data-key=witness]")
        self.assertEqual(self.text("#headline"), "Writes continue.")
        self.assertEqual(self.texts(".cut small"), ["cut instead", "cut instead", "restore power"])
        self.change(self.press, ".cut[data-key=dc1]")
        self.assertIn("a new run in which witness has power", self.text("#toast"))
        self.assertIn("Writes resume after", self.text("#headline"))
        # A lease lasts 15 s, and a standby polls it every 2 to 4.4 s.
        self.assertRegex(self.text("#why"),
                         r"If dc1 held the leader-election leases, Kubernetes works again after about (1[5-9]|2[01]) s")
        self.assertRegex(self.text("#kubernetes"), r"Kubernetes works again about (1[5-9]|2[01]) s after dc1 or dc2")
        self.assertRegex(" ".join(self.texts("#losses td:nth-of-type(3)")), r"^((1[5-9]|2[01]) s ){2}[0-3] s$")
        self.change(self.press, ".event.heals")  # the run stays that of the placement
        self.assertEqual(self.texts(".dark-site strong"), ["dc1"])

    def test_long_names_fit_and_stay_different(self):
        a, b, c = (f"production-datacenter-europe-{i}-availability-zone.example.org" for i in "123")
        self.addCleanup(browsers.resize, self.browser, 1440, 900)
        self.open("table=regions")
        self.offer(f"{a},{b},5\n{a},{c},7\n{b},{c},9\n")
        self.change(self.press, "#use")
        for width, height in ((1440, 900), (390, 844)):
            browsers.resize(self.browser, width, height)
            self.wait_until_simulated()
            self.assertLessEqual(self.find("html").get_property("scrollWidth"), width)
            for selector in (".site strong", ".cut", "#course text"):
                names = {text.split()[0] for text in self.texts(selector) if "…" in text}
                self.assertEqual(len(names), 3, selector)
            for button in self.browser.find_elements("css selector", ".cut"):
                self.assertLessEqual(button.get_property("scrollWidth"), button.get_property("clientWidth"))

    def test_the_output_of_ping_is_read(self):
        self.open("table=regions")
        output = "me@fra:~$ ping -qc 9 ams\n--- ams ping statistics ---\nrtt min/avg/max/mdev = 6.9/7.1/7.4/0.1 ms\n"
        self.assertEqual(self.offer(output), "Found 2 sites. The highest RTT is 7.1 ms, between fra and ams.")

    def test_from_a_table_to_a_write_and_back(self):
        self.open("")
        headline = "Place the members in us-east, us-west and europe."
        self.assertEqual(self.text("#headline"), headline)
        self.assertIn("Red Hat", self.text("#limit"))
        self.press("#to-write")
        self.wait(self.bars)
        # 61.3 ms for a majority, after 0, 61.3 and 67.9 ms to us-east and back. An fsync and the CPUs add 2.4 ms.
        self.assertEqual(self.bars(), {"e1": "63.7 ms", "e2": "125 ms", "e3": "132 ms"})
        self.step_to("replicates the entry")
        self.tab("sites")
        self.assertEqual(self.text("#headline"), headline)
