# SPDX-License-Identifier: GPL-2.0-only
"""A lab waits for its student, keeps their work, and offers only what it allows."""
import itertools
import json

import browsers
import hands
from course import LABS, Student
from links import packed
from places import ROOT, OnProgram
from selenium.webdriver.common.keys import Keys


class StudentsOnProgram(OnProgram, Student):
    def menu_of(self, node):
        self.press(f".node[data-key='{node}']")
        self.wait(self.find("#menu").is_displayed)
        items = self.texts("#menu b")
        self.find("#menu").send_keys(Keys.ESCAPE)
        return items

    def setting(self, path):
        return self.state(f"run.cluster.settings['{path}'].value")

    def test_every_change_is_saved_and_so_is_starting_over(self):
        self.open("lab=07-timers")
        self.type_setting("member.election_timeout", "5s")
        self.visit("view=learn")
        self.follow("#continue")
        self.assertEqual(self.setting("member.election_timeout"), "5s")
        self.change(self.press, "#again")
        self.visit("lab=7")
        self.assertEqual(self.setting("member.election_timeout"), "1s")

    def test_a_lab_offers_only_what_it_allows(self):
        self.open("lab=06-disks")
        self.assertEqual((self.menu_of("e1"), self.menu_of("api")), ([], []))
        self.assertFalse(self.find("#add").is_displayed())
        self.assertEqual(self.texts("#map .trip input:not([readonly])"), [])
        enabled = self.browser.find_elements("css selector", "#fields [data-key]:enabled")
        self.assertEqual([field.get_attribute("data-key") for field in enabled], ["workload.concurrency"])
        self.open("lab=14-clients-that-know")
        self.assertEqual((self.menu_of("e3"), self.menu_of("api")), (["Make leader"], ["Leader-aware client"]))

    def test_two_browser_tabs_keep_each_others_answers(self):
        self.open("lab=01-arithmetic")
        first = self.browser.current_window_handle
        self.browser.switch_to.new_window("tab")
        self.visit("lab=01-arithmetic")
        self.fill(slower_ms=21)
        second = self.browser.current_window_handle
        self.browser.switch_to.window(first)
        self.wait(lambda: self.find("[name=slower_ms]").get_property("value") == "21")
        self.fill(etcd_mean_ms=450)
        self.browser.switch_to.window(second)
        self.fill(thesis_mean_ms=343)
        self.browser.close()
        self.browser.switch_to.window(first)
        self.reload()
        fields = ("thesis_mean_ms", "etcd_mean_ms", "slower_ms")
        self.assertEqual([self.find(f"[name={key}]").get_property("value") for key in fields], ["343", "450", "21"])

    def test_a_link_neither_has_nor_replaces_a_students_work(self):
        self.open("lab=05-leader-placement")
        self.choose("e3", "Make leader")
        self.assertEqual(self.link(), "lab=05-leader-placement")
        others = self.scenario() | {"leader": "e1"}
        self.visit(packed({"lab": "05-leader-placement", "scenario": json.dumps(others)}))
        self.assertEqual((self.scenario(), self.texts("#worksheet")), (others, []))
        self.visit("lab=05-leader-placement")
        self.assertEqual(self.setting("leader"), "e3")

    def test_progress_that_0_7_0_saved_opens(self):
        self.open("view=learn")
        saved = json.loads((ROOT / "test/releases/browser-storage.json").read_text(encoding="utf-8"))
        self.browser.execute_script("Object.assign(localStorage, arguments[0])", saved)
        self.visit("view=learn")
        self.assertEqual((self.text(".score"), self.text("#continue")), ("3 of 7 points", "Continue lab 5"))
        self.follow("#continue")
        self.assertEqual(self.find("[name=round_robin]").get_property("value"), "e3")
        self.assertEqual(self.setting("leader"), "e3")
        self.check()
        self.assertEqual(self.grades()[-1], "✓ 2 / 2")

    def test_lab_16_by_keyboard(self):
        self.addCleanup(browsers.resize, self.browser, 1440, 900)
        browsers.resize(self.browser, 1280, 800)
        self.open("lab=16-decision")
        self.hand = hands.hand(self.browser, "keyboard")
        self.hand.enter(self.find("#worksheet textarea"))
        field, bar = (self.find(part).rect for part in ("#worksheet textarea", "#sum"))
        self.assertLessEqual(field["y"] + field["height"], bar["y"])
        self.press("#pin")
        self.wait(lambda: self.browser.switch_to.active_element == self.find("#compared"))

    def assert_apart(self, selector):
        boxes = self.browser.execute_script("""return [...document.querySelectorAll(arguments[0])]
            .filter((each) => each.checkVisibility() && getComputedStyle(each).clipPath === "none")
            .map((each) => ({ ...each.getBoundingClientRect().toJSON(), text: each.textContent }))""", selector)
        self.assertGreater(len(boxes), 1, selector)
        for a, b in itertools.combinations(boxes, 2):
            gap = max(a["left"] - b["right"], b["left"] - a["right"], a["top"] - b["bottom"], b["top"] - a["bottom"])
            self.assertGreaterEqual(gap, -1, (selector, a["text"], b["text"]))

    def test_sites_and_labels_do_not_overlap(self):
        self.addCleanup(browsers.resize, self.browser, 1440, 900)
        for lab, size in itertools.product(("15-backup", "16-decision"), ((1280, 800), (390, 844))):
            with self.subTest(lab=lab, size=size):
                browsers.resize(self.browser, *size)
                self.open(f"lab={lab}")
                self.assert_apart("#map .site-boxes b")
                self.assert_apart("#map :is(.node .body, .node small > :not(:empty), .trip)")
        faults = [{"at": at, "type": "crash", "target": "leader", "for": "2s"} for at in ("3s", "6s")]
        self.open_scenario({"extends": "lan", "faults": faults, "workload": {"rate": "2/s", "count": 120}})
        self.assert_apart(".leaderless span, #clock")
        self.assert_apart(".event[data-key^='0 ']")


class MovingStudentsOnProgram(OnProgram, Student):
    moving = True

    def test_a_lab_opens_paused_and_no_step_changes_its_cluster(self):
        for lab in range(1, LABS + 1):
            self.open(f"lab={lab}")
            self.assertEqual((self.state("playing"), self.state("now")), (False, 0), lab)
            self.assertFalse(self.state("steps.some((step) => step.offers)"), lab)

    def test_a_cluster_that_never_starts_is_simulated_once(self):
        self.open("lab=07-timers")
        self.press("#play")
        self.wait(lambda: self.state("now") > 500)
        requests = self.browser.execute_script("return performance.getEntriesByType('resource').map((r) => r.name)")
        self.assertEqual(sum(name.endswith("/history") for name in requests), 1)
