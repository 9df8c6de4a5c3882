#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-only
"""How quick scenarios/etcdlab.html is with seven members, each time in a browser that has never seen it.

usage: test/benchmark/page.py [REPETITIONS]     default 10

BROWSER=firefox measures in Firefox.
"""
import json
import pathlib
import statistics
import sys
import time
import urllib.parse

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "page"))
import browsers  # noqa: E402
import places  # noqa: E402

SCENARIO = {"extends": "baseline", "transport": "message", "topology": {"members": 7}, "default_link": {"rtt": "120ms"},
            "member": {"version": "3.6"}, "workload": {"rate": "1/s", "count": 21, "warmup": 0}}

# Each counts in the browser, whose clock begins when the link is opened.
MEASURES = {
    "ms from the link to the first moving write": """
        const look = () => (etcdlab.state.now > 0 && document.querySelector(".mark.write")
          ? arguments[0](performance.now()) : requestAnimationFrame(look));
        look();""",
    "frames a second, as in life": """
        etcdlab.player.speed = 1;
        const begin = performance.now();
        let frames = 0;
        const frame = () => (++frames <= 180 ? requestAnimationFrame(frame)
          : arguments[0](180000 / (performance.now() - begin)));
        frame();""",
    "ms from Kill to the new run": """
        document.querySelector(".node.leader").click();
        setTimeout(() => {
          const begin = performance.now();
          new MutationObserver(() => arguments[0](performance.now() - begin))
            .observe(document.getElementById("events"), { childList: true });
          document.querySelector("#menu button").click();
        }, 700);""",
}


def measure():
    with browsers.started(moving=True) as browser:
        time.sleep(3)  # the browser's own start
        browser.get(places.FILE.as_uri() + "#" + urllib.parse.quote(json.dumps(SCENARIO)))
        return [browser.execute_async_script(script) for script in MEASURES.values()]


rows = [measure() for _ in range(int(sys.argv[1]) if len(sys.argv) > 1 else 10)]
for what, values in zip(MEASURES, zip(*rows)):
    print(f"{statistics.median(values):.0f} {what} (median of {len(values)}, {min(values):.0f} to {max(values):.0f})")
