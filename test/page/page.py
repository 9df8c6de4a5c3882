# SPDX-License-Identifier: GPL-2.0-only
"""What tests do with the page, as a reader would."""
import contextlib
import json
import unittest
import urllib.parse

import browsers
import hands
from places import ROOT
from selenium.webdriver import ActionChains
from selenium.webdriver.common.by import By
from selenium.webdriver.common.keys import Keys
from selenium.webdriver.support.ui import WebDriverWait

# The closed form in analysis/closed-form, on the thesis' links, with disks that cost nothing.
FIRST_BARS = {"e1": "710 ms", "e2": "210 ms", "e3": "430 ms"}


class Page(unittest.TestCase):
    """Its tests share a browser. A class beside it (places.py) gives the address."""
    moving = False  # else time passes by itself

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.browser = cls.enterClassContext(browsers.started(moving=cls.moving))
        cls.hand = hands.hand(cls.browser, "mouse")

    def tearDown(self):
        self.forget("")
        if browsers.NAME == "chromium":
            notes = self.browser.get_log("browser")
            self.assertEqual([note["message"] for note in notes if note["source"] != "network"], [])

    def forget(self, kind):
        """Remove what the web app has saved under names that begin like this."""
        self.browser.execute_script("""
            for (const storage of location.protocol.match(/http|file/) ? [localStorage, sessionStorage] : [])
              for (const key of Object.keys(storage))
                if (key.startsWith(`etcdlab ${arguments[0]}`)) storage.removeItem(key);""", kind)

    def open(self, link="view=messages"):
        """Visit the web app, by default in the cluster view, as a user who has saved no clusters."""
        self.forget("work ")
        self.visit(link)

    def visit(self, link=""):
        """@param link the part of its address after "#\""""
        self.browser.get("about:blank")  # else the page that is open would only follow the link
        self.browser.get(self.address + (f"#{link}" if link else ""))
        self.wait_until_simulated()

    def reload(self):
        self.browser.refresh()
        self.wait_until_simulated()

    @contextlib.contextmanager
    def using(self, browser):
        """Act in another browser."""
        own = self.browser, self.hand
        self.browser, self.hand = browser, hands.hand(browser, "mouse")
        try:
            yield
        finally:
            self.browser, self.hand = own

    def tab(self, view):
        self.press(f"#tabs [data-key={view}]")
        self.wait(lambda: self.state("route.view") == view)
        self.wait_until_simulated()

    def link(self):
        """What Share copies, from "#" on."""
        return self.browser.execute_async_script("etcdlab.session.link().then(arguments[0])").split("#")[1]

    def open_scenario(self, scenario):
        """As bookmarks of earlier versions do."""
        self.open(urllib.parse.quote(json.dumps(scenario), safe="!'()*"))

    def wait(self, condition):
        return WebDriverWait(self.browser, browsers.PATIENCE_S, poll_frequency=0.02).until(lambda _: condition())

    def state(self, path):
        return self.browser.execute_script(f"return window.etcdlab?.state.{path}")

    def wait_until_simulated(self):
        self.wait(lambda: self.state("busy") is False)
        # The last changes of size are drawn.
        self.browser.execute_async_script("requestAnimationFrame(() => requestAnimationFrame(arguments[0]))")

    def find(self, selector):
        return self.wait(lambda: self.browser.find_element(By.CSS_SELECTOR, selector))

    def texts(self, selector):
        texts = self.browser.execute_script(
            "return [...document.querySelectorAll(arguments[0])].map((each) => each.textContent)", selector)
        return [" ".join(text.split()) for text in texts]

    def text(self, selector):
        return " ".join(self.texts(selector))

    def assert_it_is_accessible(self):
        self.browser.execute_script((ROOT / "build/axe/node_modules/axe-core/axe.min.js").read_text(encoding="utf-8"))
        found = self.browser.execute_async_script("window.axe.run().then(({ violations }) => arguments[0](violations))")
        self.assertEqual([(rule["id"], node["html"]) for rule in found for node in rule["nodes"]], [])

    def press(self, selector):
        self.hand.press(self.find(selector))

    def type(self, selector, *keys):
        self.hand.enter(self.find(selector))
        self.wait(lambda: self.browser.switch_to.active_element == self.find(selector))
        ActionChains(self.browser).send_keys(*keys).perform()

    def retype(self, selector, value):
        self.find(selector).send_keys(Keys.CONTROL, "a")
        ActionChains(self.browser).send_keys(value, Keys.ENTER).perform()

    def paste(self, text):
        """Firefox ignores the clipboardData that is passed to an event's constructor."""
        self.browser.execute_script(
            "const data = new DataTransfer(); data.setData('text', arguments[0]);"
            "const event = new ClipboardEvent('paste', { cancelable: true });"
            "document.dispatchEvent(Object.defineProperty(event, 'clipboardData', { value: data }))", text)

    def change(self, action, *arguments):
        """Do something, and wait until the cluster after it has been simulated."""
        before = self.state("work.scenario")
        action(*arguments)
        self.wait(lambda: self.state("work.scenario") != before or self.state("trouble"))
        self.wait_until_simulated()
        self.assertEqual(self.state("trouble"), "")

    def choose(self, node, item):
        """In the menu of a node or a site."""
        self.press(f":is(.node, .site)[data-key='{node}']")
        self.wait(self.find("#menu").is_displayed)
        self.change(self.press, f"#menu button:nth-of-type({self.texts('#menu b').index(item) + 1})")

    def go(self, ms):
        self.browser.execute_script("etcdlab.player.go(arguments[0])", ms)

    def step_to(self, words):
        """Press "Next step" until the sentence has these words."""
        while words not in (says := self.text("#says")):
            self.assertEqual(self.find("#next").get_attribute("aria-disabled"), "false", f"no step says: {words}")
            self.press("#next")
            self.wait(lambda: self.text("#says") != says and not self.state("busy"))

    def apply(self, scenario):
        """Give the scenario as text, and do not wait for what comes of it."""
        self.browser.execute_script("""
            document.getElementById("scenario").value = arguments[0];
            document.getElementById("apply").click();""", json.dumps(scenario))

    def scenario(self):
        return json.loads(self.find("#scenario").get_property("value"))

    def bars(self):
        return dict(zip(self.texts(".way b"), self.texts(".way .total")))

    def ask(self, what, **question):
        """Ask whom the page asks. Scenarios are objects here, and texts there."""
        if "scenario" in question:
            question["scenario"] = json.dumps(question["scenario"])
        answer = self.browser.execute_async_script("""
            const [what, question, done] = arguments;
            etcdlab.ask(what, question).then(done, (error) => done({ error: String(error) }));""", what, question)
        self.assertNotIn("error", answer, what)
        return answer
