# SPDX-License-Identifier: GPL-2.0-only
"""The catalogue of lessons, the progress that it shows, stories and challenges."""
import re

from course import LABS, Student
from places import OnProgram
from selenium.webdriver import ActionChains, Keys


class CatalogueOnProgram(OnProgram, Student):
    def counts(self):
        return self.wait(lambda: self.texts(".shelf .count"))

    def test_it_lists_every_lesson_without_a_scroll_box(self):
        self.open("view=learn")
        self.assertEqual(self.counts(), ["0 of 11 watched", "0 of 10 read", f"0 of {LABS} done", "0 of 5 solved"])
        self.assertEqual(len(self.texts(".shelf a")), 28 + LABS)
        self.assertEqual(self.texts("[data-kind=lab] .tick"), [str(number) for number in range(1, LABS + 1)])
        self.assertLess(self.find("[href^='#lab=14']").rect["y"], 900)
        self.assertEqual(self.text("#continue"), "Start story 1")
        self.assert_it_is_accessible()

    def test_progress_and_answers_survive_a_reload(self):
        self.open("story=hand-over")
        self.follow("[rel=next]")  # the first story was not watched to its end
        self.go(20000)
        self.open("topic=log")
        self.open("lab=01-arithmetic")
        self.fill(left_out="quorum", slower_ms=12345)
        self.check()
        self.open("view=learn")
        self.assertEqual(self.counts(), ["1 of 11 watched", "1 of 10 read", f"0 of {LABS} done", "0 of 5 solved"])
        self.assertEqual((self.text(".score"), self.text("#continue")), ("2 of 5 points", "Continue lab 1"))
        self.assert_it_is_accessible()
        self.follow("#continue")
        self.assertEqual(self.find("[name=slower_ms]").get_property("value"), "12345")
        self.assertEqual(self.grades()[2:], ["✓ 2 / 2", "✕ 0 / 1"])

    def test_answers_to_another_edition_of_a_lab_are_kept_without_their_grades(self):
        self.open("lab=01-arithmetic")
        self.fill(left_out="quorum")
        self.check()
        self.browser.execute_script("""
            const key = "etcdlab lab 01-arithmetic work";
            localStorage.setItem(key, JSON.stringify({ ...JSON.parse(localStorage.getItem(key)), edition: "old" }));""")
        self.open("lab=01-arithmetic")
        self.assertEqual(self.find("[name=left_out]").get_property("value"), "quorum")
        self.assertEqual(self.text("#total"), "5 points")

    def test_progress_lasts_until_a_reload_if_the_storage_is_full(self):
        self.open("view=learn")
        self.browser.execute_script("Storage.prototype.setItem = () => { throw new DOMException('', 'Full'); }")
        self.follow("[href='#topic=log']")
        self.follow(".crumbs a")
        self.assertEqual(self.counts()[1], "1 of 10 read")
        self.assertIn("cannot save", self.text("#welcome"))

    def test_a_lab_is_opened_checked_and_left_by_keyboard(self):
        def keys(*pressed):
            ActionChains(self.browser).send_keys(*pressed).perform()

        self.open("view=learn")
        self.find("[href='#lab=01-arithmetic']").send_keys(Keys.TAB)
        keys(Keys.ENTER)
        self.wait(lambda: self.browser.switch_to.active_element == self.find("#task h2"))
        for _ in range(20):
            if self.browser.switch_to.active_element.tag_name != "input":
                keys(Keys.TAB)
        keys("12345", Keys.ENTER)
        self.wait(lambda: self.grades()[0] == "✕ 0 / 1")
        self.find(".crumbs a").send_keys(Keys.ENTER)
        self.wait(lambda: self.browser.switch_to.active_element == self.find(".shelf [href='#lab=02-forwarding']"))

    def test_each_story_starts_one_step_before_its_first_fault(self):
        self.open("story=write")
        starts = [self.state("now")]
        while self.texts("[rel=next]"):
            self.follow("[rel=next]")
            starts.append(now := self.state("now"))
            if faults := self.state("run.history.faults"):
                step = next(t for t in self.state("steps.map((step) => step.t)") if t > now)
                self.assertEqual(round(step), faults[0]["start"], self.text("#task h2"))
                self.assertLess(step - now, 500)
        self.assertEqual((len(starts), starts.count(0)), (11, 2))  # the write and the read have no fault

    def test_what_stories_say_about_the_logs_is_in_the_picture(self):
        def last_entries():
            members, entries = self.texts("#entries th"), self.texts("#entries small")
            return {member: int(entry.removeprefix("entry ")) for member, entry in zip(members, entries, strict=True)}

        checked = set()
        for story in ("write", "election", "split-vote", "partition", "snapshot", "proxy"):
            self.open(f"story={story}")
            while self.find("#next").get_attribute("aria-disabled") == "false":
                before = self.state("now")
                self.press("#next")
                self.wait(lambda: self.state("now") > before and not self.state("busy"))
                says, last = self.text("#says"), last_entries()
                if found := re.match(r"(e\d) has caught up", says):
                    self.assertEqual(last[found[1]], max(last.values()), (story, says))
                    checked.add("caught up")
                elif found := re.match(r"(e\d) restarts. Its Raft log ends at entry (\d+).* at entry (\d+)", says):
                    self.assertEqual((last[found[1]], max(last.values())), (int(found[2]), int(found[3])), story)
                    checked.add("restart")
                elif found := re.search(r"sends (e\d) the entries that it missed, from entry (\d+)", says):
                    self.assertGreaterEqual(last[found[1]], int(found[2]) - 1, story)
                    checked.add("missed")
        self.assertEqual(len(checked), 3)
        self.assertIn("keeps asking each member for its status", self.text("#task"))

    def test_a_link_starts_at_the_event_unless_it_has_a_time(self):
        for link, now in (("story=partition", 3500), ("story=partition&at=5.2", 5200), ("story=partition&at=0", 0)):
            self.open(link)
            self.assertEqual(self.state("now"), now, link)

    def test_challenges_check_themselves(self):
        self.open("lesson=hops")
        self.press("#task label:nth-of-type(1)")
        self.assertIn("Look at the bar", self.text("#verdict"))
        self.press("#task label:nth-of-type(2)")
        self.assertIn("Correct.", self.text("#verdict"))
        self.assert_it_is_accessible()
        self.follow(".crumbs a")
        self.follow(".shelf [href='#lesson=dead-member']")
        self.assertEqual(self.text("#verdict"), "Not solved yet. The goal is checked as the run plays.")
        self.choose("e1", "Crash")
        self.assertIn("Correct.", self.text("#verdict"))
        self.follow(".crumbs a")
        self.assertEqual(self.counts()[3], "2 of 5 solved")
