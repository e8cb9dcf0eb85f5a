package io.quorate.core;

import static io.quorate.core.ScriptedCluster.LATE;
import static io.quorate.core.ScriptedCluster.LINK_TIMEOUT_NANOS;
import static io.quorate.core.ScriptedCluster.delete;
import static io.quorate.core.ScriptedCluster.put;
import static io.quorate.core.kv.Waiter.Outcome.CONFIRMED;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Writes.RecordingWaiter;
import io.quorate.core.data.Key;
import io.quorate.core.kv.Change;
import io.quorate.core.kv.Condition;
import io.quorate.core.kv.Operation;
import io.quorate.core.queue.WaitingWrite;
import io.quorate.core.state.TestLimits;
import io.quorate.core.store.EntityTags;
import io.quorate.core.store.Entry;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Other clients cannot tell a list from its items, sent one after the other. */
final class ListOrderTest {

  private static final Condition PRESENT = new Condition(EntityTags.ANY, null);
  private static final Condition ABSENT = new Condition(null, EntityTags.ANY);

  private final ScriptedCluster cluster = new ScriptedCluster(2, new TestLimits());

  private void sendListThatLacksItsQuorum() {
    cluster.setDefaultQuorum(2);
    cluster.delayAppendsTo(1);
    cluster.list(2, null, List.of(put("data"), put("flag")));
  }

  @Test
  void noWriteOfAnItemsKeyCompletesBeforeTheEarlierItemsAreVisible() {
    sendListThatLacksItsQuorum();

    List<RecordingWaiter> later =
        List.of(
            cluster.write(1, LATE, put("flag", PRESENT)),
            cluster.write(1, LATE, put("flag")),
            cluster.write(0, LATE, delete("flag")),
            cluster.list(1, null, List.of(put("flag"), put("other"))),
            cluster.write(1, LATE, put("other")));

    assertThat(later).allSatisfy(write -> assertThat(write.outcomes).isEmpty());
    assertThat(cluster.write(1, LATE, put("unrelated")).outcomes).containsExactly(CONFIRMED);
    cluster.resumeAppendsTo(1);
    assertThat(later).allSatisfy(write -> assertThat(write.outcomes).containsExactly(CONFIRMED));
  }

  @Test
  void listThatHoldsUpAWriteIsReleasedLikeABatch() {
    sendListThatLacksItsQuorum();
    RecordingWaiter later = cluster.write(1, LATE, put("flag"));

    cluster.run(3 * LINK_TIMEOUT_NANOS);

    assertThat(later.outcomes).containsExactly(CONFIRMED);
    assertThat(cluster.shows("data")).isTrue();
  }

  @Test
  void onlyTheAddThatCreatesACounterSetsItsTimeToLive() {
    Change plain = Change.of(new Operation.Add(1, 0), Key.of("plain"), Condition.NONE);
    Change limited = Change.of(new Operation.Add(1, 60_000), Key.of("limited"), Condition.NONE);

    assertThat(
            skipped(
                plain,
                limited,
                Change.of(limited.operation(), plain.key(), Condition.NONE),
                Change.of(plain.operation(), limited.key(), Condition.NONE)))
        .isEmpty();

    assertThat(cluster.leader.store().confirmed(plain.key())).isNotInstanceOf(Entry.Expiring.class);
    assertThat(cluster.leader.store().confirmed(limited.key())).isInstanceOf(Entry.Expiring.class);
  }

  private RecordingWaiter await(Change... changes) {
    var waiter = new RecordingWaiter();
    var request = TestRequests.write(List.of(changes), null, 1, LATE, waiter);
    var options = new WaitingWrite.Options(0, LATE, LATE, 0, LATE);
    cluster
        .leader
        .clients()
        .enqueue(new WaitingWrite(request, options, Writes.IGNORING_LISTENER), cluster.nowNanos());
    return waiter;
  }

  private List<Integer> skipped(Change... items) {
    return cluster.list(1, null, List.of(items)).results.get(0).skipped();
  }

  @Test
  void waiterGetsTheLockThatAListReleasesAndTakesAgain() {
    cluster.write(1, LATE, put("lock"));
    RecordingWaiter waiter = await(put("lock", ABSENT));

    assertThat(skipped(put("lock"), put("lock"))).isEmpty();
    assertThat(skipped(delete("lock"), put("other"), put("lock"))).containsExactly(2);
    assertThat(waiter.outcomes).containsExactly(CONFIRMED);
  }

  @Test
  void listDoesNotPassAWaiterAtItsOtherKeysOrItsLease() {
    cluster.write(1, LATE, put("lock"));
    cluster.write(1, LATE, new Change(Key.of("lease"), new byte[1], Condition.NONE, 60_000));
    var attach =
        new Change(
            Key.of("owner"),
            new byte[1],
            Condition.NONE,
            0,
            Key.of("lease"),
            Operation.Basic.WRITE,
            0);
    RecordingWaiter waiter = await(put("lock", ABSENT), attach);

    assertThat(skipped(put("owner"), delete("lock"), put("owner"), delete("lease"), put("other")))
        .containsExactly(2, 3);
    assertThat(waiter.outcomes).containsExactly(CONFIRMED);
  }

  @Test
  void listReleasesUnrelatedLocksWithoutASkip() {
    cluster.write(1, LATE, put("a"), put("b"));
    List<RecordingWaiter> waiters = List.of(await(put("a", ABSENT)), await(put("b", ABSENT)));

    assertThat(skipped(delete("a"), delete("b"))).isEmpty();
    assertThat(waiters).allSatisfy(each -> assertThat(each.outcomes).containsExactly(CONFIRMED));
  }

  @Test
  void waiterSeesTheCountThatAListPasses() {
    byte[] five = "5".getBytes(StandardCharsets.US_ASCII);
    RecordingWaiter waiter = await(put("n", Condition.of(null, null, five)));
    Change add = Change.of(new Operation.Add(1, 0), Key.of("n"), Condition.NONE);

    assertThat(skipped(add, add, add)).isEmpty();
    assertThat(skipped(add, add, add, add)).containsExactly(2, 3);
    assertThat(waiter.outcomes).containsExactly(CONFIRMED);
  }
}
