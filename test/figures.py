#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-only
"""Regenerates the manual's figures of sweeps with its own commands: test/figures.py PROGRAM"""
import contextlib
import shutil
import sys
import tempfile
from pathlib import Path

sys.dont_write_bytecode = True
import manual  # noqa: E402

IMAGES = {  # by page, and by the name of the plan
    "guides/sweeps.md": {"gain": "proxy-gain"},
    "explanation/thesis.md": {"proxy-anywhere": "proxy-anywhere", "proxy-break-even": "proxy-break-even"},
}

for name, images in IMAGES.items():
    with tempfile.TemporaryDirectory() as temporary, contextlib.ExitStack() as cleanup:
        session = manual.Session(Path(sys.argv[1]).resolve(), Path(temporary).resolve(), cleanup)
        page = manual.ROOT / "docs" / name
        for block in manual.FENCE.finditer(page.read_text(encoding="utf-8")):
            manual.run_block(session, block, page.name)
        if session.failures:
            sys.exit("\n".join(session.failures))
        for plan, image in images.items():
            shutil.copyfile(session.home / f"results/{plan}.svg", manual.ROOT / f"docs/images/{image}.svg")
