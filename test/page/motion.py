# SPDX-License-Identifier: GPL-2.0-only
"""The page moves by itself, unless the reader wants nothing to move; and a frame takes little work."""
from page import Page
from places import OnProgram

FRAMES = """
    const done = arguments[0];
    let frames = 0;
    const frame = () => (++frames < 10 ? requestAnimationFrame(frame) : done(etcdlab.state.now));
    frame();"""

# For 300 frames as in life: how many changes of the document, marks, and questions for a size (each may cost a layout).
WORK = """
    const done = arguments[0];
    const work = { changes: 0, marks: 0, sizes: 0 };
    for (const [kind, name] of [[Element, "clientWidth"], [Element, "clientHeight"], [HTMLElement, "offsetWidth"]]) {
      const { get } = Object.getOwnPropertyDescriptor(kind.prototype, name);
      Object.defineProperty(kind.prototype, name, { get() { ++work.sizes; return get.call(this); } });
    }
    new MutationObserver((records) => { work.changes += records.length; })
      .observe(document.body, { subtree: true, attributes: true, childList: true });
    (async () => {
      for (let frame = 0; frame < 300; ++frame) {
        await etcdlab.player.go(6000 + frame * 1000 / 60);
        work.marks += document.querySelectorAll(".mark").length;
      }
      done(work);
    })();"""


class MotionOnProgram(OnProgram, Page):
    moving = True

    def test_it_plays_when_it_opens_and_a_step_ends(self):
        self.open()
        self.assertGreater(self.browser.execute_async_script(FRAMES), 0)
        self.go(100)
        self.press("#next")
        self.wait(lambda: self.state("now") > 100 and not self.state("playing"))
        self.assertAlmostEqual(self.state("now"), 125 + 150, delta=0.1)  # the write has reached the leader
        self.assertIn("forwards the write", self.text("#says"))


class StillOnProgram(OnProgram, Page):
    def test_nothing_moves(self):
        self.open()
        self.assertEqual(self.browser.execute_async_script(FRAMES), 0)
        self.step_to("forwards the write")
        self.assertAlmostEqual(self.browser.execute_async_script(FRAMES), 125 + 0.6 * 150, delta=0.1)

    def test_a_frame_changes_only_what_moves(self):
        self.open_scenario({"topology": {"members": 7}, "default_link": {"rtt": "200ms"},
                            "workload": {"rate": "1/s", "count": 20}})
        work = self.browser.execute_async_script(WORK)
        self.assertGreater(work["marks"], 300 * 6)  # a heartbeat is always under way to each follower
        # A mark has a place and a tail (3), and comes and goes (1); six timers; a runner, the future and the clock (5).
        self.assertLess(work["changes"], 4 * work["marks"] + 300 * (6 + 5))
        self.assertEqual(work["sizes"], 0)
