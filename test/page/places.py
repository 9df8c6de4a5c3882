# SPDX-License-Identifier: GPL-2.0-only
"""Where the page can be: each class here gives its tests an `address`. The variable ETCDLAB has the program's path."""
import os
import pathlib
import re
import subprocess
import sys

ROOT = pathlib.Path(__file__).resolve().parents[2]
PROGRAM = os.path.abspath(os.environ.get("ETCDLAB", ROOT / "build/release/etcdlab"))
SITE = ROOT / "build/page"
# The one that the program uses (analysis/app/server/built-page.cc).
FILE = max(ROOT / "scenarios/etcdlab.html", SITE / "etcdlab.html", key=lambda f: f.exists() and f.stat().st_mtime)


def serve(test, command):
    """Start a `server`, which ends after the class' tests, and take its `address` from what it prints."""
    test.server = subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True)
    test.addClassCleanup(test.server.stdout.close)
    test.addClassCleanup(test.server.wait)
    test.addClassCleanup(test.server.terminate)
    test.address = re.search(r"http://[^\s)]*", test.server.stdout.readline())[0]


def need(built):
    if not built.exists():
        raise FileNotFoundError(f"{built.relative_to(ROOT)} has not been built: scenarios/build-page.sh does it")


class OnProgram:
    """`etcdlab explore` serves it, and answers."""
    arguments = []

    @classmethod
    def setUpClass(cls):
        serve(cls, [PROGRAM, "explore", "--no-browser", *cls.arguments])
        super().setUpClass()


class OnFile:
    """It is one file, opened with a double-click."""

    @classmethod
    def setUpClass(cls):
        need(FILE)
        cls.address = FILE.as_uri()
        super().setUpClass()


class OnWebServer:
    """An ordinary web server has its files."""

    @classmethod
    def setUpClass(cls):
        need(SITE / "index.html")
        serve(cls, [sys.executable, "-u", "-m", "http.server", "0", "--bind", "127.0.0.1", "--directory", SITE])
        super().setUpClass()
