package io.quorate.core.leader;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.data.Key;
import io.quorate.core.data.Refusal;
import io.quorate.core.state.TestLimits;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class HeldWritesTest {

  private static final int MOST_WRITES = 3;
  private static final long MOST_BYTES = 100;

  private final HeldWrites held =
      new HeldWrites(
          new TestLimits()
              .waitingWrites(MOST_WRITES)
              .pendingBytes(MOST_BYTES)
              .linkTimeoutNanos(1_000_000_000)
              .heartbeatNanos(1, 1)
              .make());
  private final List<String> ends = new ArrayList<>();

  private void hold(String key, int valueBytes, long deadlineNanos) {
    Waiter waiter =
        new Waiter() {
          @Override
          public void completed(Write write, Outcome answer) {
            ends.add(key + " " + answer);
          }

          @Override
          public void refused(Refusal refusal) {
            ends.add(key + " " + refusal.kind() + ": " + refusal.reason());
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
    assertThat(ends)
        .containsExactly(
            "d TOO_MANY_WAITING: 3 writes wait for the change of leadership to end,"
                + " which is the limit");
    assertThat(held.size()).isEqualTo(MOST_WRITES);
  }

  @Test
  void writeBeyondTheByteLimitIsRefused() {
    hold("a", 120, 10);
    hold("b", 1, 10);
    assertThat(ends)
        .containsExactly(
            "b TOO_MANY_WAITING: writes that wait for the change of leadership to end take 121"
                + " bytes of "
                + MOST_BYTES);
  }

  @Test
  void expiredWriteFreesItsBytes() {
    hold("a", 120, 10);
    held.expire(10, "over");
    assertThat(held.sizeBytes()).isZero();
    hold("b", 1, 20);
    assertThat(ends).containsExactly("a NOT_LEADING: over");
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
