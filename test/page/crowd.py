# SPDX-License-Identifier: GPL-2.0-only
"""A class of thirty opens the page at the same moment."""
import concurrent.futures
import json
import threading
import urllib.request

from browsers import PATIENCE_S
from page import FIRST_BARS, Page
from places import OnProgram, OnWebServer

READERS = 30
WINDOWS = 3  # of them are real ones; the others load and ask what a browser does


class Crowd:
    def load(self, path="", question=None):
        body = None if question is None else json.dumps(question).encode()
        with urllib.request.urlopen(self.address + path, body, PATIENCE_S) as answer:  # throws if it is refused
            return answer.read().decode("latin-1")

    def test_everybody_sees_the_cluster(self):
        together = threading.Barrier(READERS - WINDOWS + 1)

        def reader():
            together.wait()
            return self.read()

        self.browser.get("about:blank")
        with concurrent.futures.ThreadPoolExecutor(READERS) as pool:
            readers = [pool.submit(reader) for _ in range(READERS - WINDOWS)]
            together.wait()
            for _ in range(WINDOWS):
                self.browser.execute_script("window.open(arguments[0], '_blank', 'noopener')",
                                            self.address + "#view=messages")
            self.assertEqual(len({each.result() for each in readers}), 1)
        _, *windows = self.browser.window_handles
        self.assertEqual(len(windows), WINDOWS)
        for window in windows:
            self.browser.switch_to.window(window)
            self.wait_until_simulated()
            self.assertEqual(self.bars(), FIRST_BARS)


class CrowdOnProgram(OnProgram, Crowd, Page):
    def read(self):
        self.assertIn("</html>", self.load())
        question = {"scenario": json.dumps({"extends": "baseline"})}
        return self.load("cluster", question) + self.load("history", question)


class CrowdOnWebServer(OnWebServer, Crowd, Page):
    def read(self):
        return self.load() + self.load("engine.js") + self.load("engine.wasm")
