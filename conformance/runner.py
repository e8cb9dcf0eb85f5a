"""Plays scenarios against a driver, several at a time."""

from __future__ import annotations

import time
import traceback
from collections.abc import Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor, as_completed
from contextlib import closing
from dataclasses import dataclass, replace
from enum import Enum

from .checks import ScenarioError
from .driver import Driver, DriverError
from .real_node import RealNode
from .stage import Scenario, Stage
from .stalls import StallMonitor

MAX_REPEATS = 2


class Verdict(Enum):
    PASSED = "ok"
    FAILED = "FAILED"  # the client has not met the demand
    DISTURBED = "again"  # the same, but during a stall of the machine
    BROKEN = "ERROR"  # the driver, the real node or the scenario itself has failed


@dataclass(frozen=True)
class Outcome:
    scenario: Scenario
    verdict: Verdict
    reason: str
    seconds: float
    trace: list[str]


def play(scenario: Scenario, real: RealNode, driver: Driver, patience: float) -> Outcome:
    started, stage = time.monotonic(), Stage(real, driver, patience)
    try:
        scenario.play(stage)
        verdict, reason = Verdict.PASSED, ""
    except ScenarioError as error:
        verdict, reason = Verdict.FAILED, f"{error} ({_place(error)})"
    except DriverError as error:
        verdict, reason = Verdict.BROKEN, str(error)
    except Exception:
        verdict, reason = Verdict.BROKEN, traceback.format_exc()
    outcome = Outcome(scenario, verdict, reason, time.monotonic() - started, stage.trace.copy())
    stage.close()
    return outcome


def play_all(
    scenarios: Sequence[Scenario], real: RealNode, command: Sequence[str], patience: float, jobs: int
) -> Iterator[Outcome]:
    """Yields the outcomes as the scenarios end. One that has failed during a stall is played again at the end."""
    driver = Driver(command)
    with closing(driver), closing(StallMonitor(real, driver)) as stalls, ThreadPoolExecutor(jobs) as threads:

        def judge(scenario: Scenario, may_repeat: bool) -> Outcome:
            started, outcome = time.monotonic(), play(scenario, real, driver, patience)
            if may_repeat and outcome.verdict is Verdict.FAILED and stalls.has_stalled_since(started):
                return replace(outcome, verdict=Verdict.DISTURBED)
            return outcome

        for repeats_left in reversed(range(MAX_REPEATS + 1)):
            running, scenarios = [threads.submit(judge, each, repeats_left > 0) for each in scenarios], []
            for outcome in (ended.result() for ended in as_completed(running)):
                if outcome.verdict is Verdict.DISTURBED:
                    scenarios.append(outcome.scenario)
                yield outcome


def _place(error: ScenarioError) -> str:
    frames = traceback.extract_tb(error.__traceback__)
    return f"{frames[1].filename}:{frames[1].lineno}"  # the frame below `play`
