# SPDX-License-Identifier: GPL-2.0-only
"""The user's work is one document: every tab shows it, it is always saved, and no link replaces it."""
import json
import random

import browsers
from compare import Comparing
from links import packed, unpacked
from page import FIRST_BARS, Page
from places import OnFile, OnProgram
from selenium.webdriver.common.keys import Keys
from selenium.webdriver.support.expected_conditions import alert_is_present
from selenium.webdriver.support.ui import Select

EDITED_BARS = FIRST_BARS | {"e1": "480 ms"}  # with 20 ms instead of 250 from the API server to e1
WITNESS = {"dc1 dc2": 2, "dc1 witness": 40, "dc2 witness": 42}
MEMBERS = {"dc1": "e1", "dc2": "e2", "witness": "e3"}
# Holds the requests for a sweep's points back, from the program and from the app's own engine, until release().
HOLD_POINTS = """
    const [fetch, post] = [window.fetch, Worker.prototype.postMessage];
    const hold = (what, send) => (what === "point" ? new Promise((go) => held.push(go)).then(send) : send());
    window.held = [];
    window.fetch = (what, options) => hold(what, () => fetch(what, options));
    Worker.prototype.postMessage = function (message) { hold(message[0], () => post.call(this, message)); };
    window.release = () => {
      [window.fetch, Worker.prototype.postMessage] = [fetch, post];
      for (const go of held) go();
    };"""


