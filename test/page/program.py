# SPDX-License-Identifier: GPL-2.0-only
"""The program ends, and its page stays open."""
from page import Page
from places import OnProgram
from selenium.webdriver.common.keys import Keys


class EndOnProgram(OnProgram, Page):
    def loaded(self):
        return self.browser.execute_script("return performance.getEntriesByType('resource').map(({ name }) => name)")

    def end_program(self):
        self.server.terminate()
        self.server.wait()

    def test_the_page_goes_on_by_itself(self):
        rtts = {"api-e1": 250, "api-e2": 50, "api-e3": 110, "e1-e2": 300, "e2-e3": 160, "e1-e3": 160}
        self.open_scenario({"links": {link: {"rtt": f"{ms}ms"} for link, ms in rtts.items()}, "leader": "e2",
                            "member": {"disk": "ideal", "cpu": "ideal"}, "workload": {"concurrency": 1}})
        self.wait(lambda: {"engine.js", "engine.wasm"} <= {name.split("/")[-1] for name in self.loaded()})
        self.end_program()
        self.change(self.type, "[data-key='api e1']", "20", Keys.ENTER)
        self.assertEqual(self.bars()["e1"], "480 ms")
