package io.quorate.core;

import io.quorate.core.data.ClusterSettings;
import io.quorate.core.data.MembershipChangeRequest;
import io.quorate.core.data.QuorumChange;
import io.quorate.core.data.SettingsOverride;
import io.quorate.core.election.JoinRules;
import io.quorate.core.membership.Handover;
import io.quorate.core.membership.MembershipChange;
import io.quorate.core.membership.QuorumChanger;
import io.quorate.core.membership.Switchover;
import io.quorate.core.message.HeartbeatReply;
import io.quorate.core.role.RoleManager;
import io.quorate.core.role.RoleState.LeaderRole;
import io.quorate.core.state.NodeSettings;
import io.quorate.core.state.NodeState;
import io.quorate.core.view.ClusterChangeOutcome;
import io.quorate.core.view.PromotionOutcome;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The entry points of a {@link Node} for an operator's requests. */
public final class OperatorRequests {

  private final Steps steps;
  private final NodeSettings settings;
  private final NodeState state;
  private final RoleManager roles;
  private final Switchover switchover;
  private final Handover handover;
  private final MembershipChange change;
  private final QuorumChanger quorums;
  private final FailStop failStop;

  OperatorRequests(
      Steps steps,
      NodeSettings settings,
      NodeState state,
      RoleManager roles,
      Switchover switchover,
      Handover handover,
      MembershipChange change,
      QuorumChanger quorums) {
    this.steps = steps;
    this.settings = settings;
    this.state = state;
    this.roles = roles;
    this.switchover = switchover;
    this.handover = handover;
    this.change = change;
    this.quorums = quorums;
    this.failStop = steps.failStop();
  }

  /**
   * Starts an election at an operator's request.
   *
   * @param force whether to win even without an election quorum. A leader may also be promoted by
   *     force, which starts a new epoch, as long as some follower has not entered its current one
   * @param callback called once, with the outcome
   */
  public void promote(
      boolean force, long deadlineNanos, Consumer<PromotionOutcome> callback, long nowNanos) {
    steps.run(nowNanos, () -> roles.promote(force, deadlineNanos, callback, nowNanos));
  }

  /**
   * Transfers the leadership to a follower at an operator's request. Writes are held meanwhile.
   *
   * @param to index of the follower
   * @param callback called once, with the outcome
   */
  public void switchOver(
      int to, long deadlineNanos, Consumer<ClusterChangeOutcome> callback, long nowNanos) {
    steps.run(nowNanos, () -> switchover.begin(to, deadlineNanos, callback, nowNanos));
  }

  /** As {@link Handover#beforeStop}. */
  public void handOverBeforeStop(Runnable done, long nowNanos) {
    steps.run(nowNanos, () -> handover.beforeStop(done, nowNanos));
  }

  /**
   * Adds, removes or replaces a node at an operator's request. Writes are held while each new epoch
   * begins.
   *
   * @param callback called once, with the outcome
   */
  public void changeMembers(
      MembershipChangeRequest request,
      long deadlineNanos,
      Consumer<ClusterChangeOutcome> callback,
      long nowNanos) {
    failStop.run(
        () -> {
          if (quorums.isInProgress()) {
            callback.accept(
                ClusterChangeOutcome.refused("a change of the minimum write quorum is under way"));
            return;
          }
          change.begin(request, deadlineNanos, callback, nowNanos);
          steps.advance(nowNanos);
        });
  }

  /** Why this membership change would be refused now; null if it would be accepted. */
  public @Nullable String rejection(MembershipChangeRequest request, long nowNanos) {
    return change.rejection(request, nowNanos);
  }

  /**
   * Why the node that sent this reply to a pre-vote request cannot join, worded to follow its name;
   * null if it can.
   *
   * @param replaced the URL of the node that it would replace; null for none
   */
  public @Nullable String joinRejection(
      HeartbeatReply reply, @Nullable String replaced, long nowNanos) {
    boolean isMember =
        reply.process().sharesDataWith(settings.process())
            || (roles.current() instanceof LeaderRole leading
                && leading.leader().followers().includesDataOf(reply.process(), nowNanos));
    String rejection = JoinRules.rejection(reply, state, isMember);
    return rejection == null && replaced != null
        ? change.replacementRejection(replaced, reply.machine().zone())
        : rejection;
  }

  /**
   * Changes the quorum policy at an operator's request.
   *
   * @param callback called once, with the outcome
   */
  public void changeQuorums(
      QuorumChange request,
      long deadlineNanos,
      Consumer<ClusterChangeOutcome> callback,
      long nowNanos) {
    steps.run(
        nowNanos,
        () -> quorums.begin(request, change.isInProgress(), deadlineNanos, callback, nowNanos));
  }

  /**
   * Changes the settings that later leaders inherit. Has no effect unless this node leads.
   *
   * @param callback called once, with whether every later leader is certain to inherit them
   */
  public void changeSettings(
      ClusterSettings inherited, long deadlineNanos, Consumer<Boolean> callback, long nowNanos) {
    failStop.run(
        () -> {
          if (roles.current() instanceof LeaderRole leading && !roles.isStopped()) {
            leading.leader().settingsChanges().begin(inherited, deadlineNanos, callback, nowNanos);
          } else {
            callback.accept(false);
          }
        });
  }

  /**
   * Sets the configured settings that replace the inherited ones if this node is elected; null for
   * none.
   */
  public void overrideSettings(@Nullable SettingsOverride override) {
    failStop.run(() -> roles.overrideSettings(override));
  }
}
