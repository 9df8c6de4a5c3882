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
        self.open()
        self.wait(lambda: {"engine.js", "engine.wasm"} <= {name.split("/")[-1] for name in self.loaded()})
        self.end_program()
        self.change(self.type, "[data-key='api e1']", "20", Keys.ENTER)
        self.assertEqual(self.bars()["e1"], "480 ms")
