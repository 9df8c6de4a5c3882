#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-only
"""Runs the examples of README.md and docs/, and compares their output with what the pages show.

Each page runs from top to bottom in an empty directory, in one Bash session and one Python session:

  ```console           each line that starts with "$ " is a command, and the lines below it are its output
  ```sh                a script; its output is ignored
  ```python            Python that can import etcdlab; its output is ignored
  ```LANG title="F"    is written to the file F
  any other block      is not run

Every command must succeed, also in a pipeline. Append `|| true` or `; echo $?` to one that is meant to fail.
"""
import argparse
import contextlib
import dataclasses
import difflib
import os
import re
import subprocess
import sys
import tempfile
import textwrap
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
# These show source files and need a program that is built with them: see test/integration/CMakeLists.txt and
# test/own-project.sh.
TESTED_ELSEWHERE = [ROOT / "docs/reference/policies.md", ROOT / "docs/developers/ns3-module.md"]
# Only a slow machine prints these lines.
PROGRESS = re.compile(r"^\S+( at \S+)?: (.* s simulated: .*|\d+ %, \d+ of \d+ \w+.*)\n", re.MULTILINE)
FENCE = re.compile(r"^(?P<indent> *)(?P<fence>```+)(?P<language>[\w+-]*)(?P<attributes>[^`\n]*)\n"
                   r"(?P<body>(?:.*\n)*?)(?P=indent)(?P=fence)$", re.MULTILINE)

# Each interpreter reads the names of scripts, runs each with its output in SCRIPT.out, and prints its exit code.
BASH = r"""
set -o pipefail
# Reads all of its input first. Otherwise, timing would decide whether the writer gets SIGPIPE, and the order of the
# writer's standard error and this output.
head() { local all; all=$(cat && echo .); command head "$@" < <(printf %s "${all%.}" 2>/dev/null); }
while read -r __script; do
    __failed=0
    [[ $__script != *.sh ]] || trap '__failed=$?' ERR
    . "$__script" >"$__script.out" 2>&1 </dev/null
    echo $(($? | __failed))
    trap - ERR
done
"""
PYTHON = """
import os, sys, traceback
codes, names = os.fdopen(os.dup(1), "w"), {"__name__": "__main__"}
for script in map(str.strip, sys.stdin):
    with open(script + ".out", "w") as output, open(script) as source:
        os.dup2(output.fileno(), 1)
        os.dup2(output.fileno(), 2)
        try:
            exec(source.read(), names)
            print(0, file=codes, flush=True)
        except Exception:
            traceback.print_exc()
            print(1, file=codes, flush=True)
"""


@dataclasses.dataclass
class Session:
    """The directory and the interpreters in which one page runs."""

    program: Path
    temporary: Path
    cleanup: contextlib.ExitStack
    interpreters: dict[str, "subprocess.Popen[str]"] = dataclasses.field(default_factory=dict)
    failures: list[str] = dataclasses.field(default_factory=list)

    def __post_init__(self) -> None:
        self.home = self.temporary / "home"
        self.home.mkdir()
        (self.temporary / "bin").mkdir()
        (self.temporary / "bin/etcdlab").symlink_to(self.program)
        (self.temporary / "bin/python3").symlink_to(sys.executable)

    def interpreter(self, language: str) -> "subprocess.Popen[str]":
        if language not in self.interpreters:
            environment = {
                "PATH": f"{self.temporary / 'bin'}:{os.environ['PATH']}", "HOME": str(self.home),
                "COLUMNS": "100", "NO_COLOR": "1", "LC_ALL": "C.UTF-8", "TZ": "UTC",
                "PYTHONPATH": str(ROOT / "analysis/app/python"), "PYTHONDONTWRITEBYTECODE": "1",
                "PYTHONUNBUFFERED": "1", "MPLBACKEND": "Agg", "MPLCONFIGDIR": str(self.temporary / "matplotlib"),
            }
            command = [sys.executable, "-c", PYTHON] if language == "python" else ["bash", "-c", BASH]
            self.interpreters[language] = self.cleanup.enter_context(subprocess.Popen(
                command, cwd=self.home, env=environment, text=True, stdin=subprocess.PIPE, stdout=subprocess.PIPE))
        return self.interpreters[language]

    def run(self, kind: str, code: str, place: str) -> str:
        """Runs a block of the kind "sh" or "python", or a "console" command. Returns its output."""
        script = self.temporary / f"example.{kind}"
        script.write_text(code + "\n", encoding="utf-8")
        process = self.interpreter("python" if kind == "python" else "bash")
        assert process.stdin and process.stdout
        print(script, file=process.stdin, flush=True)
        status = process.stdout.readline().strip()
        output = Path(f"{script}.out").read_text(encoding="utf-8", errors="replace")
        if status != "0":
            reason = f"exit code {status}" if status else "this ends the interpreter"
            self.failures.append(f"{place}: {reason}: {code.strip()}\n{textwrap.indent(output, '    ')}")
        if not status:
            del self.interpreters["python" if kind == "python" else "bash"]
        return self.normalize(output)

    def normalize(self, output: str) -> str:
        """Replaces what depends on the machine or the build, and removes spaces at the ends of lines."""
        output = output.replace(str(self.home), "~")
        for scenarios in (self.program.parent / "share/etcdlab", ROOT / "scenarios"):
            output = output.replace(str(scenarios), "/usr/share/etcdlab")
        output = re.sub(r"\(commit [\w-]+\)", "(commit ...)", output)
        output = re.sub(r".*simulated seconds per second.*\n", "", output)  # the speed of `etcdlab swarm`
        output = PROGRESS.sub("", output)
        return "".join(line.rstrip() + "\n" for line in output.splitlines())


