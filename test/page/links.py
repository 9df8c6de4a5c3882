# SPDX-License-Identifier: GPL-2.0-only
"""A link brings back what somebody saw, in any browser and wherever the page is."""
import base64
import json
import zlib

import browsers
from page import Page
from places import OnFile, OnProgram
from selenium.webdriver.common.keys import Keys

CHANGED = {"extends": "baseline", "transport": "message", "leader": "e1",
           "description": "Zürich & <b>\"Genève\"</b> 50% #1"}


def packed(content):
    """What follows # in a link."""
    return "1" + base64.urlsafe_b64encode(zlib.compress(json.dumps(content).encode())).decode().rstrip("=")


def unpacked(link):
    letters = link.split("#1", 1)[1]
    return json.loads(zlib.decompress(base64.urlsafe_b64decode(letters + "=" * (-len(letters) % 4))))


class Links:
    def address_bar(self):
        """The page's address, when it has what the page shows."""
        shown = self.find("#scenario").get_attribute("value")
        self.wait(lambda: "#1" in self.browser.current_url and unpacked(self.browser.current_url)["scenario"] == shown)
        return self.browser.current_url

    def test_a_bookmark_of_an_earlier_version(self):
        self.open_scenario(CHANGED)
        self.assertEqual(self.scenario(), CHANGED)

    def test_another_browser_shows_the_same(self):
        self.open()
        self.change(self.apply, CHANGED)
        link, bars = self.address_bar(), self.bars()
        self.assertLess(len(link.split("#")[1]), 300)
        with browsers.started("chromium") as other, self.using(other):  # Firefox' links, too
            other.get(link)
            self.wait_until_simulated()
            self.assertEqual(self.scenario(), CHANGED)
            self.assertEqual(self.bars(), bars)

    def test_what_newer_pages_add_is_kept(self):
        self.open(packed({"scenario": json.dumps(CHANGED), "places": {"e1": {"x": 100, "y": 50}}, "mood": ["good"]}))
        self.assertEqual(self.scenario(), CHANGED)
        self.change(self.type, "[data-key='api e1']", "20", Keys.ENTER)
        self.assertEqual(unpacked(self.address_bar())["mood"], ["good"])

    def test_a_link_that_was_cut_off_is_told(self):
        link = packed({"scenario": json.dumps(CHANGED)})
        self.open(link[:len(link) // 2])
        self.assertIn("incomplete", self.find("#error").text)

    def test_labs_and_stories_have_names(self):
        self.open("lab=02-forwarding")
        self.assertRegex(self.find("#task h2").text, "(?i)forward|follower")
        self.open("story=no-leader&at=6")
        self.assertEqual(self.text("#headline"), "Writes are unavailable.")
        self.open("story=partitoin")
        self.assertIn("partition", self.text("#error"))

    def test_an_older_link_keeps_its_pinned_marks(self):
        pinned = {"operation": "write", "mean": 500, "ways": [["api", "e1", 800]]}
        self.open(packed({"scenario": json.dumps({"extends": "baseline"}), "pinned": pinned}))
        self.assertEqual(self.text("#pinned"), "Pinned: 500 ms. Latency is now 50 ms lower.")
        self.assertEqual(len(self.texts(".before")), 1)
        self.press("#unpin")
        self.assertEqual((self.text("#pinned"), self.texts(".before")), ("", []))

    def test_a_chat_breaks_a_link_into_lines(self):
        link = packed({"scenario": json.dumps(CHANGED)})
        self.open(f"{link[:60]}%0A{link[60:]}")
        self.assertEqual(self.scenario(), CHANGED)


class LinksOnProgram(OnProgram, Links, Page):
    pass


class LinksOnFile(OnFile, Links, Page):
    pass
