package io.quorate.loadgen.grader.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.Test;

final class AvailabilityTest {
  private static final Duration PATIENCE = Duration.ofSeconds(6);

  /** After how many of 200 quick writes the store is failing; 0 if it never is. */
  private static int failsAfter(double usualRate, IntPredicate confirms) {
    var writes = new Availability(1, usualRate, PATIENCE);
    for (int number = 1; number <= 200; number++) {
      if (confirms.test(number)) {
        writes.addConfirmed();
      } else {
        writes.addFailed("key", number, number + 1L, "503");
      }
      if (writes.isFailing()) {
        return number;
      }
    }
    return 0;
  }

  @Test
  void earlyConfirmationsDiluteNothing() {
    assertThat(failsAfter(0, number -> number <= 150)).isEqualTo(155);
  }

  @Test
  void failuresByChanceAreTolerated() {
    assertThat(failsAfter(0, number -> number % 10 != 0)).isZero();
  }

  @Test
  void failuresThatAlsoOccurWithAllFollowersAreNotBlamedOnTheOutage() {
    assertThat(failsAfter(1 / 6.0, number -> number % 6 != 0)).isZero();
  }

  @Test
  void fewFailuresBeforeTheOutageDoNotExcuseEveryThirdWrite() {
    var before = new StabilityCheck();
    for (int write = 0; write < 100; write++) {
      before.add(false, write < 2 ? "503" : null);
    }
    assertThat(failsAfter(before.failureRate(), number -> number % 3 != 0)).isPositive();
  }

  @Test
  void onePauseThatOutlastsTheWritesOfAllClientsIsToleratedButNotTwo() {
    var writes = new Availability(4, 0.1, PATIENCE);
    long nanos = PATIENCE.toNanos() + 1;
    for (int client = 0; client < 4; client++) {
      writes.addFailed("key", 0, nanos, "no response");
    }
    assertThat(writes.isFailing()).isFalse();
    writes.addFailed("key", nanos, 2 * nanos, "no response");
    assertThat(writes.isFailing()).isTrue();
  }
}
