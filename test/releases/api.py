#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-only
"""Prints a C++ file that compiles as long as the library of SOURCE keeps its interface: api.py SOURCE

It includes the library's headers and those that the manual names, and asserts the type of each public function,
field and constant of the library. Templates and operators are left out. Needs Debian's python3-clang.
"""
import os
import re
import sys
from pathlib import Path

from clang.cindex import AccessSpecifier, AvailabilityKind, CursorKind, Diagnostic, Index

LIBRARY = re.compile(r"(model|helper|analysis/(run|results|check|closed-form|metric|process))/")
FLAGS = ["-std=c++20", "-I.", "-DNS3_LOG_ENABLE", "-DNS3_ASSERT_ENABLE", '-DETCDLAB_VERSION=""', "-ferror-limit=0"]
FOLDERS = ("model", "helper", "analysis", "scenarios", "test", "docs")
MOVED = "// This header has moved"
CLASSES = (CursorKind.CLASS_DECL, CursorKind.STRUCT_DECL)


def headers():
    files = [path for folder in FOLDERS for path in Path(folder).rglob("*")]
    found = {path for path in files if path.suffix == ".h" and (LIBRARY.match(str(path)) or MOVED in path.read_text())}
    # Up to 0.5.0, the manual was the READMEs of the source folders.
    manual = Path("docs").rglob("*") if Path("mkdocs.yml").exists() else files
    for page in (path for path in manual if path.suffix == ".md"):
        for name in re.findall(r"[\w./-]+\.h\b", page.read_text()):
            found |= {Path(os.path.normpath(path)) for path in (page.parent / name, Path(name)) if path.is_file()}
    return sorted(path for path in found if path.parts[0] != "test")


def value(kind):
    return f"std::declval<{kind.get_canonical().spelling}>()"


def same(expression, kind):
    return f"static_assert(std::is_same_v<decltype({expression}), {kind.get_canonical().spelling}>);"


def assertions(scope, prefix):
    for cursor in scope.get_children():
        hidden = cursor.access_specifier in (AccessSpecifier.PRIVATE, AccessSpecifier.PROTECTED)
        if hidden or cursor.availability == AvailabilityKind.NOT_AVAILABLE or not re.fullmatch(r"\w+", cursor.spelling):
            continue
        if not LIBRARY.match(os.path.relpath(str(cursor.location.file))):
            continue
        name = f"{prefix}::{cursor.spelling}"
        arguments = ", ".join(value(argument.type) for argument in cursor.get_arguments())
        if cursor.kind in (CursorKind.NAMESPACE, CursorKind.ENUM_DECL, *CLASSES):
            yield from assertions(cursor, name)
        elif cursor.kind == CursorKind.FUNCTION_DECL:
            yield same(f"{name}({arguments})", cursor.result_type)
        elif cursor.kind == CursorKind.CXX_METHOD:
            yield same(f"std::declval<{prefix}&>().{cursor.spelling}({arguments})", cursor.result_type)
        elif cursor.kind == CursorKind.CONSTRUCTOR:
            yield same(f"{prefix}({arguments})", scope.type)
        elif cursor.kind in (CursorKind.FIELD_DECL, CursorKind.VAR_DECL, CursorKind.ENUM_CONSTANT_DECL):
            yield same(name, cursor.type)


def parse(lines):
    return Index.create().parse("api.cc", FLAGS, [("api.cc", "\n".join(lines))])


os.chdir(sys.argv[1])
includes = [f'#include "{header}"' for header in headers()]
lines = includes + sorted(set(assertions(parse(includes).cursor, "")))
# Some types cannot be spelt outside their class, such as those of lambdas and private ones.
wrong = {each.location.line for each in parse(lines).diagnostics
         if each.severity >= Diagnostic.Error and str(each.location.file) == "api.cc"}
print(f"{len(includes)} headers, {len(lines) - len(includes)} declarations, {len(wrong)} left out", file=sys.stderr)
print("\n".join(line for number, line in enumerate(lines, 1) if number not in wrong))
