"""The command line."""

from __future__ import annotations

import argparse
import sys
from concurrent.futures import ThreadPoolExecutor
from fnmatch import fnmatchcase
from pathlib import Path

from .cluster import STATUS
from .mutants import SOURCE_PLACEHOLDER, Mutant, play_mutant, read_table
from .real_node import RealNode
from .runner import Outcome, Verdict, play_all
from .scenarios import SCENARIOS
from .stage import Scenario

TRACE_LINES = 80  # of a failed scenario


def main() -> int:
    parser = _parser()
    options = parser.parse_args()
    wanted = [each for each in SCENARIOS.values() if _matches(each, options.only or ["*"])]
    selected = [each for each in wanted if not _matches(each, options.skip or [])]
    if not selected:
        parser.error("no scenario is selected: see the command list")
    try:
        succeeded: bool = options.command(options, selected)
    except (OSError, ValueError) as error:
        parser.exit(2, f"{parser.prog}: {error}\n")
    return 0 if succeeded else 1


def _matches(scenario: Scenario, patterns: list[str]) -> bool:
    return any(fnmatchcase(scenario.name, pattern) for pattern in patterns)


def _parser() -> argparse.ArgumentParser:
    selection = argparse.ArgumentParser(add_help=False)
    selection.add_argument("--only", action="append", metavar="PATTERN", help="scenarios to select, such as 'watch-*'")
    selection.add_argument("--skip", action="append", metavar="PATTERN", help="scenarios to leave out")
    playing = argparse.ArgumentParser(add_help=False, parents=[selection])
    playing.add_argument("--node", required=True, metavar="URL", help="a leader without TLS or tokens")
    playing.add_argument("--jobs", type=int, default=16, help="how many scenarios run at once (default: 16)")
    playing.add_argument("--patience", type=float, default=60, help="seconds until a wait fails (default: 60)")
    playing.add_argument("--trace", action="store_true", help="print all messages and requests")
    playing.add_argument("driver", nargs="+", help="the driver's command line, after --")

    parser = argparse.ArgumentParser(prog="python3 -m conformance", description="Checks a client of Quorate.")
    commands = parser.add_subparsers(required=True, metavar="COMMAND")
    commands.add_parser("list", parents=[selection], help="print the scenarios").set_defaults(command=_list)
    commands.add_parser("run", parents=[playing], help="play the scenarios").set_defaults(command=_run)
    mutate = commands.add_parser("mutate", parents=[playing], help="check that each scenario can fail")
    mutate.add_argument("--table", required=True, type=Path, help="the edits that remove each recovery")
    mutate.add_argument(
        "--source", required=True, type=Path, help=f"the folder to edit a copy of: {SOURCE_PLACEHOLDER}"
    )
    mutate.set_defaults(command=_mutate)
    return parser


def _list(_: argparse.Namespace, scenarios: list[Scenario]) -> bool:
    for each in scenarios:
        print(f"{each.name}\n    {each.demand}")
    return True


def _run(options: argparse.Namespace, scenarios: list[Scenario]) -> bool:
    passed = 0
    for outcome in play_all(scenarios, _connect(options.node), options.driver, options.patience, options.jobs):
        _report(outcome, outcome.verdict.value, outcome.verdict in (Verdict.PASSED, Verdict.DISTURBED), options.trace)
        passed += outcome.verdict is Verdict.PASSED
    print(f"{passed} of {len(scenarios)} scenarios have passed")
    return passed == len(scenarios)


def _mutate(options: argparse.Namespace, scenarios: list[Scenario]) -> bool:
    real, mutants = _connect(options.node), read_table(options.table)

    def play(mutant: Mutant) -> list[Outcome]:
        own = [each for each in scenarios if each.name in mutant.scenarios]
        return play_mutant(mutant, own, options.source, real, options.driver, options.patience) if own else []

    labels = {Verdict.FAILED: "caught", Verdict.PASSED: "MISSED", Verdict.BROKEN: "ERROR"}
    unproven = {each.name for each in scenarios} - {name for mutant in mutants for name in mutant.scenarios}
    for name in sorted(unproven):
        print(f"{name} has no mutant")
    with ThreadPoolExecutor(options.jobs) as threads:
        for outcome in (each for outcomes in threads.map(play, mutants) for each in outcomes):
            _report(outcome, labels[outcome.verdict], outcome.verdict is Verdict.FAILED, options.trace)
            if outcome.verdict is not Verdict.FAILED:
                unproven.add(outcome.scenario.name)
    print(f"{len(scenarios) - len(unproven)} of {len(scenarios)} scenarios have caught their mutants")
    return not unproven


def _connect(url: str) -> RealNode:
    real = RealNode(url)
    try:
        role = real.json(STATUS)["role"]
    except OSError as error:
        raise OSError(f"cannot use the node at {url}: {error}") from None
    if role != "leader":
        raise ValueError(f"the node at {url} is a {role}: give the URL of its leader")
    return real


def _report(outcome: Outcome, label: str, is_expected: bool, whole_trace: bool) -> None:
    lines = [f"{label:6} {outcome.scenario.name} ({outcome.seconds:.1f} s)"]
    if not is_expected:
        lines.append(outcome.scenario.demand)
    lines += outcome.reason.splitlines()
    if whole_trace or not is_expected:
        lines += outcome.trace if whole_trace else outcome.trace[-TRACE_LINES:]
    print("\n    ".join(lines), flush=True)


if __name__ == "__main__":
    sys.exit(main())
