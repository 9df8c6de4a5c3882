# SPDX-License-Identifier: GPL-2.0-only
"""The Compare view. The latencies are sums of the thesis' RTTs, as in docs/concepts/latency.md."""
import base64
import csv
import json
import pathlib
import re
import sqlite3
import subprocess
import tempfile
import xml.etree.ElementTree

import browsers
from page import Page
from places import PROGRAM, ROOT, OnFile, OnProgram
from selenium.webdriver.common.keys import Keys
from selenium.webdriver.support.ui import Select


class Comparing:
    """What tests do in this view."""

    def compared(self, action, *arguments):
        """Do something, and return the headline when the comparison after it is complete."""
        before = self.state("work"), self.state("route.view")
        action(*arguments)
        self.wait(lambda: (self.state("work"), self.state("route.view")) != before or self.state("trouble"))
        self.assertEqual(self.state("trouble"), "")
        return self.headline()

    def headline(self):
        self.wait_until_simulated()
        self.wait(lambda: self.find("#compare").get_attribute("aria-busy") is None)
        return self.text("#compared")

    def move_leader_closer(self):
        self.type("#side-B [data-key='api e2']", "20", Keys.ENTER)

    def pick(self, owner, item):
        self.press(owner)
        self.press(f"#menu button:nth-of-type({self.texts('#menu b').index(item) + 1})")

    def saved(self, action, *arguments):
        """The file that an action saves, as bytes."""
        self.browser.execute_script("""
            window.saved = undefined;
            HTMLAnchorElement.prototype.click = () => {};
            URL.createObjectURL = ((create) => (blob) => {
              if (blob.type === "application/octet-stream") window.saved = blob;
              return create(blob);
            })(URL.createObjectURL);""")
        action(*arguments)
        self.wait(lambda: self.browser.execute_script("return Boolean(window.saved)"))
        address = self.browser.execute_async_script("""
            const reader = new FileReader();
            reader.onload = () => arguments[0](reader.result);
            reader.readAsDataURL(window.saved);""")
        return base64.b64decode(address.split(",")[1])


