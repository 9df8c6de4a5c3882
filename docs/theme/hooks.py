# SPDX-License-Identifier: GPL-2.0-only
"""MkDocs hooks: they add the web app to the site, format console blocks, and make the search work from file://."""
import html
import json
import re
from pathlib import Path
from typing import Any

from mkdocs.plugins import event_priority
from mkdocs.structure.files import File, Files

ROOT = Path(__file__).resolve().parents[2]
# This folder's own files, the stemmers of other languages, the sitemap, and source maps.
UNUSED = re.compile(r"^theme/|^assets/javascripts/lunr/|^sitemap\.xml$|\.map$")
LIST_ITEM = re.compile(r"([-*]|1\.) ")


def format_console(source: str, *_: Any, **__: Any) -> str:
    """Only `$ ` starts a command. Pygments would also take output that starts with `#` or `%` for one."""
    lines = (f'<span class="prompt">$ </span><span class="command">{html.escape(line[2:])}\n</span>'
             if line.startswith("$ ") else f'<span class="output">{html.escape(line)}\n</span>'
             for line in source.splitlines())
    return f'<div class="highlight console"><pre><code>{"".join(lines)}</code></pre></div>'


def on_config(config: Any) -> None:
    fence = {"name": "console", "class": "console", "format": format_console}
    config["mdx_configs"].setdefault("pymdownx.superfences", {})["custom_fences"] = [fence]
    config["theme"].static_templates.clear()  # the sitemap and the 404 page need a web server


def on_files(files: Files, config: Any) -> Files:
    for file in list(files):
        if UNUSED.search(file.src_uri):
            files.remove(file)
    files.append(File("etcdlab.html", str(ROOT / "scenarios"), config["site_dir"], use_directory_urls=False))
    return files


def on_page_markdown(markdown: str, **_: Any) -> str:
    """Inserts the empty line that Python-Markdown needs before a list or a table, and that GitHub does not need."""
    lines: list[str] = []
    fenced = in_list = False
    for line in markdown.split("\n"):
        fenced ^= line.lstrip().startswith("```")
        if not fenced:
            starts_list = bool(LIST_ITEM.match(line)) and not in_list
            if lines and (starts_list or (line.startswith("|") and not lines[-1].startswith("|"))):
                lines.append("")
            in_list = starts_list or (in_list and line != "" and not line.startswith("#"))
        lines.append(line)
    return "\n".join(lines)


@event_priority(-100)  # after the search plugin has written its index
def on_post_build(config: Any) -> None:
    site = Path(config["site_dir"])
    path = site / "search/search_index.json"
    index = json.loads(path.read_bytes())
    for page, keywords in config["extra"]["keywords"].items():
        location = page.removesuffix(".md") + ".html"
        for entry in index["docs"]:
            if entry["location"] == location:
                entry["tags"] = re.split(r"[\s-]+", keywords)  # Material ranks tags above titles
    path.write_text(json.dumps(index), encoding="utf-8")

    # main.html loads these two.
    worker = next(site.glob("assets/javascripts/workers/search.*.js")).read_text(encoding="utf-8")
    path.with_name("search_index.js").write_text(f"var __index = {json.dumps(index)};\n", encoding="utf-8")
    path.with_name("search_worker.js").write_text(f"var __worker = {json.dumps(worker)};\n", encoding="utf-8")
