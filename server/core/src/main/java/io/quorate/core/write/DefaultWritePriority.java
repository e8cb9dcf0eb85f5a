package io.quorate.core.write;

import io.quorate.core.quorum.DefaultQuorum;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * Fairness between quorums. A write that needs more than the default quorum delays default writes
 * no longer than another default write would: once it is in their way and has the default quorum,
 * it is stuck. Safety rests on the {@link ConfirmationRule}, and not on this policy.
 */
final class DefaultWritePriority {

  private final DefaultQuorum defaultQuorum;

  /** The writes that were just found in the way of a default write, and have yet to be checked. */
  private final ArrayDeque<Write> inTheWay = new ArrayDeque<>();

  /** The newest confirmed version that needed no more than the default quorum. */
  private long newestDefaultVersion;

  DefaultWritePriority(DefaultQuorum defaultQuorum) {
    this.defaultQuorum = defaultQuorum;
  }

  /** Whether a write that cannot be confirmed yet should become visible for a default write. */
  boolean shouldRelease(Write write) {
    return write.delaysDefaultWrite
        && exceedsDefault(write)
        && defaultQuorum.isMetBy(write.acknowledgedBy());
  }

  /** The write cannot become visible before the blocker, which inherits its priority. */
  void onBlocked(Write write, Write blocker) {
    if (!blocker.delaysDefaultWrite && (write.delaysDefaultWrite || !exceedsDefault(write))) {
      blocker.delaysDefaultWrite = true;
      inTheWay.add(blocker);
    }
  }

  /** Takes the next blocker that has inherited a priority; null if there is none. */
  @Nullable Write nextInTheWay() {
    return inTheWay.poll();
  }

  void onConfirmed(Write write) {
    if (write.version() > newestDefaultVersion && !exceedsDefault(write)) {
      newestDefaultVersion = write.version();
    }
  }

  long newestDefaultVersion() {
    return newestDefaultVersion;
  }

  private boolean exceedsDefault(Write write) {
    return defaultQuorum.isLessThan(write.writeQuorum(), write.requiredZones());
  }
}
