package io.quorate.core;

import io.quorate.core.CandidacySettings.Cause;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Membership;
import io.quorate.core.data.Outbox;
import io.quorate.core.leader.Leader;
import io.quorate.core.state.Lease;
import io.quorate.core.state.NodeState;
import io.quorate.core.state.PersistenceWaits;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Which role a node has: it follows, asks to lead, or leads. Owned by {@link Node}.
 *
 * <pre>
 *   FOLLOWS ----- stand -----> ASKS ----- enough grants -----> LEADS
 *      ^                        |                                |
 *      +-------- failed --------+                                |
 *      +------------ a later epoch was granted ------------------+
 * </pre>
 */
final class Roles {

  /**
   * A leader that stepped down asks to lead again after this many link timeouts, if nobody leads by
   * then.
   */
  private static final int RETURN_TIMEOUTS = 12;

  /** What a node says of itself that was removed. */
  private static final String REMOVED = "this node was removed from its cluster";

  /** A leader steps down when its disk has persisted nothing new for this many link timeouts. */
  private static final int STUCK_TIMEOUTS = 3;

  /**
   * Link timeouts between elections at new addresses: time for a pause and a pre-vote at the stored
   * ones.
   */
  private static final int MOVE_PAUSE_TIMEOUTS = 4;

  private final Node.Settings settings;
  private final NodeState state;
  private final RoleMaker maker;
  private final PersistenceWaits persisting;
  private final Outbox outbox;
  private final Runnable changed;
  private final LeaderSilence silence;
  private @Nullable Leader leader;
  private @Nullable Candidacy candidacy;
  private @Nullable Promotion promotion;

  /** Whether it asks to lead again by itself, because it led last. */
  private boolean comesBack;

  /** When to ask again. */
  private long nextCandidacyNanos;

  /** When its last candidacy failed. */
  private long failedNanos;

  /**
   * Whether the leader that it followed is lost, or is being replaced, and no other has made
   * contact. Only if nodes elect their leaders, or if this node is being removed.
   */
  private boolean leaderless;

  /** The leadership that it ended to lead on with other nodes; it may no longer rely on leases. */
  private Leadership released = Leadership.NONE;

  /** Why it does not lead with other nodes; empty if it never tried. */
  private String changeFailure = "";

  /** Since when it has led. */
  private long leadsSinceNanos;

  /**
   * The configured nodes, if they may be the stored ones at new addresses; null once there is a
   * leader.
   */
  private @Nullable Membership moved;

  /** When to look for the nodes at their configured addresses next. */
  private long nextMoveNanos;

  private boolean stopped;

  /**
   * @param changed called whenever this node starts or stops leading or asking to lead
   */
  Roles(
      Node.Settings settings,
      NodeState state,
      RoleMaker maker,
      PersistenceWaits persisting,
      Outbox outbox,
      Runnable changed) {
    this.settings = settings;
    this.state = state;
    this.maker = maker;
    this.persisting = persisting;
    this.outbox = outbox;
    this.changed = changed;
    this.silence = new LeaderSilence(settings.leaseNanos());
  }

  /** Begins to lead, to ask to lead, or to follow. A stored role outranks the configured one. */
  void start(long nowNanos) {
    silence.start(nowNanos);
    nextMoveNanos = nowNanos;
    failedNanos = nowNanos - settings.limits().linkTimeoutNanos();
    Membership configured = settings.configured();
    boolean isNew = state.isUninitialised() || state.cluster().get().isFreshlyRestored();
    Membership kept = isNew ? null : state.membership();
    boolean led = kept != null ? state.epochState().own() : configured != null;
    if (kept != null
        && configured != null
        && (kept.votes().epoch() > 0 || !kept.hasOthers(configured.others()))) {
      // Other nodes go by the stored list, so a different one could elect a second leader.
      boolean mayHaveMoved =
          kept.votes().epoch() == 0 && kept.urls().size() == configured.urls().size();
      moved = mayHaveMoved ? configured : null;
      // A quorum that was meant for a list of another length is ignored with it.
      configured =
          mayHaveMoved || kept.votes().epoch() > 0 ? kept.withSettingsOf(configured) : kept;
    }
    if (configured != null && !settings.durable()) {
      leader = maker.inMemory(configured, nowNanos);
      changed.run();
    } else if (led) {
      if (configured != null) {
        state.member(configured);
      }
      comesBack = countsInCluster();
      nextCandidacyNanos = nowNanos;
    } else if (configured != null && kept != null && isAutomatic()) {
      state.member(kept.withSettingsOf(configured)); // in case that it is elected
    }
  }

