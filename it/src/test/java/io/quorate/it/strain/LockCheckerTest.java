package io.quorate.it.strain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.it.support.client.WriteResult;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class LockCheckerTest {

  private static final long TTL_NANOS = LockHolder.TTL.toNanos();

  private boolean minority = true;
  private final LockChecker checker = new LockChecker(() -> minority);

  @Test
  void renewalsMayFailForTheTimeToLiveButNoLonger() {
    renew(503, 1);
    renew(200, TTL_NANOS);
    renew(504, 2 * TTL_NANOS);
    checker.assertNoViolation();
    renew(200, 2 * TTL_NANOS + 1);
    assertThatThrownBy(checker::assertNoViolation).hasMessageContaining("the lock was lost");
  }

  @Test
  void laterStrainDoesNotExcuseAnExpiry() {
    renew(412, TTL_NANOS);
    minority = false;
    renew(412, TTL_NANOS + 1);
    assertThatThrownBy(checker::assertNoViolation).hasMessageContaining("the lock was lost");
  }

  @Test
  void strainedMajorityExcusesALossButNoShortage() {
    minority = false;
    renew(504, 2 * TTL_NANOS);
    checker.assertNoViolation();
    renew(429, 3 * TTL_NANOS);
    assertThatThrownBy(checker::assertNoViolation).hasMessageContaining("refused: 429");
  }

  @Test
  void strainedMajorityDoesNotExcuseALockThatVanishesEarly() {
    minority = false;
    renew(412, TTL_NANOS / 2);
    assertThat(checker.hasViolation()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void fullDiskIsExcusedOnlyIfTheTestHasLimitedOne(boolean limited) {
    if (limited) {
      checker.onDiskLimited();
    }
    String full = "this node's disk is full";
    checker.onRenewal(new WriteResult(507, 0, 0, 0, 0, full, full, full), 1);
    assertThat(checker.hasViolation()).isEqualTo(!limited);
  }

  private void renew(int status, long nowNanos) {
    checker.onRenewal(new WriteResult(status, 0, 0, 0, 0, "", "", ""), nowNanos);
  }
}
