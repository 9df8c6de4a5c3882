# SPDX-License-Identifier: GPL-2.0-only
"""The course: topics, lectures, and labs that are solved with only what the web app shows."""
import pathlib
import re
import subprocess
import tempfile

import browsers
from compare import Comparing
from page import Page
from places import OnFile, OnProgram, PROGRAM, ROOT
from selenium.webdriver import ActionChains
from selenium.webdriver.common.keys import Keys
from selenium.webdriver.support.expected_conditions import staleness_of
from selenium.webdriver.support.ui import Select

LABS = len(list(ROOT.glob("scenarios/labs/*/lab.json")))


class Student(Page):
    def fill(self, **answers):
        for key, answer in answers.items():
            field = self.find(f"#worksheet [name={key}]")
            self.browser.execute_script("arguments[0].scrollIntoView({ block: 'nearest' })", field)
            if field.tag_name == "select":
                Select(field).select_by_value(answer)
            else:
                field.clear()
                field.send_keys(str(answer))

    def grades(self):
        return self.texts("#worksheet .grade")

    def check(self):
        """@returns the feedback on each row"""
        self.press("#check")
        self.wait(lambda: " of " in self.text("#total"))
        return self.texts("#worksheet .feedback")

    def assert_all_points(self):
        self.reload()  # which must lose neither the answers nor the cluster
        self.check()
        self.assertEqual(self.texts("#worksheet li:not(.right)"), [])

    def follow(self, selector):
        """Press a link, and wait for what it opens."""
        link = self.find(selector)
        self.hand.press(link)
        self.wait(lambda: staleness_of(link)(self.browser))
        self.wait_until_simulated()
        self.assertEqual(self.state("trouble"), "")

    def trip(self, ends):
        return float(self.find(f"#map [data-key='{ends}']").get_property("value"))

    def headline_ms(self):
        return float(re.search(r"([\d.]+) ms", self.text("#headline"))[1])

    def metric(self, name):
        """A result of the whole run, from below the headline."""
        return float(re.search(rf"{name}\s([\d.]+)", self.find("#why").text)[1])

    def edit_scenario(self, old, new):
        """Select some text of the scenario under Settings, type over it, and press Apply."""
        self.press("#more")
        field = self.find("#scenario")
        start = field.get_property("value").index(old)
        self.browser.execute_script("arguments[0].focus(); arguments[0].setSelectionRange(arguments[1], arguments[2])",
                                    field, start, start + len(old))
        ActionChains(self.browser).send_keys(new).perform()
        self.change(self.press, "#apply")
        self.press("#close")

    def choose_setting(self, path, value):
        self.press("#more")
        self.change(self.find(f"[data-key='{path}'] [value='{value}']").click)
        self.press("#close")

    def type_setting(self, path, value):
        self.press("#more")
        self.change(self.retype, f"[data-key='{path}']", value)
        self.press("#close")

    def do_lab_1(self):
        e1, e2, e3, forward, quorum = map(self.trip, ("api e1", "api e2", "api e3", "e1 e2", "e2 e3"))
        self.fill(thesis_mean_ms=f"{(e1 + forward + e2 + quorum + e3 + quorum) / 3:.1f}".replace(".", ","),
                  etcd_mean_ms=f"{self.headline_ms():.0f} ms", left_out="quorum", slower_ms=round(0.4 * quorum / 3, 1))


