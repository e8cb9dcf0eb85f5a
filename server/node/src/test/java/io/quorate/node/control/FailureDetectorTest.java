package io.quorate.node.control;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** How long a spare waits before it replaces a node. */
final class FailureDetectorTest {

  private final FailureDetector detector = new FailureDetector(10);

  @Test
  void countRestartsAfterEachAttempt() {
    assertThat(pollsUntilFailure()).isEqualTo(10);
    assertThat(pollsUntilFailure()).isEqualTo(10);
  }

  @Test
  void countRestartsForAnotherEpochOrNode() {
    assertThat(detector.recordMiss(1, "a")).isFalse();
    assertThat(pollsUntilFailure()).isEqualTo(10);
    assertThat(detector.recordMiss(2, "b")).isFalse();
    assertThat(pollsUntilFailure()).isEqualTo(10);
  }

  @Test
  void refusalsDoubleTheWaitUntilReset() {
    for (int polls : new int[] {20, 40, 80, 160, 320, 320}) {
      detector.backOff();
      assertThat(pollsUntilFailure()).isEqualTo(polls);
    }
    assertThat(detector.recordMiss(2, "a")).isFalse();
    detector.reset();
    assertThat(pollsUntilFailure()).isEqualTo(10);
  }

  @Test
  void startingNodeGetsSixtyTimesAsLong() {
    int polls = 1;
    while (polls < 1_000 && !detector.recordStarting(2, "a")) {
      polls++;
    }
    assertThat(polls).isEqualTo(60 * (pollsUntilFailure() + 1));
  }

  private int pollsUntilFailure() {
    int polls = 0;
    while (polls < 1_000 && !detector.recordMiss(2, "a")) {
      polls++;
    }
    return polls;
  }
}
