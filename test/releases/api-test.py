#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-only
"""api.py, on a library of two headers."""
import subprocess
import tempfile
import unittest
from pathlib import Path


class Api(unittest.TestCase):
    def setUp(self):
        self.source = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.add("helper/public-api.txt", "# a comment\nmodel/public.h")
        self.add("model/internal.h", "#include <type_traits>\n#include <utility>\nnamespace n { int Hidden(); }")
        self.add("model/public.h", '#include "model/internal.h"\nnamespace n { struct S { int a; }; int F(int); }')
        self.add("released", self.api("names").stdout)

    def add(self, name, text):
        file = self.source / name
        file.parent.mkdir(exist_ok=True)
        with file.open("a") as out:
            print(text, file=out)

    def api(self, command, *files):
        return subprocess.run([Path(__file__).with_name("api.py"), command, self.source, *files],
                              capture_output=True, text=True)

    def problems(self):
        done = self.api("check", self.source / "released")
        self.assertEqual(done.returncode, int(bool(done.stderr)))
        return done.stderr

    def specimen(self):
        return self.api("names").stdout, self.api("assertions").stdout

    def test_a_release_has_only_what_public_headers_declare(self):
        names, assertions = self.specimen()
        self.assertEqual(names.split(), ["n::F", "n::S", "n::S::a"])
        self.assertIn("decltype(::n::F(std::declval<int>())), int>", assertions)
        self.assertEqual(self.problems(), "")

    def test_internal_additions_change_nothing(self):
        before = self.specimen()
        self.add("model/internal.h", "namespace n { int More(); }")
        self.add("model/new.h", "namespace n { int New(); }")
        self.add("model/public.h", "namespace n {\n/// @internal\nstruct T { int b; };\nint v; //!< @internal\n}")
        self.assertEqual(self.specimen(), before)
        self.assertEqual(self.problems(), "")

    def test_an_addition_to_a_public_header_must_be_listed(self):
        self.add("model/public.h", "namespace n { int F(double); template <class T> T G(); using U = int; }")
        self.assertEqual([line.split()[0] for line in self.problems().splitlines()], ["n::F", "n::G", "n::U"])
        self.add("helper/public-api.txt", "n::F\nn::G\nn::U")
        self.assertEqual(self.problems(), "")

    def test_what_is_listed_must_be_public(self):
        self.add("helper/public-api.txt", "n::Hidden")
        self.assertIn("lists n::Hidden", self.problems())

    def test_examples_include_only_public_headers(self):
        self.add("docs/guide.md", '#include "model/public.h"\n#include "model/internal.h"')
        self.assertEqual(self.problems(), "docs/guide.md shows users the internal header model/internal.h\n")


unittest.main()