class CourseOnProgram(OnProgram, Student):
    def test_lab_1_shows_each_grade_next_to_its_answer(self):
        self.open("lab=01-arithmetic")
        self.do_lab_1()
        self.assertEqual(self.text(".crumbs span"), f"Lab 1 of {LABS} · 15 min")
        self.assertEqual((self.grades(), self.text("#total")), (["1 point"] * 2 + ["2 points", "1 point"], "5 points"))
        self.fill(left_out="commit-notice")
        self.assertEqual(self.text("[name=left_out] :checked"), "Commit notice")
        hint = self.check()[2]
        self.assertEqual(self.grades(), ["✓ 1 / 1", "✓ 1 / 1", "✕ 0 / 2", "✓ 1 / 1"])
        self.assertEqual(self.text("#total"), "3 of 5 points")
        self.assertRegex(hint, r"\?$")  # the first feedback is a question, and the second is the reason
        self.assertRegex(self.check()[2], r"\.$")
        self.assert_it_is_accessible()
        self.fill(left_out="quorum")
        self.assertEqual((self.grades()[2], self.text("#worksheet .feedback").strip()), ("2 points", ""))
        self.assert_all_points()
        self.follow("[rel=next]")
        self.assertEqual(self.find(".crumbs span").text, f"Lab 2 of {LABS} · 15 min")

    def test_the_grade_of_a_cluster_lasts_until_it_changes(self):
        self.open("lab=05-leader-placement")
        self.find("#checks")
        self.choose("e3", "Make leader")
        self.check()
        self.assertEqual(self.grades()[-1], "✓ 2 / 2")
        self.follow("#task dd a")
        self.follow(".crumbs a")  # from the topic back to the lab
        self.assertEqual(self.find("#checks .grade").text, "✓ 2 / 2")
        self.press("#pin")
        self.wait(self.find("#compare").is_displayed)
        self.check()  # next to Compare, it still grades the lab's cluster
        self.assertEqual(self.find("#checks .grade").text, "✓ 2 / 2")
        self.open("view=learn")  # a new visit
        self.follow(".shelf [href='#lab=05-leader-placement']")
        self.assertEqual(self.find("#checks .grade").text, "✓ 2 / 2")
        self.open("lab=05-leader-placement")  # the teacher's link
        self.assertEqual(self.find("#checks .grade").text, "✓ 2 / 2")
        self.change(self.press, "#again")
        self.assertEqual(self.grades()[-1], "2 points")

    def test_a_lab_and_its_cluster_fit_on_a_laptop(self):
        self.addCleanup(browsers.resize, self.browser, 1440, 900)
        browsers.resize(self.browser, 1280, 720)
        self.open("lab=13-overwritten-log")
        text, cluster, step = (self.find(part).rect for part in ("#reading", "#map", "#next"))
        self.assertLess(text["x"] + text["width"], cluster["x"])
        self.assertGreater(cluster["width"], 500)
        self.assertLess(step["y"] + step["height"], 720)
        self.assertLessEqual(self.browser.execute_script("return document.documentElement.scrollWidth"), 1280)

    def test_lab_2(self):
        self.open("lab=02-forwarding")
        client, forward, quorum = map(self.trip, ("api e1", "e1 e2", "e2 e3"))
        self.press("#next")
        self.press("#next")
        self.assertIn(f"{forward / 2:g}\u00a0ms", self.find(".mark[aria-label^=MsgProp]").get_attribute("aria-label"))
        self.go(client + forward + quorum + 1)
        proposal = (client + forward) / 2
        self.fill(proposal_ms=proposal, majority="e3", committed_ms=proposal + quorum,
                  notice_ms=proposal + quorum + forward / 2, answer_ms=self.bars()["e1"], acknowledged_ms=client)
        self.assert_all_points()

    def test_lab_13(self):
        self.open("lab=13-overwritten-log")
        before = self.text("[data-key=e1] span").removeprefix("term ")
        self.go(9000)  # during the partition
        after = self.text("#map .node.leader span").removeprefix("term ")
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
        self.choose("e3", "Make leader")
        self.go(5000)
        # To e2, forwarded to e3, and replicated to the nearer follower of e3.
        client, forward, other = map(self.trip, ("api e2", "e2 e3", "e1 e3"))
        self.assertEqual(self.headline_ms(), client + forward + min(forward, other))
        self.fill(after_move="forwarded", reads="all-members")
        self.change(self.press, "#again")
        self.choose_setting("client.balancer", "leader-aware-responses")
        self.fill(aware_ms=self.headline_ms(), saved_ms=round_robin - self.headline_ms())
        self.assert_all_points()

    def assert_gauges_are_to_scale(self):
        filled = self.browser.execute_script("""
            const width = (element) => element.getBoundingClientRect().width;
            return [...document.querySelectorAll(".gauge")].map((gauge) =>
              100 * [...gauge.children].reduce((all, part) => all + width(part), 0) / gauge.clientWidth)""")
        labels = [float(re.search(r"[\d.]+", label)[0]) for label in self.texts(".gauge + span")]
        for percent, label, full in zip(filled, labels, (100, 120, 100, 120), strict=True):  # % busy, and ms
            self.assertAlmostEqual(percent, 100 * label / full, delta=1.5)
        self.assertIn("background", self.find("#lines .key").text)

    def test_lab_15(self):
        self.open("lab=15-backup")
        self.assertGreater(self.metric("p99"), 50)
        self.assertNotIn("queue", self.text("#why"))
        # The client uses only e1.
        self.assertEqual([bar.startswith("≈") for bar in self.bars().values()], [False, True, True])
        self.assertIn("estimate", self.find("#estimate").text)
        self.assert_gauges_are_to_scale()
        self.edit_scenario('"from"', '"rate": "7Mbps", "from"')
        self.fill(limited_ms=self.headline_ms())
        self.change(self.press, "#again")
        self.change(self.press, "[data-key='transfer ams-fra']")
        self.fill(alone_ms=self.headline_ms(), full_ms=120, waits_in="queue-towards-ams")
        self.change(self.press, "[data-key='transfer ams-fra']")  # a different flow would break the lab's rules
        self.change(self.find("[data-key='discipline ams-fra'] [value=priority]").click)
        self.assertLess(self.metric("p99"), 50)
        self.assert_all_points()
        self.assert_it_is_accessible()

    def test_controls_change_only_what_labs_allow(self):
        controls = {
            "03-reads": lambda: self.choose("api", "Leader-aware client"),
            "05-leader-placement": lambda: self.choose_setting("leader", "e3"),
            "06-disks": lambda: self.type_setting("workload.concurrency", "16"),
            "08-quorum": lambda: self.change(self.press, "#add"),
            "12-five-cities": lambda: self.choose("api", "Add local proxy"),
        }
        for lab, control in controls.items():
            with self.subTest(lab):
                self.open(f"lab={lab}")
                control()
                self.assertNotIn("a given setting", " ".join(self.check()))

    def test_ten_topics_lead_from_one_to_the_next(self):
        self.open("topic=cluster")
        titles = [self.text("#task h2")]
        while self.texts("[rel=next]"):
            self.follow("[rel=next]")
            self.assertTrue(self.find("#task dfn").is_displayed())
            self.assertEqual(len(self.texts("#task a[href^='https://']")), 2)
            titles.append(self.text("#task h2"))
        self.assertEqual(len(set(titles)), 10)
        self.assertTrue(self.find("#site-map").is_displayed())
        self.assert_it_is_accessible()

    def test_lectures_take_ninety_minutes_and_their_notes_have_the_figures_shown(self):
        for lecture in ("students", "operators"):
            self.open(f"lecture={lecture}")
            self.assertRegex(self.texts(".part small")[-1], "to 90$")
            for part in range(len(self.texts(".part"))):
                self.follow(f".part [href$='part={part + 1}']")
                shown = " ".join(self.state("steps.map((step) => step.says)") + self.texts("#answer"))
                shown += "".join(f" {link['rtt_ms']:g} ms" for link in self.state("run.cluster.links"))
                if "witness" in self.text(".part[aria-current] h3"):  # its notes also say what happens if it leads
                    self.choose("e3", "Make leader")
                    self.go(1990)
                    shown += self.text("#headline")
                # The notes on a table of RTTs give network delays, to which an fsync and the CPUs add up to 3.5 ms.
                added = 3.5 if "witness" in self.text(".part[aria-current] h3") else 0
                times = [float(time) for time in re.findall(r"(\d+(?:\.\d+)?)\sms", shown)]
                for figure in re.findall(r"(\d+) ms", self.text(".part[aria-current]")):
                    self.assertTrue(figure + " ms" in shown.replace("\u00a0", " ") or
                                    any(0 <= time - int(figure) <= added for time in times), (lecture, part, figure))
        self.assert_it_is_accessible()

    def test_the_lecture_on_two_leaders_has_two_leaders(self):
        self.open("lecture=students&part=5")
        for ms, leaders in ((5050, ["e2"]), (5150, ["e2", "e3"]), (5900, ["e2", "e3"]), (6000, ["e3"])):
            self.go(ms)
            shown = self.browser.execute_script(
                "return [...document.querySelectorAll('#map .node.leader')].map((node) => node.dataset.key)")
            self.assertEqual(shown, leaders, ms)
        self.assertIn("From 5.1 s to 5.9 s there are two leaders", self.text(".part[aria-current]"))

    def test_the_projector_has_the_story_and_no_notes(self):
        self.open("lecture=operators&part=2&present=1")
        self.assertFalse(self.find("#reading").is_displayed())
        self.press("#next")
        self.assertIn("dc1", self.text("#says"))
        self.assertGreaterEqual(self.state("now"), 2000)  # the power cut


