"""Runs those tests of a folder that use only the public API: `run_public.py FOLDER [PATTERN]`.

ReleasedProgramsIT runs the tests of the last release with this. A test's fixture may shorten a private pause. The test
is left out once that name is gone.
"""

from __future__ import annotations

import inspect
import re
import sys
import textwrap
import unittest
from collections.abc import Iterator

PRIVATE_NAME = re.compile(r"(?<!\bself)\._[a-z]")
PRIVATE_IMPORT = re.compile(r"^from quorate\._\S+ import (.*)", re.MULTILINE)
MISSING_PRIVATE_NAME = re.compile(r"^(AttributeError|ImportError|ModuleNotFoundError): .*'quorate\._", re.MULTILINE)


def flatten(suite: unittest.TestSuite) -> Iterator[unittest.TestCase]:
    for each in suite:
        yield from flatten(each) if isinstance(each, unittest.TestSuite) else [each]


def is_public(test: unittest.TestCase) -> bool:
    method = getattr(test, test.id().rpartition(".")[2], None)
    if not inspect.ismethod(method):  # stands for a module that cannot be imported, and reports that
        return True
    source = inspect.getsource(method)
    imports = PRIVATE_IMPORT.findall(inspect.getsource(sys.modules[method.__module__]))
    private_names = {name for line in imports for name in re.findall(r"\w+", line)}
    return not PRIVATE_NAME.search(source) and private_names.isdisjoint(re.findall(r"\w+", source))


def passes(test: unittest.TestCase) -> bool:
    """Prints the verdict, unless the test is left out."""
    result = unittest.TestResult()
    unittest.TestSuite([test]).run(result)
    details = "".join(trace for _, trace in result.errors + result.failures)
    if MISSING_PRIVATE_NAME.search(details) or result.skipped:
        return True
    print("FAILED" if details else "ok", test.id())
    print(textwrap.indent(details, "    ", lambda _: True), end="", flush=True)
    return not details


def main(folder: str, pattern: str = "test*.py") -> int:
    sys.path[0] = folder  # the package `support` must be that of the release
    tests = flatten(unittest.defaultTestLoader.discover(folder, pattern))
    verdicts = [passes(test) for test in tests if is_public(test)]
    return 0 if all(verdicts) else 1


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
