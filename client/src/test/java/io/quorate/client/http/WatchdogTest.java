package io.quorate.client.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

final class WatchdogTest {
  private static final long SECOND = 1_000_000_000;

  private final Map<Long, FutureTask<?>> checks = new TreeMap<>();
  private int expiries;
  private long receivedBytes;
  private final Watchdog watchdog =
      new Watchdog(this::schedule, () -> receivedBytes, () -> expiries++);

  private void arm(long deadlineNanos) {
    watchdog.arm(deadlineNanos, deadlineNanos, null);
  }

  private Future<?> schedule(Runnable task, long dueNanos) {
    var check = new FutureTask<>(task, true);
    checks.put(dueNanos, check);
    return check;
  }

  private FutureTask<?> checkAt(long nanos) {
    return Objects.requireNonNull(checks.get(nanos));
  }

  @Test
  void requestsThatEndInTimeShareOneCheck() {
    for (long deadline = 100; deadline < 200; deadline++) {
      arm(deadline);
      watchdog.disarm();
    }
    checkAt(100).run();
    assertThat(checks).containsOnlyKeys(100L);
    assertThat(expiries).isZero();
  }

  @Test
  void laterRequestExpiresAtItsOwnDeadline() {
    arm(100);
    watchdog.disarm();
    arm(150);
    checkAt(100).run();
    assertThat(watchdog.hasExpired()).isFalse();
    checkAt(150).run();
    assertThat(watchdog.hasExpired()).isTrue();
    assertThat(expiries).isOne();
  }

  @Test
  void shorterTimeoutReplacesTheCheck() {
    arm(100);
    watchdog.disarm();
    arm(50);
    assertThat(checkAt(100).isCancelled()).isTrue();
    checkAt(50).run();
    assertThat(expiries).isOne();
  }

  @Test
  void requestAfterAnIdleCheckGetsANewOne() {
    arm(100);
    watchdog.disarm();
    checkAt(100).run();
    arm(300);
    checkAt(300).run();
    assertThat(expiries).isOne();
  }

  @Test
  void responseThatKeepsArrivingGetsTimeUntilTheCutoff() {
    watchdog.arm(SECOND, 3 * SECOND, null);
    for (long due = SECOND; due <= 3 * SECOND; due += SECOND) {
      assertThat(expiries).isZero();
      receivedBytes += 1024;
      checkAt(due).run();
    }
    assertThat(expiries).isOne();
  }

  @Test
  void trickleAndEarlierResponsesEarnNoTime() {
    receivedBytes = 1 << 20;
    watchdog.arm(SECOND, 10 * SECOND, null);
    receivedBytes += 1023;
    checkAt(SECOND).run();
    assertThat(expiries).isOne();
  }

  @Test
  void cancelLeavesNoTask() {
    arm(100);
    watchdog.cancel();
    assertThat(checkAt(100).isCancelled()).isTrue();
  }
}
