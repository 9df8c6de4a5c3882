# SPDX-License-Identifier: GPL-2.0-only
"""The `etcdlab` command of a wheel. setup.py copies the portable archive's files into this package.

It is separate from the package `etcdlab`, so that the command does not wait for pandas to load.
"""
import os
import signal
import sys


def main() -> None:
    """Replace this process with the program."""
    for number in (signal.SIGPIPE, signal.SIGXFSZ):  # Python ignores them, and the program would inherit that
        signal.signal(number, signal.SIG_DFL)
    program = os.path.join(os.path.dirname(__file__), "bin", "etcdlab")
    os.execve(program, [program, *sys.argv[1:]], os.environ | {"ETCDLAB_ARGV0": sys.argv[0]})