class LabsByTheirText(OnProgram, Comparing, Student):
    """The labs that CourseOnProgram does not solve. They are separate to keep the `browser` tests short."""

    def vary(self, setting, *ends):
        """@returns the rows of the table "Values" by their first cell: each side's mean, minimum and maximum"""
        settings = Select(self.find("#varied"))
        if settings.first_selected_option.text != setting:
            self.compared(settings.select_by_visible_text, setting)
        for field, value in zip(("#from", "#to"), ends):
            if self.find(field).get_property("value") != value:
                self.compared(self.retype, field, value)
        if not self.find("#values table").is_displayed():
            self.press("#values summary")
        return {name: [float(cell) for cell in self.texts(f"#values tr:nth-of-type({row}) td")]
                for row, name in enumerate(self.texts("#values [scope=row]"), 2)}

    def test_lab_3(self):
        self.open("lab=03-reads")
        self.fill(linearizable_e1_ms=self.bars()["e1"])
        self.edit_scenario("linearizable_range", "serializable_range")
        self.assertNotIn("stale", self.text("#answer"))
        self.fill(serializable_e1_ms=self.bars()["e1"], stale="serializable")
        self.change(self.press, "#again")
        self.choose("api", "Add local proxy")
        self.assert_all_points()

    def test_lab_4(self):
        self.open("lab=04-proxies")
        self.assertNotIn("Nagle", self.find("#task").text)
        ideal = float(re.search(r"which is (\d+) ms here", self.text("#task"))[1])
        self.fill(nagle_ms=self.headline_ms(), extra_ms=self.headline_ms() - ideal, waits_for="acknowledgement")
        self.edit_scenario('"nagle": true', '"nagle": false')
        self.assert_all_points()

    def test_lab_5(self):
        self.open("lab=05-leader-placement")
        self.compared(self.press, "#pin")
        self.compared(self.pick, "#side-B h2 button", "A with a leader proxy")
        self.compared(self.press, "#to-vary")
        rows = self.vary("Initial leader")
        a, b = (min(rows, key=lambda leader: rows[leader][column]) for column in (0, 3))
        self.fill(round_robin=a, proxy=b, best_ms=min(rows[a][0], rows[b][3]))
        self.compared(self.press, f"#side-A .member[data-key={a}]")  # B already has its best leader
        self.vary(f"RTT from the API server to {b}", "10", "500")
        self.fill(crossover_ms=re.search(r"about (\d+) ms", self.headline())[1])
        self.compared(self.type, f"#side-B [data-key='api {b}']", "500", Keys.ENTER)
        rows = self.vary("Initial leader")
        self.fill(beyond_crossover=min(rows, key=lambda leader: rows[leader][3]))
        self.press("#to-cluster")
        self.wait(self.find("#map").is_displayed)
        self.wait_until_simulated()
        self.choose(a, "Make leader")
        self.assert_all_points()

    def test_lab_6(self):
        self.open("lab=06-disks")
        self.assertNotIn("group commit", self.text("#task"))
        fsync = float(re.search(r"up to ([\d.]+) ms", self.text("#task"))[1])
        self.fill(syncs_per_s=round(1000 / fsync), sequential_per_s=self.metric("throughput"), shares="group-commit")
        self.type_setting("workload.concurrency", "32")
        least = self.metric("throughput")
        self.type_setting("workload.concurrency", "50")
        self.assertGreater(self.metric("throughput"), least)
        self.assertLess(self.metric("mean"), 4 * fsync)
        self.assert_all_points()

    def test_lab_7(self):
        self.open("lab=07-timers")
        self.fill(guide_ms=10 * self.trip("e1 e2"), earliest="one")
        self.type_setting("member.election_timeout", "10s")
        self.type_setting("member.heartbeat_interval", "250ms")
        self.assertRegex(self.check()[3], r"\d ms is above the limit")
        self.type_setting("member.election_timeout", "2.5s")
        self.assert_all_points()

    def test_lab_8(self):
        self.open("lab=08-quorum")
        for _ in range(2):
            self.assertNotEqual(self.text("#bands"), "")
            self.change(self.press, "#add")
        self.assertEqual(self.text("#bands"), "")
        self.fill(majority=3, lost_of_even=1, lost_of_3=1)
        self.assert_all_points()

    def test_lab_9(self):
        self.open("lab=09-stacked")
        bars = {member: float(bar.removesuffix(" ms")) for member, bar in self.bars().items()}
        self.fill(beside_leader_ms=bars[self.find("#map .node.leader").get_attribute("data-key")],
                  worst_ms=max(bars.values()), mean_ms=self.headline_ms(), lost_together="stacked")
        self.assert_all_points()

    def test_lab_10(self):
        self.open("lab=10-large-objects")
        self.fill(large_ms=self.metric("mean"), grows="congestion-window")
        remains = {}
        for link in ("api e2", "e2 e3"):
            self.change(self.type, f"#map [data-key='{link}']", "1", Keys.ENTER)
            remains[link.replace(" ", "-")] = self.metric("mean")
            self.change(self.press, "#again")
        self.edit_scenario("1MB", "1KiB")
        self.fill(small_ms=self.metric("mean"), dearer_way=min(remains, key=remains.get))
        self.change(self.press, "#again")
        self.type_setting("workload.rate", "2/s")
        self.assertLess(self.metric("p50"), 600)
        self.assert_all_points()

    def test_lab_11(self):
        def effect(rows):
            _, minima, maxima = zip(*rows)
            return "shown" if max(minima) > min(maxima) else "not-shown"

        self.open("lab=11-statistics")
        self.assertNotRegex(self.find("#task").text, r"same (\w+ )?seed")
        ends = re.search(r"from ([\d.]+) to ([\d.]+) ms", self.text("#task")).groups()
        self.compared(self.press, "#pin")
        self.compared(self.press, "#to-vary")
        self.fill(leader=effect(self.vary("Initial leader").values()))
        self.assertEqual(self.headline(), "How does the initial leader affect the result?")
        rows = list(self.vary("RTT of all links", *ends).values())
        self.fill(links=effect(rows), links_ms=f"{rows[-1][0] - rows[0][0]:.2f}", pairs="same-seed")
        self.assert_all_points()

    def test_lab_12(self):
        self.open("lab=12-five-cities")
        self.choose_setting("leader", "milan")
        rtts = sorted(map(self.trip, ("amsterdam milan", "frankfurt milan", "london milan", "milan stockholm")))
        self.fill(milan_quorum_ms=rtts[1], stockholm_matters="no")
        self.type_setting("member.heartbeat_interval", "50ms")
        self.type_setting("member.election_timeout", "500ms")
        self.choose("api", "Add local proxy")
        self.assertLess(self.metric("p50"), 22)
        self.assert_all_points()

    def test_a_stopped_transfer_keeps_its_settings_across_a_reload(self):
        self.open("lab=15-backup")
        self.edit_scenario('"from"', '"rate": "7Mbps", "from"')
        before = self.ask("explain", scenario=self.scenario())["settings"]["background"]
        self.change(self.press, "[data-key='transfer ams-fra']")
        self.browser.refresh()
        self.wait_until_simulated()
        self.change(self.press, "[data-key='transfer ams-fra']")
        self.assertEqual(self.ask("explain", scenario=self.scenario())["settings"]["background"], before)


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
        self.assertEqual(self.texts(".crumbs, [rel=next]"), ["Assigned to Zoë Lee · 15 min"])
        self.do_lab_1()
        self.assert_all_points()
        self.press("#tabs [data-key=learn]")
        self.assertEqual(self.wait(lambda: self.texts("[data-kind=lab] .score")), ["5 of 5 points"])
        self.assertEqual(len(self.texts("[data-kind=lab] li")), 1)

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
