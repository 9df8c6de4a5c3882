#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-only
"""Regenerates the figures of docs/guides/sweeps.md with the guide's own commands: test/figures.py PROGRAM"""
import contextlib
import shutil
import sys
import tempfile
from pathlib import Path

sys.dont_write_bytecode = True
import manual  # noqa: E402

IMAGES = {"gain": "proxy-gain", "load": "latency-throughput", "failover": "failover-cdf"}  # by the name of the plan

with tempfile.TemporaryDirectory() as temporary, contextlib.ExitStack() as cleanup:
    session = manual.Session(Path(sys.argv[1]).resolve(), Path(temporary).resolve(), cleanup)
    guide = manual.ROOT / "docs/guides/sweeps.md"
    for block in manual.FENCE.finditer(guide.read_text(encoding="utf-8")):
        manual.run_block(session, block, guide.name)
    if session.failures:
        sys.exit("\n".join(session.failures))
    for plan, image in IMAGES.items():
        shutil.copyfile(session.home / f"results/{plan}.svg", manual.ROOT / f"docs/images/{image}.svg")