class Documents(Comparing):
    def edit(self):
        self.change(self.type, "#map [data-key='api e1']", "20", Keys.ENTER)

    def test_a_cluster_outlasts_other_tabs_a_reload_and_a_new_visit(self):
        self.open()
        self.edit()
        for view in ("sites", "learn"):
            self.tab(view)
            self.reload()
            self.tab("cluster")
            self.assertEqual(self.bars(), EDITED_BARS, view)
        self.visit()
        self.assertEqual(self.bars(), EDITED_BARS)

    def test_regions_says_that_it_cannot_show_a_cluster_without_sites(self):
        self.open()
        self.edit()
        self.tab("sites")
        self.assertEqual(self.text("#headline"), "Regions cannot show this cluster.")
        self.assertIn("It has no sites.", self.text("#why"))
        self.assertFalse(self.find("#site-map").is_displayed())
        self.assert_it_is_accessible()

    def test_an_rtt_that_is_edited_in_one_tab_holds_in_all(self):
        self.open("table=witness")
        self.tab("cluster")
        self.change(self.type, "#map [data-key='e1 e2']", "5", Keys.ENTER)
        self.reload()
        self.tab("sites")
        self.assertEqual(sorted(self.texts("#site-trips b")), ["40", "42", "5"])
        self.assertEqual(self.texts(".site:has(.api) strong"), ["dc1", "dc2"])
        self.assertEqual(sorted(self.state("placement.question")), ["api_servers", "table"])
        self.compared(self.press, "#to-sizes")
        self.assertEqual(self.find("#side-B [data-key='dc1 dc2']").get_property("value"), "5")
        self.compared(self.type, "#side-A [data-key='dc1 dc2']", "7", Keys.ENTER)
        self.tab("cluster")
        self.assertEqual(self.find("#map [data-key='e1 e2']").get_property("value"), "7")

    def test_regions_shows_a_cluster_that_its_table_would_not_choose_with_its_own_disks(self):
        sites = {"a": ["x", "y"], "b": ["z"]}
        scenario = {"topology": {"type": "stacked", "members": ["x", "y", "z"], "sites": sites}, "leader": "x",
                    "links": {"a-b": {"rtt": "30ms"}}, "default_link": {"rtt": "1ms", "jitter": "1us"},
                    "member": {"disk": "ideal", "cpu": "ideal"}, "workload": {"rate": "10/s", "count": 30}}
        table = ",a,b,c\na,,10,10\nb,,,10\n"
        self.open(packed({"view": "sites", "sites": {"table": table}, "scenario": json.dumps(scenario)}))
        self.assertEqual(self.text("#headline"), "Placing them in 2 × a and b is less fault-tolerant.")
        # With the leader in a: 1 ms for the quorum, after 0, 1 and 30 ms to the leader.
        self.assertAlmostEqual(self.state("advice.choices.at(-1).leaders.a.mean_ms"), 1 + 31 / 3, delta=0.1)
        self.assertIn("ignore your cluster's link properties other than RTTs", self.text("#remarks"))
        self.assertEqual(self.scenario(), scenario)
        self.change(self.press, ".choice:first-child")
        self.assertEqual(self.state("run.cluster.settings['member.disk'].value"), "ideal")
        self.assertEqual(self.scenario()["workload"], scenario["workload"])
        self.assertIn("30", self.texts("#site-trips b"))

    def test_a_pasted_cluster_is_saved_and_stays_whole_when_its_table_grows(self):
        scenario = {"topology": {"members": ["x", "y", "z"], "sites": {"a": ["x", "api"], "b": ["y"], "c": ["z"]}},
                    "default_link": {"rtt": "1ms"}, "leader": "z",
                    "links": {"a-b": {"rtt": "8ms"}, "a-c": {"rtt": "24ms", "loss": "1%"}, "b-c": {"rtt": "28ms"}}}
        self.open()
        self.change(self.paste, json.dumps(scenario))
        self.visit()
        self.assertEqual(self.scenario(), scenario)
        self.tab("sites")
        self.press("#own-table")
        self.find("#csv").clear()
        self.find("#csv").send_keys("c,d,9\nb,d,5\na,d,4\nb,c,28\na,c,24\na,b,8")
        self.wait(lambda: "between c and b" in self.text("#read") and "4 sites" in self.text("#read"))
        self.press("#use")
        self.wait(lambda: self.texts(".elsewhere") == ["d"])
        self.assertEqual(self.scenario(), scenario)

    def test_share_waits_for_a_pending_edit(self):
        self.open()
        self.browser.execute_script("navigator.clipboard.writeText = async (text) => { window.copied = text; }")
        self.type("#map [data-key='api e1']", "20")
        self.press("#share")
        link = self.wait(lambda: self.browser.execute_script("return window.copied"))
        self.assertEqual(json.loads(unpacked(link)["scenario"])["links"]["api-e1"], {"rtt": "20ms"})

    def test_save_waits_for_a_sweep_and_each_view_keeps_its_settings(self):
        self.open("example=crossover")
        self.headline()
        self.compared(self.retype, "#to", "420")
        self.browser.execute_script(HOLD_POINTS)
        self.retype("#from", "400")
        self.wait(lambda: self.browser.execute_script("return held.length > 0"))

        def save_and_release():
            self.pick("#export", "Report")
            self.browser.execute_script("setTimeout(release, 500)")

        report = self.saved(save_and_release).decode()
        self.assertIn("reaches about 410", report)
        self.assertNotRegex(report, "Simulating the curves|preliminary")
        self.compared(self.press, "#to-breakdown")
        self.tab("learn")
        self.tab("compare")
        self.compared(self.press, "#to-vary")
        self.assertEqual([self.find(end).get_property("value") for end in ("#from", "#to")], ["400", "420"])

        self.open("table=witness")
        self.change(self.press, ".cut[data-key=dc1]")
        self.tab("cluster")
        self.assertEqual([fault["target"] for fault in self.state("run.history.faults")], ["dc1"])

    def test_objectives_and_failure_rates_are_values_and_are_kept(self):
        self.open_scenario({"extends": "lan", "leader": "e1"})
        self.tab("compare")
        self.headline()
        for control in ("#to-failures", "#set-objectives", "#set-rates"):
            self.compared(self.press, control)
        rate = "#failures [data-key$='failures per year']"
        self.compared(self.type, rate, "3", Keys.ENTER)
        self.compared(self.type, "#failures [data-key*='outage'][data-key$='objective in s']", "60", Keys.ENTER)
        singles = "#failures [data-key^='Single failures survived']"
        self.assertRegex(self.find(singles).get_attribute("placeholder"), r"^\d+$")
        self.assertIn("objectives", self.compared(self.type, singles, "1", Keys.ENTER))
        self.assertNotIn("cannot be used", self.text("#compared"))
        for _ in range(2):
            self.compared(self.press, "#set-rates")
        self.tab("cluster")
        self.tab("compare")
        self.headline()
        self.assertEqual(self.find(rate).get_property("value"), "3")

    def test_every_numeric_setting_can_be_varied(self):
        self.open("example=crossover")
        self.headline()
        settings = Select(self.find("#varied"))
        for name in ("Concurrent requests per API server", "workload.key_skew", "Factor for all RTTs"):
            self.assertIn(name, self.texts("#varied option"))
        self.compared(settings.select_by_visible_text, "Factor for all RTTs")
        row = self.texts("#values [scope=row]").index("2") + 2
        means = self.texts(f"#values tr:nth-of-type({row}) td")[::3]
        self.assertEqual([round(float(mean)) for mean in means], [2 * 450, 2 * 210])

    def test_a_link_and_an_example_leave_the_own_work_in_the_list(self):
        self.open()
        self.edit()
        self.visit("table=witness")
        self.visit()  # only looking at a link changes nothing
        self.assertEqual(self.bars(), EDITED_BARS)
        self.press("#to-gallery")
        self.change(self.press, "#gallery [data-key=three-regions]")
        self.change(self.apply, {"extends": "three-regions", "seed": 2})
        self.press("#to-gallery")
        self.wait(lambda: self.texts("#saved-work span")[1:] == ["3 members"])
        self.assertRegex(self.texts("#saved-work span")[0], "^3 members in us-east")
        self.assert_it_is_accessible()
        self.change(self.press, "#saved-work li:last-child button")
        self.assertEqual(self.bars(), EDITED_BARS)
        self.press("#to-gallery")
        self.find("#saved-work [aria-label^=Delete]").click()
        self.wait(lambda: alert_is_present()(self.browser)).accept()
        self.visit()
        self.assertEqual(self.bars(), EDITED_BARS)

    def test_two_browser_tabs_edit_one_document(self):
        self.open()
        self.edit()
        first = self.browser.current_window_handle
        self.browser.switch_to.new_window("tab")
        self.visit()
        self.change(self.type, "#map [data-key='api e3']", "10", Keys.ENTER)
        self.browser.close()
        self.browser.switch_to.window(first)
        self.wait(lambda: self.bars() == EDITED_BARS | {"e3": "330 ms"})
        self.change(self.press, "#undo")
        self.assertEqual(self.bars(), EDITED_BARS)

    def test_without_storage_it_says_so_once_and_the_address_has_the_work(self):
        self.open()
        self.browser.execute_script("""
            sessionStorage.clear();
            Storage.prototype.setItem = () => { throw new DOMException("", "QuotaExceededError"); };""")
        self.edit()
        self.assertIn("cannot save your work", self.text("#toast"))
        self.browser.execute_script("document.getElementById('toast').textContent = ''")
        self.change(self.type, "#map [data-key='api e3']", "10", Keys.ENTER)
        self.change(self.press, "#undo")
        self.assertEqual(self.text("#toast"), "")
        self.wait(lambda: unpacked(self.browser.current_url)["scenario"] == self.state("work.scenario"))
        self.reload()
        self.assertEqual(self.bars(), EDITED_BARS)


