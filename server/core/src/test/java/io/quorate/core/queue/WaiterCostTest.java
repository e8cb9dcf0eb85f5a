package io.quorate.core.queue;

import static io.quorate.core.ScriptedCluster.LATE;
import static io.quorate.core.ScriptedCluster.MILLI;
import static io.quorate.core.ScriptedCluster.delete;
import static io.quorate.core.ScriptedCluster.put;
import static java.nio.charset.StandardCharsets.UTF_8;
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
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/**
 * The work and the memory that each kind of condition costs. Every waiter also checks a probe,
 * which counts how often the waiter's conditions are evaluated, and how often compared with
 * another's.
 */
final class WaiterCostTest {

  private static final int WAITERS = 256;
  private static final int BUDGET_BYTES = 8_000_000;
  private static final long TICK = 10 * MILLI;
  private static final long RESERVE = 10 * TICK;
  private static final Condition ABSENT = new Condition(null, EntityTags.ANY);
  private static final Condition PRESENT = new Condition(EntityTags.ANY, null);

  private final ScriptedCluster cluster =
      new ScriptedCluster(
          2, new TestLimits().waitingWrites(8 * WAITERS).pendingBytes(BUDGET_BYTES));

  private int evaluations;
  private int comparisons;

  WaiterCostTest() {
    write(put("probe"), put("a"), put("b"));
  }

  /** A check that always holds. */
  private Change probe() {
    List<Revision> never =
        new AbstractList<>() {
          @Override
          public boolean contains(Object revision) {
            evaluations++;
            return false;
          }

          @Override
          public Revision get(int index) {
            comparisons++;
            return Revision.NONE;
          }

          @Override
          public int size() {
            return 1;
          }
        };
    return check("probe", new Condition(null, new EntityTags(false, never)));
  }

  private static Change check(String key, Condition condition) {
    return Change.of(Operation.Basic.CHECK, Key.of(key), condition);
  }

  private static Change set(String key, String value, Condition condition) {
    return new Change(Key.of(key), value.getBytes(UTF_8), condition, 0);
  }

  private static Condition hasValue(String value) {
    return Condition.of(null, null, value.getBytes(UTF_8));
  }

  private static EntityTags versions(long... versions) {
    return new EntityTags(
        false, LongStream.of(versions).mapToObj(version -> new Revision(1, version)).toList());
  }

  private long lastVersion() {
    return cluster.leader.state().lastVersion();
  }

  private void write(Change... changes) {
    assertThat(cluster.write(1, LATE, changes).outcomes).containsExactly(Outcome.CONFIRMED);
  }

  private RecordingWaiter waits(long pollNanos, List<Change> changes) {
    var waiter = new RecordingWaiter();
    long now = cluster.nowNanos();
    var options = new WaitingWrite.Options(0, now + LATE, now + pollNanos, RESERVE, LATE);
    List<Change> probed = new ArrayList<>(changes);
    probed.add(0, probe());
    var request = TestRequests.write(probed, null, 1, 0, waiter);
    cluster
        .leader
        .clients()
        .enqueue(new WaitingWrite(request, options, Writes.IGNORING_LISTENER), now);
    cluster.deliver();
    return waiter;
  }

  private List<RecordingWaiter> allWait(IntFunction<List<Change>> changesOf) {
    List<RecordingWaiter> waiters =
        IntStream.range(0, WAITERS).mapToObj(i -> waits(LATE, changesOf.apply(i))).toList();
    assertThat(waiters).allMatch(waiter -> waiter.outcomes.isEmpty() && waiter.refusals.isEmpty());
    return waiters;
  }

  /** Each release must serve the next waiter, with a few evaluations. */
  private void assertServedOneByOne(IntFunction<List<Change>> changesOf, IntConsumer release) {
    List<RecordingWaiter> waiters = allWait(changesOf);
    for (int i = 0; i < WAITERS; i++) {
      assertThat(waiters.get(i).outcomes).isEmpty();
      release.accept(i);
      assertThat(waiters.get(i).outcomes).containsExactly(Outcome.CONFIRMED);
    }
    assertThat(evaluations).isBetween(WAITERS, 8 * WAITERS);
  }

  /**
   * Rounds of writes that serve no waiter may evaluate each waiter a few times, but not each time.
   */
  private void assertNotScanned(IntFunction<List<Change>> changesOf, IntConsumer round) {
    List<RecordingWaiter> waiters = allWait(changesOf);
    IntStream.range(0, WAITERS).forEach(round);
    assertThat(waiters).allMatch(waiter -> waiter.outcomes.isEmpty());
    assertThat(evaluations).isBetween(1, 12 * WAITERS);
  }

  @Test
  void successionScansNoWaitersWithEqualConditions() {
    assertServedOneByOne(i -> List.of(put("a", ABSENT)), i -> write(delete("a")));
  }

  @Test
  void successionScansNoWaitersWithDifferentConditions() {
    assertServedOneByOne(
        i -> List.of(put("own" + i, ABSENT), put("a", ABSENT)), i -> write(delete("a")));
  }

  @Test
  void successionScansNoWaitersForTwoLocksThatAreReleasedInAnyOrder() {
    assertServedOneByOne(
        i -> List.of(put("own" + i, ABSENT), put("a", ABSENT), put("b", ABSENT)),
        i -> {
          write(delete(i % 2 == 0 ? "a" : "b"));
          write(delete(i % 2 == 0 ? "b" : "a"));
        });
  }

  @Test
  void successionScansNoWaitersForAKeyToExist() {
    assertServedOneByOne(
        i -> List.of(put("own" + i, ABSENT), new Change(Key.of("job"), null, PRESENT, 0)),
        i -> write(put("job")));
  }

