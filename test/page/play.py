# SPDX-License-Identifier: GPL-2.0-only
"""The page does what its buttons say, wherever it is."""
import json
import pathlib
import re
import subprocess
import tempfile

import browsers
from page import FIRST_BARS, Page
from places import OnFile, OnProgram, OnWebServer, PROGRAM
from selenium.webdriver import ActionChains
from selenium.webdriver.common.keys import Keys
from selenium.webdriver.support.ui import Select


class Play:
    def setUp(self):
        self.open()

    def test_figures_are_those_of_the_program(self):
        self.change(self.type, "[data-key='api e1']", "20", Keys.ENTER)
        self.press("#more")
        self.change(Select(self.find("[data-key=leader]")).select_by_value, "e1")
        self.assertEqual(self.bars()["e1"], "180 ms")  # 20 + 160 to e3 and back
        # No formula knows what these disks do under this load.
        self.change(Select(self.find("[data-key='member.disk']")).select_by_value, "hdd")
        self.change(self.type, "[data-key='workload.rate']", Keys.END, Keys.BACKSPACE * len("1/s"), "200", Keys.ENTER)
        with tempfile.TemporaryDirectory() as directory:
            path = pathlib.Path(directory)
            (path / "saved.json").write_text(json.dumps(self.scenario()), encoding="utf-8")
            subprocess.run([PROGRAM, "run", "saved.json", "--out", "out"], cwd=path, check=True, capture_output=True)
            put = json.loads((path / "out/summary.json").read_text(encoding="utf-8"))["latency_ms"]["put"]
        self.assertEqual(self.bars(), {member: f"{put[member]['mean']:.0f} ms" for member in FIRST_BARS})
        self.assertEqual(self.text("#headline"), f"Mean write latency is {put['all']['mean']:.0f} ms.")

    def test_a_crash_leaves_the_past_as_it_was(self):
        past = "run.history.messages.filter(({ arrives }) => arrives < 5300)"
        before = self.state(past)
        self.go(5300)
        self.choose("e2", "Crash")
        self.assertEqual((self.state(past), self.text("#clock")), (before, "5.30 s"))
        self.assertIn("e2 crashes", self.text("#says"))
        self.go(9000)
        self.change(self.press, "#undo")
        self.assertEqual((self.bars(), self.text("#clock")), (FIRST_BARS, "5.30 s"))
        self.assertEqual(self.find("#undo").get_attribute("aria-disabled"), "true")

    def test_nodes_come_and_go(self):
        self.choose("api", "Add local proxy")
        self.assertEqual(self.text("#headline"), "Mean write latency is 210 ms.")
        self.choose("api", "Round robin")
        self.assertEqual(self.text("#headline"), "Mean write latency is 450 ms.")
        self.choose("api", "Reads and writes")
        self.press("[data-key=reads]")
        reads = self.state("run.history.requests.filter(({ write, start }) => !write && start >= 0)")
        kind = "Mean" if {read.get("via") for read in reads} >= set(FIRST_BARS) else "Estimated"
        self.assertEqual(self.text("#headline"), f"{kind} read latency is 450 ms.")
        self.choose("api", "Add remote proxy")
        self.choose("api", "Add API server")
        self.change(self.press, "#add")
        self.choose("e2", "Crash")
        self.choose("e2", "Remove")
        self.assertEqual((list(self.bars()), len(self.texts(".node.box"))), (["e1", "e3", "e4"], 3))

    def test_a_mark_tells_what_the_protocol_sends(self):
        self.go(200)
        ActionChains(self.browser, duration=0).move_to_element(self.find(".mark.pass circle")).perform()
        self.assertRegex(self.wait(lambda: self.text("#tip")), r"^MsgProp.*: e1 to e2, 1\d\d\d bytes, 150 ms$")

    def test_nothing_creeps_across_a_cut(self):
        self.open("story=partition&at=8")
        marks = self.browser.execute_script("return [...document.querySelectorAll('.mark')].map((m) => m.ariaLabel)")
        self.assertTrue(marks)
        self.assertEqual((len(self.texts(".link.severed")), len(self.texts("[data-severed]"))), (2, 2))
        self.assertEqual([mark for mark in marks if re.search(r"(e2 to e|e\d to e2).*ms$", mark)], [])

    def test_a_lesson_marks_itself(self):
        self.open("lesson=hops")
        self.press("#task label:nth-of-type(1)")
        self.assertIn("Look at the bar", self.text("#verdict"))
        self.press("#task label:nth-of-type(2)")
        self.assertIn("Correct.", self.text("#verdict"))
        self.open("lesson=dead-member")
        self.assertEqual(self.find("#verdict").text, "Not solved yet. The goal is checked as the run plays.")
        self.choose("e1", "Crash")
        self.assertIn("Correct.", self.text("#verdict"))
        self.open("lesson=better-leader")
        self.choose("e3", "Make leader")
        self.go(5000)
        self.assertIn("Correct.", self.text("#verdict"))

    def test_files_of_an_earlier_cluster_go(self):
        self.press("#more")
        self.press("#results")
        self.wait(lambda: "requests.csv" in self.texts("#files a"))
        self.change(self.apply, {"extends": "lan"})
        self.assertEqual(self.texts("#files a"), [])

    def test_a_serious_warning_is_shown_below_the_headline(self):
        self.assertFalse(self.find("#to-warnings").is_displayed())
        self.change(self.type, "[data-key='e1 e2']", "3000", Keys.ENTER)
        self.assertEqual(self.bars(), {"e1": "–", "e2": "210 ms", "e3": "430 ms"})
        self.assertIn("e1 served no clients", self.find("#to-warnings").text)
        self.assert_it_is_accessible()
        self.press("#to-warnings")
        self.assertIn("dial timeout", self.find("#warnings").text)

    def test_the_timeline_shows_the_availability_of_the_results(self):
        self.assertEqual(self.texts(".leaderless, .timelines"), [])
        self.open("story=no-leader")  # Two of three members are down for 5 s.
        election = self.state("run.summary.timelines.no_commit_ms") / 1000 - 5
        shown = f"{election:.1f} s" if election >= 1 else f"{1000 * election:.0f} ms"
        self.assertEqual(self.texts(".leaderless"), ["no quorum 5.0 s", f"no leader {shown}"])
        self.assertIn("A quorum can communicate: except for 5 s.", self.find(".timelines").accessible_name)
        self.assert_it_is_accessible()

    def test_present_enlarges_the_map(self):
        self.addCleanup(browsers.resize, self.browser, 1440, 900)
        for view, shown in (("view=messages", "#map"), ("table=regions", "#site-map")):
            self.open(view)
            for size in ((1440, 900), (1920, 1080), (1024, 768)):
                browsers.resize(self.browser, *size)
                self.wait_until_simulated()
                before = self.find(shown).rect
                self.press("#present")
                self.wait_until_simulated()
                for side in ("width", "height"):
                    self.assertGreater(self.find(shown).rect[side], before[side], (view, size, side))
                self.assertLessEqual(self.find("html").get_property("scrollHeight"), size[1], (view, size))
                self.press("#present")

    def test_mistakes_are_explained(self):
        self.type("[data-key='api e1']", "far", Keys.ENTER)
        self.wait(lambda: '"far"' in self.text("#error"))
        self.wait_until_simulated()
        self.assertEqual(self.find("[data-key='api e1']").get_property("value"), "250")
        self.apply({"leeder": 1})
        self.wait(lambda: 'did you mean "leader"' in self.text("#error"))
        self.wait_until_simulated()
        self.assertEqual((self.text("#headline"), self.find("#ways").is_displayed()),
                         ("There is no run to show.", False))
        self.press("#dismiss")
        self.change(self.press, "#undo")
        self.assertEqual((self.text("#headline"), self.bars()), ("Mean write latency is 450 ms.", FIRST_BARS))

    def test_a_cluster_that_elects_no_leader(self):
        self.open("lab=07-timers")
        self.assertEqual(self.text("#headline"), "The cluster never becomes ready.")


class PlayOnProgram(OnProgram, Play, Page):
    pass


class PlayOnFile(OnFile, Play, Page):
    pass


class PlayOnWebServer(OnWebServer, Play, Page):
    def test_a_course_embeds_a_moment(self):
        self.browser.get(self.address + "no-such-page")
        self.browser.execute_script("""document.body.append(Object.assign(document.createElement("iframe"),
            { src: arguments[0], width: 1000, height: 700 }))""", self.address + "#story=election&at=3")
        self.browser.switch_to.frame(0)
        self.addCleanup(self.browser.switch_to.default_content)
        self.wait_until_simulated()
        self.assertEqual((self.text("#headline"), self.text("#clock")), ("Writes wait for a leader.", "3.00 s"))
        self.assertFalse(self.find("#lessons").is_displayed())
