package io.quorate.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Node;
import io.quorate.core.ScriptedCluster;
import io.quorate.core.data.Key;
import io.quorate.core.kv.Change;
import io.quorate.core.kv.Condition;
import io.quorate.core.state.RequestBudget;
import io.quorate.core.state.TestLimits;
import io.quorate.core.store.StoreCopy;
import io.quorate.memory.MemoryAccount;
import io.quorate.memory.MemoryPlan;
import io.quorate.memory.MemoryUse;
import io.quorate.memory.NodeMemory;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A leader whose configured limits add up to more than its heap. */
final class CoreMemoryTest {

  private static final long MIB = 1 << 20;
  private static final int VALUE_BYTES = 64 << 10;
  private static final long HEAP_BYTES = 32 * MIB;
  private static final long PENDING_BYTES = 2 * MIB;

  private final TestLimits limits =
      new TestLimits().storeBytes(HEAP_BYTES).backlogBytes(16 * MIB).pendingBytes(PENDING_BYTES);
  private final ScriptedCluster cluster = new ScriptedCluster(1, limits);
  private final Node core = cluster.leader;

  private CoreMemory memoryWith(MemoryPlan.Limit... configured) {
    var plan = new MemoryPlan(HEAP_BYTES, 1024 * MIB, 1024 * MIB, VALUE_BYTES, Set.of(configured));
    return new CoreMemory(core, new NodeMemory(plan), limits.make());
  }

  /** Writes this much data to the first keys, with a quorum that needs no follower. */
  private void write(long bytes) {
    for (int key = 0; key < bytes / VALUE_BYTES; key++) {
      var put = new Change(Key.of("k" + key), new byte[VALUE_BYTES], Condition.NONE, 0);
      cluster.write(0, ScriptedCluster.LATE, put);
    }
  }

  private long historyBytes() {
    return core.state().history().heapBytes();
  }

  private long storeBytes() {
    return core.state().store().heapBytes();
  }

  @Test
  void configuredLimitsHoldWhileMemoryIsAmple() {
    write(MIB);
    long history = historyBytes();

    memoryWith().rebalance(cluster.nowNanos());

    assertThat(historyBytes()).isEqualTo(history);
    assertThat(core.budget().limitBytes()).isEqualTo(PENDING_BYTES);
  }

  @Test
  void historyAndRequestsYieldToAGrowingStore() {
    CoreMemory memory = memoryWith();
    write(14 * MIB);
    MemoryPlan plan = memory.memory().plan();
    assertThat(storeBytes() + historyBytes()).isGreaterThan(plan.sharedBytes());

    memory.rebalance(cluster.nowNanos());

    assertThat(core.budget().limitBytes()).isPositive().isLessThan(PENDING_BYTES);
    assertThat(plan.spareBytes(storeBytes() + historyBytes() + core.budget().limitBytes()))
        .isPositive();
  }

  @Test
  void limitsThatTheOperatorHasSetDoNotYield() {
    write(14 * MIB);
    long history = historyBytes();

    memoryWith(MemoryPlan.Limit.HISTORY, MemoryPlan.Limit.REQUESTS).rebalance(cluster.nowNanos());

    assertThat(historyBytes()).isEqualTo(history);
    assertThat(core.budget().limitBytes()).isEqualTo(PENDING_BYTES);
  }

  @Test
  void historyYieldsToAnAccountWithAConfiguredLimit() {
    CoreMemory memory = memoryWith(MemoryPlan.Limit.RESPONSES);
    write(4 * MIB);
    memory.rebalance(cluster.nowNanos());
    long history = historyBytes();

    memory.memory().open(MemoryUse.RESPONSES, HEAP_BYTES).add(12 * MIB);
    memory.rebalance(cluster.nowNanos());

    assertThat(historyBytes()).isLessThan(history);
  }

  @Test
  void clientsGetWhatTheCoreLeaves() {
    CoreMemory memory = memoryWith();
    MemoryAccount bodies = memory.memory().open(MemoryUse.BODIES, Long.MAX_VALUE);
    write(2 * MIB);
    core.budget().add(RequestBudget.Account.HELD, MIB);
    memory.rebalance(cluster.nowNanos());
    long left = memory.memory().plan().sharedBytes() - storeBytes() - historyBytes() - MIB;

    bodies.add(left - 2 * MIB);
    assertThat(memory.memory().overdraftBytes()).isNotPositive();
    bodies.add(2 * MIB + 1);
    assertThat(memory.memory().overdraftBytes()).isPositive();
  }

  @Test
  void backupOverflowsOnceItRetainsMoreThanTheStoreLeaves() {
    CoreMemory memory = memoryWith();
    write(12 * MIB);
    StoreCopy backup = core.state().store().copy(Long.MAX_VALUE);
    write(MIB);
    memory.rebalance(cluster.nowNanos());
    assertThat(backup.hasOverflowed()).isFalse();

    write(12 * MIB);
    memory.rebalance(cluster.nowNanos());

    assertThat(backup.hasOverflowed()).isTrue();
  }
}
