"""Many groups in one call: each is atomic, and has its own outcome."""

from __future__ import annotations

import json
from collections.abc import Sequence

from .. import responses
from ..checks import expect, expect_equal
from ..driver import Message
from ..messages import Request, Response
from ..rules import ALWAYS, Exchange, is_write, lose_response
from ..stage import Stage, scenario

MAX_ITEMS = 1000
MAX_BODY_BYTES = 1 << 20


def put(key: str, value: str = "v", if_absent: bool = False) -> Message:
    return {"key": key, "value": value, "if_absent": if_absent}


def pairs(count: int, value: str = "v") -> list[list[Message]]:
    return [[put(f"{number}/a", value), put(f"{number}/b", value)] for number in range(count)]


def outcomes(s: Stage, groups: Sequence[Sequence[Message]]) -> list[str]:
    return [result.get("error", "applied") for result in s.client().write_groups(groups).succeeds()["results"]]


def keys_of(write: Request) -> list[str]:
    return [item["key"] for item in json.loads(write.body)] if write.path == "/v1/batch" else [write.path]


@scenario
def groups_exceed_the_items_of_a_batch(s: Stage) -> None:
    """The groups share a few requests, none of which divides a group. Each gets the revision of its last write."""
    client = s.client()
    results = client.write_groups([[put("first")], *pairs(600)]).succeeds()["results"]
    sizes = [len(keys_of(write)) for write in s.a.requests(is_write)]
    expect(len(sizes) < 20 and max(sizes) <= MAX_ITEMS, f"a few batches fit the limit, unlike {sizes}")
    expect(all(keys_of(write)[-1].endswith("/b") for write in s.a.requests(is_write)), "no group is divided")
    for index, key in ((0, "first"), (1, "0/b"), (600, "599/b")):
        expect_equal(results[index], {"revision": client.get(key).succeeds()["revision"]})


@scenario
def groups_grow_when_they_are_escaped(s: Stage) -> None:
    """No request exceeds a node's default limit, although JSON takes six bytes for each of these characters."""
    value = "\x01" * 8192
    expect_equal(outcomes(s, pairs(12, value)), ["applied"] * 12)
    expect(all(len(write.body) <= MAX_BODY_BYTES for write in s.a.requests(is_write)), "each request fits")
    expect_equal(s.store.get("11/b"), value)


def expect_groups_to_shrink(s: Stage, refusal: Response) -> None:
    s.a.on(lambda request: len(request.body) > 1024, refusal, ALWAYS)
    groups = [*pairs(10), [put("large/a", "v" * 1024), put("large/b")], [put("last")]]
    expect_equal(outcomes(s, groups), ["applied"] * 10 + ["rejected", "applied"])
    expect_equal([s.store.get(key) for key in ("9/b", "large/b", "last")], ["v", None, "v"])


@scenario
def groups_meet_a_lower_limit(s: Stage) -> None:
    """After a 413, the client sends smaller requests. Only a group that is too large by itself fails."""
    expect_groups_to_shrink(s, responses.TOO_LARGE)


@scenario
def groups_meet_the_limit_of_a_proxy(s: Stage) -> None:
    """A proxy's 413 makes the client send smaller requests, as a node's does."""
    expect_groups_to_shrink(s, responses.proxy_page(413))


@scenario
def groups_share_a_key(s: Stage) -> None:
    """A group sees the writes of the earlier ones, which a check in the same batch would not."""
    groups = [[put("k", "1")], [{"key": "k", "if_absent": True}, put("other")], [put("last")]]
    expect_equal(outcomes(s, groups), ["applied", "condition_failed", "applied"])
    expect_equal(s.store.get("other"), None)


@scenario
def group_fails_its_condition(s: Stage) -> None:
    """Nothing of that group is applied, and all other groups are."""
    s.store.put("taken", "old")
    groups = pairs(8)
    groups[5].append(put("taken", if_absent=True))
    expect_equal(outcomes(s, groups), ["applied"] * 5 + ["condition_failed"] + ["applied"] * 2)
    expect_equal([s.store.get(key) for key in ("4/b", "5/a", "taken", "6/a")], ["v", None, "old", "v"])


@scenario
def groups_all_fail_their_conditions(s: Stage) -> None:
    """The client does not send all remaining groups again after each refusal."""
    keys = [str(number) for number in range(32)]
    s.store.write(dict.fromkeys(keys, "old"))
    expect_equal(outcomes(s, [[put(key, if_absent=True)] for key in keys]), ["condition_failed"] * len(keys))
    sent = sum(len(keys_of(write)) for write in s.a.requests(is_write))
    expect(sent <= 8 * len(keys), f"each group is sent a few times, not {sent} in all")


@scenario
def groups_are_in_doubt_halfway(s: Stage) -> None:
    """Earlier groups count as applied, and those of the request as unknown. Later groups are not sent."""
    s.a.on(is_write, Exchange.apply)
    s.a.on(is_write, lose_response)
    s.a.on(is_write, responses.STORE_FULL)
    groups = [[put("k", value)] for value in "123"]
    expect_equal(outcomes(s, groups), ["applied", "unknown_outcome", "unavailable"])
    expect_equal(s.store.get("k"), "2")
