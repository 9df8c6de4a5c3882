#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-only
"""Tries every output of every command with the command's input, a user's file and an earlier output in its place.

    outputs.py PROGRAM           all commands except emulate
    outputs.py PROGRAM emulate   only that one, which needs etcd

The outputs come from --help-all. An option or argument that may name a file fails the test until it is listed here.
"""
import os
import re
import shutil
import signal
import subprocess
import sys
import tempfile
from collections import namedtuple
from pathlib import Path

SOURCE = Path(__file__).resolve().parents[1]
GENERATED, EDITED, EXTENDED = "generated", "edited by people", "extended"
# command: {} is the destination. source: a file that it reads. file: what it writes if the destination is "out".
Case = namedtuple("Case", "command source file kind")
CASES = {
    "init --out": Case("init rtt.csv --out {}", "rtt.csv", "out", EDITED),
    "import --out": Case("import e1.txt --seconds 60 --out {}", "e1.txt", "out", EDITED),
    "change --out": Case("change small.yaml load of=both --out {}", "base.yaml", "out", EDITED),
    "explore --save": Case("explore small.yaml --save {}.html", "small.yaml", "out.html", GENERATED),
    "run --out": Case("run small.yaml --out {}", "small.yaml", "out/scenario.json", GENERATED),
    "run --pcap": Case("run small.yaml --set transport=tcp --pcap {}", "base.yaml", "out/e1.e2.pcap", GENERATED),
    "compare --out": Case("compare small.yaml -n 2 --out {}", "base.yaml", "out/small/seed-2/requests.csv", GENERATED),
    "review --out": Case("review small.yaml --pairs none --out {}", "small.yaml", "out/review.json", GENERATED),
    "capacity --out": Case("capacity slow.yaml --out {}", "slow.yaml", "out", GENERATED),
    "advise --out": Case("advise rtt.csv -n 1 --out {}", "rtt.csv", "out", EDITED),
    "advise --layouts": Case("advise rtt.csv -n 1 --layouts {}", "rtt.csv", "out/choice-1.yaml", EDITED),
    "advise --picture": Case("advise small.yaml --timers --picture {}", "small.yaml", "out.pdf", GENERATED),
    "ladder --svg": Case("ladder small.yaml --svg {}", "small.yaml", "out", GENERATED),
    "ladder --trace": Case("ladder small.yaml --trace {}", "small.yaml", "out", GENERATED),
    "ladder --netanim": Case("ladder small.yaml --netanim {}", "small.yaml", "out", GENERATED),
    "report --out": Case("report sweep.db --out {}", "sweep.db", "out", GENERATED),
    "sweep --out": Case("sweep plan.yaml --out {}", "plan.yaml", "out", EXTENDED),
    "sensitivity --out": Case("sensitivity sobol.yaml --out {}", "small.yaml", "out", EXTENDED),
    "plot --out": Case("plot sweep.db --out {}", "sweep.db", "out.svg", GENERATED),
    "merge OUT": Case("merge {} sweep.db", "sweep.db", "out", EXTENDED),
    "fit --out": Case("fit fit.yaml --out {}", "fit.yaml", "out/small/summary.json", GENERATED),
    "reproduce --out": Case("reproduce --out {}", None, "out/baseline/members.csv", GENERATED),
    "emulate --out": Case("emulate real.yaml --out {}", "real.yaml", "out/scenario.json", GENERATED),
    "emulate --pcap": Case("emulate real.yaml --pcap {}", "real.yaml", "out/e1.e2.pcap", GENERATED),
    "trust --output": Case("trust --output {}", None, "out", GENERATED),
    "swarm --out": Case("swarm --seeds 1-2 --out {}", None, "out/swarm-2.json", GENERATED),
    "lab start DIRECTORY": Case("lab start 1 {}", None, "out/answers.json", EDITED),
    "lab start --class-page": Case("lab start 1 --names names.txt --class-page {}", "names.txt", "out", GENERATED),
    "lab check --csv": Case("lab check 1 --all class --csv {}", "class/Ada/answers.json", "out", EDITED),
}
NOT_OUTPUTS = {"--fio", "--ping", "--etcd", "--kube-apiserver", "--labs", "--names", "--all", "--operation", "--keep",
               "--x-label", "--y-label", "--title", "--measure", "--student",
               "--disk",  # emulate makes a directory of its own there, and removes it again
               "SOURCE", "DUMPS", "KIND", "NAME", "SCENARIO", "SCENARIOS", "CHANGES", "INPUT", "RESULTS", "RESULT",
               "FILE", "PLAN", "SWEEP", "PARTS", "LAB", "DIRECTORY", "COMMAND", "SHELL"}
