# SPDX-License-Identifier: GPL-2.0-only
"""Calls the program: the one that the variable ETCDLAB names, else `etcdlab` on the PATH."""
import json
import os
import pathlib
import shutil
import signal
import subprocess
import tempfile
from collections.abc import Callable, Mapping, Sequence
from typing import Any

Scenario = str | os.PathLike[str] | Mapping[str, Any]
"""The name of a shipped scenario, a file, or what such a file holds."""


class EtcdlabError(RuntimeError):
    """What the program has said. `code` is its exit code: 2 for wrong input, 3 for a broken promise."""

    def __init__(self, message: str, code: int = 1) -> None:
        super().__init__(message)
        self.code = code


class EtcdlabWarning(UserWarning):
    """A doubt about a scenario or a result. `code` is stable, as in summary.json: "too-short"."""

    def __init__(self, code: str, message: str) -> None:
        super().__init__(f"{message} [{code}]")
        self.code = code


def call(words: Sequence[str], meanwhile: Callable[[], None] = lambda: None) -> str:
    """Run the program, and return what it has said on standard error. Call `meanwhile` twice a second."""
    program = shutil.which(os.environ.get("ETCDLAB", "etcdlab"))
    if program is None:
        raise EtcdlabError("the program etcdlab is missing: put it on the PATH, or its path into the variable ETCDLAB")
    with subprocess.Popen([program, *words], stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL,
                          stderr=subprocess.PIPE, encoding="utf-8", errors="replace") as process:
        try:
            while True:
                try:
                    said = process.communicate(timeout=0.5)[1].strip()
                    break
                except subprocess.TimeoutExpired:
                    meanwhile()
        except BaseException:
            process.send_signal(signal.SIGINT)  # it keeps the runs that have ended
            process.communicate()
            raise
    if process.returncode != 0:
        raise EtcdlabError(said, process.returncode)
    return said


def as_json(value: Any) -> str:
    """Also of NumPy's numbers, of ranges and of paths."""
    def plain(other: Any) -> Any:
        if isinstance(other, os.PathLike):
            return os.fspath(other)
        return other.tolist() if hasattr(other, "tolist") else list(other)
    return json.dumps(value, default=plain, ensure_ascii=False, indent=1)


def found_from_anywhere(name: str | os.PathLike[str]) -> str:
    """A file's whole path, or the name of a shipped scenario."""
    text = os.fspath(name)
    return os.path.abspath(text) if os.path.isfile(text) or "/" in text or "." in text else text


def scenario_file(scenario: Scenario, directory: pathlib.Path) -> str:
    """What to call a scenario. One that is no file yet is written into the directory."""
    if not isinstance(scenario, Mapping):
        return found_from_anywhere(scenario)
    whole = dict(scenario)
    if isinstance(whole.get("extends"), (str, os.PathLike)):
        whole["extends"] = found_from_anywhere(whole["extends"])
    (directory / "scenario.json").write_text(as_json(whole), encoding="utf-8")
    return str(directory / "scenario.json")


def scratch() -> "tempfile.TemporaryDirectory[str]":
    return tempfile.TemporaryDirectory(prefix="etcdlab-")
