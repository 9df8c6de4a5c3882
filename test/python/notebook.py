# SPDX-License-Identifier: GPL-2.0-only
"""Runs the example of docs/guides/python.md as a notebook. It must show its progress, and a figure."""
import pathlib
import re

import nbclient
import nbformat

page = pathlib.Path(__file__).resolve().parents[2] / "docs/guides/python.md"
code = re.search(r"```python\n(.*?)```", page.read_text(encoding="utf-8"), re.DOTALL)[1]
where = nbformat.v4.new_code_cell("print(etcdlab.__file__)")
notebook = nbformat.v4.new_notebook(cells=[nbformat.v4.new_code_cell(code), where])
example, place = (cell.outputs for cell in nbclient.execute(notebook, timeout=120).cells)
said = "".join(output.get("text", "") for output in example)
assert "\n373.3" in said and "[short-election-timeout]" in said and "18 of 18 runs" in said, said
assert any("image/png" in output.get("data", {}) for output in example), example
assert "/venv/" in place[0].text, place
