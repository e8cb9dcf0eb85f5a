"""Shows that each scenario can fail, by playing it against a copy of a client that lacks the recovery.

A table of mutants is text. A mutant is a line with its scenarios, followed by one or more edits:

    leader-freezes node-is-slow
      in calls.py
        - the text to replace, which occurs once in that file
        + its replacement

A line that begins with # is a comment. In an edit, \\n stands for a line break.
"""

from __future__ import annotations

import shutil
import tempfile
from collections.abc import Sequence
from dataclasses import dataclass, field
from pathlib import Path

from .real_node import RealNode
from .runner import Outcome, Verdict, play_all
from .stage import Scenario

SOURCE_PLACEHOLDER = "{source}"


@dataclass(frozen=True)
class Edit:
    file: str
    old: str
    new: str


@dataclass(frozen=True)
class Mutant:
    scenarios: list[str]
    edits: list[Edit] = field(default_factory=list)

    def edited_files(self, source: Path) -> dict[str, str]:
        """Returns the new texts. Raises ValueError if an edit no longer matches the source."""
        texts = {edit.file: (source / edit.file).read_text(encoding="utf-8") for edit in self.edits}
        for edit in self.edits:
            if texts[edit.file].count(edit.old) != 1:
                raise ValueError(f"the mutant of {self.scenarios[0]} needs {edit.old!r} once in {edit.file}")
            texts[edit.file] = texts[edit.file].replace(edit.old, edit.new)
        return texts


def read_table(path: Path) -> list[Mutant]:
    mutants: list[Mutant] = []
    file = old = ""
    for line in path.read_text(encoding="utf-8").splitlines():
        if not line or line.startswith("#"):
            continue
        mark, _, text = line.lstrip().replace("\\n", "\n").partition(" ")
        if not line.startswith(" "):
            mutants.append(Mutant(line.split()))
        elif mark == "in":
            file = text
        elif mark == "-":
            old = text
        elif mark == "+":
            mutants[-1].edits.append(Edit(file, old, text))
        else:
            raise ValueError(f"{path}: expected in, - or + at the start of {line!r}")
    return mutants


def play_mutant(
    mutant: Mutant, scenarios: Sequence[Scenario], source: Path, real: RealNode, command: Sequence[str], patience: float
) -> list[Outcome]:
    with tempfile.TemporaryDirectory() as directory:
        copy = Path(shutil.copytree(source, Path(directory, source.name), ignore=shutil.ignore_patterns("__pycache__")))
        for file, text in mutant.edited_files(source).items():
            (copy / file).write_text(text, encoding="utf-8")
        planted = [word.replace(SOURCE_PLACEHOLDER, str(copy)) for word in command]
        outcomes = play_all(scenarios, real, planted, patience, len(scenarios))
        return [outcome for outcome in outcomes if outcome.verdict is not Verdict.DISTURBED]
