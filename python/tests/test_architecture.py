"""The core is pure, imports have no cycle, and both clients have the same calls."""

from __future__ import annotations

import ast
import graphlib
import inspect
import unittest
from importlib.util import resolve_name
from pathlib import Path

import quorate

ROOT = Path(quorate.__file__).parent
ALLOWED_IN_CORE = {
    *("__future__", "collections", "collections.abc", "contextlib", "dataclasses", "enum", "functools", "json"),
    *("abc", "bisect", "datetime", "itertools", "math", "operator", "re", "typing", "urllib.parse", "weakref"),
    *("logging", "ssl", "uuid"),  # for a type, for TLS in memory, and for a format
    *("quorate._errors", "quorate._operations", "quorate._reports", "quorate._signals", "quorate._values"),
}


def imports(file: Path) -> set[str]:
    package, found = ".".join(file.relative_to(ROOT.parent).parts[:-1]), set()
    for node in ast.walk(ast.parse(file.read_bytes())):
        if isinstance(node, ast.Import):
            found |= {alias.name for alias in node.names}
        elif isinstance(node, ast.ImportFrom):
            found.add(resolve_name("." * node.level + (node.module or ""), package))
    return found


def public_calls(kind: type) -> dict[str, object]:
    return {
        name: [(each.name, each.kind, each.default) for each in inspect.signature(function).parameters.values()]
        for name, function in inspect.getmembers(kind, inspect.isfunction)
        if name == "__init__" or not name.startswith("_")
    }


class Architecture(unittest.TestCase):
    def test_the_core_imports_nothing_impure_and_no_import_is_circular(self) -> None:
        graph = {
            ".".join(file.relative_to(ROOT.parent).with_suffix("").parts): imports(file) for file in ROOT.rglob("*.py")
        }
        core = {module for module in graph if module.startswith("quorate._core.")}
        self.assertEqual(set().union(*(graph[module] for module in core)) - core, ALLOWED_IN_CORE)
        graphlib.TopologicalSorter(graph).prepare()

    def test_both_clients_have_the_same_calls(self) -> None:
        for name in ("Cache", "Client", "Election", "Lease", "Lock", "Registration", "Transaction", "Watch"):
            self.assertEqual(public_calls(getattr(quorate, "Async" + name)), public_calls(getattr(quorate, name)))
