package io.quorate.core.quorum;

import io.quorate.core.data.ClusterSettings;
import io.quorate.core.data.Disk;
import io.quorate.core.data.JointConfig;
import io.quorate.core.data.Membership;
import io.quorate.core.data.QuorumPolicy;
import io.quorate.core.replicate.Followers;
import io.quorate.core.state.NodeState;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * Changes the settings that later leaders inherit. A change applies on this leader at once, and is
 * <em>committed</em> with the policy that is issued for it.
 *
 * <p>While the cluster has no policy, a change is committed only once all followers have stored it.
 */
public final class SettingsChanges {
  /** A change whose outcome is not reported yet. */
  private static final class Pending {
    final long sinceNanos;
    final long deadlineNanos;
    final Consumer<Boolean> callback;

    /** A policy that includes the change; none while the cluster has none. */
    QuorumPolicy policy = QuorumPolicy.NONE;

    /** The change and that policy are persisted once the log is persisted through this position. */
    long position;

    Pending(long sinceNanos, long deadlineNanos, Consumer<Boolean> callback) {
      this.sinceNanos = sinceNanos;
      this.deadlineNanos = deadlineNanos;
      this.callback = callback;
    }
  }

  private final NodeState state;
  private final LeaderProgress progress;
  private final Followers followers;
  private final MinimumQuorum minimum;
  private final long linkTimeoutNanos;

  private final ArrayDeque<Pending> oldestFirst = new ArrayDeque<>();

  public SettingsChanges(
      NodeState state,
      LeaderProgress progress,
      Followers followers,
      MinimumQuorum minimum,
      long linkTimeoutNanos) {
    this.state = state;
    this.progress = progress;
    this.followers = followers;
    this.minimum = minimum;
    this.linkTimeoutNanos = linkTimeoutNanos;
  }

  /**
   * Applies the settings.
   *
   * @param callback called once, with whether they are committed. If not, they still may be later
   */
  public void begin(
      ClusterSettings settings, long deadlineNanos, Consumer<Boolean> callback, long nowNanos) {
    if (!state.policy().isSet()) {
      state.storeMembership(members().with(settings));
      followers.requestHeartbeats(nowNanos);
    } else if (!settings.equals(members().settings())) {
      minimum.issueWith(settings, nowNanos);
    }
    Pending change = new Pending(nowNanos, deadlineNanos, callback);
    awaitLatestPolicy(change);
    oldestFirst.add(change);
    advance(nowNanos);
  }

  private Membership members() {
    return Objects.requireNonNull(state.membership());
  }

  private void awaitLatestPolicy(Pending change) {
    change.policy = state.policy();
    change.position = state.disk().position();
  }

  /** Reports the changes that are committed or have timed out. */
  public void advance(long nowNanos) {
    for (Pending change = oldestFirst.peek(); change != null; change = oldestFirst.peek()) {
      if (!state.policy().isSet() && progress.isServing() && followers.size() > 0) {
        minimum.issueWith(members().settings(), nowNanos);
      }
      if (!change.policy.isSet() && state.policy().isSet()) {
        awaitLatestPolicy(change);
      }
      boolean committed = isCommitted(change);
      if (!committed && !hasTimedOut(change, nowNanos)) {
        return;
      }
      oldestFirst.remove();
      change.callback.accept(committed);
    }
  }

  private boolean isCommitted(Pending change) {
    int storing =
        change.policy.isSet()
            ? followers.storing(change.policy)
            : followers.respondedSince(change.sinceNanos + 1, JointConfig.NO_NODE);
    boolean stored = storing >= followersNeeded();
    return stored && progress.isPersisted(change.position);
  }

  /**
   * With the leader, a majority; or all, if a candidate might not recognize the newest settings.
   * Without disks, a promotion may lose anything, so a majority always does.
   */
  private int followersNeeded() {
    boolean ordered = state.policy().isSet();
    return ordered || state.disk() == Disk.NONE ? (followers.size() + 1) / 2 : followers.size();
  }

  private boolean hasTimedOut(Pending change, long nowNanos) {
    return nowNanos >= change.deadlineNanos
        || (nowNanos - change.sinceNanos > linkTimeoutNanos
            && followers.responding(nowNanos, linkTimeoutNanos) < followersNeeded());
  }

  /** Reports all waiting changes as not committed. */
  public void abandon() {
    while (!oldestFirst.isEmpty()) {
      oldestFirst.remove().callback.accept(false);
    }
  }
}