class Model:
    """What the app should have: each version is the RTTs, the site without power, and the view of its last use."""

    def __init__(self):
        self.rtts, self.cut = WITNESS, None
        self.undo, self.redo = [], []
        self.views = ["sites"]  # the browser's history

    def edit(self, rtts, cut):
        self.undo.append((self.rtts, self.cut, self.views[-1]))
        self.rtts, self.cut, self.redo = rtts, cut, []

    def step(self, source, target):
        target.append((self.rtts, self.cut, self.views[-1]))
        self.rtts, self.cut, self.views[-1] = source.pop()


class AnySequence(Comparing):
    """Edits, tab switches, reloads, Back, Undo and Redo in random order."""
    STEPS = 8

    def edit(self, model, draw):
        view = model.views[-1]
        if view == "sites":
            site = draw.choice([site for site in MEMBERS if site != model.cut])
            self.change(self.press, f".cut[data-key={site}]")
            return model.edit(model.rtts, site)
        sites = draw.choice(list(WITNESS))
        rtt = draw.choice([rtt for rtt in range(1, 60) if rtt != model.rtts[sites]])
        nodes = " ".join(MEMBERS[site] for site in sites.split())
        field = f"#map [data-key='{nodes}']" if view == "cluster" else f"#side-A [data-key='{sites}']"
        self.change(self.retype, field, str(rtt))
        return model.edit(model.rtts | {sites: rtt}, model.cut)

    def act(self, model, draw):
        """@returns what it did"""
        possible = ["tab", "tab", "reload"] + ["back"] * (len(model.views) > 1)
        if model.views[-1] != "learn":
            possible += ["edit"] * 3 + ["undo"] * 2 * bool(model.undo) + ["redo"] * 2 * bool(model.redo)
        action = draw.choice(possible)
        if action == "edit":
            self.edit(model, draw)
        elif action == "tab":
            model.views.append(draw.choice(sorted({"cluster", "compare", "sites", "learn"} - {model.views[-1]})))
            self.tab(model.views[-1])
        elif action == "reload":
            self.reload()
        elif action == "back":
            model.views.pop()
            self.browser.back()
        else:
            model.step(*((model.undo, model.redo) if action == "undo" else (model.redo, model.undo)))
            self.change(self.press, f"#{action}")
        self.wait(lambda: self.state("route.view") == model.views[-1])
        self.headline()
        return action

    def assert_it_has(self, model, done):
        work = self.state("work")
        scenario = json.loads(work["scenario"])
        cluster = self.ask("cluster", scenario=scenario)
        site_of = {node["name"]: node["site"] for node in cluster["nodes"]}
        rtts = {" ".join(site_of[end] for end in link["ends"]): link["rtt_ms"] for link in cluster["links"]}
        self.assertEqual(rtts, model.rtts, done)
        self.assertEqual([fault["target"] for fault in scenario.get("faults", [])], [model.cut] * bool(model.cut), done)
        self.assertEqual([node["site"] for node in cluster["nodes"] if node["api"]], ["dc1", "dc2"], done)
        if model.views[-1] == "sites":
            self.assertEqual(sorted(map(int, self.texts("#site-trips b"))), sorted(model.rtts.values()), done)

    def test_the_document_is_that_of_a_model_and_its_link_gives_the_same_numbers(self):
        other = self.enterContext(browsers.started())
        for seed in range(self.sequences):
            draw, model, done = random.Random(seed), Model(), [seed]
            self.open("table=witness")
            for _ in range(self.STEPS):
                done.append(self.act(model, draw))
                self.assert_it_has(model, done)
            if model.views[-1] != "cluster":
                self.tab("cluster")
            link, numbers = self.link(), (self.bars(), self.state("run.text"))
            with self.using(other):
                self.forget("")
                self.visit(link)
                self.assertEqual((self.bars(), self.state("run.text")), numbers, done)


class DocumentsOnProgram(OnProgram, Documents, Page):
    pass


class DocumentsOnFile(OnFile, Documents, Page):
    pass


class AnySequenceOnProgram(OnProgram, AnySequence, Page):
    sequences = 5


class AnySequenceOnFile(OnFile, AnySequence, Page):
    sequences = 50
