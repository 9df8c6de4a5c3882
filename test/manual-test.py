# SPDX-License-Identifier: GPL-2.0-only
"""Tests manual.py on small pages, with a script in place of etcdlab."""
import subprocess
import tempfile
import unittest
from pathlib import Path

MANUAL = Path(__file__).resolve().with_name("manual.py")


class Manual(unittest.TestCase):
    def setUp(self) -> None:
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.page, self.program = folder / "page.md", folder / "program"
        self.program.write_text("#!/bin/sh\necho etcdlab\necho warning >&2\necho done\n", encoding="utf-8")
        self.program.chmod(0o755)

    def check(self, text: str, *options: str) -> int:
        self.page.write_text(text, encoding="utf-8")
        command = [str(MANUAL), str(self.program), *options, str(self.page)]
        return subprocess.run(command, capture_output=True, check=False).returncode

    def test_stale_output_fails_until_it_is_regenerated(self) -> None:
        stale = "- item\n\n    ```console\n    $ etcdlab\n    old\n    $ etcdlab | head -n 1\n    $ pwd\n    ```\n"
        self.assertEqual(self.check(stale), 1)
        self.assertEqual(self.check(stale, "--renew"), 0)
        renewed = self.page.read_text(encoding="utf-8")
        self.assertEqual([line.strip() for line in renewed.splitlines()[3:-1]],
                         ["$ etcdlab", "etcdlab", "warning", "done", "$ etcdlab | head -n 1", "warning", "etcdlab",
                          "$ pwd", "~"])
        self.assertEqual(self.check(renewed), 0)

    def test_blocks_share_files_and_variables(self) -> None:
        self.assertEqual(self.check('```yaml title="a/b.yaml"\nc: 1\n```\n```sh\ncd a\nv=2\n```\n```text\nfalse\n```\n'
                                    '```python\nx = 3\n```\n```python\nprint(x, file=open("a/x", "w"))\n```\n'
                                    '```console\n$ cat b.yaml x; false; echo $? $v\nc: 1\n3\n1 2\n```\n'), 0)

    def test_a_failing_example_fails_and_leaves_the_page_unchanged(self) -> None:
        for block in ("console\n$ false", "console\n$ false | head", "console\n$ exit", "console\netcdlab",
                      "sh\nfalse\ntrue", "python\nassert False"):
            with self.subTest(block=block):
                text = f"```{block}\n```\n```console\n$ etcdlab\n```\n"
                self.assertEqual(self.check(text, "--renew"), 1)
                self.assertEqual(self.page.read_text(encoding="utf-8"), text)

    def test_another_program_is_refused(self) -> None:
        for self.program in (Path("/bin/true"), Path("/bin/false")):
            self.assertEqual(self.check("```sh\netcdlab\n```\n"), 2)


if __name__ == "__main__":
    unittest.main()
