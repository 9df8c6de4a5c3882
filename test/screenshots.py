#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-only
"""Regenerates the screenshots in docs/images. The variable ETCDLAB names the program [build/release/etcdlab]."""
import re
import shlex
import subprocess
import sys
import tempfile
from pathlib import Path

sys.dont_write_bytecode = True
sys.path.insert(0, str(Path(__file__).resolve().parent / "page"))
import browsers  # noqa: E402
from page import Page  # noqa: E402
import places  # noqa: E402


def save(page: Page, name: str) -> None:
    errors = [entry["message"] for entry in page.browser.get_log("browser")]
    if trouble := errors or page.state("trouble"):
        sys.exit(f"{name} would show an error: {trouble}")
    (places.ROOT / "docs/images" / name).write_bytes(page.browser.get_screenshot_as_png())


def report(page: Page) -> None:
    """Shows the report that the tutorial's own commands write."""
    tutorial = (places.ROOT / "docs/getting-started/tutorial.md").read_text(encoding="utf-8")
    with tempfile.TemporaryDirectory() as folder:
        for arguments in map(shlex.split, re.findall(r"^\$ etcdlab (.*)", tutorial, re.M)):
            subprocess.run([places.PROGRAM, *arguments], cwd=folder, check=True, stdout=subprocess.DEVNULL)
        page.browser.get(Path(folder, "report.html").as_uri())
        page.find(".sheet")
        save(page, "report.png")
        # A report that cannot repeat the run shows a notice instead of the animation.
        page.browser.execute_script("for (const each of document.querySelectorAll('details')) each.open = true")
        page.find(".film .says")


def compare(page: Page) -> None:
    for name, link in {"compare.png": "example=proxy", "vary.png": "example=crossover"}.items():
        page.browser.get("about:blank")
        page.browser.get(f"{page.address}#{link}")
        page.wait(lambda: page.text("#because"))
        page.wait(lambda: not page.find("#compare").get_attribute("aria-busy"))
        save(page, name)


def learn(page: Page) -> None:
    page.browser.get(f"{page.address}#view=learn")
    page.find("#shelves")
    save(page, "learn.png")


def sites(page: Page) -> None:
    page.open("table=regions")
    page.wait(lambda: page.state("confirming") is False)
    save(page, "sites.png")


with browsers.started() as browser:
    browser.execute_cdp_cmd("Emulation.setScrollbarsHidden", {"hidden": True})
    reader = Page()
    reader.browser, reader.address = browser, places.FILE.as_uri()
    for take in (report, compare, learn, sites):
        take(reader)
