# SPDX-License-Identifier: GPL-2.0-only
"""All that a class does, on each screen and with each hand. With EVERY_WAY=yes, in all their combinations."""
import itertools
import json
import os

import browsers
import hands
from course import Student
from page import FIRST_BARS
from places import OnFile, ROOT
from selenium.webdriver.common.keys import Keys

WAYS = [((1440, 900), "Light", "mouse"), ((1024, 768), "Dark", "keyboard"), ((390, 844), "Light", "touch")]
if os.environ.get("EVERY_WAY") == "yes":
    WAYS = list(itertools.product(*(sorted(set(column)) for column in zip(*WAYS))))


class TourOnFile(OnFile, Student):
    def test_each_way(self):
        for size, theme, hand in WAYS:
            with self.subTest(size=size, theme=theme, hand=hand):
                browsers.resize(self.browser, *size)
                self.hand = hands.hand(self.browser, hand)
                for part in (self.story, self.members, self.round_trips, self.lab, self.sites):
                    self.open()
                    if self.text("#theme") == theme:
                        self.browser.execute_script("document.getElementById('theme').click()")
                    self.assert_it_fits(*size)
                    part()
                    self.assert_it_is_accessible()

    def assert_it_fits(self, width, height):
        inner, wide, low = self.browser.execute_script("""return [[innerWidth, innerHeight],
            document.documentElement.scrollWidth, document.getElementById("play").getBoundingClientRect().bottom]""")
        self.assertEqual(inner, [width, height])
        self.assertLessEqual(wide, width)
        self.assertLessEqual(low, height)

    def role(self, member):
        return self.text(f"[data-key={member}] em")

    def trips(self):
        return [self.find(f"[data-key='api {member}']").get_property("value") for member in FIRST_BARS]

    def story(self):
        self.assertEqual((self.text("#headline"), self.bars()), ("Mean write latency is 450 ms.", FIRST_BARS))
        self.step_to("e1 forwards the write to e2")
        self.assertEqual(self.texts(".mark.pass text"), ["proposal"])
        self.step_to("e2 crashes")
        self.assertEqual((self.text("#headline"), self.role("e2"), self.bars()["e2"]),
                         ("Writes wait for a leader.", "crashed", "crashed"))
        self.assert_it_is_accessible()
        self.step_to("becomes the leader")
        self.assertIn("leader", [self.role("e1"), self.role("e3")])
        self.step_to("e2 restarts")
        self.assertLess(len(self.texts("#entries tr:nth-child(2) li")), len(self.texts("#entries tr:first-child li")))
        self.step_to("e2 has caught up")
        self.assertIn(self.text("[data-key=e2] span").removeprefix("term "), self.texts("#entries tr:nth-child(2) li"))

    def members(self):
        self.go(2700)
        self.choose("e3", "Make leader")
        self.go(4800)
        # Through e1 250 + 160 + 160, through e2 50 + 160 + 160, through e3 110 + 160.
        self.assertEqual((self.text("#headline"), self.role("e3")), ("Typical write latency is 403 ms.", "leader"))
        self.choose("e1", "Crash")
        self.assertEqual((self.text("#headline"), self.role("e1")), ("Typical write latency is 320 ms.", "crashed"))
        self.go(6800)
        self.choose("e2", "Isolate")
        self.assertEqual((self.text("#headline"), self.role("e2")), ("Writes are unavailable.", "isolated"))
        self.go(9800)
        self.choose("e1", "Restart")
        self.step_to("becomes the leader")
        self.change(self.hand.drag, self.find(".event[data-key='2 0']"), 1)
        self.assertGreater(self.state("run.history.faults[2].start"), 6800)
        self.change(self.press, ".event[data-key='2 0']")
        self.assertEqual([fault["type"] for fault in self.scenario()["faults"]], ["move-leader", "crash"])
        self.press(".node[data-key=api]")

    def round_trips(self):
        e1, e2 = (self.find(f".node[data-key={member}]") for member in ("e1", "e2"))
        before = e1.rect, e2.rect
        self.change(self.hand.drag, e1, 3)
        self.assertAlmostEqual(e1.rect["x"], before[0]["x"] + 3 * hands.STEP, delta=1)
        self.assertEqual(e2.rect, before[1])
        self.assertLess(float(self.trips()[0]), 250)
        self.change(self.press, "#undo")
        self.assertEqual((e1.rect, self.bars()), (before[0], FIRST_BARS))
        self.type("[data-key='api e1']", "20", Keys.TAB, "30,0", Keys.TAB, "40 ms", Keys.ENTER)
        self.wait_until_simulated()
        typed = {"e1": "480 ms", "e2": "190 ms", "e3": "360 ms"}
        self.assertEqual((self.trips(), self.bars(), e1.rect), (["20", "30", "40"], typed, before[0]))
        self.go(1100)
        self.press("#share")
        self.wait(lambda: "Link copied" in self.text("#toast"))
        self.press("#more")
        self.assert_it_is_accessible()
        self.open(self.browser.current_url.split("#")[1])
        self.assertEqual((self.bars(), self.text("#clock")), (typed, "1.10 s"))

    def lab(self):
        self.forget("lab ")  # it has the answers of the last way
        self.press("#tabs [data-key=learn]")
        self.follow("[href='#lab=01-arithmetic']")
        answers = (ROOT / "test/system/lab-solutions/01-arithmetic/answers.json").read_text(encoding="utf-8")
        self.fill(**json.loads(answers))
        self.assert_all_points()

    def assert_costs(self, round_trips_ms):
        """The default disk and CPU add an fsync of about 1 ms, and 1 to 2 ms of work."""
        costs = sorted((float(text[:-3]) for text in self.texts(".cost b") if text.endswith(" ms")), reverse=True)
        for cost, round_trips in zip(costs, round_trips_ms, strict=True):
            self.assertAlmostEqual(cost - round_trips, 2.5, delta=0.5)

    def sites(self):
        self.tab("sites")
        self.change(self.press, "#unplaced [data-key=regions]")
        self.assertEqual(self.text("#headline"), "Place the members in frankfurt, amsterdam and london.")
        self.assert_it_fits(*self.browser.execute_script("return [innerWidth, innerHeight]"))
        self.choose("london", "Make leader")
        # 6.3 ms for a majority with amsterdam, after 12.4 and 6.3 ms to london and back.
        self.assert_costs([18.7, 12.6, 6.3])
        self.change(self.press, ".cut[data-key=london]")
        self.assertRegex(self.text("#headline"), r"Writes resume after [12]\.\d s")
        self.assertIn("no power", self.texts(".cost b"))
        self.assert_costs([14.2, 7.1])
        self.assert_it_is_accessible()
        self.press(".cut[data-key=london]")
        self.wait(lambda: "etcd does not move it back" in self.text("#says"))
        self.press("#own-table")
        self.press("#examples [data-key=two-sites]")
        self.wait(lambda: "2 sites" in self.text("#read"))
        self.assert_it_is_accessible()
        self.change(self.press, "#use")
        self.assertIn("Two sites cannot tolerate", self.text("#headline"))
        self.change(self.press, ".wanted")
        self.assertIn("any one site is tolerated", self.text("#why"))
        self.press("#to-type")
