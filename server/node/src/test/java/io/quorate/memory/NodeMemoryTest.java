package io.quorate.memory;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class NodeMemoryTest {

  private static final long MIB = 1 << 20;
  private static final long NO_LIMIT = Long.MAX_VALUE;

  private final NodeMemory memory = memory(Set.of());

  private static NodeMemory memory(Set<MemoryPlan.Limit> configured) {
    return new NodeMemory(new MemoryPlan(256 * MIB, 512 * MIB, 256 * MIB, MIB, configured));
  }

  private static void leave(NodeMemory memory, long bytes) {
    memory.setCoreBytes(memory.plan().sharedBytes() - bytes);
  }

  private static void fill(MemoryAccount account) {
    while (account.reserve(64 << 10)) {
      assertThat(account.usedBytes()).isLessThan(256 * MIB);
    }
  }

  @Test
  void accountsTogetherGetNoMoreThanTheCoreLeaves() {
    MemoryAccount responses = memory.open(MemoryUse.RESPONSES, NO_LIMIT);
    MemoryAccount bodies = memory.open(MemoryUse.BODIES, NO_LIMIT);
    leave(memory, 20 * MIB);

    fill(responses);
    fill(bodies);

    assertThat(responses.usedBytes() + bodies.usedBytes()).isBetween(19 * MIB, 20 * MIB);
  }

  @Test
  void otherLoadLeavesEachAccountItsReserve() {
    MemoryAccount responses = memory.open(MemoryUse.RESPONSES, NO_LIMIT);
    MemoryAccount bodies = memory.open(MemoryUse.BODIES, NO_LIMIT);
    leave(memory, 20 * MIB);
    fill(responses);

    assertThat(bodies.reserve(MIB)).as("the largest value").isTrue();
    assertThat(bodies.reserve(MIB)).isFalse();
    assertThat(bodies.reserve(100)).as("a small body").isTrue();
  }

  @Test
  void limitHoldsHoweverMuchIsFree() {
    MemoryAccount bodies = memory.open(MemoryUse.BODIES, 2 * MIB);
    fill(bodies);

    assertThat(bodies.usedBytes()).isEqualTo(2 * MIB);
    assertThat(bodies.fits(1)).isFalse();
    assertThat(bodies.isShort()).isFalse();
  }

  @Test
  void configuredLimitIsReachedHoweverLittleIsFree() {
    NodeMemory configured = memory(Set.of(MemoryPlan.Limit.RESPONSES));
    MemoryAccount responses = configured.open(MemoryUse.RESPONSES, 50 * MIB);
    leave(configured, MIB);

    fill(responses);

    assertThat(responses.usedBytes()).isEqualTo(50 * MIB);
    assertThat(configured.isOverdrawn()).isFalse();
  }

  @Test
  void growingStoreTakesBackWhatWasLent() {
    AtomicInteger reclaims = new AtomicInteger();
    memory.onOverdraft(reclaims::incrementAndGet);
    MemoryAccount responses = memory.open(MemoryUse.RESPONSES, NO_LIMIT);
    leave(memory, 60 * MIB);
    fill(responses);

    leave(memory, 59 * MIB);
    assertThat(reclaims).hasValue(0);
    leave(memory, 20 * MIB);

    assertThat(reclaims).hasValue(1);
    assertThat(memory.overdraftBytes()).isBetween(39 * MIB, 40 * MIB);
  }

  @Test
  void storeBeyondThePlanTakesNoReserveBack() {
    MemoryAccount bodies = memory.open(MemoryUse.BODIES, NO_LIMIT);
    leave(memory, -50 * MIB);

    assertThat(bodies.reserve(MIB)).isTrue();
    assertThat(memory.overdraftBytes()).isZero();
  }

  @Test
  void planReservesNoMoreForTablesThanTheirCaps() {
    var large = new MemoryPlan(16_384 * MIB, 32_768 * MIB, 256 * MIB, MIB, Set.of());

    assertThat(large.reserveBytes(MemoryUse.AUDITED_WRITES)).isEqualTo(8 * MIB);
    assertThat(large.reserveBytes(MemoryUse.HOLDERS)).isEqualTo(8 * MIB);
    assertThat(memory.setAside(MemoryUse.AUDITED_WRITES)).isEqualTo(MIB);
  }
}
