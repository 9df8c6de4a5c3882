#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-only
"""Each link of a manual leads to a file and a heading. Each function in the way of a put is in its file."""
import re
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
PAGES = [*ROOT.glob("*.md"), *(page for folder in ("model", "helper", "analysis", "scenarios")
                               for page in (ROOT / folder).rglob("*.md")), *ROOT.glob("test/**/README.md")]


def anchors(page):
    headings = re.findall(r"^#+ (.*)", page.read_text(encoding="utf-8"), re.M)
    return {re.sub(r"[^\w -]", "", heading.lower()).replace(" ", "-") for heading in headings}


def broken(page):
    text = page.read_text(encoding="utf-8")
    for path, anchor in re.findall(r"\]\((?!https?:)([^)#\s]*)#?([^)\s]*)\)", text):
        target = page.parent / path if path else page
        if not target.exists() or (anchor and target.suffix == ".md" and anchor not in anchors(target)):
            yield f"{path}#{anchor}"
    for path, names in re.findall(r"^\|.*\]\((\S+\.cc)\) \| (`.*`) \|$", text, re.M):
        source = (page.parent / path).read_text(encoding="utf-8")
        yield from (f"{name} in {path}" for name in re.findall(r"`(\w+)`", names) if f"::{name}(" not in source)


found = [f"{page.relative_to(ROOT)}: there is no {what}" for page in PAGES for what in broken(page)]
sys.exit("\n".join(found) or None)