  void tick(long nowNanos) {
    if (leader != null && isAutomatic() && isDiskStuck(leader, nowNanos)) {
      stepDown(nowNanos);
    } else if (leader != null) {
      leader.tick(nowNanos);
    } else if (moved != null && nowNanos >= nextMoveNanos && mayInterrupt()) {
      stand(Cause.MOVED, false, moved, nowNanos);
    } else if (candidacy != null) {
      candidacy.tick(nowNanos);
    } else if (nowNanos >= nextCandidacyNanos
        && ((comesBack && countsInCluster()) || isForsaken(nowNanos))) {
      stand(comesBack ? Cause.LED_LAST : Cause.SILENCE, false, nowNanos);
    } else if (nowNanos >= nextCandidacyNanos && silence.isTooLong(nowNanos)) {
      pollIfLeaving(nowNanos);
    }
    conclude(nowNanos);
    Promotion asked = promotion;
    if (asked != null && nowNanos >= asked.deadlineNanos()) {
      endPromotion(asked);
    }
  }

  private boolean mayInterrupt() {
    return candidacy == null
        || (promotion == null
            && candidacy.cause() != Cause.MOVED
            && candidacy.stage() == Candidacy.Stage.ASKING);
  }

  /**
   * A node that is being removed may miss the heartbeat that completes its removal, and later
   * leaders do not contact it. So it runs a pre-vote that it cannot win: the responses have the
   * current membership.
   */
  private void pollIfLeaving(long nowNanos) {
    Membership members = state.membership();
    if (members != null && members.isLeaving()) {
      stand(Cause.SILENCE, false, members.withoutGone(), nowNanos);
    }
  }

  boolean isAutomatic() {
    return settings.durable() && settings.automatic().getAsBoolean();
  }

  /**
   * Whether another node should lead because this one's disk no longer writes. Followers do not
   * notice, because heartbeats do not need the disk. A full disk is no reason: the others may be
   * full, too, and reads go on.
   */
  private boolean isDiskStuck(Leader leading, long nowNanos) {
    return persisting.isStuck(STUCK_TIMEOUTS * settings.limits().linkTimeoutNanos(), nowNanos)
        && state.disk().roomBytes() > 0
        && leading.spareNodes(nowNanos) > 0;
  }

  /** Whether there seems to be no leader, and this node may stand by itself. */
  private boolean isForsaken(long nowNanos) {
    return isAutomatic()
        && silence.isTooLong(nowNanos)
        && countsInCluster()
        && state.isComplete()
        && !state.isUninitialised();
  }

  /**
   * Ends each step: a candidate may have won or lost, a leader may begin to serve or have to step
   * down.
   */
  void conclude(long nowNanos) {
    afterCandidacy(nowNanos);
    afterLeading(nowNanos);
  }

  /** A leader may begin to serve, or have to step down. */
  private void afterLeading(long nowNanos) {
    Leader leading = leader;
    if (leading == null) {
      return;
    }
    if (leading.settings().granted() && leading.newer() != null) {
      stepDown(nowNanos);
    } else if (leading.obstacle().isEmpty()) {
      answerPromotion(PromotionOutcome.done(state.epochState()));
    }
  }

  private void answerPromotion(PromotionOutcome outcome) {
    Promotion asked = promotion;
    if (asked != null) {
      promotion = null;
      asked.answer().accept(outcome);
    }
  }

  /** Whether it knows its cluster, and has a say there. */
  private boolean countsInCluster() {
    Membership members = state.membership();
    return members != null && members.countsSelf();
  }

  /** Asks to lead: by itself, for an operator, or because the leader invited it. */
  private void stand(Cause cause, boolean force, long nowNanos) {
    Membership members = state.membership();
    if (members != null && members.countsSelf()) {
      stand(cause, force, members.withoutGone(), nowNanos);
    }
  }

  private void stand(Cause cause, boolean force, Membership members, long nowNanos) {
    Candidacy running = maker.candidacy(cause, force, released, members, nowNanos);
    candidacy = running;
    leaderless |= cause == Cause.SILENCE;
    changed.run();
    running.tick(nowNanos);
  }

