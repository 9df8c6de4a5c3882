# SPDX-License-Identifier: GPL-2.0-only
"""The course: topics, lectures, and labs with nothing but what the page shows."""
import pathlib
import re
import subprocess
import tempfile

from page import Page
from places import OnFile, OnProgram, PROGRAM


class Student(Page):
    def fill(self, **answers):
        for key, answer in answers.items():
            field = self.find(f"#task [name={key}]")
            if field.tag_name == "input":
                field.clear()
            field.send_keys(str(answer))

    def check(self):
        self.browser.execute_script("document.getElementById('points').replaceChildren()")
        self.press("#check")
        return self.wait(lambda: self.texts("#points li"))

    def assert_all_points(self):
        self.assertEqual([mark for mark in self.check() if not re.match(r"(\d+)/\1 ", mark)], [])

    def trip(self, ends):
        return float(self.find(f"#map [data-key='{ends}']").get_property("value"))

    def headline_ms(self):
        return float(re.search(r"([\d.]+) ms", self.text("h1"))[1])

    def choose_setting(self, path, value):
        self.press("#more")
        self.change(self.find(f"[data-key='{path}'] [value='{value}']").click)
        self.press("#close")

    def do_lab_1(self):
        e1, e2, e3, forward, quorum = map(self.trip, ("api e1", "api e2", "api e3", "e1 e2", "e2 e3"))
        self.fill(thesis_mean_ms=f"{(e1 + forward + e2 + quorum + e3 + quorum) / 3:.1f}".replace(".", ","),
                  etcd_mean_ms=f"{self.headline_ms():.0f} ms", left_out="quorum", slower_ms=round(0.4 * quorum / 3, 1))


