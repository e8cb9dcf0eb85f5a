package io.quorate.replication;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class VersionTimesTest {

  private static final long TICK = 20;

  private final VersionTimes times = new VersionTimes();

  @Test
  void nobodyIsBehindBeforeTheFirstWrite() {
    times.sample(0, 0, 5);
    assertThat(times.lagNanos(0, 100)).isZero();
  }

  @Test
  void lagIsTheAgeOfTheOldestMissingVersion() {
    times.sample(3, 0, 100);
    times.sample(7, 0, 120);
    times.sample(7, 0, 140);
    assertThat(times.lagNanos(0, 200)).isEqualTo(100);
    assertThat(times.lagNanos(2, 200)).isEqualTo(100);
    assertThat(times.lagNanos(3, 200)).isEqualTo(80);
    assertThat(times.lagNanos(7, 200)).isZero();
  }

  @Test
  void versionsThatEverybodyHasAreForgotten() {
    times.sample(3, 0, 100);
    times.sample(7, 3, 120);
    assertThat(times.lagNanos(0, 200)).isEqualTo(80);
    times.sample(7, 7, 140);
    assertThat(times.lagNanos(0, 200)).isZero();
  }

  @Test
  void lagStaysExactToAFiveHundredthHoweverLong() {
    long ticks = 200_000;
    for (long tick = 1; tick <= ticks; tick++) {
      times.sample(tick, 0, tick * TICK);
    }
    long now = ticks * TICK;
    long maxError = now / 500;
    for (long through = 0; through < ticks; through += 997) {
      long age = now - (through + 1) * TICK;
      assertThat(times.lagNanos(through, now)).isBetween(age - maxError, age);
    }
    assertThat(times.lagNanos(0, now)).isEqualTo(now - TICK);
  }

  @Test
  void lagIsFullyExactAgainOnceEverybodyHasCaughtUp() {
    for (long tick = 1; tick <= 5_000; tick++) {
      times.sample(tick, 0, tick * TICK);
    }
    times.sample(5_000, 5_000, 5_001 * TICK);
    times.sample(5_001, 5_000, 5_002 * TICK);
    times.sample(5_002, 5_000, 5_003 * TICK);
    assertThat(times.lagNanos(5_001, 5_004 * TICK)).isEqualTo(TICK);
  }
}
