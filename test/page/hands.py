# SPDX-License-Identifier: GPL-2.0-only
"""How a reader presses and drags: with a mouse, a finger, or the keyboard alone."""
from selenium.webdriver import ActionChains
from selenium.webdriver.common.actions.action_builder import ActionBuilder
from selenium.webdriver.common.actions.pointer_input import PointerInput
from selenium.webdriver.common.keys import Keys

STEP = 15  # px that a thing moves for an arrow key


class Pointer:
    def __init__(self, browser, kind):
        self.browser, self.kind = browser, kind

    def drag(self, element, steps):
        """To the right."""
        self.browser.execute_script("arguments[0].scrollIntoView({ block: 'nearest' })", element)
        actions = ActionBuilder(self.browser, mouse=PointerInput(self.kind, self.kind), duration=0)
        actions.pointer_action.move_to(element).pointer_down()
        for _ in range(steps):
            actions.pointer_action.move_by(STEP, 0)
        if steps:
            actions.pointer_action.pause(0.2)  # else it is a fling, which swallows the next tap
        actions.pointer_action.pointer_up()
        actions.perform()

    def press(self, element):
        self.drag(element, 0)

    enter = press


class Keyboard:
    # How many stops of the Tab key an element is ahead; less than 0: behind.
    AHEAD = """
        const [goal, at] = [arguments[0], document.activeElement];
        const stops = [...document.querySelectorAll(
          "a[href], button, input, select, textarea, summary, [tabindex='0']")]
          .filter((each) => each.tabIndex >= 0 && each.getClientRects().length > 0);
        return stops.indexOf(goal) - stops.indexOf(at);"""

    def __init__(self, browser):
        self.browser = browser

    def shifted(self, keys):
        ActionChains(self.browser).key_down(Keys.SHIFT).send_keys(keys).key_up(Keys.SHIFT).perform()

    def enter(self, element):
        for _ in range(5):
            ahead = self.browser.execute_script(self.AHEAD, element)
            if ahead == 0:
                return
            if ahead > 0:
                ActionChains(self.browser).send_keys(Keys.TAB * ahead).perform()
            else:
                self.shifted(Keys.TAB * -ahead)
        raise AssertionError(f"the Tab key does not reach {element.get_attribute('outerHTML')}")

    def press(self, element):
        self.enter(element)
        ActionChains(self.browser).send_keys(Keys.ENTER if element.tag_name == "a" else Keys.SPACE).perform()

    def drag(self, element, steps):
        self.enter(element)
        self.shifted(Keys.RIGHT * steps)


def hand(browser, kind):
    return Keyboard(browser) if kind == "keyboard" else Pointer(browser, kind)
