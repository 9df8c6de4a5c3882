#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-only
"""Tests the built manual in Chromium, from file://. The variable SITE names its folder [build/site]."""
import json
import os
import sys
import tempfile
import unittest
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

from selenium import webdriver
from selenium.webdriver.common.by import By
from selenium.webdriver.support.wait import WebDriverWait

sys.dont_write_bytecode = True
sys.path.insert(0, str(Path(__file__).resolve().parent / "page"))
import browsers  # noqa: E402

ROOT = Path(__file__).resolve().parent.parent
SITE = Path(os.environ.get("SITE", ROOT / "build/site")).resolve()
BASE = SITE.as_uri() + "/"
FIRST_HITS = {
    "getting-started/installation.html": ["install"],
    "getting-started/tutorial.html": ["tutorial"],
    "guides/latency-and-capacity.html": ["latency", "p99", "throughput", "saturation"],
    "guides/leader-failover.html": ["failover"],
    "guides/quorum-loss.html": ["quorum", "disaster recovery"],
    "guides/choose-regions.html": ["RTT", "multi-region"],
    "guides/disks-and-cpu.html": ["fsync", "WAL", "CPU"],
    "guides/python.html": ["Python"],
    "developers/ns3-module.html": ["ns-3"],
}


class Site(unittest.TestCase):
    browser: webdriver.Chrome

    @classmethod
    def setUpClass(cls) -> None:
        if not (SITE / "index.html").exists():
            raise FileNotFoundError(f"{SITE} has no index.html: `mkdocs build` writes it")
        profile = cls.enterClassContext(tempfile.TemporaryDirectory(ignore_cleanup_errors=True))
        options = webdriver.ChromeOptions()
        # No name resolves, so a request is recorded but never sent.
        flags = [*browsers.CHROMIUM_FLAGS, f"user-data-dir={profile}", "host-resolver-rules=MAP * ~NOTFOUND"]
        for flag in flags + ["no-sandbox"] * (os.geteuid() == 0):
            options.add_argument("--" + flag)
        options.set_capability("goog:loggingPrefs", {"browser": "WARNING", "performance": "ALL"})
        cls.browser = webdriver.Chrome(options=options)
        cls.addClassCleanup(cls.browser.quit)

    def setUp(self) -> None:
        browsers.resize(self.browser, 1280, 900)

    def tearDown(self) -> None:
        """Every test also checks that the pages requested only files of the site, and logged no error."""
        events = (json.loads(entry["message"])["message"] for entry in self.browser.get_log("performance"))
        requests = {event["params"]["request"]["url"] for event in events
                    if event["method"] == "Network.requestWillBeSent"
                    and event["params"]["documentURL"].startswith(BASE)}
        self.assertTrue(requests)
        self.assertEqual([url for url in requests if not url.startswith((BASE, "data:", "blob:"))], [])
        self.assertEqual([entry["message"] for entry in self.browser.get_log("browser")], [])

    def wait_for(self, expression: str) -> Any:
        wait = WebDriverWait(self.browser, browsers.PATIENCE_S, poll_frequency=0.05)
        return wait.until(lambda browser: browser.execute_script(f"return {expression}"), expression)

    def enter(self, query: str) -> None:
        """Enters the whole query at once, so that no result of a shorter one appears first."""
        self.browser.execute_script("""const field = document.forms.search.query;
            field.value = arguments[0];
            field.dispatchEvent(new KeyboardEvent("keyup"));""", query)

    def first_hit(self, query: str) -> str:
        self.enter("")
        self.wait_for("!document.querySelector('.md-search-result__link')")
        self.enter(query)
        link = self.wait_for("document.querySelector('.md-search-result__link')?.href")
        return str(urlsplit(link.removeprefix(BASE)).path)

    def test_the_first_hit_is_the_right_page(self) -> None:
        self.browser.get(BASE + "reference/glossary.html")
        self.browser.find_element(By.NAME, "query").click()
        expected = {query: page for page, queries in FIRST_HITS.items() for query in queries}
        self.assertEqual({query: self.first_hit(query) for query in expected}, expected)

    def test_every_page_is_in_the_menu_and_fits_a_phone(self) -> None:
        browsers.resize(self.browser, 390, 800)
        pages = [page.relative_to(ROOT / "docs").with_suffix(".html") for page in sorted(ROOT.glob("docs/**/*.md"))]
        self.browser.get(BASE + "index.html")
        menu = self.wait_for("[...document.querySelectorAll('a.md-nav__link')].map((link) => link.href)")
        for page in pages:
            with self.subTest(page=str(page)):
                self.assertIn(f"{BASE}{page}", menu)
                self.browser.get(f"{BASE}{page}")
                self.assertLessEqual(self.wait_for("document.documentElement.scrollWidth"), 390)
                paragraphs = self.wait_for("[0, ...document.querySelectorAll('article p')].map((p) => p.innerText)")
                self.assertNotRegex("\n".join(paragraphs[1:]), r"```|\| *:?--", "a block or a table is shown as text")

    def test_the_menu_opens_the_web_app(self) -> None:
        self.browser.get(BASE + "guides/leader-failover.html")
        self.browser.get(self.wait_for("document.querySelector('.md-nav a[href$=\"etcdlab.html\"]').href"))
        self.assertEqual(self.browser.current_url.partition("#")[0], BASE + "etcdlab.html")
        self.wait_for("window.etcdlab?.state.busy === false")
        self.assertEqual(self.browser.execute_script("return etcdlab.state.trouble"), "")


if __name__ == "__main__":
    unittest.main(verbosity=2)
