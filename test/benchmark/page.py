#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-only
"""How fast the web app is with seven members, and with tables; each time in a browser that has never seen it.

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
    "frames a second, in real time": """
        etcdlab.player.speed = 1;
        const begin = performance.now();
        let frames = 0;
        const frame = () => (++frames <= 180 ? requestAnimationFrame(frame)
          : arguments[0](180000 / (performance.now() - begin)));
        frame();""",
    "ms from Crash, 0.7 s after its menu opened, to the new run": """
        document.querySelector(".node.leader").click();
        setTimeout(() => {
          const begin = performance.now();
          new MutationObserver(() => arguments[0](performance.now() - begin))
            .observe(document.getElementById("events"), { childList: true });
          document.querySelector("#menu button").click();
        }, 700);""",
}
# Sites on a spiral, 1 ms for each unit of distance.
TABLE = """
    const spots = Array.from({ length: %d }, (_, i) => [Math.cos, Math.sin].map((part) => 3 * i * part(i)));
    const table = spots.flatMap(([x, y], i) => spots.slice(0, i)
      .map(([u, v], j) => `site-${i},site-${j},${Math.hypot(x - u, y - v).toFixed(1)}`)).join("\\n");
    etcdlab.session.open({ view: "cluster" }).then(() => setTimeout(() => {
      const begin = performance.now();
      new MutationObserver(() => arguments[0](performance.now() - begin))
        .observe(document.getElementById("sites"), { childList: true });
      etcdlab.session.open({ view: "sites", sites: { table } });
    }, 700));"""
MEASURES |= {f"ms from a table of {sites} sites to its answer and map": TABLE % sites for sites in (50, 15, 5)}


def measure():
    with browsers.started(moving=True) as browser:
        time.sleep(3)  # the browser's own start
        browser.get(places.FILE.as_uri() + "#" + urllib.parse.quote(json.dumps(SCENARIO)))
        return [browser.execute_async_script(script) for script in MEASURES.values()]


rows = [measure() for _ in range(int(sys.argv[1]) if len(sys.argv) > 1 else 10)]
for what, values in zip(MEASURES, zip(*rows)):
    print(f"{statistics.median(values):.0f} {what} (median of {len(values)}, {min(values):.0f} to {max(values):.0f})")
