# SPDX-License-Identifier: GPL-2.0-only
"""runner.sh, on a small project that the real CTest runs."""
import os
import pathlib
import signal
import subprocess
import tempfile
import time
import unittest

HERE = pathlib.Path(__file__).resolve().parent
SCRIPT = """set -euo pipefail
source "$0"
part_tests() { ctest_label build 'a|b'; }
part_empty() { ctest_label build nothing; }
part_broken() { false; check NeverReached true; }
part_checks() { check Good true; check Skipped sh -c 'exit 77'; check Bad false; }
"""


class Runner(unittest.TestCase):
    def setUp(self):
        self.root = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        (self.root / "build").mkdir()
        (self.root / "source").write_text("1")

    def given(self, **tests):
        """Tests with the label a. Each notes in build/ran that it has run. Another test has another label."""
        text = 'add_test(Other false)\nset_tests_properties(Other PROPERTIES LABELS ab)\n'
        for name, command in tests.items():
            text += f'add_test({name} sh -c "echo {name} >>ran; {command}")\n'
            text += f"set_tests_properties({name} PROPERTIES LABELS a SKIP_RETURN_CODE 77 RUN_SERIAL ON)\n"
        (self.root / "build/CTestTestfile.cmake").write_text(text)

    def start(self, commands):
        (self.root / "build/ran").write_text("")
        return subprocess.Popen(["bash", "-c", SCRIPT + commands, HERE / "runner.sh"], cwd=self.root, text=True,
                                stdout=subprocess.PIPE, stderr=subprocess.STDOUT, start_new_session=True)

    def ends(self, commands, code, last_line):
        process = self.start(commands)
        output = process.communicate()[0]
        self.assertEqual((process.returncode, output.splitlines()[-1]), (code, last_line), output)
        return output

    def ran(self):
        return sorted((self.root / "build/ran").read_text().split())

    def test_counts_end_the_output(self):
        self.given(One="true", Two="exit 77", Three="echo '   Passed '; echo the reason; false", Four="kill -9 $$")
        output = self.ends("run_parts tests checks", 1, "2 passed, 3 failed, 2 skipped")
        for text in ("the reason", "failed in tests: Three", "skipped in tests: Two", "failed in checks: Bad"):
            self.assertIn(text, output)

    def test_a_part_that_breaks_or_has_no_tests_fails_and_the_next_runs(self):
        self.given(One="true")
        self.ends("run_parts broken empty tests", 1, "1 passed, 2 failed, 0 skipped")

    def test_tests_without_a_result_fail(self):
        self.given(One="kill -9 $PPID", Two="kill -9 $PPID")
        self.ends("run_parts tests", 1, "0 passed, 2 failed, 0 skipped")

    def test_only_listed_skips_with_a_reason_are_allowed(self):
        self.given(One="exit 77", Two="exit 77", Three="exit 77", Four="true")
        self.ends("run_parts tests", 0, "1 passed, 0 failed, 3 skipped")
        (self.root / "allowed").write_text("One needs a GPU\nTwo\n# Three is a comment\n")
        output = self.ends("ETCDLAB_PRESET=ci; allowed_skips=allowed; run_parts tests", 1,
                           "1 passed, 2 failed, 1 skipped")
        self.assertIn("ETCDLAB_PRESET=ci test/run.sh --resume --allowed-skips 'allowed' tests\n", output)

    def test_a_disabled_test_is_skipped(self):
        self.given(One="true", Two="false")
        with open(self.root / "build/CTestTestfile.cmake", "a") as tests:
            tests.write("set_tests_properties(Two PROPERTIES DISABLED ON)\n")
        self.assertIn("skipped in tests: Two\n", self.ends("run_parts tests", 0, "1 passed, 0 failed, 1 skipped"))

    def test_resuming_repeats_only_what_has_not_passed(self):
        self.given(One="true", Two="test -e fixed", Three="exit 77")
        self.ends("run_parts tests", 1, "1 passed, 1 failed, 1 skipped")
        (self.root / "build/fixed").touch()
        self.ends("resume=yes; run_parts tests", 0, "2 passed, 0 failed, 1 skipped")
        self.assertEqual(self.ran(), ["Three", "Two"])
        self.ends("run_parts tests", 0, "2 passed, 0 failed, 1 skipped")
        self.assertEqual(self.ran(), ["One", "Three", "Two"])
        (self.root / "source").write_text("2")
        self.ends("resume=yes; run_parts tests", 0, "2 passed, 0 failed, 1 skipped")
        self.assertEqual(self.ran(), ["One", "Three", "Two"])

    def test_an_interrupted_part_is_resumed(self):
        self.given(One="true", Two="test -e again || sleep 600")
        process = self.start("run_parts tests")
        journal = self.root / "build/journal/tests"
        while not (journal.exists() and "passed One" in journal.read_text()):
            self.assertIsNone(process.poll())
            time.sleep(0.01)
        os.killpg(process.pid, signal.SIGTERM)
        self.assertIn("--resume tests", process.communicate()[0])
        (self.root / "build/again").touch()
        self.ends("resume=yes; run_parts tests", 0, "2 passed, 0 failed, 0 skipped")
        self.assertEqual(self.ran(), ["Two"])


if __name__ == "__main__":
    unittest.main()