INPUTS = {
    "rtt.csv": ",a,b,c\na,,15,85\nb,,,72\n",
    "e1.txt": (SOURCE / "test/system/real-pages/e1-after.txt").read_text(),
    "base.yaml": "extends: lan\ntransport: message\nworkload: {count: 3}\n",
    "small.yaml": "extends: base.yaml\nname: small\n",
    "slow.yaml": "extends: reference-lan\ntransport: message\ndefault_link: {rate: 1Mbps, queue: 10240p}\n",
    "real.yaml": "extends: baseline\nworkload: {count: 2, warmup: 0}\n",
    "plan.yaml": "scenario: small.yaml\naxes: [grid: {default_link.rtt: [1ms, 2ms]}]\nmetrics: [write_mean_ms]\n",
    "sobol.yaml": "scenario: small.yaml\naxes: [{saltelli: {default_link.rtt: {from: 1ms, to: 9ms}}, samples: 7}]\n"
                  "metrics: [write_mean_ms]\n",
    "fit.yaml": "steps: [{scenario: small.yaml, vary: default_link.rtt, from: 1ms, to: 90ms,\n"
                "         metric: /latency_ms/put/all/mean, target: 50, tolerance: 10%}]\n",
    "names.txt": "Ada\n"}
OWN_WORK = b"my own work\n"
program = os.path.abspath(sys.argv[1])


def run(directory, command):
    return subprocess.run([program, *command.split()], cwd=directory, capture_output=True, text=True)


def declared_outputs():
    """Returns whether the command has --force, by output."""
    outputs = {}
    all_help = run(".", "--help-all").stdout
    for command, text in re.findall(r"^etcdlab (.+)\n=+\n((?:(?!etcdlab .*\n=).*\n)*)", all_help, re.M):
        for section, entries in re.findall(r"^(Arguments|Options|Output):\n((?:.+\n)*)", text, re.M):
            for name, value in re.findall(r"^  (?:-., |    )?(--[\w-]+|[A-Z]+)(?: (\S+))?", entries, re.M):
                if section == "Output" and name != "--force":
                    outputs[f"{command} {name}"] = "--force" in entries
                elif section == "Arguments" or re.search("FILE|DIR|NAME|PATH|TEXT", value):
                    assert name in NOT_OUTPUTS, f"{command} {name}: use AddOutputOption, or add it to NOT_OUTPUTS"
    assert outputs.keys() == CASES.keys(), f"outputs and cases differ in {outputs.keys() ^ CASES.keys()}"
    return outputs


def contents(directory):
    return {path: path.read_bytes() for path in directory.rglob("*") if path.is_file()}


def expect_refusal(directory, command, reason):
    before = contents(directory)
    done = run(directory, command)
    assert done.returncode == 2 and re.search(reason, done.stderr, re.M), f"{command}: {done.returncode}, {done.stderr}"
    assert done.stdout == "", f"{command} was refused only after it had printed {done.stdout}"
    assert contents(directory) == before, f"{command} was refused, but has changed files"


def expect_success(directory, command):
    done = run(directory, command)
    assert done.returncode == 0, f"{command}: {done.returncode}, {done.stderr}"


def expect_start(directory, command):
    """For a command that takes minutes. A refusal comes before its first simulation, which starts a process."""
    with subprocess.Popen([program, *command.split()], cwd=directory, start_new_session=True) as process:
        while not Path(f"/proc/{process.pid}/task/{process.pid}/children").read_text():
            assert process.poll() is None, f"{command}: {process.returncode}"
        os.killpg(process.pid, signal.SIGKILL)


def check_output(directory, case, has_force):
    command = case.command.format("out")
    file = directory / case.file
    file.parent.mkdir(parents=True, exist_ok=True)
    if case.source:
        os.link(directory / case.source, file)
        expect_refusal(directory, command, "is an input")
        if has_force:
            expect_refusal(directory, command + " --force", "is an input")
        file.unlink()

    file.write_bytes(OWN_WORK)
    expect_refusal(directory, command, "^out.*: (this file exists|expected a new or empty directory)")
    if command.startswith("trust"):
        shutil.copy(SOURCE / "docs/explanation/validation-data.md", file)
        expect_start(directory, command)
        return
    if command.startswith("swarm"):  # No seed fails, so nothing is saved. test/mutation/evidence.sh has one that does.
        expect_success(directory, command + " --force")
        return
    if has_force:
        expect_success(directory, command + " --force")
    else:
        file.unlink()
        expect_success(directory, command)
    assert file.read_bytes() != OWN_WORK, f"{command} has not written {case.file}"

    if case.kind == EDITED:
        expect_refusal(directory, command, "^out")
        return
    os.utime(file, (0, 0))
    expect_success(directory, command + (" --set seed=2" if case.file.endswith("scenario.json") else ""))
    assert case.kind == EXTENDED or file.stat().st_mtime > 0, f"{command} has not replaced its earlier {case.file}"


def main():
    outputs = declared_outputs()
    with tempfile.TemporaryDirectory() as temporary:
        inputs = Path(temporary, "inputs")
        inputs.mkdir()
        for name, text in INPUTS.items():
            (inputs / name).write_text(text)
        expect_success(inputs, "sweep plan.yaml --out sweep.db")
        expect_success(inputs, "lab start 1 class --names names.txt")
        for name, case in CASES.items():
            if name.startswith("emulate") == (sys.argv[2:] == ["emulate"]):
                print(name, flush=True)
                has_force = outputs[name] and name != "lab start DIRECTORY"  # That flag is for --class-page.
                check_output(shutil.copytree(inputs, Path(temporary, name)), case, has_force)


main()
