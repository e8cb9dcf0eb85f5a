package io.quorate.it.strain;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.it.support.client.WriteResult;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Checks the renewals of a lock. While at most a minority of the nodes has been strained, the lock
 * must survive. The lock may never vanish early, nor a renewal be refused for lack of memory.
 * Thread-safe.
 */
final class LockChecker {

  /** Parts of the details with which a node refuses a request for lack of memory. */
  private static final List<String> SHORTAGES = List.of("memory", "waiting for clients to read");

  private final BooleanSupplier onlyMinorityStrained;
  private long confirmedAtNanos;
  private long longestGapNanos;
  private boolean expired;
  private boolean diskLimited;
  private String lastFailure = "none";

  /** The first violation; empty if there is none. */
  private String violation = "";

  LockChecker(BooleanSupplier onlyMinorityStrained) {
    this.onlyMinorityStrained = onlyMinorityStrained;
  }

  synchronized void onAcquired(long nowNanos) {
    confirmedAtNanos = nowNanos;
  }

  /** The test has taken disk space from a node. */
  synchronized void onDiskLimited() {
    diskLimited = true;
  }

  synchronized void onRenewal(WriteResult result, long nowNanos) {
    // The time to live begins up to a request's timeout before the response.
    boolean vanishedEarly =
        result.status() == 412
            && nowNanos - confirmedAtNanos < LockHolder.TTL.minus(LockHolder.TIMEOUT).toNanos();
    if (!expired) {
      longestGapNanos = Math.max(longestGapNanos, nowNanos - confirmedAtNanos);
    }
    switch (result.status()) {
      case 200 -> confirmedAtNanos = nowNanos;
      case 412 -> expired = true;
      case 0 -> lastFailure = "no response";
      default -> lastFailure = result.status() + " " + result.detail();
    }
    if (!violation.isEmpty()) {
      return;
    }
    if (!expired && isShortage(result)) {
      violation = "a renewal was refused: " + lastFailure;
    } else if (vanishedEarly || (isLost() && onlyMinorityStrained.getAsBoolean())) {
      violation = summary();
    }
  }

  /** A full disk may refuse renewals until its node has handed over. The gap bounds that. */
  private boolean isShortage(WriteResult result) {
    boolean diskFull = diskLimited && result.detail().contains("disk");
    return result.status() == 429
        || (result.status() == 507 && !diskFull)
        || SHORTAGES.stream().anyMatch(result.detail()::contains);
  }

  /** Unconfirmed renewals may keep the key alive, but its holder cannot rely on them. */
  private boolean isLost() {
    return expired || longestGapNanos > LockHolder.TTL.toNanos();
  }

  synchronized boolean hasViolation() {
    return !violation.isEmpty();
  }

  synchronized void assertNoViolation() {
    assertThat(violation).withFailMessage("%s", violation).isEmpty();
  }

  synchronized void assertEveryRenewalConfirmed() {
    assertNoViolation();
    assertThat(lastFailure).as("last failed renewal").isEqualTo("none");
  }

  synchronized String summary() {
    return (isLost() ? "the lock was lost" : "the lock was held")
        + (onlyMinorityStrained.getAsBoolean()
            ? "; the check applied"
            : "; the check applied only until a majority was strained")
        + "; longest gap between renewals: "
        + Duration.ofNanos(longestGapNanos).toMillis()
        + " ms; last failed renewal: "
        + lastFailure;
  }
}
