package io.quorate.core.queue;

import static io.quorate.core.ScriptedCluster.LATE;
import static io.quorate.core.ScriptedCluster.LINK_TIMEOUT_NANOS;
import static io.quorate.core.ScriptedCluster.MILLI;
import static io.quorate.core.ScriptedCluster.delete;
import static io.quorate.core.ScriptedCluster.put;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.ScriptedCluster;
import io.quorate.core.TestRequests;
import io.quorate.core.Writes;
import io.quorate.core.Writes.RecordingWaiter;
import io.quorate.core.data.Key;
import io.quorate.core.data.Refusal;
import io.quorate.core.data.Revision;
import io.quorate.core.kv.Change;
import io.quorate.core.kv.Condition;
import io.quorate.core.kv.Operation;
import io.quorate.core.kv.Waiter.Outcome;
import io.quorate.core.state.TestLimits;
import io.quorate.core.store.EntityTags;
import io.quorate.core.store.Entry;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The order and the limits of the writes that wait without a version. */
final class WriteQueueTest {

  private static final int WAITERS = 200;
  private static final int MAX_WRITES = 3 * WAITERS;
  private static final int BUDGET_BYTES = 2_000_000;
  private static final long TICK = 10 * MILLI;
  private static final long RESERVE = 10 * TICK;
  private static final Condition ABSENT = new Condition(null, EntityTags.ANY);

  private final ScriptedCluster cluster =
      new ScriptedCluster(2, new TestLimits().waitingWrites(MAX_WRITES).pendingBytes(BUDGET_BYTES));

  private record Client(WaitingWrite write, RecordingWaiter waiter) {}

  private Client waits(int writeQuorum, long waitNanos, long pollNanos, Change... changes) {
    var waiter = new RecordingWaiter();
    long now = cluster.nowNanos();
    var options = new WaitingWrite.Options(0, now + waitNanos, now + pollNanos, RESERVE, LATE);
    var request = TestRequests.write(List.of(changes), null, writeQuorum, 0, waiter);
    var write = new WaitingWrite(request, options, Writes.IGNORING_LISTENER);
    cluster.leader.clients().enqueue(write, now);
    cluster.deliver();
    return new Client(write, waiter);
  }

  private RecordingWaiter write(Change... changes) {
    return cluster.write(1, LATE, changes);
  }

  @Test
  void waiterGoesOnceItsKeyIsCreatedOrChanged() {
    Client created = waits(1, LATE, LATE, put("a", new Condition(EntityTags.ANY, null)));
    write(put("a"));
    assertThat(created.waiter().outcomes).containsExactly(Outcome.CONFIRMED);
    var current = new EntityTags(false, List.of(new Revision(1, 2)));
    Client changed = waits(1, LATE, LATE, put("a", new Condition(null, current)));
    assertThat(changed.waiter().outcomes).isEmpty();
    write(put("a"));
    assertThat(changed.waiter().outcomes).containsExactly(Outcome.CONFIRMED);
  }

  /** Frees the lock "a" while its first waiter is between two polls. */
  private void freeReservedLock() {
    write(put("a"));
    waits(1, LATE, TICK, put("a", ABSENT));
    cluster.run(TICK);
    write(delete("a"));
  }

  @Test
  void lastAttemptDoesNotPassAReservedPlace() {
    freeReservedLock();
    Client hurried = waits(1, TICK, LATE, put("a", ABSENT));
    cluster.run(TICK);
    assertThat(hurried.waiter().refusals)
        .extracting(Refusal::kind)
        .containsExactly(Refusal.Kind.CONDITION_UNMET);
    assertThat(cluster.shows("a")).isFalse();
  }

  @Test
  void writeWithoutWaitFollowsAReservedPlaceAndKeepsTheOrderOfItsKeys() {
    freeReservedLock();
    RecordingWaiter hurried = cluster.write(1, TICK, put("a"));
    RecordingWaiter both = write(put("a"), put("b"));
    RecordingWaiter later = write(delete("b"));
    assertThat(write(put("c")).outcomes).containsExactly(Outcome.CONFIRMED);
    cluster.run(TICK);
    assertThat(hurried.refusals)
        .extracting(Refusal::kind)
        .containsExactly(Refusal.Kind.QUEUE_TIMEOUT);
    assertThat(both.outcomes).isEmpty();
    cluster.run(RESERVE);
    assertThat(later.outcomes).containsExactly(Outcome.CONFIRMED);
    assertThat(cluster.shows("a")).isTrue();
    assertThat(cluster.shows("b")).isFalse();
  }

