package io.quorate.admin.backup.follow;

import io.quorate.admin.backup.cluster.ClusterException;
import io.quorate.command.CommandException;
import java.time.Duration;

/**
 * Ends a backup that the cluster keeps rejecting. A short rejection can pass, as while a token file
 * or a certificate is replaced. One thread at a time.
 */
final class RejectionTimer {

  static final Duration LIMIT = Duration.ofSeconds(10);

  private boolean rejected;

  /** The times of the first and the latest rejection. Valid only while {@link #rejected}. */
  private long firstNanos;

  private long latestNanos;

  void onSuccess() {
    rejected = false;
  }

  /**
   * Counts a failed attempt.
   *
   * @throws CommandException if attempts have been rejected for {@link #LIMIT}
   */
  void onFailure(ClusterException failure, long nowNanos) throws CommandException {
    if (failure.isTransient()) {
      // Behind a load balancer, the failures of a dead node alternate with the rejections.
      if (nowNanos - latestNanos > LIMIT.toNanos()) {
        rejected = false;
      }
      return;
    }
    if (!rejected) {
      rejected = true;
      firstNanos = nowNanos;
    }
    latestNanos = nowNanos;
    if (nowNanos - firstNanos >= LIMIT.toNanos()) {
      throw failure.toCommandException(failure.line() + "; restart the backup once that is fixed");
    }
  }
}