  /** A candidate may have won, or lost. */
  private void afterCandidacy(long nowNanos) {
    Candidacy running = candidacy;
    if (running == null) {
      return;
    }
    switch (running.stage()) {
      case ASKING, GRANTING, PULLING, PERSISTING -> {}
      case WON -> lead(running, nowNanos);
      case LOST -> {
        candidacy = null;
        failedNanos = nowNanos;
        leaderless &= !running.hasFoundLeader();
        if (running.cause() == Cause.MOVED) { // the stored addresses get their turn
          nextMoveNanos = nowNanos + MOVE_PAUSE_TIMEOUTS * settings.limits().linkTimeoutNanos();
        }
        outbox.close();
        comesBack = (running.cause() == Cause.LED_LAST || comesBack) && !running.isReplaced();
        changeFailure = running.cause() == Cause.CHANGE ? running.reason() : changeFailure;
        long pauseNanos =
            running.cause() == Cause.SILENCE || running.cause() == Cause.CHANGE
                ? settings.limits().heartbeatNanos()
                : settings.limits().linkTimeoutNanos();
        // By chance, so that it does not fail again and again together with another candidate.
        long chanceNanos = running.cause() == Cause.LED_LAST ? running.draw(pauseNanos) : 0;
        nextCandidacyNanos = Math.max(nextCandidacyNanos, nowNanos + pauseNanos + chanceNanos);
        answerPromotion(
            PromotionOutcome.refused(
                running.reason(), running.grants().nodes(), running.grants().needed()));
        changed.run();
      }
    }
  }

  private void lead(Candidacy won, long nowNanos) {
    candidacy = null;
    released = Leadership.NONE;
    comesBack = true;
    moved = null;
    leadsSinceNanos = nowNanos;
    leader = maker.leader(won, nowNanos);
    changed.run();
    leader.tick(nowNanos);
  }

  /** Stops leading: waiting writes end with an unknown outcome. */
  void stepDown(long nowNanos) {
    Leader leading = leader;
    if (leading != null) {
      leader = null;
      silence.end(nowNanos);
      comesBack = !isAutomatic();
      nextCandidacyNanos =
          comesBack ? nowNanos + RETURN_TIMEOUTS * settings.limits().linkTimeoutNanos() : nowNanos;
      outbox.close();
      // Before the store stops showing confirmed values, so that a reader on another thread learns
      // in time that what it sees is no longer a leader's.
      changed.run();
      leading.stop();
    }
  }

  /**
   * Ends this leadership and begins the next one, of these nodes, if enough of them grant it.
   * Otherwise, it asks to lead those that it has led until now.
   */
  void leadOnWith(Membership members, long nowNanos) {
    Leader leading = leader;
    if (leading != null) {
      Leadership ending = leading.leadership();
      stepDown(nowNanos);
      released = ending;
      comesBack = true;
      nextCandidacyNanos = nowNanos;
      stand(Cause.CHANGE, false, members, nowNanos);
    }
  }

  /** Why it last did not get to lead with other nodes; empty if it never tried. */
  String changeFailure() {
    return changeFailure;
  }

  void promote(
      boolean force, long deadlineNanos, Consumer<PromotionOutcome> answer, long nowNanos) {
    String obstacle = promotionObstacle(force);
    if (obstacle != null) {
      answer.accept(PromotionOutcome.refused(obstacle, 0, 0));
      return;
    }
    stepDown(nowNanos);
    promotion = new Promotion(deadlineNanos, answer);
    stand(Cause.ORDER, force, nowNanos);
  }

  private @Nullable String promotionObstacle(boolean force) {
    if (leader != null && leader.isWon() && !(force && leader.lacksFollowers())) {
      return "this node leads already";
    }
    if (promotion != null || (candidacy != null && candidacy.cause() == Cause.ORDER)) {
      return "a promotion of this node is under way";
    }
    Membership members = state.membership();
    if (members == null) {
      return "no leader has told this node which nodes its cluster has";
    }
    if (members.countsSelf()) {
      return null;
    }
    boolean learns = members.votes().learner() == members.self();
    return members.isRemoved()
        ? REMOVED
        : learns ? "this node still learns" : "this node leaves its cluster";
  }

  private void endPromotion(Promotion asked) {
    promotion = null;
    Candidacy running = candidacy;
    String reason = obstacle().orElse("");
    if (running != null) {
      reason = running.reason();
      running.giveUp(reason);
    }
    asked.answer().accept(PromotionOutcome.timedOut(reason));
  }

  /** The leader invites this node, a follower, to take over. */
  void onInvited(long nowNanos) {
    if (promotion == null && candidacy == null) {
      stand(Cause.ORDER, false, nowNanos);
    }
  }

  /** It handed its leadership over, but nobody took it: it asks to lead again. */
  void comeBack(boolean isOverdue, long nowNanos) {
    boolean isPause = nowNanos - failedNanos < settings.limits().linkTimeoutNanos();
    boolean isAbandoned = settings.durable() ? silence.isTooLong(nowNanos) : isOverdue;
    if (leader == null && candidacy == null && isAbandoned && !isPause) {
      stand(Cause.LED_LAST, false, nowNanos);
    }
  }

