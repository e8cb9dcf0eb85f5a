package io.quorate.core.write;

import io.quorate.core.data.Refusal;
import io.quorate.core.kv.WriteRequest;
import io.quorate.core.quorum.DefaultQuorum;
import io.quorate.core.replicate.ReplicationPace;
import io.quorate.core.state.LeaderLimits;

/**
 * Keeps clients that do not wait for the default quorum from filling the links that it needs. Such
 * a client has chosen a smaller quorum or a short timeout, so no response slows it down. Its writes
 * are <em>unpaced</em>, and default writes would queue behind them.
 *
 * <p>Unpaced writes pass while few of their bytes are outstanding, or the followers keep {@link
 * ReplicationPace pace}. They also pass while too few followers count for a default write.
 */
public final class BackPressure {

  /** For a write that cannot wait until the followers have caught up. */
  public static final Refusal BEHIND =
      new Refusal(
          Refusal.Kind.TOO_MANY_WAITING,
          "the followers are behind, and this write would not wait for them; send it again later,"
              + " or with the default quorum and timeout");

  /** This many bytes of unpaced writes may always be outstanding: 0.26 s at 2 Mbit/s. */
  private static final long ALLOWANCE_BYTES = 64 << 10;

  /** The allowance is tracked in this many parts. */
  private static final int PARTS = 16;

  private final DefaultQuorum defaultQuorum;
  private final ReplicationPace pace;
  private final long linkTimeoutNanos;
  private final long partBytes;

  /** A ring of the versions that completed the latest parts. */
  private final long[] partEnds = new long[PARTS];

  /** The oldest place in {@link #partEnds}. */
  private int oldestPart;

  /** The bytes since the latest part ended. Invariant: below {@link #partBytes}. */
  private long openBytes;

  BackPressure(DefaultQuorum defaultQuorum, ReplicationPace pace, LeaderLimits limits) {
    this.defaultQuorum = defaultQuorum;
    this.pace = pace;
    this.linkTimeoutNanos = limits.linkTimeoutNanos();
    this.partBytes = Math.max(1, Math.min(ALLOWANCE_BYTES, limits.windowBytes()) / PARTS);
  }

  /**
   * Whether the request has a smaller quorum than the default. A late renewal would lose a lock.
   */
  public boolean appliesTo(WriteRequest request) {
    return defaultQuorum.isMoreThan(request.writeQuorum(), request.zones())
        && !keepsOrFreesLock(request);
  }

  /** Whether a request to which back pressure {@link #appliesTo applies} has to wait. */
  public boolean holds(WriteRequest request) {
    return isShortOfFollowers(withCapacityFor(request));
  }

  /**
   * Whether the followers are further behind than the request's short timeout. Such a request is
   * not held, because its timeout would end before they have caught up.
   */
  boolean refuses(WriteRequest request, long nowNanos) {
    if (!hasShortTimeout(request, nowNanos)) {
      return false;
    }
    long able = withCapacityFor(request);
    long timeoutNanos = request.deadlineNanos() - nowNanos;
    return isShortOfFollowers(able)
        && isShortOfFollowers(able | pace.fasterThanMask(timeoutNanos, nowNanos))
        && !defaultQuorum.isMoreThan(request.writeQuorum(), request.zones())
        && !keepsOrFreesLock(request);
  }

  private long withCapacityFor(WriteRequest request) {
    return pace.withCapacityMask(partEnds[oldestPart], request.sizeBytes());
  }

  private boolean isShortOfFollowers(long able) {
    return !defaultQuorum.isMetBy(able) && defaultQuorum.isMetBy(pace.countingMask());
  }

  private boolean hasShortTimeout(WriteRequest request, long nowNanos) {
    return request.deadlineNanos() < nowNanos + linkTimeoutNanos;
  }

  /**
   * Whether the request renews keys, or deletes keys at a given revision, as a release or a
   * revocation does. With {@code w=0}, only a PATCH counts: nothing would slow down the others.
   */
  private static boolean keepsOrFreesLock(WriteRequest request) {
    if (!request.anyChange(change -> !change.isRenewal())) {
      return true;
    }
    return !request.skipsLog()
        && !request.anyChange(change -> change.condition().match() == null)
        && request.isRenewalOrDelete();
  }

  /** Counts the write if it is unpaced. */
  void onAppended(WriteRequest request, Write write, long nowNanos) {
    if (!hasShortTimeout(request, nowNanos) && !appliesTo(request)) {
      return;
    }
    openBytes = Math.min(openBytes + write.sizeBytes(), PARTS * partBytes);
    while (openBytes >= partBytes) {
      openBytes -= partBytes;
      partEnds[oldestPart] = write.version();
      oldestPart = (oldestPart + 1) % PARTS;
    }
  }
}
