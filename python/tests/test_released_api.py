"""What programs for the last release may rely on."""

from __future__ import annotations

from support.cases import FakeNodeCase
from support.fake_node import event, problem, stream

import quorate


class ReleasedApi(FakeNodeCase):
    def test_a_watch_that_has_lost_its_history_resumes_at_an_assigned_position(self) -> None:
        watch = self.connect(stream("id: 1.1\n\n"), problem(410), stream("id: 1.8\n\n" + event(9))).watch()
        self.assertRaises(quorate.HistoryGoneError, next, watch)
        watch.position = quorate.Revision(1, 8)
        self.assertEqual(next(watch).entry.revision, (1, 9))
        self.assertEqual(self.node.sent("Last-Event-ID"), [None, "1.1", "1.8"])
