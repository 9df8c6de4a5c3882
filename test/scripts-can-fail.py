#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-only
"""Each scripted test with this label fails when the program that it tests fails, and when that program prints nothing.

    scripts-can-fail.py CTEST BUILD_DIRECTORY LABEL
"""
import json
import re
import subprocess
import sys
import tempfile
from pathlib import Path

ctest, build, label = sys.argv[1:]
PROGRAM = re.compile(re.escape(build) + r"/([\w-]+/)*etcdlab[\w-]*$")

# From another directory, because CTest would overwrite the log of the run that this test is part of.
with tempfile.TemporaryDirectory() as elsewhere:
    Path(elsewhere, "CTestTestfile.cmake").write_text(f"subdirs([[{build}]])", encoding="utf-8")
    listing = subprocess.check_output([ctest, "--show-only=json-v1", "--label-regex", f"^{label}$"], cwd=elsewhere)
# GoogleTest programs are not scripts: their commands start with the program itself.
scripts = [test for test in json.loads(listing)["tests"] if any(map(PROGRAM.search, test.get("command", [])[1:]))]
problems = [] if scripts else [f"no script has the label {label}"]
for test in scripts:
    for impostor in ("/bin/false", "/bin/true"):
        command = [PROGRAM.sub(impostor, word) for word in test["command"]]
        code = subprocess.run(command, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL).returncode
        print(f"{test['name']} with {impostor}: exit code {code}")
        if code == 0:
            problems.append(f"{test['name']} passes with {impostor}")
sys.exit("\n".join(problems) or None)
