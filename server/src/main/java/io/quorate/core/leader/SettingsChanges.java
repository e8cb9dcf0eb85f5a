package io.quorate.core.leader;

import io.quorate.core.data.ClusterSettings;
import io.quorate.core.data.Membership;
import io.quorate.core.data.QuorumPolicy;
import io.quorate.core.state.NodeState;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Changes the settings that later leaders inherit. A change applies on this leader at once, and is
 * <em>committed</em> with the policy that is issued for it. Owned by {@link Leader}.
 *
 * <p>A candidate of an earlier release keeps its own settings. So while a follower runs such a
 * release, a change is committed only once all followers have stored it.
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
  private final AppendedWrites writes;
  private final Followers followers;
  private final MinimumQuorum minimum;
  private final long linkTimeoutNanos;
  private final long leadingSinceNanos;
  private final ArrayDeque<Pending> oldestFirst = new ArrayDeque<>();

  SettingsChanges(
      AppendedWrites writes,
      Followers followers,
      MinimumQuorum minimum,
      long linkTimeoutNanos,
      long nowNanos) {
    this.state = writes.state();
    this.writes = writes;
    this.followers = followers;
    this.minimum = minimum;
    this.linkTimeoutNanos = linkTimeoutNanos;
    this.leadingSinceNanos = nowNanos;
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
  void advance(long nowNanos) {
    for (Pending change = oldestFirst.peek(); change != null; change = oldestFirst.peek()) {
      if (!state.policy().isSet() && mayIssueFirstPolicy(nowNanos)) {
        minimum.issueWith(members().settings(), nowNanos);
      }
      if (!change.policy.isSet() && state.policy().isSet()) {
        awaitLatestPolicy(change);
      }
      boolean committed = isCommitted(change, nowNanos);
      if (!committed && !hasTimedOut(change, nowNanos)) {
        return;
      }
      oldestFirst.remove();
      change.callback.accept(committed);
    }
  }

  /**
   * A policy locks out releases without policies, so a new leader gives its followers time to
   * respond.
   */
  private boolean mayIssueFirstPolicy(long nowNanos) {
    return writes.isServing()
        && !isPolicyImpossible()
        && followers.responding(nowNanos, linkTimeoutNanos) >= minimum.commitQuorum()
        && (followers.withoutPolicySupport() == null
            || nowNanos - leadingSinceNanos > linkTimeoutNanos);
  }

  private boolean isPolicyImpossible() {
    return followers.size() == 0
        || anyFollower(follower -> follower.keepsOwnSettings && !follower.supportsPolicy);
  }

  private boolean anyFollower(Predicate<FollowerProgress> condition) {
    return followers.all().stream().filter(follower -> !follower.leaving).anyMatch(condition);
  }

  private boolean isCommitted(Pending change, long nowNanos) {
    boolean stored =
        change.policy.isSet()
            ? followers.storing(change.policy) >= followersNeeded(nowNanos)
            : isPolicyImpossible()
                && followers.respondedSince(change.sinceNanos + 1, null) == followers.size();
    return stored && writes.isPersisted(change.position);
  }

  /**
   * With the leader, a majority. If exactly half of the nodes are up, those do: every election
   * needs one of them.
   */
  private int followersNeeded(long nowNanos) {
    if (anyFollower(follower -> follower.keepsOwnSettings)) {
      return followers.size();
    }
    int majority = (followers.size() + 1) / 2;
    return followers.available(nowNanos) >= majority ? majority : minimum.commitQuorum();
  }

  private boolean hasTimedOut(Pending change, long nowNanos) {
    return nowNanos >= change.deadlineNanos
        || (nowNanos - change.sinceNanos > linkTimeoutNanos
            && followers.responding(nowNanos, linkTimeoutNanos) < followersNeeded(nowNanos));
  }

  /** Reports all waiting changes as not committed. */
  void abandon() {
    while (!oldestFirst.isEmpty()) {
      oldestFirst.remove().callback.accept(false);
    }
  }
}