  @Test
  void successionScansNoWaitersForTheSameValue() {
    assertServedOneByOne(
        i -> List.of(put("own" + i, ABSENT), set("a", "taken", hasValue("free"))),
        i -> write(set("a", "free", Condition.NONE)));
  }

  @Test
  void successionScansNoWaitersForOtherValues() {
    String prefix = "x".repeat(2_000);
    assertServedOneByOne(
        i -> List.of(put("a", hasValue(prefix + i))),
        i -> write(set("a", prefix + i, Condition.NONE)));
  }

  @Test
  void successionScansNoWaitersForLaterRevisions() {
    long next = lastVersion() + 1;
    assertServedOneByOne(
        i -> List.of(put("a", new Condition(versions(1_000_000, next + 2L * i, 1), null))),
        i -> write(put("a")));
  }

  @Test
  void successionScansNoWaitersThatAttachTheirLockToALease() {
    write(new Change(Key.of("lease"), new byte[1], Condition.NONE, 60_000));
    Change lock =
        new Change(Key.of("a"), new byte[1], ABSENT, 0, Key.of("lease"), Operation.Basic.WRITE, 0);
    assertServedOneByOne(i -> List.of(put("own" + i, ABSENT), lock), i -> write(delete("a")));
  }

  @Test
  void writesScanNoWaitersForPastRevisions() {
    assertNotScanned(
        i -> List.of(put("a", new Condition(versions(1, -i), null))), i -> write(put("a")));
  }

  @Test
  void writesScanNoWaitersThatNeedAChangeAndALock() {
    assertNotScanned(
        i -> List.of(put("a", new Condition(null, versions(2, -i))), put("b", ABSENT)),
        i -> write(put("a")));
  }

  @Test
  void writesScanNoWaitersWithSeveralConditionsOnOneKey() {
    assertNotScanned(
        i ->
            List.of(put("a", Condition.of(EntityTags.ANY, versions(2), ("v" + i).getBytes(UTF_8)))),
        i -> write(i % 2 == 0 ? delete("a") : put("a")));
  }

  @Test
  void writesScanNoWaitersWhoseConditionsContradictEachOther() {
    assertNotScanned(
        i -> List.of(put("own" + i, ABSENT), put("a", ABSENT), check("a", PRESENT)),
        i -> write(i % 2 == 0 ? delete("a") : put("a")));
  }

  @Test
  void writesScanNoWaitersForLocksThatAreNeverFreeTogether() {
    List<String> locks = List.of("a", "b", "c");
    write(delete("b"));
    IntStream.range(0, WAITERS).forEach(i -> write(put("_own" + i)));
    assertNotScanned(
        i -> List.of(put("_own" + i, ABSENT), put("a", ABSENT), put("b", ABSENT), put("c", ABSENT)),
        i -> write(delete("_own" + i), delete(locks.get(i % 3)), put(locks.get((i + 1) % 3))));
  }

  @Test
  void addsThatAreRefusedAtTheirTurnLeaveTheQueue() {
    List<RecordingWaiter> waiters =
        allWait(
            i -> List.of(Change.of(new Operation.Add(1, 0), Key.of("a"), hasValue("text" + i))));
    IntStream.range(0, WAITERS).forEach(i -> write(set("a", "text" + i, Condition.NONE)));
    assertThat(waiters)
        .flatExtracting(waiter -> waiter.refusals)
        .hasSize(WAITERS)
        .allMatch(refusal -> refusal.kind() == Refusal.Kind.NOT_A_NUMBER);
    assertThat(evaluations).isBetween(WAITERS, 8 * WAITERS);
  }

  @Test
  void waitersJoinPollAndLeaveWithoutScanningTheirLine() {
    for (int i = 1; i <= WAITERS; i++) {
      waits(i * TICK, List.of(put("a", ABSENT)));
    }
    assertThat(cluster.leader.clients().queuedWrites()).isEqualTo(2 * WAITERS);
    cluster.run(WAITERS * TICK + RESERVE);
    assertThat(cluster.leader.clients().queuedWrites()).isZero();
    assertThat(evaluations).isBetween(1, 4 * WAITERS);
  }

  @Test
  void waiterIsComparedWithFewOthersAlthoughTheirHashCodesCollide() {
    IntFunction<Condition> colliding =
        i -> hasValue(Integer.toBinaryString(WAITERS + i).replace("0", "aA").replace("1", "BB"));
    assertThat(colliding.apply(1)).hasSameHashCodeAs(colliding.apply(2));
    allWait(i -> List.of(put("a", colliding.apply(i))));
    assertThat(comparisons).isBetween(WAITERS, 64 * WAITERS);
  }

  @Test
  void expectedValuesCountTowardsTheWaitersShareOfTheHeap() {
    assertQueueIsFullAfter(hasValue("x".repeat(BUDGET_BYTES / 4)));
  }

  @Test
  void revisionsCountTowardsTheWaitersShareOfTheHeap() {
    assertQueueIsFullAfter(
        new Condition(versions(LongStream.range(10, BUDGET_BYTES / 128).toArray()), null));
  }

  /** The condition takes about a quarter of the budget, and so does the copy in its line. */
  private void assertQueueIsFullAfter(Condition large) {
    assertThat(waits(LATE, List.of(put("a", large))).refusals).isEmpty();
    assertThat(waits(LATE, List.of(put("a", ABSENT))).refusals)
        .extracting(Refusal::kind)
        .containsExactly(Refusal.Kind.TOO_MANY_WAITING);
  }
}
