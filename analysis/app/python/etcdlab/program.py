# SPDX-License-Identifier: GPL-2.0-only
"""Finds and calls the etcdlab program."""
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
"""The name of a built-in scenario, the path of a scenario file, or the contents of one as a mapping."""


class EtcdlabError(RuntimeError):
    """An error that the program reported. `code` is its exit code: 2 for invalid input, 3 for a violated invariant."""

    def __init__(self, message: str, code: int = 1) -> None:
        super().__init__(message)
        self.code = code


class EtcdlabWarning(UserWarning):
    """A warning about a scenario or a result. `code` is a stable identifier from summary.json, such as "too-short"."""

    def __init__(self, code: str, message: str) -> None:
        super().__init__(f"{message} [{code}]")
        self.code = code


def find_program() -> str:
    """Return the program that the variable ETCDLAB specifies, otherwise the one on the PATH, otherwise the wheel's."""
    own = pathlib.Path(__file__).parents[1] / "etcdlab_program/bin/etcdlab"
    for name in [os.environ["ETCDLAB"]] if "ETCDLAB" in os.environ else ["etcdlab", str(own)]:
        if program := shutil.which(name):
            return program
    raise EtcdlabError("the etcdlab program was not found: add it to PATH, or set the variable ETCDLAB to its path")


def call(words: Sequence[str], meanwhile: Callable[[], None] = lambda: None) -> str:
    """Run the program, and return its standard output. Call `meanwhile` twice a second."""
    with subprocess.Popen([find_program(), *words], stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                          stderr=subprocess.PIPE, encoding="utf-8", errors="replace") as process:
        try:
            while True:
                try:
                    output, errors = process.communicate(timeout=0.5)
                    break
                except subprocess.TimeoutExpired:
                    meanwhile()
        except BaseException:
            process.send_signal(signal.SIGINT)  # it keeps the runs that have ended
            process.communicate()
            raise
    if process.returncode not in (0, 5):  # A missed objective is a result.
        raise EtcdlabError(errors.strip(), process.returncode)
    return output


def as_json(value: Any) -> str:
    """Serialize a value as JSON, including NumPy numbers, ranges and paths."""
    def plain(other: Any) -> Any:
        if isinstance(other, os.PathLike):
            return os.fspath(other)
        return other.tolist() if hasattr(other, "tolist") else list(other)
    return json.dumps(value, default=plain, ensure_ascii=False, indent=1)


def found_from_anywhere(name: str | os.PathLike[str]) -> str:
    """Return a file's absolute path, or the name of a built-in scenario."""
    text = os.fspath(name)
    return os.path.abspath(text) if os.path.isfile(text) or "/" in text or "." in text else text


def scenario_file(scenario: Scenario, directory: pathlib.Path) -> str:
    """Return a scenario's name or path. A mapping is first written to a file in the directory."""
    if not isinstance(scenario, Mapping):
        return found_from_anywhere(scenario)
    whole = dict(scenario)
    if isinstance(whole.get("extends"), (str, os.PathLike)):
        whole["extends"] = found_from_anywhere(whole["extends"])
    (directory / "scenario.json").write_text(as_json(whole), encoding="utf-8")
    return str(directory / "scenario.json")


def scratch() -> "tempfile.TemporaryDirectory[str]":
    return tempfile.TemporaryDirectory(prefix="etcdlab-")
