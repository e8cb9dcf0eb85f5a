"""What `write_groups` does beyond the conformance suite."""

from __future__ import annotations

import pickle

from support.cases import ClusterCase, WithAsyncClient

import quorate
from quorate import Op


class Groups(ClusterCase):
    def test_a_wrong_group_writes_nothing(self) -> None:
        first = [Op.put(self.key, "v")]
        for wrong, error in (([], ValueError), ([*first, Op.get("k")], ValueError), (first[0], TypeError)):
            self.assertRaisesRegex(error, "index 1", self.client.write_groups, [first, wrong])
        self.assertIsNone(self.client.get(self.key))
        self.assertEqual(self.client.write_groups([]), [])

    def test_a_single_put_may_be_larger_than_fits_in_json(self) -> None:
        value = bytes(300_000)
        self.client.write_groups([[Op.add(self.key + "2")], [Op.put(self.key, value)]])
        self.assertEqual(self.client.get(self.key).value, value)

    def test_a_failure_names_the_operation_within_its_group_and_can_be_pickled(self) -> None:
        groups = [[Op.put(self.key, "v")], [Op.delete(self.key + "2"), Op.check(self.key + "3", if_match="*")]]
        with self.assertRaisesRegex(quorate.GroupsFailedError, "1 of 2 groups") as caught:
            self.client.write_groups(groups)
        error = pickle.loads(pickle.dumps(caught.exception))
        self.assertEqual((list(error.applied), error.failures[1].index), ([0], 1))


class AsyncGroups(WithAsyncClient, Groups):
    pass