def transcript(session: Session, body: str, place: str) -> Iterator[str]:
    """Yields the commands of a console block, each with its real output."""
    if not body.startswith("$ "):
        session.failures.append(f'{place}: a console block must start with "$ "')
    for command in re.findall(r"^\$ (.*)", body, re.MULTILINE):
        output = session.run("console", command, place)
        if re.search(r"^(\$ |```)", output, re.MULTILINE):
            session.failures.append(f'{place}: output that starts with "$ " or "```" cannot be shown: {command}')
        yield f"$ {command}\n{output}"


def run_block(session: Session, block: re.Match[str], place: str) -> str:
    """Returns the block as it should be."""
    body = re.sub(f"^{block['indent']}", "", block["body"], flags=re.MULTILINE)
    if title := re.search(r'title="([^"]+)"', block["attributes"]):
        file = (session.home / title[1]).resolve()
        if not file.is_relative_to(session.home):
            session.failures.append(f"{place}: the title must be a path inside the working directory: {title[1]}")
            return block[0]
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(body, encoding="utf-8")
    elif block["language"] in ("sh", "python"):
        session.run(block["language"], body, place)
    elif block["language"] == "console":
        real = textwrap.indent("".join(transcript(session, body, place)), block["indent"])
        return block.string[block.start():block.start("body")] + real + block.string[block.end("body"):block.end()]
    return block[0]


def check_page(program: Path, page: Path, renew: bool) -> list[str]:
    """Returns what is wrong with the page. A page with a failing command is not regenerated."""
    name = os.path.relpath(page, ROOT)
    shown = page.read_text(encoding="utf-8")
    with tempfile.TemporaryDirectory() as temporary, contextlib.ExitStack() as cleanup:
        session = Session(program, Path(temporary).resolve(), cleanup)
        if "~/.local/share/etcdlab/template" in shown:  # the page assumes this installation
            subprocess.run(["cmake", "--install", program.parent, "--prefix", session.home / ".local"],
                           check=True, stdout=subprocess.DEVNULL)

        def replace(block: re.Match[str]) -> str:
            line = shown.count("\n", 0, block.start()) + 1
            return run_block(session, block, f"{name}:{line}")

        real = FENCE.sub(replace, shown)
    if session.failures or real == shown:
        return session.failures
    if renew:
        page.write_text(real, encoding="utf-8")
        return []
    difference = difflib.unified_diff(shown.splitlines(), real.splitlines(), name, "real output", lineterm="")
    return ["\n".join([*difference, f"If the real output is right: test/manual.py {program} --renew {name}"])]


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("program", type=Path, metavar="PROGRAM", help="the etcdlab to run")
    parser.add_argument("--renew", action="store_true", help="write the real output into the pages")
    parser.add_argument("pages", type=Path, nargs="*", metavar="PAGE", help="default: all pages")
    arguments = parser.parse_intermixed_args()
    program = arguments.program.resolve()
    pages = [page.resolve() for page in arguments.pages]
    for path in (program, *pages):
        if not path.is_file():
            parser.error(f"there is no file {path}")
    for page in set(pages) & set(TESTED_ELSEWHERE):
        parser.error(f"{page.name} needs a program that is built with its files: run test/run.sh integration")
    pages = pages or [page for page in (ROOT / "README.md", *sorted(ROOT.glob("docs/**/*.md")))
                      if page not in TESTED_ELSEWHERE]

    # With another program, --renew would erase every output.
    version = subprocess.run([program, "--version"], capture_output=True, text=True, check=False)
    if not version.stdout.startswith("etcdlab"):
        parser.error(f"{program} is not etcdlab: --version printed {version.stdout[:40]!r}")

    failed = 0
    with ThreadPoolExecutor(len(os.sched_getaffinity(0))) as pool:
        for problems in pool.map(lambda page: check_page(program, page, arguments.renew), pages):
            failed += bool(problems)
            for problem in problems:
                print(problem, flush=True)
    print(f"{len(pages) - failed} of {len(pages)} pages passed")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