  @Test
  void writeThatWaitsForItsTurnHoldsUpOnlyItsOwnConnection() {
    freeReservedLock();
    cluster.connection = 1;
    write(put("a"));
    RecordingWaiter pipelined = write(put("b"));
    cluster.connection = 2;
    assertThat(write(put("c")).outcomes).containsExactly(Outcome.CONFIRMED);
    assertThat(pipelined.outcomes).isEmpty();
    cluster.run(RESERVE);
    assertThat(pipelined.outcomes).containsExactly(Outcome.CONFIRMED);
    assertThat(cluster.leader.store().newest(Key.of("b")))
        .extracting(Entry::version)
        .isEqualTo(cluster.leader.state().lastVersion());
  }

  @Test
  void renewalPassesAReservedPlaceThatChecksItsKey() {
    var present = new Condition(EntityTags.ANY, null);
    Key lease = Key.of("lease");
    write(new Change(lease, new byte[1], Condition.NONE, 60_000), put("a"));
    waits(1, LATE, TICK, Change.of(Operation.Basic.CHECK, lease, present), put("a", ABSENT));
    cluster.run(TICK);
    write(delete("a"));
    assertThat(write(new Change(lease, null, present, 60_000)).outcomes)
        .containsExactly(Outcome.CONFIRMED);
  }

  @Test
  void burstOfHeldWritesKeepsNoWaiterOutAndEvictsNoResponseInVain() {
    cluster.kill(1);
    RecordingWaiter stuck = cluster.write(2, LATE, put("a"));
    cluster.run(2 * LINK_TIMEOUT_NANOS);
    beginSwitchover();
    write(new Change(Key.of("b"), new byte[2 * BUDGET_BYTES], Condition.NONE, 0));
    assertThat(write(put("c")).refusals).hasSize(1);
    assertThat(stuck.outcomes).isEmpty();
    assertThat(waits(1, LATE, LATE, put("a", ABSENT)).waiter().refusals).isEmpty();
  }

  @Test
  void abandonedLockIsReleasedAlthoughItsQuorumIsLost() {
    cluster.kill(1);
    Client gone = waits(2, LATE, LATE, put("a", ABSENT));
    Client next = waits(1, LATE, LATE, put("a", ABSENT));
    cluster.run(2 * LINK_TIMEOUT_NANOS);
    cluster.leader.clients().withdraw(gone.write(), /* abandoned= */ true, cluster.nowNanos());
    cluster.deliver();
    assertThat(next.waiter().outcomes).containsExactly(Outcome.CONFIRMED);
  }

  @Test
  void waitersThatFillTheirShareOfTheHeapDoNotKeepTheReleaseOut() {
    write(put("a"));
    Change large = new Change(Key.of("a"), new byte[2 * BUDGET_BYTES], ABSENT, 0);
    Client first = waits(1, LATE, LATE, large);
    assertThat(waits(1, LATE, LATE, put("a", ABSENT)).waiter().refusals)
        .extracting(Refusal::kind)
        .containsExactly(Refusal.Kind.TOO_MANY_WAITING);
    assertThat(waits(1, LATE, LATE, put("free", ABSENT)).waiter().outcomes).hasSize(1);
    assertThat(write(delete("a")).outcomes).containsExactly(Outcome.CONFIRMED);
    assertThat(first.waiter().outcomes).containsExactly(Outcome.CONFIRMED);
  }

  /** Writes are held for a link timeout, because the target is invited and never takes over. */
  private void beginSwitchover() {
    long now = cluster.nowNanos();
    cluster.leader.operator().switchOver(0, now + LINK_TIMEOUT_NANOS, outcome -> {}, now);
  }

  @Test
  void heldWritesAreLimitedInNumberAndKeepTheirOrder() {
    beginSwitchover();
    for (int i = 1; i < MAX_WRITES; i++) {
      assertThat(cluster.write(1 + i % 2, LATE, put("a")).refusals).isEmpty();
    }
    RecordingWaiter last = write(delete("a"));
    assertThat(write(put("a")).refusals)
        .extracting(Refusal::kind)
        .containsExactly(Refusal.Kind.TOO_MANY_WAITING);
    cluster.run(LINK_TIMEOUT_NANOS);
    assertThat(last.outcomes).containsExactly(Outcome.CONFIRMED);
    assertThat(cluster.shows("a")).isFalse();
  }

  @Test
  void heldWriteThatTimesOutFreesItsBytes() {
    beginSwitchover();
    Change large = new Change(Key.of("a"), new byte[BUDGET_BYTES], Condition.NONE, 0);
    RecordingWaiter hurried = cluster.write(1, TICK, large);
    assertThat(write(put("b")).refusals)
        .extracting(Refusal::kind)
        .containsExactly(Refusal.Kind.TOO_MANY_WAITING);
    cluster.run(TICK);
    assertThat(hurried.refusals)
        .extracting(Refusal::kind)
        .containsExactly(Refusal.Kind.NOT_LEADING);
    assertThat(write(put("b")).refusals).isEmpty();
  }
}
