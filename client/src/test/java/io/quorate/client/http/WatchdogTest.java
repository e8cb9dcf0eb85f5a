package io.quorate.client.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

final class WatchdogTest {
  private final Map<Long, FutureTask<?>> checks = new TreeMap<>();
  private int expiries;
  private final Watchdog watchdog = new Watchdog(this::schedule, () -> expiries++);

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
      watchdog.arm(deadline);
      watchdog.disarm();
    }
    checkAt(100).run();
    assertThat(checks).containsOnlyKeys(100L);
    assertThat(expiries).isZero();
  }

  @Test
  void laterRequestExpiresAtItsOwnDeadline() {
    watchdog.arm(100);
    watchdog.disarm();
    watchdog.arm(150);
    checkAt(100).run();
    assertThat(watchdog.hasExpired()).isFalse();
    checkAt(150).run();
    assertThat(watchdog.hasExpired()).isTrue();
    assertThat(expiries).isOne();
  }

  @Test
  void shorterTimeoutReplacesTheCheck() {
    watchdog.arm(100);
    watchdog.disarm();
    watchdog.arm(50);
    assertThat(checkAt(100).isCancelled()).isTrue();
    checkAt(50).run();
    assertThat(expiries).isOne();
  }

  @Test
  void requestAfterAnIdleCheckGetsANewOne() {
    watchdog.arm(100);
    watchdog.disarm();
    checkAt(100).run();
    watchdog.arm(300);
    checkAt(300).run();
    assertThat(expiries).isOne();
  }

  @Test
  void cancelLeavesNoTask() {
    watchdog.arm(100);
    watchdog.cancel();
    assertThat(checkAt(100).isCancelled()).isTrue();
  }
}
