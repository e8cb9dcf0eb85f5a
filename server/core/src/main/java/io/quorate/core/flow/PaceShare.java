package io.quorate.core.flow;

/** The part of a pace that a kind of write gets while a follower's link, or the log, is full. */
final class PaceShare {

  /** The share is this part of what the follower takes. The rest lets the follower catch up. */
  private static final int DIVISOR = 4;

  private final long allowanceBytes;

  /** The last write may make this negative. */
  private long leftBytes;

  PaceShare(long allowanceBytes) {
    this.allowanceBytes = allowanceBytes;
  }

  /**
   * An unused share does not add up, or a burst could fill a link that has become narrow. But the
   * share of a large batch outlasts a small one, because a write may await several followers.
   */
  void onDelivered(long bytes) {
    leftBytes = Math.max(leftBytes, Math.min(leftBytes, allowanceBytes) + bytes / DIVISOR);
  }

  /** The follower lacks nothing, or is lost. */
  void reset() {
    leftBytes = allowanceBytes;
  }

  /** Drops an earlier debt: this write has then passed because the link had capacity. */
  void charge(long bytes) {
    leftBytes = Math.max(0, leftBytes) - bytes;
  }

  boolean isLeft() {
    return leftBytes > 0;
  }
}
