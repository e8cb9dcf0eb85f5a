"""The rules of docs/api/clients.md, against scripted responses."""

import json
import os
import signal
import tempfile
import threading
import unittest
from pathlib import Path
from unittest import mock

from fake_node import DROP, PAGE, FakeNode, ok, problem, stream, written

import quorate
from quorate import Op, Revision
from quorate._router import Route

ABSENT = problem(404, detail="no such key")


class Case(unittest.TestCase):
    def setUp(self):
        others = {name: value for name, value in os.environ.items() if not name.startswith("QUORATE_")}
        patch = mock.patch.dict(os.environ, others, clear=True)
        patch.start()
        self.addCleanup(patch.stop)

    def connect(self, *responses, status=(), timeout=30, **options):
        self.node = FakeNode(self, *responses, **dict(status))
        client = quorate.Client(self.node.url, timeout=timeout, **options)
        self.addCleanup(client.close)
        return client


class Outcomes(Case):
    def test_a_retry_repeats_its_sequence_and_the_next_write_has_a_higher_one(self):
        client = self.connect(DROP, PAGE, ok(status="up"), problem(504, "unconfirmed"), written(7))
        self.assertEqual(client.put("k", "v").revision, (1, 7))
        client.put("k", "v")
        *attempts, following = self.node.sent("Idempotency-Key")
        self.assertEqual(attempts, [attempts[0]] * 5)
        self.assertEqual(following.split()[:3], [attempts[0].split()[0], "slot=0", "seq=2"])

    def test_a_refusal_settles_a_write_only_if_no_copy_can_still_be_applied(self):
        for responses, conditions, expected in [
            ([problem(412)], {"if_absent": True}, quorate.ConditionFailedError),
            ([problem(503), problem(400)], {}, quorate.RejectedError),
            ([DROP, problem(412)], {"if_match": "1.1"}, quorate.ConditionFailedError),
            ([DROP, problem(412)], {"if_absent": True}, quorate.UnknownOutcomeError),
            ([DROP, problem(412)], {"if_value": "x"}, quorate.UnknownOutcomeError),
            ([DROP, problem(412, no_such_lease=True)], {"if_match": "1.1"}, quorate.UnknownOutcomeError),
            ([PAGE, problem(400)], {}, quorate.UnknownOutcomeError),
            ([problem(503, "unknown"), problem(507)], {}, quorate.UnknownOutcomeError),
            ([problem(503, outcome=None), problem(507)], {}, quorate.UnknownOutcomeError),
        ]:
            with self.subTest(responses=responses, conditions=conditions), self.assertRaises(expected):
                self.connect(*responses).put("k", "v", **conditions)

    def test_the_timeout_ends_a_write_that_is_always_refused_as_not_applied(self):
        with self.assertRaises(quorate.UnavailableError):
            self.connect(problem(503), timeout=0.2).put("k", "v")

    def test_a_wrong_clock_is_corrected_only_while_no_attempt_is_in_doubt(self):
        ahead = problem(409, sequence="ahead", time_ms=10**9)
        self.connect(ahead, written()).put("k", "v")
        self.assertRegex(self.node.sent("Idempotency-Key")[1], r"seq=2 time=100\d{7}$")
        self.connect(DROP, ahead, written()).put("k", "v")
        self.assertEqual(len(set(self.node.sent("Idempotency-Key"))), 1)

    def test_a_cluster_without_sequences_gets_a_random_key(self):
        self.connect(written(), status={"sequenced_writes": False}).put("k", "v")
        self.assertRegex(self.node.sent("Idempotency-Key")[0], "^[0-9a-f]{32}$")
        self.connect(problem(409, sequence="unsupported"), written()).put("k", "v")
        self.assertRegex(self.node.sent("Idempotency-Key")[1], "^[0-9a-f]{32}$")

    def test_a_proxys_page_is_neither_a_value_nor_an_absent_key(self):
        client = self.connect(PAGE, (404, {}, b"Not Found"), ok(key="k", value="v", epoch=1, version=1))
        self.assertEqual(client.get("k").value, b"v")
        with self.assertRaises(quorate.RejectedError):
            self.connect(problem(404, detail="no route")).get("k")

    def test_a_lost_read_of_a_batch_is_not_an_absent_key(self):
        result = self.connect(written(results=[{"key": "a", "unknown": True}, {}])).batch([Op.get("a"), Op.delete("a")])
        self.assertRaisesRegex(LookupError, "lost", result.entry, 0)


