package io.quorate.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class CatchUpMonitorTest {
  private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

  private final AtomicLong bytes = new AtomicLong();
  private final CatchUpMonitor monitor = new CatchUpMonitor(2 * SECOND, bytes::get, 100);
  private long delayNanos;

  private @Nullable String problemAt(long second, long applied, int chunk, long leaderVersion) {
    monitor.onHeartbeat(
        new CatchUpMonitor.Position(1, applied, chunk), leaderVersion, delayNanos, second * SECOND);
    return monitor.problem();
  }

  @Test
  void stallCountsFromTheFirstMissingWriteUntilOneIsApplied() {
    assertThat(problemAt(0, 5, 0, 5)).isNull();
    assertThat(problemAt(60, 5, 0, 6)).isNull();
    assertThat(problemAt(71, 5, 0, 9)).contains("no progress for 11 s, at version 5 of 9");
    assertThat(problemAt(72, 6, 0, 9)).isNull();
  }

  @Test
  void chunksAreProgressUnlessTheyRepeat() {
    problemAt(0, 5, 1, 9);
    assertThat(problemAt(11, 5, 2, 9)).isNull();
    assertThat(problemAt(22, 5, 1, 9)).isNotNull();
  }

  @Test
  void bytesAreProgressUpToTheLargestRequest() {
    problemAt(0, 5, 0, 9);
    bytes.set(100);
    assertThat(problemAt(11, 5, 0, 9)).isNull();
    bytes.set(200);
    assertThat(problemAt(22, 5, 0, 9)).isNotNull();
  }

  @Test
  void injectedDelayIsNoStall() {
    delayNanos = 30 * SECOND;
    problemAt(0, 5, 0, 9);
    assertThat(problemAt(40, 5, 0, 9)).isNull();
  }
}
