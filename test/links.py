#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-only
"""Every link of a page leads to a file and a heading, and the source files and functions that pages name exist."""
import re
import sys
from collections.abc import Iterator
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
PAGES = [*ROOT.glob("*.md"), *(page for folder in ("docs", "model", "helper", "analysis", "scenarios")
                               for page in (ROOT / folder).rglob("*.md")), *ROOT.glob("test/**/README.md")]
WEB_APP = ROOT / "docs/etcdlab.html"  # docs/theme/hooks.py adds it to the site


def prose(page: Path) -> str:
    return re.sub(r"^ *```.*?^ *```$", "", page.read_text(encoding="utf-8"), flags=re.M | re.S)


def anchors(page: Path) -> set[str]:
    headings = re.findall(r"^#+ (.*)", prose(page), re.M)
    return {re.sub(r"[^\w -]", "", heading.lower()).replace(" ", "-") for heading in headings}


def broken(page: Path) -> Iterator[str]:
    text = prose(page)
    for path, anchor in re.findall(r"\]\((?!https?:)([^)#\s]*)#?([^)\s]*)\)", text):
        target = (page.parent / path).resolve() if path else page
        if target == WEB_APP and page.is_relative_to(WEB_APP.parent):
            continue
        if not target.exists() or (anchor and target.suffix == ".md" and anchor not in anchors(target)):
            yield f"{path}#{anchor}"
    if page.name != "CHANGES.md":
        for path in re.findall(r"`((?:model|helper|analysis|scenarios|test|docs)/[\w./-]+)`", text):
            if not (re.search("NAME|VERSION", path) or (ROOT / path).exists() or (page.parent / path).exists()):
                yield path
    # The steps of a put in model/README.md.
    for path, names in re.findall(r"^\| \d+\. .* \| `(\S+\.cc)` \| (`.*`) \|$", text, re.M):
        source = (ROOT / "model" / path).read_text(encoding="utf-8")
        yield from (f"{name} in {path}" for name in re.findall(r"`(\w+)`", names) if f"::{name}(" not in source)


found = [f"{page.relative_to(ROOT)}: there is no {what}" for page in PAGES for what in broken(page)]
sys.exit("\n".join(found) or None)
