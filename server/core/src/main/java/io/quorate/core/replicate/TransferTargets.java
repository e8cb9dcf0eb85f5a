package io.quorate.core.replicate;

import io.quorate.core.data.JointConfig;
import io.quorate.core.handle.TargetsHandle;
import io.quorate.core.message.DiskSpeed;
import io.quorate.core.state.NodeState;
import java.util.Comparator;
import java.util.function.IntPredicate;

/** Judges a leader's followers as its successors, and as nodes for which writes may be held. */
public final class TransferTargets implements TargetsHandle {

  private final NodeState state;
  private final Followers followers;

  public TransferTargets(NodeState state, Followers followers) {
    this.state = state;
    this.followers = followers;
  }

  /** What the follower has last reported. */
  @Override
  public DiskSpeed diskSpeed(int follower) {
    return followers.get(follower).health.diskSpeed();
  }

  /**
   * Whether the follower is streaming, and lacks only recent writes. If new writes are held, it
   * soon has either all of them, or is no longer close.
   */
  public boolean isClose(int follower, long nowNanos) {
    return followers.isStreaming(follower, nowNanos)
        && followers.lag().isClose(followers.get(follower).acknowledged.through());
  }

  /** Whether the follower's data differs from that of a majority. It is then never a target. */
  @Override
  public boolean isDiverged(int follower) {
    return followers.get(follower).health.isDiverged();
  }

  /** Records the result of a comparison. It outlasts a restart of the follower. */
  @Override
  public void setDiverged(int follower, boolean diverged) {
    followers.get(follower).health.setDiverged(diverged);
  }

  /** The best streaming voter; {@link JointConfig#NO_NODE} if there is none. */
  public int best(long nowNanos) {
    return best(follower -> true, nowNanos);
  }

  /**
   * The most up-to-date of these streaming voters. If possible, and in this order, it has disk
   * space, has no slow disk, is close, and is in the preferred zone.
   */
  public int best(IntPredicate among, long nowNanos) {
    return followers.all().stream()
        .filter(follower -> isCandidate(follower, nowNanos) && among.test(follower.index))
        .max(
            Comparator.comparing((FollowerProgress follower) -> !follower.health.isDiskFull())
                .thenComparing(follower -> !follower.health.diskSpeed().isSlow())
                .thenComparing(follower -> isClose(follower.index, nowNanos))
                .thenComparing(this::isInPreferredZone)
                .thenComparingLong(follower -> follower.acknowledged.through()))
        .map(follower -> follower.index)
        .orElse(JointConfig.NO_NODE);
  }

  /** Those of these followers among which {@link #best} chooses: bit f is follower f. */
  public long candidates(IntPredicate among, long nowNanos) {
    long mask = 0;
    for (FollowerProgress follower : followers.all()) {
      if (isCandidate(follower, nowNanos) && among.test(follower.index)) {
        mask |= 1L << follower.index;
      }
    }
    return mask;
  }

  /** How many of these followers are streaming voters. */
  public int count(IntPredicate among, long nowNanos) {
    return (int)
        followers.all().stream()
            .filter(follower -> isStreamingVoter(follower, nowNanos) && among.test(follower.index))
            .count();
  }

  private boolean isCandidate(FollowerProgress follower, long nowNanos) {
    return isStreamingVoter(follower, nowNanos) && !isDiverged(follower.index);
  }

  private boolean isStreamingVoter(FollowerProgress follower, long nowNanos) {
    return follower.voter && followers.isStreaming(follower.index, nowNanos);
  }

  private boolean isInPreferredZone(FollowerProgress follower) {
    String preferred = state.zoneSettings().leaderZone();
    return !preferred.isEmpty() && preferred.equals(followers.zones().of(follower.index));
  }
}
