package io.quorate.loadgen.grader.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.loadgen.grader.verdict.KeyLog.Outcome;
import org.junit.jupiter.api.Test;

final class KeyLogTest {
  private final KeyLog log = new KeyLog();

  @Test
  void refusedWriteMayOrMayNotBeAppliedButErasesNothing() {
    log.confirmed("k", "old", 0, 1);
    log.read("k", "leader", "old", 2);
    log.add("k", "new", 3, 4, Outcome.REFUSED);
    assertThat(log.wasErased("k", "leader", "old")).isFalse();
    assertThat(log.wasErased("k", "leader", "new")).isFalse();
    assertThat(log.wasErased("k", "leader", null)).isTrue();
  }

  @Test
  void refusedDeleteMayBeApplied() {
    log.confirmed("k", "old", 0, 1);
    assertThat(log.mayBeLast("k", null)).isFalse();
    log.add("k", null, 3, 4, Outcome.REFUSED);
    assertThat(log.mayBeLast("k", null)).isTrue();
  }

  @Test
  void onlyAWriteWithoutAResponseMayFollowALaterOne() {
    log.add("k", "refused", 0, 1, Outcome.REFUSED);
    log.add("k", "unknown", 2, 3, Outcome.UNKNOWN);
    log.add("k", null, 4, 5, Outcome.CONFIRMED);
    assertThat(log.mayBeLast("k", "refused")).isFalse();
    assertThat(log.mayBeLast("k", "unknown")).isTrue();
  }

  @Test
  void followerThatWasStoppedOrNeverHadTheValueHasLostNothing() {
    log.confirmed("k", "old", 0, 1);
    log.read("k", "follower1", "old", 2);
    log.stopped("k", "follower1", 3);
    log.add("k", "new", 4, 5, Outcome.REFUSED);
    assertThat(log.wasErased("k", "follower1", null)).isFalse();
    assertThat(log.wasErased("k", "follower2", null)).isFalse();
  }
}
