"""The rules for clients, the scenarios and the mutants name each other."""

from __future__ import annotations

import re
import unittest
from pathlib import Path

from ..mutants import read_table
from ..scenarios import SCENARIOS

ROOT = Path(__file__).parents[2]


def scenarios_by_rule() -> dict[str, list[str]]:
    page = (ROOT / "docs/build/client-rules.md").read_text(encoding="utf-8")
    rules = re.findall(r"^(\d+)\. (.*?)(?=^\d+\. |^#|\Z)", page, re.MULTILINE | re.DOTALL)
    return {number: re.findall(r"`([^`]+)`", text.partition("Scenarios:")[2]) for number, text in rules}


class Coverage(unittest.TestCase):
    def test_every_rule_names_scenarios(self) -> None:
        self.assertEqual([number for number, names in scenarios_by_rule().items() if not names], [])

    def test_the_rules_name_every_scenario_and_no_other(self) -> None:
        self.assertEqual({name for names in scenarios_by_rule().values() for name in names}, set(SCENARIOS))

    def test_every_row_of_the_lifecycle_names_scenarios(self) -> None:
        page = (ROOT / "docs/build/lifecycle.md").read_text(encoding="utf-8")
        cells = re.findall(r"^\| .* \| (.*) \|$", page, re.MULTILINE)
        names = {name.strip("`") for cell in cells for name in cell.split(", ")}
        self.assertEqual(names - set(SCENARIOS), {"Scenario"})

    def test_every_scenario_has_a_mutant_of_the_python_client_that_still_compiles(self) -> None:
        mutants = read_table(ROOT / "python/tests/conformance_mutants.txt")
        self.assertEqual({name for mutant in mutants for name in mutant.scenarios}, set(SCENARIOS))
        for mutant in mutants:
            with self.subTest(mutant.scenarios[0]):
                self.assertTrue(mutant.edits)
                for file, text in mutant.edited_files(ROOT / "python/src/quorate").items():
                    compile(text, file, "exec")
