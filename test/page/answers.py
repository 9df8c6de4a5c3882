# SPDX-License-Identifier: GPL-2.0-only
"""The page's own engine says what the command line says."""
import itertools
import json
import pathlib
import re
import subprocess
import tempfile

from page import Page
from places import OnFile, PROGRAM, ROOT

SOLUTIONS = ROOT / "test/system/lab-solutions"
SHIPPED = ["baseline", "optimised", "leader-crash", "three-regions", "monitoring"]


def contents(path):
    return path.read_text(encoding="utf-8")


def without_commit(text):
    """A commit can hold only a page that was built before it."""
    return re.sub(r'"commit": ".*"', "", text)


def extended(given, more):
    """`given` as a scenario has it that `extends` it."""
    if not isinstance(given, dict) or not isinstance(more, dict):
        return more
    return given | {key: extended(given.get(key), value) for key, value in more.items() if key != "extends"}


class AnswersOnFile(OnFile, Page):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls().open()

    def test_solved_labs_earn_all_points(self):
        for solution in sorted(SOLUTIONS.iterdir()):
            with self.subTest(solution.name):
                scenario = json.loads(self.ask("lab", lab=solution.name)["scenario"])
                if (solution / "scenario.json").exists():
                    scenario = extended(scenario, json.loads(contents(solution / "scenario.json")))
                answers = json.loads(contents(solution / "answers.json"))
                lines = self.ask("check", lab=solution.name, answers=answers, scenario=scenario)["lines"]
                self.assertTrue(lines)
                for line in lines:
                    self.assertEqual(line["points"], line["of"], line)

    def test_results_have_the_bytes_of_the_command_line(self):
        for name, transport in itertools.product(SHIPPED, ("tcp", "message")):
            with self.subTest(name, transport=transport), tempfile.TemporaryDirectory() as directory:
                scenario = {"extends": name, "transport": transport}
                path = pathlib.Path(directory)
                (path / "scenario.json").write_text(json.dumps(scenario), encoding="utf-8")
                # The web app keeps the lengths as they are written.
                command = [PROGRAM, "run", "scenario.json", "--set", "automatic=null", "--out", "out"]
                subprocess.run(command, cwd=path, check=True, capture_output=True)
                expected = {file.name: file.read_bytes().decode() for file in (path / "out").iterdir()
                            if file.suffix != ".crc32"}  # The web app replaces no files.
                files = self.ask("results", scenario=scenario)["files"]
                self.assertEqual(sorted(files), sorted(expected))
                for file, content in expected.items():
                    # assertEqual would look for the differences for minutes.
                    self.assertTrue(without_commit(files[file]) == without_commit(content), file)
