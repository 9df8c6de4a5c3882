#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-only
"""The public declarations of the library in SOURCE: those in the headers of helper/public-api.txt without @internal.

    api.py assertions SOURCE        prints a C++ file that compiles as long as they keep their types. Templates and
                                    operators are left out
    api.py names SOURCE             prints the name of each
    api.py check SOURCE NAMES...    fails unless each is in public-api.txt, or in one of these outputs of `names`

Needs Debian's python3-clang.
"""
import os
import re
import sys
from collections import Counter
from pathlib import Path

from clang.cindex import AccessSpecifier, AvailabilityKind, CursorKind, Diagnostic, Index

LIST = "helper/public-api.txt"
FLAGS = ["-std=c++20", "-I.", "-DNS3_LOG_ENABLE", "-DNS3_ASSERT_ENABLE", '-DETCDLAB_VERSION=""', "-ferror-limit=0"]
TYPES = (CursorKind.CLASS_DECL, CursorKind.STRUCT_DECL, CursorKind.CLASS_TEMPLATE, CursorKind.ENUM_DECL)
FUNCTIONS = (CursorKind.FUNCTION_DECL, CursorKind.CXX_METHOD, CursorKind.CONSTRUCTOR)
VALUES = (CursorKind.FIELD_DECL, CursorKind.VAR_DECL, CursorKind.ENUM_CONSTANT_DECL)
OTHERS = (CursorKind.FUNCTION_TEMPLATE, CursorKind.CONVERSION_FUNCTION, CursorKind.TYPE_ALIAS_DECL,
          CursorKind.TYPE_ALIAS_TEMPLATE_DECL)


def listed():
    return [line for line in Path(LIST).read_text().splitlines() if line and not line.startswith("#")]


def headers():
    """Without those that the build generates, which declare nothing of the library."""
    return [line for line in listed() if line.endswith(".h") and Path(line).exists()]


def parse(lines):
    return Index.create().parse("api.cc", FLAGS, [("api.cc", "\n".join(lines))])


def includes():
    return [f'#include "{header}"' for header in headers()]


def is_internal(cursor):
    """Clang attaches no trailing comment to a field that is wrapped over several lines."""
    end = cursor.extent.end
    is_wrapped = cursor.kind == CursorKind.FIELD_DECL and end.line > cursor.location.line
    trailing = Path(end.file.name).read_text(encoding="utf-8").splitlines()[end.line - 1] if is_wrapped else ""
    return "@internal" in (cursor.raw_comment or trailing)


def declarations():
    """Each public declaration with its full name."""
    files = set(headers())

    def below(scope, prefix):
        for cursor in scope.get_children():
            if cursor.location.file is None or cursor.access_specifier == AccessSpecifier.PRIVATE:
                continue
            if os.path.normpath(cursor.location.file.name) not in files or is_internal(cursor):
                continue
            name = prefix + (cursor.spelling if cursor.kind == CursorKind.NAMESPACE else plain(cursor.spelling))
            if cursor.kind == CursorKind.NAMESPACE:
                yield from below(cursor, name + "::")
            elif cursor.kind in TYPES and cursor.is_definition():
                yield name, cursor
                yield from below(cursor, name + "::")
            elif cursor.kind in FUNCTIONS + VALUES + OTHERS and cursor.semantic_parent.kind == scope.kind:
                yield name, cursor

    return below(parse(includes()).cursor, "")


def plain(spelling):
    """Without what versions of Clang spell differently: a constructor's template arguments, and a converted type."""
    return re.sub(r"^(operator) .*|^(\w+(?<!operator))<.*", r"\1\2", spelling)


def names():
    """An overloaded name is repeated."""
    return sorted(name for name, _ in {(name, cursor.get_usr()) for name, cursor in declarations()})


def assertion(name, cursor):
    def same(expression, kind):
        return f"static_assert(std::is_same_v<decltype({expression}), {kind.get_canonical().spelling}>);"

    owner = name.rpartition("::")[0]
    arguments = ", ".join(f"std::declval<{each.type.get_canonical().spelling}>()" for each in cursor.get_arguments())
    if cursor.kind == CursorKind.CXX_METHOD:
        return same(f"std::declval<{owner}&>().{cursor.spelling}({arguments})", cursor.result_type)
    if cursor.kind == CursorKind.CONSTRUCTOR:
        return same(f"{owner}({arguments})", cursor.semantic_parent.type)
    if cursor.kind == CursorKind.FUNCTION_DECL:
        return same(f"{name}({arguments})", cursor.result_type)
    return same(name, cursor.type)


def assertions():
    lines = includes() + sorted({
        assertion(f"::{name}", cursor) for name, cursor in declarations()
        if cursor.kind in FUNCTIONS + VALUES and re.fullmatch(r"\w+", cursor.spelling)
        and cursor.semantic_parent.kind != CursorKind.CLASS_TEMPLATE
        and cursor.access_specifier != AccessSpecifier.PROTECTED
        and cursor.availability != AvailabilityKind.NOT_AVAILABLE})
    # Some types cannot be spelt outside their class, such as those of lambdas and private ones.
    wrong = {each.location.line for each in parse(lines).diagnostics
             if each.severity >= Diagnostic.Error and str(each.location.file) == "api.cc"}
    print(f"{len(lines) - len(headers())} declarations, {len(wrong)} left out", file=sys.stderr)
    return [line for number, line in enumerate(lines, 1) if number not in wrong]


def problems(released):
    public = Counter(names())
    added = {line for line in listed() if not line.endswith(".h")}
    for name in sorted((public - released).keys() - added):
        yield f"{name} is new in a public header: write @internal in its comment, or add it to {LIST}"
    for name in sorted(added - public.keys()):
        yield f"{LIST} lists {name}, which is internal or not declared in a public header"
    for example in [*Path("docs").rglob("*.md"), *Path("scenarios").rglob("*.cc")]:
        for header in re.findall(r'#include "((?:model|helper|analysis)/[^"]+)"', example.read_text()):
            if header not in listed():
                yield f"{example} shows users the internal header {header}"


command, source, *files = sys.argv[1:]
outputs = [Counter(Path(file).read_text().splitlines()) for file in files]
os.chdir(source)
if command == "check":
    of_releases = Counter()
    for output in outputs:
        of_releases |= output
    sys.exit("\n".join(problems(of_releases)) or None)
print("\n".join({"assertions": assertions, "names": names}[command]()))
