package io.quorate.it.strain;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.it.support.client.WriteResult;
import org.junit.jupiter.api.Test;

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
    renew(412, 1);
    minority = false;
    renew(412, 2);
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

  private void renew(int status, long nowNanos) {
    checker.onRenewal(new WriteResult(status, 0, 0, 0, 0, "", "", ""), nowNanos);
  }
}