class Compare(Comparing):
    def test_the_app_opens_on_the_comparison_and_the_other_results_are_one_click_away(self):
        self.open("")
        self.assertEqual(self.headline(), "The leader proxy cuts mean write latency from 450 ms to 210 ms.")
        self.assertIn("Kubernetes", self.text("header"))
        self.assertEqual(self.texts("#tools b:not(:empty)"), ["450 ms", "343 ms"])
        self.assertEqual(self.texts("#breakdown g:has(> .omitted) title"), ["quorum 160"] * 2)
        for measured in ("455.7 ms", "215.6 ms"):
            self.assertIn(f"measured {measured}", self.text("#breakdown"))
        self.assert_it_is_accessible()
        scale = self.find("#breakdown .side-B > .sided").get_attribute("width")
        self.assertIn("from 343 ms to 210 ms", self.compared(self.press, "#model-thesis"))
        self.assertEqual(len(self.texts("#breakdown rect.ghost")), 2)
        self.assertAlmostEqual(float(self.find("#breakdown .side-B > .sided").get_attribute("width")), float(scale), 0)

        seconds = re.search(r"Helm install time from ([\d.]+) s to ([\d.]+) s", self.compared(self.press, "#helm"))
        for simulated, measured in zip(seconds.groups(), (122.4, 99.3)):
            self.assertAlmostEqual(float(simulated) / measured, 1, delta=0.1)  # the tolerance of thesis-2023.json
            self.assertIn(f"measured {measured} s", self.text("#breakdown"))
        self.assertEqual(self.texts(".growth b"), ["WAL size", "Cumulative client traffic"])
        self.assert_it_is_accessible()

    def test_edits_change_the_headline_and_remove_the_measurement(self):
        self.open("")
        self.headline()
        # Round robin gains a third of the 30 ms, and the proxy all of them.
        self.assertIn("from 440 ms to 180 ms", self.compared(self.move_leader_closer))
        self.assertNotIn("measured", self.text("#breakdown"))
        self.assertIn("440 ms in A and 270 ms in B", self.compared(self.press, "#side-B [data-key=e3]"))
        self.assertEqual(self.texts("#differences tbody th"), ["Proxy", "Initial leader"])
        self.assertIn("from 440 ms to 180 ms", self.compared(self.press, "#undo"))
        self.type("#side-A [data-key='api e2']", "far", Keys.ENTER)
        self.assertIn("far", self.wait(lambda: self.text("#error")))

    def test_failed_requests_are_shown_with_the_bars_of_their_side(self):
        # Without a quorum from 1 s on, the second half of the requests fails.
        faults = [{"at": "1s", "type": "crash", "target": member} for member in ("e2", "e3")]
        self.open_scenario({"extends": "lan", "transport": "message", "leader": "e1", "faults": faults,
                            "workload": {"rate": "10/s", "arrivals": "even", "count": 20}})
        self.assertEqual(self.compared(self.press, "#pin"), "A and B are the same scenario.")
        self.pick("#side-A h2 button", "Example…")
        self.compared(self.press, "#gallery [data-key=five-members]")
        self.assertEqual(self.texts("#breakdown .side-A .alarm"), [])
        self.assertEqual(self.texts("#breakdown .side-B .alarm"), ["10 of 20 requests failed (50 %)"])
        self.assertIn("10 of 20 requests failed", self.find("#breakdown .sheet + .sheet").accessible_name)
        self.assertRegex(self.find("#breakdown .timelines").accessible_name,
                         "can communicate: always.*can communicate: except from 1 s on")

    def test_a_side_goes_to_the_cluster_view_and_comes_back(self):
        self.open("")
        self.headline()
        self.compared(self.pick, "#side-A h2 button", "Open in Cluster")
        self.change(self.type, "#map [data-key='api e1']", "100", Keys.ENTER)
        self.assertIn("400 ms in A and 210 ms in B", self.compared(self.press, "#tabs [data-key=compare]"))
        self.compared(self.press, "#tabs [data-key=cluster]")
        self.assertEqual(self.text("#pin"), "Compare with B")
        self.assertIn("400 ms in A and 210 ms in B", self.compared(self.press, "#pin"))
        self.assertEqual(self.compared(self.pick, "#side-B h2 button", "Copy of A"), "A and B are the same scenario.")
        self.assertIn("from 400 ms to 210 ms", self.compared(self.pick, "#side-B h2 button", "A with a leader proxy"))

    def test_a_varied_setting_gives_the_numbers_of_its_commands(self):
        self.open("")
        self.headline()
        # Round robin has (1300 + x) / 3 ms, and the proxy 160 + x.
        self.compared(self.press, "#to-vary")
        self.compared(self.press, "#to-breakdown")
        self.assertIn("reaches about 410 ms", self.compared(self.press, "#to-vary"))
        self.assert_it_is_accessible()
        drawing = xml.etree.ElementTree.fromstring(self.saved(self.press, "#takeaway .framed:last-child"))
        self.assertIn("crossover at about 410", "".join(drawing.itertext()))
        self.compared(Select(self.find("#varied")).select_by_visible_text, "Disk")  # with real disks, seeds differ
        rows = list(csv.DictReader(self.saved(self.press, "#takeaway .framed").decode().splitlines()))
        self.assertTrue(any(row["min"] != row["max"] for row in rows))
        with tempfile.TemporaryDirectory() as directory:
            for i, (side, command) in enumerate(zip("AB", self.find("#command").text.splitlines())):
                scenario = self.saved(self.press, f"#takeaway p button:nth-of-type({i + 1})")
                pathlib.Path(directory, f"{side}.json").write_bytes(scenario)
                subprocess.run([PROGRAM, *command.split()[1:]], cwd=directory, check=True, capture_output=True)
                swept = sqlite3.connect(f"{directory}/results/{side}.db").execute(
                    "SELECT min(mean_ms), max(mean_ms) FROM runs GROUP BY point ORDER BY point").fetchall()
                self.assertEqual([(float(row["min"]), float(row["max"])) for row in rows if row["side"] == side], swept)

    def test_a_side_that_lacks_the_varied_setting_is_named(self):
        self.open("example=crossover")
        self.headline()
        self.compared(Select(self.find("#varied")).select_by_visible_text, "RTT between e1 and e2")
        self.pick("#side-B h2 button", "Example…")
        self.compared(self.press, "#gallery [data-key=lan]")
        self.assertIn("B does not have this setting", self.text("#because"))

    def test_examples_cover_the_built_in_scenarios(self):
        self.open("")
        self.press("#to-gallery")
        self.assert_it_is_accessible()
        listed = self.browser.execute_script(
            "return [...document.querySelectorAll('#gallery button')].map((each) => each.dataset.key)")
        built_in = {file.stem for file in (ROOT / "scenarios").glob("*.json")}
        compared = r"(helm-)?(baseline|optimised)(-thesis)?|reference-(rig.*|cpu|faults|lan)|etcdlab\.schema"
        self.assertEqual(set(listed[4:]), {name for name in built_in if not re.fullmatch(compared, name)})
        self.change(self.press, "#gallery [data-key=linearizable-reads]")
        self.assertEqual(self.scenario(), {"extends": "linearizable-reads"})
        self.assertTrue(self.find("#map").is_displayed())

    def test_a_phone_has_the_result_before_the_maps(self):
        browsers.resize(self.browser, 390, 844)
        self.addCleanup(browsers.resize, self.browser, 1440, 900)
        self.open("example=thesis")
        self.headline()
        self.assertLess(self.find("#result").location["y"], self.find("#side-A").location["y"])
        self.assertEqual(self.browser.execute_script("return document.documentElement.scrollWidth > innerWidth"), False)
        self.assertIn("from 333 ms to 180 ms", self.compared(self.move_leader_closer))
        self.assertIn("from 333 ms to 180 ms", self.text("#toast"))

    def test_a_view_is_saved_as_a_report_and_as_a_picture(self):
        self.open("example=helm")
        self.headline()
        self.assertTrue(self.saved(self.pick, "#export", "Picture").startswith(b"\x89PNG"))
        page = self.saved(self.pick, "#export", "Report").decode()
        report = json.loads(re.search(r'id="report">(.*?)</script>', page, re.S)[1])
        for run in report["parts"][0]["runs"]:
            self.assertEqual([release["phases"][0]["from"] for release in run["releases"]], [0, 0])
            self.assertEqual({len(release["phases"]) for release in run["releases"]}, {5})
            self.assertEqual(run["growth"][-1][0], run["wall"])
        self.open("view=learn")
        self.assertNotIn("<script", self.saved(self.pick, "#export", "Report").decode())

    def test_any_text_is_the_name_of_a_site(self):
        self.open("")
        self.paste('"US East (N. Virginia)","Frankfurt, DE",90\n"US East (N. Virginia)",DC #1,20\n'
                   '"Frankfurt, DE",DC #1,80\n')
        self.wait(lambda: "Found 3 sites" in self.text("#read"))
        self.change(self.press, "#use")
        self.compared(self.press, "#to-sizes")
        self.assertEqual(self.texts(".side h2 button"), ["3 members", "5 members"])
        self.compared(self.press, "#side-B [data-key='add US East (N. Virginia)']")
        members = json.loads(self.state("work.compare.B.scenario"))["topology"]["members"]
        self.assertEqual(len(members), 6)
        self.assertLess({"e1", "e2", "e3", "US-East-N-Virginia2"}, set(members))

    def test_both_views_have_the_rows_of_run(self):
        scenario = {"extends": "stacked", "leader": None, "faults": [{"at": "3s", "type": "crash", "target": "e2"}]}
        with tempfile.TemporaryDirectory() as directory:
            pathlib.Path(directory, "A.json").write_text(json.dumps(scenario), encoding="utf-8")
            printed = subprocess.check_output([PROGRAM, "run", "A.json"], cwd=directory, encoding="utf-8")
        printed = " ".join(printed.split())

        def assert_rows(within):
            rows = self.wait(lambda: self.texts(f"{within} dd"))
            cells = self.browser.execute_script("""return [...document.querySelectorAll(arguments[0])]
                .map((row) => [...row.cells].map((cell) => cell.textContent).join(" "))""", f"{within} tr")
            self.assertRegex(cells[0], r"^Leader mean( e\d){3}$")
            for text in rows + cells:
                self.assertIn(" ".join(text.split()), printed)

        self.open_scenario(scenario)
        self.go(8000)
        self.assertEqual((self.text("#headline"), self.bars()["e2"]),
                         ("API server e2 cannot reach the leader.", "crashed"))
        self.browser.execute_script("document.getElementById('summary').scrollIntoView()")
        assert_rows("#summary")
        self.compared(self.press, "#pin")
        for side in "AB":
            assert_rows(f"#summaries .side-{side}")

    def paste_three_sites(self):
        self.open("")
        self.headline()
        self.paste("dub par 18\ndub waw 41\npar waw 27\n")
        self.wait(lambda: self.find("#use").get_attribute("aria-disabled") != "true")
        self.press("#use")
        self.wait(lambda: self.state("route.view") == "sites")
        self.wait_until_simulated()

    # With the leader in par, a write waits 18 ms for dub. It takes 18 ms from par, 36 from dub and 45 from waw.
    def assert_means_are(self, network_ms):
        shown = re.findall(r"mean ([\d.]+) ms", self.text("#breakdown"))
        self.assertGreaterEqual(len(shown), len(network_ms))
        for mean, network in zip(shown, network_ms, strict=False):
            self.assertAlmostEqual(float(mean), network + 2.65, delta=0.4)  # An fsync takes 1.65 ms, and the CPUs 1 ms.

    def test_three_members_against_five_and_a_lost_site_take_four_clicks(self):
        self.paste_three_sites()
        tabs = self.find("#tabs").location
        self.compared(self.press, "#to-sizes")
        self.assertEqual(self.find("#tabs").location, tabs)
        self.assertEqual(self.texts(".side h2 button"), ["3 members", "5 members"])
        self.assertEqual(self.texts("#differences tbody th"), ["Members", "API servers"])
        self.assert_means_are([33, 30.7])
        self.assertNotIn("thesis", self.find("#compare").text.lower())
        self.assert_it_is_accessible()
        self.compared(self.pick, "#side-A [data-key='site par']", "Cut its power in A and B")
        self.assertEqual(self.texts("#breakdown text").count("par lost power"), 2)
        self.assertIn("3 members and 5 members, compared", self.saved(self.pick, "#export", "Report").decode())

    def test_rtts_are_edited_and_varied_by_site(self):
        self.paste_three_sites()
        self.compared(self.press, "#tabs [data-key=compare]")
        self.compared(self.type, "#side-B [data-key='dub waw']", "40", Keys.ENTER)
        self.assertEqual(self.find("#side-A [data-key='dub waw']").get_attribute("value"), "40")
        self.compared(self.find("#side-A [data-key='add par']").send_keys, Keys.ENTER)
        self.compared(self.press, "#side-A [data-key='add waw']")
        self.assertEqual(self.texts("#side-A .member"), ["e1", "e2", "par2", "e3", "waw2"])
        self.assert_means_are([32.5])  # (36 + 18 + 18.5 + 45 + 45) / 5
        self.browser.execute_script("""
            const { compare } = etcdlab.state.work;
            const vary = { setting: "links.dub1-par1.rtt", from: 18, to: 20 };
            etcdlab.session.open({ ...etcdlab.state.work, view: "compare", compare: { ...compare, vary } });""")
        self.wait(lambda: self.find("#vary").get_attribute("data-seeds") not in (None, "0"))
        self.assertEqual(self.find("#varied").get_attribute("value"), "links.dub-par.rtt")
        self.assertIn("With B, writes are faster", self.text("#compared"))
        self.assertNotRegex(self.saved(self.pick, "#export", "Report").decode(), "<button|<input|file:|127.0.0.1")

    def test_the_sites_follow_through_the_tabs(self):
        self.paste_three_sites()
        report = self.saved(self.pick, "#export", "Report").decode()
        self.assertIn("<h1>The best variant is dub, par, waw", report)
        self.assertNotRegex(report, "file:/|127.0.0.1")
        self.press("#tabs [data-key=cluster]")
        self.wait(lambda: self.texts("#map .site-boxes b") == ["dub", "par", "waw"])
        self.wait_until_simulated()
        self.assertEqual(len(self.texts("#map .trip:not([hidden])")), 3)
        self.change(self.pick, "#add", "In par")
        self.assertEqual(self.scenario()["topology"]["sites"]["par"], ["e2", "par2"])
        self.assert_it_is_accessible()

    def test_an_example_of_a_failure_opens_with_its_outcome(self):
        self.open("example=leader-crash&at=0.1")
        self.assertEqual(self.text("#headline"), "Leader failover")
        self.assertIn("could not commit writes for", self.text("#why"))


class CompareOnProgram(OnProgram, Compare, Page):
    pass


class CompareOnFile(OnFile, Compare, Page):
    pass
