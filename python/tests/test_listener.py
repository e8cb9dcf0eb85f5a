"""What a `ClientListener` is told."""

from __future__ import annotations

import asyncio
import contextvars
from contextlib import suppress
from unittest import mock

from support.cases import PATIENCE, URL, ClusterCase, FakeNodeCase, WithAsyncClient, eventually
from support.fake_node import ABSENT, DROP, FakeNode, Seen, problem, written

import quorate
from quorate import Op


class Recorder(quorate.ClientListener):
    def __init__(self) -> None:
        self.reports: list[quorate.CallReport] = []
        self.leaders: list[tuple[str, int]] = []

    def on_call(self, report: quorate.CallReport) -> None:
        self.reports.append(report)

    def on_leader_change(self, url: str, epoch: int) -> None:
        self.leaders.append((url, epoch))


class Reports(FakeNodeCase):
    def test_a_report_has_the_outcome_of_all_attempts(self) -> None:
        recorder = Recorder()
        client = self.connect(
            problem(503), written(), problem(412), problem(400), DROP, problem(507), ABSENT, listener=recorder
        )
        for _ in range(4):
            with suppress(quorate.QuorateError):
                client.put("k", "v")
        client.get("k")
        self.assertEqual(
            [(report.outcome, report.attempts, type(report.error)) for report in recorder.reports],
            [
                ("success", 2, type(None)),
                ("condition_failed", 1, quorate.ConditionFailedError),
                ("rejected", 1, quorate.RejectedError),
                ("unknown", 2, quorate.UnknownOutcomeError),
                ("success", 1, type(None)),
            ],
        )

    def test_the_duration_includes_all_attempts(self) -> None:
        recorder = Recorder()
        client = self.connect(lambda _: self.advance_clock(PATIENCE / 2), problem(503), listener=recorder)
        self.node.responses.append(lambda _: self.advance_clock(PATIENCE / 2))
        self.assertRaises(quorate.UnavailableError, client.get, "k")
        self.assertEqual(recorder.reports[0].outcome, "unavailable")
        self.assertGreaterEqual(recorder.reports[0].duration, PATIENCE)

    def test_only_a_new_epoch_is_a_change_of_the_leader(self) -> None:
        recorder = Recorder()
        client = self.connect(written(), DROP, written(), DROP, written(), status={"epoch": 1}, listener=recorder)
        for epoch in (1, 1, 2):
            self.node.status["epoch"] = epoch
            client.put("k", "v")
        self.assertEqual(recorder.leaders, [(self.node.url, 2)])

    def test_a_listener_that_raises_fails_no_call(self) -> None:
        with self.assertLogs("quorate", "ERROR"):
            self.connect(written(), listener=mock.Mock(**{"on_call.side_effect": ZeroDivisionError})).put("k", "v")


class AsyncReports(WithAsyncClient, Reports):
    pass


class Context(FakeNodeCase):
    def test_a_cancelled_call_is_reported_in_the_context_of_its_task(self) -> None:
        span, seen, node = contextvars.ContextVar("span"), [], FakeNode(self, Seen.wait_for_hang_up)
        listener = mock.Mock(on_call=lambda report: seen.append((report.outcome, span.get())))

        async def main() -> None:
            span.set("request 7")
            async with quorate.AsyncClient(node.url, timeout=PATIENCE, listener=listener) as client:
                call = asyncio.create_task(client.get("k"))
                await asyncio.to_thread(eventually, lambda: node.requests)
                call.cancel()
                await asyncio.wait([call])

        asyncio.run(main())
        self.assertEqual(seen, [("cancelled", "request 7")])


class Kinds(ClusterCase):
    def test_each_request_has_its_kind(self) -> None:
        recorder = Recorder()
        client = self.open(URL, listener=recorder)
        client.update(self.key, lambda _: "1")
        client.increment(self.key)
        client.delete(self.key, if_value="2")
        client.batch([Op.get(self.key)])
        client.delete_prefix(self.prefix)
        client.cache(self.prefix).close()
        with mock.patch("quorate._core.claim.RENEWAL_SHARE", 1), client.lock(self.key, 600):
            eventually(lambda: recorder.reports[-1].kind == "renewal")
        self.assertEqual(
            list(dict.fromkeys(report.kind for report in recorder.reports)),
            [
                "get",
                "put",
                "increment",
                "delete",
                "batch",
                "delete_prefix",
                "status",
                "list",
                "watch",
                "lock",
                "renewal",
            ],
        )
