#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-only
"""Makes the README's animation of the web app: a write, the leader's crash, the election.

`scenarios/setup.sh --screenshots` installs what it needs.
"""
import io
import pathlib
import subprocess
import sys

from PIL import Image

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent / "page"))
import browsers  # noqa: E402
from page import Page  # noqa: E402
import places  # noqa: E402

SCENES = [("sends a write", "This write"), ("crashes", "as the leader")]  # from a sentence to another
FRAMES = 12  # of a step
FRAME_MS, REST_MS = 100, 1100


def frames(page):
    steps = page.state("steps.map(({ t, end, says }) => ({ t, end: end ?? 1e9, says }))")
    for scene in SCENES:
        first, last = (next(i for i, step in enumerate(steps) if words in step["says"]) for words in scene)
        for step, following in zip(steps[first:last], steps[first + 1:]):
            for frame in range(FRAMES):
                page.go(step["t"] + (min(step["end"], following["t"]) - step["t"]) * frame / FRAMES)
                yield Image.open(io.BytesIO(page.browser.get_screenshot_as_png())).convert("RGB")


def palette_of(pictures):
    """One for all pictures, so that each holds only what has changed."""
    width, height = pictures[0].size
    sheet = Image.new("RGB", (width, height * len(pictures)))
    for i, picture in enumerate(pictures):
        sheet.paste(picture, (0, i * height))
    return sheet.quantize(48, Image.Quantize.MAXCOVERAGE, kmeans=1000)


with browsers.started() as browser:
    reader = Page()
    reader.browser, reader.address = browser, places.FILE.as_uri()
    browsers.resize(browser, 1000, 700)
    reader.open("story=election")
    taken = list(frames(reader))
palette = palette_of(taken[FRAMES // 2::3 * FRAMES])
film = [picture.quantize(palette=palette, dither=Image.Dither.NONE) for picture in taken]
path = places.ROOT / "docs/images/explore.gif"
film[0].save(path, save_all=True, append_images=film[1:], loop=0,
             duration=[REST_MS if i % FRAMES == FRAMES - 1 else FRAME_MS for i in range(len(film))])
subprocess.run(["gifsicle", "--batch", "--optimize=3", path], check=True)