  /** This node follows the leadership now. */
  void onFollowing(Leadership leadership, long nowNanos) {
    silence.end(nowNanos);
    leaderless = false;
    moved = null;
    comesBack = false;
    released = Leadership.NONE;
    Candidacy running = candidacy;
    if (running != null
        && (running.cause() != Cause.ORDER
            || running.isBehind(leadership)
            || isRemoved()
            || running.hasStaleList())) {
      running.giveUp("epoch " + leadership.epoch() + " has begun");
      afterCandidacy(nowNanos);
      comesBack = false;
    }
  }

  /** A candidate with this node's grant makes contact. It gets the time to win. */
  void onCandidate(long nowNanos) {
    silence.end(nowNanos);
    leaderless = isAutomatic();
    Candidacy running = candidacy;
    if (running != null
        && running.cause() == Cause.SILENCE
        && running.stage() == Candidacy.Stage.ASKING) {
      running.giveUp("another node asks to lead");
    }
  }

  /** This node has granted an epoch, perhaps to another node. */
  void onGranted(long nowNanos) {
    Candidacy running = candidacy;
    if (running != null && running.isBehind(state.granted()) && !running.is(state.granted())) {
      running.giveUp("this node has granted epoch " + state.granted().epoch() + " to another");
    }
  }

  void stop() {
    stopped = true;
    if (leader != null) {
      leader.stop();
    }
    outbox.close();
  }

  boolean isStopped() {
    return stopped;
  }

  /** This node's leader, whether it has won its epoch yet or not; null when it has none. */
  @Nullable Leader leader() {
    return leader;
  }

  /**
   * Whether this node leads and others should not stand. One that too few followers answer says no:
   * otherwise a link that fails in one direction could keep the cluster without a leader.
   */
  boolean isLeading(long nowNanos) {
    Leader leading = leader;
    return leading != null
        && leading.isWon()
        && (!isAutomatic()
            || leading.readableUntilNanos() > nowNanos
            || nowNanos - leadsSinceNanos < Lease.withMargin(settings.leaseNanos()));
  }

  /** Whether the nodes are going to elect a leader. */
  boolean expectsLeader() {
    return !stopped && isAutomatic() && state.membership() != null && !isRemoved();
  }

  /** Whether this node was removed from its cluster. */
  boolean isRemoved() {
    Membership members = state.membership();
    return members != null && members.isRemoved();
  }

  /** Whether the leader that it followed last leads no longer, as far as it knows. */
  boolean hasLostLeader() {
    return leaderless;
  }

  /** Whether no leader has made contact for a lease. Not every node stands then. */
  boolean hearsNobody(long nowNanos) {
    return silence.isTooLong(nowNanos);
  }

  /** Whether it asks to lead because it has lost its leader. */
  boolean standsByItself() {
    return candidacy != null && candidacy.cause() == Cause.SILENCE;
  }

  /** This node's leader if it serves; else null. */
  @Nullable Leader serving() {
    return leader != null && leader.obstacle().isEmpty() ? leader : null;
  }

  @Nullable Candidacy candidacy() {
    return candidacy;
  }

  /**
   * Whether the leadership is won but does not serve yet, or is so new that the followers needed by
   * a write may still be connecting.
   */
  boolean isTaking(int required, long nowNanos) {
    Leader leading = leader;
    if (stopped || leading == null || !leading.isWon()) {
      return false;
    }
    boolean isNew =
        leading.settings().granted()
            && nowNanos - leadsSinceNanos < settings.limits().linkTimeoutNanos();
    return leading.obstacle().isPresent()
        || (isNew && leading.connected(nowNanos) < Math.min(required, leading.size()));
  }

  /** Whether it leads, asks to lead, or will ask again. */
  boolean wantsToLead() {
    return leader != null || (candidacy != null && candidacy.cause() != Cause.ORDER) || comesBack;
  }

  /** Why it does not lead, or does not serve yet; empty when it does. */
  Optional<String> obstacle() {
    if (stopped) {
      return Optional.of("this node is stopping");
    }
    if (leader != null) {
      return leader.obstacle();
    }
    if (candidacy != null && !countsInCluster()) {
      return Optional.of(candidacy.reason());
    }
    if (candidacy != null) {
      return Optional.of("this node asks to lead: " + candidacy.reason());
    }
    if (isRemoved()) {
      return Optional.of(REMOVED);
    }
    return Optional.of("this node does not lead");
  }
}
