package io.quorate.node.control;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** How long a spare waits. */
final class FailureDetectorTest {

  private final FailureDetector patience = new FailureDetector(10);

  @Test
  void eachAttemptIsWaitedFor() {
    assertThat(looksBeforeItEnds()).isEqualTo(10);
    assertThat(looksBeforeItEnds()).isEqualTo(10);
  }

  @Test
  void otherLeadershipsAndOtherNodesDoNotCount() {
    assertThat(patience.endsWith(1, "a")).isFalse();
    assertThat(looksBeforeItEnds()).isEqualTo(10);
    assertThat(patience.endsWith(2, "b")).isFalse();
    assertThat(looksBeforeItEnds()).isEqualTo(10);
  }

  @Test
  void refusalsDoubleTheWaitUntilNoNodeIsMissed() {
    for (int looks : new int[] {20, 40, 80, 160, 320, 320}) {
      patience.refused();
      assertThat(looksBeforeItEnds()).isEqualTo(looks);
    }
    assertThat(patience.endsWith(2, "a")).isFalse();
    patience.reset();
    assertThat(looksBeforeItEnds()).isEqualTo(10);
  }

  private int looksBeforeItEnds() {
    int looks = 0;
    while (looks < 1_000 && !patience.endsWith(2, "a")) {
      looks++;
    }
    return looks;
  }
}
