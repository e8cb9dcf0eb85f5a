"""The sorted entries of a live copy, against a plain dictionary."""

from __future__ import annotations

import random
import unittest
from unittest import mock

from quorate import Entry, Event, Revision
from quorate._core.contents import Contents

ALPHABET = "\0ab\uffff\U0010ffff"


class SortedContents(unittest.TestCase):
    @mock.patch("quorate._core.contents.CHUNK_KEYS", 2)
    def test_changes_and_ranges_match_a_dictionary_and_leave_earlier_states_alone(self) -> None:
        seed = random.randrange(2**32)
        pick = random.Random(seed)

        def text(shortest: int) -> str:
            return "".join(pick.choices(ALPHABET, k=pick.randint(shortest, 3)))

        contents, model = Contents(), {}
        for version in range(600):
            puts = 0.8 if version % 200 < 100 else 0.05
            entries = [Entry(text(1), b"", Revision(1, version)) for _ in range(pick.randint(1, 6))]
            events = [Event("put" if pick.random() < puts else "delete", entry, False, False) for entry in entries]
            earlier, contents = contents, contents.after(events)
            self.assertEqual(earlier.copy(), model, seed)
            for event in events:
                model.pop(event.entry.key, None)
                if event.type == "put":
                    model[event.entry.key] = event.entry

            prefix, after, end = text(0)[:1], pick.choice([None, text(0)]), pick.choice([None, text(0)])
            reverse, limit = pick.random() < 0.5, pick.choice([None, 0, 3])
            keys = [key for key in sorted(model, reverse=reverse) if key.startswith(prefix) and (not end or key < end)]
            keys = [key for key in keys if not after or (key < after if reverse else key > after)]
            expected = [model[key] for key in keys[:limit]]
            self.assertEqual(contents.select(prefix, after, end, reverse, limit), expected, seed)
            self.assertEqual(contents.get(entries[0].key), model.get(entries[0].key), seed)
