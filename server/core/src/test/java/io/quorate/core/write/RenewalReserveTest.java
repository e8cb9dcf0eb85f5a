package io.quorate.core.write;

import static io.quorate.core.ScriptedCluster.LATE;
import static io.quorate.core.ScriptedCluster.delete;
import static io.quorate.core.ScriptedCluster.put;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.ScriptedCluster;
import io.quorate.core.Writes.RecordingWaiter;
import io.quorate.core.data.Key;
import io.quorate.core.data.Refusal;
import io.quorate.core.kv.Change;
import io.quorate.core.kv.Condition;
import io.quorate.core.kv.Waiter.Outcome;
import io.quorate.core.state.RequestBudget.Account;
import io.quorate.core.state.TestLimits;
import io.quorate.core.store.EntityTags;
import org.junit.jupiter.api.Test;

/** A leader whose budget for unfinished requests is full of other clients' large writes. */
final class RenewalReserveTest {

  private static final int BUDGET_BYTES = 100_000;
  private static final int VALUE_BYTES = 30_000;
  private static final long TTL_MILLIS = 60_000;
  private static final Key LOCK = Key.of("lock");

  private final ScriptedCluster cluster =
      new ScriptedCluster(1, new TestLimits().waitingWrites(10_000).pendingBytes(BUDGET_BYTES));

  RenewalReserveTest() {
    write(new Change(LOCK, new byte[8], Condition.NONE, TTL_MILLIS));
    cluster.delayAppendsTo(0);
    // Back pressure does not hold writes for an injected delay, so all of these are pending.
    cluster.leader.flow().setInjectedDelay(0, LATE);
    Change large = new Change(Key.of("large"), new byte[VALUE_BYTES], Condition.NONE, 0);
    for (int bytes = 0; bytes < BUDGET_BYTES; bytes += VALUE_BYTES) {
      assertThat(write(large).refusals).isEmpty();
    }
  }

  private RecordingWaiter write(Change change) {
    return cluster.write(1, LATE, change);
  }

  @Test
  void putIsRefusedButTheLockIsRenewedAndReleased() {
    RecordingWaiter other = write(put("other"));
    RecordingWaiter renewal =
        write(new Change(LOCK, null, new Condition(EntityTags.ANY, null), TTL_MILLIS));
    RecordingWaiter release = write(delete("lock"));
    cluster.resumeAppendsTo(0);

    assertThat(other.refusals)
        .extracting(Refusal::kind)
        .containsExactly(Refusal.Kind.TOO_MANY_WAITING);
    assertThat(renewal.outcomes).containsExactly(Outcome.CONFIRMED);
    assertThat(release.outcomes).containsExactly(Outcome.CONFIRMED);
  }

  @Test
  void waitingWritesDoNotTakeTheReserve() {
    cluster.leader.budget().add(Account.WAITING, BUDGET_BYTES / 4);
    cluster.leader.budget().add(Account.WAITING, BUDGET_BYTES / 4);

    assertThat(write(delete("lock")).refusals).isEmpty();
  }

  @Test
  void heldWritesDoNotTakeTheReserveOfTheQueue() {
    cluster.leader.budget().add(Account.HELD, BUDGET_BYTES / 4);
    cluster.leader.budget().add(Account.HELD, BUDGET_BYTES / 4);
    cluster.leader.operator().switchOver(0, LATE, outcome -> {}, cluster.nowNanos());

    assertThat(write(put("other")).refusals).isNotEmpty();
    int deletes = 0;
    while (write(delete("key" + deletes)).refusals.isEmpty()) {
      deletes++;
    }
    assertThat(deletes).isPositive();
    assertThat(cluster.leader.budget().used(Account.HELD) - BUDGET_BYTES / 2)
        .isBetween(1L, BUDGET_BYTES / 10L);
  }

  @Test
  void reserveIsBounded() {
    int deletes = 0;
    while (write(delete("key" + deletes)).refusals.isEmpty()) {
      deletes++;
      assertThat(cluster.leader.budget().usedBytes()).isLessThan(BUDGET_BYTES + 2 * VALUE_BYTES);
    }
    assertThat(deletes).isPositive();
  }

  @Test
  void lockIsRenewedByAPutEvenAfterTheLimitWasLowered() {
    cluster.leader.budget().setLimit(BUDGET_BYTES / 10);

    Condition held = new Condition(EntityTags.ANY, null);
    assertThat(write(new Change(LOCK, new byte[8], held, TTL_MILLIS)).refusals).isEmpty();
    assertThat(write(new Change(LOCK, new byte[8], held, 0)).refusals).isNotEmpty();
  }

  @Test
  void raisedLimitAdmitsPutsAgain() {
    cluster.leader.budget().setLimit(2 * BUDGET_BYTES);

    assertThat(write(put("other")).refusals).isEmpty();
  }

  @Test
  void lockIsRenewedWhileTheFollowerLags() {
    cluster.run(3 * ScriptedCluster.LINK_TIMEOUT_NANOS);
    assertThat(write(put("other")).refusals).isNotEmpty();

    assertThat(
            write(new Change(LOCK, null, new Condition(EntityTags.ANY, null), TTL_MILLIS)).refusals)
        .isEmpty();
  }
}
