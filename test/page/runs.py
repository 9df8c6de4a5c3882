# SPDX-License-Identifier: GPL-2.0-only
"""A long simulation leaves the page usable."""
from page import FIRST_BARS, Page
from places import OnFile, OnProgram

LONG = {"extends": "baseline", "description": "long", "workload": {"rate": "1000/s", "count": 300000}}  # half a minute


class LongRuns:
    def begin(self):
        self.open()
        self.apply(LONG)
        self.wait(self.find("#stop").is_displayed)

    def opacity(self):
        return float(self.find("#headline").value_of_css_property("opacity"))

    def test_shows_what_it_has_and_answers_clicks(self):
        self.begin()
        self.wait(lambda: self.state("run.cluster.description") == "long")
        self.press("#more")
        self.assertTrue(self.find("#settings").is_displayed())
        self.press("#close")
        self.wait(lambda: self.opacity() < 0.5)
        self.assertTrue(self.state("busy"))
        self.press("#stop")
        self.wait_until_simulated()
        self.assertEqual(self.opacity(), 1)
        self.assertIn("Partial results", self.text("#figures"))
        self.change(self.press, "#undo")
        self.assertEqual(self.bars(), FIRST_BARS)

    def test_gives_way_to_a_change(self):
        self.begin()
        self.change(self.press, "#undo")
        self.assertEqual(self.bars(), FIRST_BARS)

    def test_messages_of_a_late_moment_are_fetched(self):
        self.open_scenario({"extends": "baseline", "transport": "message",
                            "workload": {"rate": "100/s", "count": 4000}})
        self.assertLess(self.state("run.history.window[1]"), 39000)
        self.go(39000.0007)
        self.wait_until_simulated()
        self.assertTrue(self.texts(".mark.copy"))


class RunsOnProgram(OnProgram, LongRuns, Page):
    pass


class RunsOnFile(OnFile, LongRuns, Page):
    pass
