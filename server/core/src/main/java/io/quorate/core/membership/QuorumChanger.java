package io.quorate.core.membership;

import io.quorate.core.data.Invariants;
import io.quorate.core.data.Plural;
import io.quorate.core.data.QuorumChange;
import io.quorate.core.data.QuorumPolicy;
import io.quorate.core.leader.Leader;
import io.quorate.core.quorum.MinimumQuorum;
import io.quorate.core.replicate.Followers;
import io.quorate.core.role.RoleManager;
import io.quorate.core.role.RoleState.LeaderRole;
import io.quorate.core.state.NodeState;
import io.quorate.core.view.ClusterChangeOutcome;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Validates an operator's {@link QuorumChange}, and reports its outcome once it is settled. Owned
 * by {@code Node}.
 */
public final class QuorumChanger {
  /**
   * @param previous the choice to restore if the new one cannot be issued in time
   */
  private record Pending(
      Leader leader,
      QuorumChange change,
      int previous,
      long deadlineNanos,
      Consumer<ClusterChangeOutcome> callback) {}

  private final RoleManager roles;
  private final NodeState state;
  private final boolean durable;

  /** Invariant: replaced only after its callback has been called. */
  private @Nullable Pending pending;

  public QuorumChanger(RoleManager roles, NodeState state, boolean durable) {
    this.roles = roles;
    this.state = state;
    this.durable = durable;
  }

  public boolean isInProgress() {
    return pending != null;
  }

  /**
   * Starts the change, or refuses it.
   *
   * @param changingMembers whether a membership change is in progress
   */
  public void begin(
      QuorumChange change,
      boolean changingMembers,
      long deadlineNanos,
      Consumer<ClusterChangeOutcome> callback,
      long nowNanos) {
    if (!(roles.current() instanceof LeaderRole leading) || !leading.isServing()) {
      callback.accept(ClusterChangeOutcome.unknown(roles.servingState().describe()));
      return;
    }
    Leader leader = leading.leader();
    MinimumQuorum minimum = leader.minimum();
    Integer chosen = change.minimum();
    Boolean automatic = change.automaticDefault();
    boolean endsLowering =
        Objects.equals(chosen, QuorumChange.AUTOMATIC)
            && state.policy().mode() == QuorumPolicy.Mode.LOWERED;
    boolean changesMinimum =
        chosen != null && (chosen != minimum.fixed() || !minimum.isSettled() || endsLowering);
    boolean changesDefault = automatic != null && automatic != state.policy().automaticDefault();
    String rejection = changesMinimum || changesDefault ? unsupported(leader.followers()) : null;
    if (rejection == null && changesMinimum) {
      rejection =
          changingMembers
              ? "a membership change is under way"
              : rejection(Objects.requireNonNull(chosen), leader, nowNanos);
    }
    boolean automates = Boolean.TRUE.equals(automatic);
    if (rejection == null && automates && pending != null) {
      rejection = "another change of the quorums is under way";
    }
    if (rejection != null) {
      callback.accept(ClusterChangeOutcome.refused(rejection));
      return;
    }
    Invariants.check(
        pending == null || !(changesMinimum || automates),
        "one change of the quorums is pending at a time");
    if (endsLowering) {
      minimum.forgetSmallQuorums();
    }

    if (changesMinimum) {
      pending = new Pending(leader, change, minimum.fixed(), deadlineNanos, callback);
      minimum.choose(Objects.requireNonNull(chosen), nowNanos);
    } else if (automates) {
      pending = new Pending(leader, change, minimum.fixed(), deadlineNanos, callback);
      changeDefault(change, leader, nowNanos);
    } else {
      // A fixed default is committed with its number, which follows in a change of the settings.
      changeDefault(change, leader, nowNanos);
      callback.accept(done(leader));
    }
  }

  /**
   * Changes the default quorum's mode last, so that a refused request leaves both quorums as they
   * were.
   */
  private void changeDefault(QuorumChange change, Leader leader, long nowNanos) {
    Boolean automatic = change.automaticDefault();
    if (automatic != null && automatic != state.policy().automaticDefault()) {
      leader.minimum().setAutomaticDefault(automatic, nowNanos);
    }
  }

  private static ClusterChangeOutcome done(Leader leader) {
    return ClusterChangeOutcome.done(leader.leadership().epoch(), 0);
  }

  /** Why this cluster cannot have a policy; null if it can. */
  private @Nullable String unsupported(Followers followers) {
    if (!durable) {
      return "changing the minimum write quorum, or making a quorum automatic, is not possible with DATA_DIR=none";
    } else if (followers.size() == 0) {
      return "a single node has no quorums to change";
    }
    return null;
  }

  private @Nullable String rejection(int chosen, Leader leader, long nowNanos) {
    Followers followers = leader.followers();
    int needed = leader.minimum().commitQuorum();
    if (pending != null) {
      return "another change of the minimum write quorum is under way";
    } else if (chosen > leader.minimum().enforced() && followers.streaming() < chosen) {
      return "a minimum write quorum of "
          + chosen
          + " takes that many streaming followers, and there are "
          + followers.streaming();
    } else if (followers.connected(nowNanos) < needed) {
      return "changing the minimum write quorum takes "
          + Plural.of(needed, "follower")
          + ", and "
          + Plural.of(followers.connected(nowNanos), "is", "are")
          + " connected";
    }
    return null;
  }

  /**
   * Completes the pending request if it is settled or has failed. Runs after each step of the node.
   */
  public void advance(long nowNanos) {
    Pending current = pending;
    if (current == null) {
      return;
    }
    MinimumQuorum minimum = current.leader().minimum();
    if (!current.leader().isServing()) {
      complete(
          current,
          ClusterChangeOutcome.unknown(
              "this node no longer leads, and the change may or may not last"));
    } else if (minimum.isSettled()) {
      changeDefault(current.change(), current.leader(), nowNanos);
      if (minimum.isSettled() || !Boolean.TRUE.equals(current.change().automaticDefault())) {
        complete(current, done(current.leader()));
      }
    } else if (nowNanos >= current.deadlineNanos() && minimum.isIssued()) {
      complete(
          current,
          ClusterChangeOutcome.unknown(
              "too few followers have stored the change in time, but it may still complete"));
    } else if (nowNanos >= current.deadlineNanos()) {
      minimum.choose(current.previous(), nowNanos);
      complete(current, ClusterChangeOutcome.refused("too few followers caught up in time"));
    }
  }

  private void complete(Pending completed, ClusterChangeOutcome outcome) {
    pending = null;
    completed.callback().accept(outcome);
  }
}