class Routing(Case):
    def test_a_redirect_is_never_followed(self):
        other = FakeNode(self, written())
        self.connect(problem(307, headers={"Location": other.url + "/v1/kv/k"}), written(), token="t").put("k", "v")
        self.assertEqual(other.requests + other.probes, [])
        self.assertEqual(self.node.sent("Follower-Writes"), [None, "forward"])

    def test_a_reported_leader_is_used_only_if_it_is_of_the_same_cluster(self):
        for cluster_id, at_leader in [("ours", 1), ("theirs", 0)]:
            leader = FakeNode(self, written(), cluster_id=cluster_id)
            node_id = leader.status["id"] = leader.url.removeprefix("http://")
            status = {"id": "b", "role": "follower", "leader": node_id, "leader_url": leader.url, "cluster_id": "ours"}
            with mock.patch("quorate._router.AFTER_FIRST_RESPONSE_SECONDS", 30):
                self.connect(written(), status=status, token="t").put("k", "v")
            self.assertEqual(leader.sent("Authorization"), ["Bearer t"] * at_leader)
            self.assertEqual(self.node.sent("Follower-Writes"), ["forward"] * (1 - at_leader))
            self.assertIsNone(leader.probes[0].headers["Authorization"])

    def test_a_url_that_is_learned_over_tls_keeps_tls(self):
        route = Route("https://a:1", {"leader": "b:1", "leader_url": "http://c:1"}, 0)
        self.assertEqual(set(route.peers()), {"https://b:1", "https://c:1"})

    def test_a_connection_is_kept(self):
        client = self.connect(written())
        client.put("a", "")
        client.put("b", "")
        self.assertEqual(len({request.port for request in self.node.requests}), 1)

    def test_slashes_are_encoded_only_where_a_proxy_would_change_the_key(self):
        client = self.connect(ABSENT)
        for key, path in [("a/b c", "a/b%20c"), ("a/", "a/"), ("/", "%2F"), ("a/../b", "a%2F..%2Fb"), ("..", "%2E%2E")]:
            client.get(key)
            self.assertEqual(self.node.requests[-1].path.split("?")[0], "/v1/kv/" + path)

    def test_a_changed_token_file_is_read_after_a_401(self):
        with tempfile.TemporaryDirectory() as directory:
            file = Path(directory, "token")
            file.write_bytes(b"\xef\xbb\xbfold\r\n")
            os.environ["QUORATE_TOKEN_FILE"] = str(file)
            client = self.connect(problem(401))
            file.write_text("new\n")
            self.assertRaises(quorate.RejectedError, client.put, "k", "v")
        self.assertEqual(self.node.sent("Authorization"), ["Bearer old", "Bearer new"])


class OlderNodes(Case):
    def test_only_the_newer_parameters_of_a_listing_have_a_form_that_older_nodes_refuse(self):
        refusal, page = problem(400, detail="limit=ranged:1000: limit takes a number"), ok(keys=[], next=None)
        client = self.connect(lambda request: refusal if "limit=ranged" in request.path else page)
        self.assertEqual(list(client.list("a", after="b", limit=5)), [])
        for options in [{"end": "m"}, {"reverse": True}, {"min_version": Revision(1, 1)}]:
            self.assertRaisesRegex(quorate.RejectedError, "upgrade all nodes", list, client.list(**options))
        self.assertRaisesRegex(quorate.RejectedError, "upgrade all nodes", list, client.children())
        self.assertRaisesRegex(quorate.RejectedError, "upgrade all nodes", client.count)

    def test_newer_options_of_a_write_have_a_form_that_older_nodes_refuse(self):
        client = self.connect(written())
        client.put("k", "v", lease="l")
        client.put("k", "v", ttl=1.5, grace=1)
        client.delete("k", if_value="v")
        leased, graced, conditional = self.node.requests
        self.assertIn("ttl=lease", leased.path)
        self.assertIn("ttl=graced%3A1500ms", graced.path)
        self.assertEqual(json.loads(conditional.body), [{"op": "delete", "key": "k", "if_value": "v"}])


def event(version, **fields):
    data = json.dumps({"key": "k", "value": "v", "epoch": 1, "version": version, **fields})
    return f"id: 1.{version}\nevent: put\ndata: {data}\n\n"


class Watches(Case):
    def test_a_watch_resumes_after_its_last_whole_batch(self):
        client = self.connect(
            stream("id: 1.1\n\n" + event(2) + ": nothing new\nid: 1.3\n\n" + event(4, more=True) + event(5)[:-1]),
            PAGE,
            stream("id: 1.3\n\n" + event(4, more=True) + event(5)),
            problem(410),
        )
        with client.watch() as watch:
            seen = [(next(watch).entry.revision.version, watch.position.version) for _ in range(3)]
            self.assertRaises(quorate.HistoryGoneError, next, watch)
        self.assertEqual(seen, [(2, 2), (4, 3), (5, 5)])
        self.assertEqual(self.node.sent("Last-Event-ID"), [None, "1.3", "1.3", "1.5"])

    def test_an_exception_does_not_end_a_watch_silently(self):
        with self.connect(stream("id: 1.1\n\n" + event(2))).watch() as watch:
            with mock.patch("quorate._watch._next_block", side_effect=KeyboardInterrupt):
                self.assertRaises(KeyboardInterrupt, next, watch)
            self.assertEqual(next(watch).entry.revision, (1, 2))
        self.assertEqual(list(watch), [])

    def test_a_watch_leaves_a_node_that_has_lost_its_leadership(self):
        other = FakeNode(self, stream("id: 1.1\n\n" + event(2)), role="follower")
        cut = stream('id: 1.1\n\nid: 1.1\nevent: cut\ndata: {"resume":"1.1"}\n\n')
        first = FakeNode(self, cut, problem(410))
        with mock.patch("quorate._router.AFTER_FIRST_RESPONSE_SECONDS", 30):
            client = quorate.Client(first.url, other.url, timeout=30)
            with client, client.watch() as watch:
                first.status["role"], other.status["role"] = "follower", "leader"
                self.assertEqual(next(watch).entry.revision, (1, 2))