class CourseOnProgram(OnProgram, Student):
    def test_lab_1_asks_first_and_keeps_the_answers(self):
        self.open("lab=01-arithmetic")
        self.do_lab_1()
        self.fill(thesis_mean_ms=450)
        self.assertIn("How many round trips", self.check()[0])
        self.assertIn("that is what etcd takes", self.check()[0])
        self.fill(thesis_mean_ms=343.3)
        self.change(self.press, "#task dd button")
        self.assertIn("why it has three members", self.text("#task h2"))
        self.change(self.press, "#task .plain")
        self.assert_all_points()
        self.assert_it_is_accessible()

    def test_lab_2(self):
        self.open("lab=02-forwarding")
        self.step_to("e1 passes it on to e2")
        self.assertRegex(self.find(".mark.pass").get_attribute("aria-label"), r"MsgProp: e1 to e2.* 150\sms")
        self.step_to("which has waited 710 ms")
        client, forward, quorum = map(self.trip, ("api e1", "e1 e2", "e2 e3"))
        proposal = (client + forward) / 2
        self.fill(proposal_ms=proposal, majority="e3", committed_ms=proposal + quorum,
                  notice_ms=proposal + quorum + forward / 2, answer_ms=self.bars()["e1"], acknowledged_ms=client)
        self.assert_all_points()

    def test_lab_13(self):
        self.open("lab=13-overwritten-log")
        before = self.text("[data-key=e1] span").removeprefix("term ")
        self.step_to("leads now")
        after = re.search(r"term (\d+)", self.text("#says"))[1]
        self.step_to("overwritten")
        results = self.text("#figures")
        self.assertIn("No acknowledged write was lost", results)
        self.fill(term_before=before, term_after=after, votes=2, cut_off_wins="no", fate="overwritten", lost=0,
                  failed=re.search(r"Failed\s+(\d+) of", results)[1],
                  leaderless_ms=round(1000 * float(re.search(r"([\d.]+) s without a leader", results)[1])))
        self.assert_all_points()

    def test_lab_14(self):
        self.open("lab=14-clients-that-know")
        round_robin = self.headline_ms()
        self.choose_setting("client.balancer", "leader-aware")
        self.go(2000)
        self.choose("e3", "Make it lead")
        self.go(5000)
        self.assertEqual(self.headline_ms(), 370)  # 50 to e2, 160 on to e3, 160 for a majority
        self.fill(after_move="forwarded", reads="all-members")
        self.change(self.press, "#again")
        self.choose_setting("client.balancer", "leader-aware-responses")
        self.fill(aware_ms=self.headline_ms(), saved_ms=round_robin - self.headline_ms())
        self.assert_all_points()

    def test_controls_change_only_what_labs_allow(self):
        controls = {
            "03-reads": lambda: self.choose("api", "Ask the leader"),
            "05-leader-placement": lambda: self.choose_setting("leader", "e3"),
            "08-quorum": lambda: self.change(self.press, "#add"),
            "12-five-cities": lambda: self.choose("api", "Proxy here"),
        }
        for lab, control in controls.items():
            with self.subTest(lab):
                self.open(f"lab={lab}")
                control()
                self.assertNotIn("a given setting", " ".join(self.check()))

    def follow(self, link):
        self.browser.execute_script("location.hash = arguments[0]", link)
        name, value = link.split("&")[-1].split("=")
        self.wait(lambda: self.state(f"situation.{name}") == value)
        self.wait_until_simulated()
        self.assertEqual(self.state("trouble"), "")

    def test_ten_topics_lead_from_one_to_the_next(self):
        self.open("topic=cluster")
        titles = [self.text("#task h2")]
        while self.texts("#task a.framed"):
            self.follow(self.find("#task a.framed").get_attribute("href").split("#")[1])
            self.assertTrue(self.find("#task dfn").is_displayed())
            self.assertEqual(len(self.texts("#task a[href^='https://']")), 2)
            titles.append(self.text("#task h2"))
        self.assertEqual(len(set(titles)), 10)
        self.assertIn("Members go to", self.text("h1"))
        self.assert_it_is_accessible()

    def test_lectures_take_ninety_minutes_and_their_notes_have_the_figures_shown(self):
        for lecture in ("students", "operators"):
            self.open(f"lecture={lecture}")
            self.assertRegex(self.texts(".part small")[-1], "to 90$")
            for part in range(len(self.texts(".part"))):
                self.follow(f"lecture={lecture}&part={part + 1}")
                shown = " ".join(self.state("steps.map((step) => step.says)") + self.texts("#answer"))
                shown += "".join(f" {link['rtt_ms']:g} ms" for link in self.state("run.cluster.links"))
                for figure in re.findall(r"\d+ ms", self.text("[aria-current]")):
                    self.assertIn(figure, shown.replace("\u00a0", " "), (lecture, part))
        self.assert_it_is_accessible()

    def test_the_projector_has_the_story_and_no_notes(self):
        self.open("lecture=operators&part=2&present=1")
        self.assertFalse(self.find("#lessons").is_displayed())
        self.step_to("dc1 has no power")
        self.assertEqual(self.text("h1"), "Writes stop.")


class HandedOutOnFile(OnFile, Student):
    def hand_out(self, *options):
        self.room = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        (self.room / "names.txt").write_text("Zoë Lee\n", encoding="utf-8")
        self.etcdlab("start", "1", "class", "--names", "names.txt", "--page", *options)
        self.address = (self.room / "class/Zoë Lee/lab.html").as_uri()
        self.open()

    def etcdlab(self, *words):
        return subprocess.run([PROGRAM, "lab", *words], cwd=self.room, check=True, capture_output=True,
                              encoding="utf-8").stdout

    def test_homework_marks_itself_with_the_numbers_of_its_student(self):
        self.hand_out()
        self.assertNotEqual(self.headline_ms(), 450)
        self.do_lab_1()
        self.assert_all_points()

    def test_an_exam_is_handed_in_as_a_file(self):
        self.hand_out("--exam", "--word", "marzipan")
        self.assertEqual(self.texts("#check, #task details"), [])
        self.do_lab_1()
        self.browser.execute_script("HTMLAnchorElement.prototype.click = function () { window.saved = this; }")
        self.press("#hand-in")
        name, text = self.browser.execute_async_script(
            "fetch(saved.href).then((file) => file.text()).then((text) => arguments[0]([saved.download, text]))")
        (self.room / "class" / name).write_text(text, encoding="utf-8")
        table = self.etcdlab("check", "1", "--all", "class", "--word", "marzipan")
        self.assertRegex(table, r"points\nZoë Lee +1 +1 +2 +1 +5\n\n")
