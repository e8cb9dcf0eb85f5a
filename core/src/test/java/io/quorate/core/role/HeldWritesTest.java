package io.quorate.core.role;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.data.Key;
import io.quorate.core.data.Refusal;
import io.quorate.core.leader.Condition;
import io.quorate.core.leader.Waiter;
import io.quorate.core.leader.Write;
import io.quorate.core.leader.WriteRequest;
import io.quorate.core.state.TestLimits;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class HeldWritesTest {

  private static final int MAX_WRITES = 3;
  private static final long MAX_BYTES = 100;

  private final HeldWrites held =
      new HeldWrites(
          new TestLimits()
              .waitingWrites(MAX_WRITES)
              .pendingBytes(MAX_BYTES)
              .linkTimeoutNanos(1_000_000_000)
              .heartbeatNanos(1, 1)
              .make());
  private final List<String> outcomes = new ArrayList<>();

  private void hold(String key, int valueBytes, long deadlineNanos) {
    Waiter waiter =
        new Waiter() {
          @Override
          public void completed(Write write, Outcome outcome) {
            outcomes.add(key + " " + outcome);
          }

          @Override
          public void refused(Refusal refusal) {
            outcomes.add(key + " " + refusal.kind() + ": " + refusal.reason());
          }
        };
    held.hold(
        new WriteRequest(
            Key.of(key), new byte[valueBytes], Condition.NONE, 1, deadlineNanos, waiter));
  }

  @Test
  void writeBeyondTheCountLimitIsRefused() {
    for (String key : List.of("a", "b", "c", "d")) {
      hold(key, 1, 10);
    }
    assertThat(outcomes)
        .containsExactly(
            "d TOO_MANY_WAITING: 3 writes wait for a change of leadership,"
                + " which is the limit");
    assertThat(held.size()).isEqualTo(MAX_WRITES);
  }

  @Test
  void writeBeyondTheByteLimitIsRefused() {
    hold("a", 120, 10);
    hold("b", 1, 10);
    assertThat(outcomes)
        .containsExactly(
            "b TOO_MANY_WAITING: writes that wait for a change of leadership take 121"
                + " bytes of "
                + MAX_BYTES);
  }

  @Test
  void expiredWriteFreesItsBytes() {
    hold("a", 120, 10);
    held.expire(10, "over");
    assertThat(held.sizeBytes()).isZero();
    hold("b", 1, 20);
    assertThat(outcomes).containsExactly("a NOT_LEADING: over");
    assertThat(held.sizeBytes()).isEqualTo(2);
  }

  private static String name(WriteRequest write) {
    return write.changes().get(0).key().toString();
  }

  @Test
  void writesThatStillWaitKeepTheirOrder() {
    hold("a", 1, 10);
    hold("b", 1, 10);
    hold("c", 1, 10);
    List<String> released = new ArrayList<>();
    held.release(write -> !name(write).equals("b"), write -> released.add("b"));
    held.release(write -> false, write -> released.add(name(write)));
    assertThat(released).containsExactly("b", "a", "c");
    assertThat(held.sizeBytes()).isZero();
  }
}