class Locks(Case):
    def own(self, version):
        return lambda _: ok(key="job", value=self.node.requests[0].body.decode(), epoch=1, version=version)

    def test_a_waiter_keeps_its_ticket(self):
        self.connect(problem(412, queued=True, ticket="77"), written()).lock("job", 600)
        self.assertIn("ticket=77", self.node.requests[1].path)

    def test_a_grant_whose_response_is_lost_is_renewed_before_it_is_used(self):
        lock = self.connect(DROP, problem(412), self.own(3), written(4)).lock("job", 600)
        self.assertEqual((lock.token, self.node.sent("If-Match")[-1]), (4, '"1.3"'))

    def test_a_fenced_write_outlasts_a_renewal_but_not_a_takeover(self):
        failed = problem(412, item=2)
        lock = self.connect(written(), failed, self.own(2), written(3, results=[]), failed, ABSENT).lock("job", 600)
        self.assertEqual(lock.write(Op.put("k", "v")).write.revision, (1, 3))
        self.assertEqual(json.loads(self.node.requests[-1].body)[1], {"op": "check", "key": "job", "if_match": "1.2"})
        self.assertRaises(quorate.LockLostError, lock.write, Op.put("k", "v"))

    def test_a_lock_ends_when_its_renewals_get_only_a_proxys_page(self):
        client = self.connect(written())
        lock = client.lock("job", 2)
        self.node.responses = [PAGE]
        self.assertTrue(lock.wait_ended(30))
        self.node.responses = [written()]
        self.assertFalse(lock.held)

    def test_closing_finishes_an_interrupted_release(self):
        client = self.connect(written())
        lock = client.lock("job", 600)
        with mock.patch.object(client._calls, "single", side_effect=KeyboardInterrupt):
            self.assertRaises(KeyboardInterrupt, lock.release)
        client.close()
        self.assertEqual([request.method for request in self.node.requests], ["PUT", "DELETE"])

    @unittest.skipUnless(hasattr(signal, "SIGUSR1"), "no SIGUSR1")
    def test_a_signal_handler_may_release_a_lock_during_its_release(self):
        def interrupt(_):
            signal.pthread_kill(threading.main_thread().ident, signal.SIGUSR1)
            return written()

        lock = self.connect(written(), interrupt, written()).lock("job", 600)
        self.addCleanup(signal.signal, signal.SIGUSR1, signal.signal(signal.SIGUSR1, lambda *_: lock.release()))
        lock.release()
        self.assertFalse(lock.held)

    def test_a_lock_without_a_quorum_is_refused_and_released(self):
        client = self.connect(written(required=0), status={"followers": [{"id": "b"}]})
        self.assertRaisesRegex(ValueError, "w=0", client.lock, "job", 600)
        self.assertEqual(self.node.requests[-1].method, "DELETE")


class BadInput(Case):
    def test_bad_input_names_its_remedy_and_sends_nothing(self):
        client = self.connect(written())
        for call, message in [
            (lambda: quorate.Client("localhost:8080"), "such as http://"),
            (lambda: quorate.Client("http://me:secret@host"), r"'http://\*\*\*@host'"),
            (lambda: quorate.Client([self.node.url]), r"Client\(\*urls\)"),
            (lambda: quorate.Client(self.node.url, token="a\nb"), "one line"),
            (lambda: quorate.Client(self.node.url, token_file="/no/such"), "check its path"),
            (lambda: quorate.Client(self.node.url, ca=__file__), "PEM"),
            (lambda: client.put("k", 5), "bytes or str, not int"),
            (lambda: client.put("", "v"), "not empty"),
            (lambda: client.put("k", "v", ttl="10s"), "number of seconds"),
            (lambda: client.put("k", "v", ttl=0), "positive"),
            (lambda: client.put("k", "v", tll=1), "tll"),
            (lambda: client.delete("k", if_match=""), "such as 1.42"),
            (lambda: client.delete_prefix(""), "not empty"),
            (lambda: client.children("a", ""), "such as /"),
            (lambda: client.lock("k", 0.5), "at least a second"),
            (lambda: Revision.parse("1"), "such as 1.42"),
        ]:
            with self.subTest(message):
                self.assertRaisesRegex((ValueError, TypeError), message, call)
        self.assertEqual(self.node.requests, [])
