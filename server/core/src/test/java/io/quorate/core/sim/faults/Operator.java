package io.quorate.core.sim.faults;

import io.quorate.core.Cores;
import io.quorate.core.data.Membership;
import io.quorate.core.data.MembershipChangeRequest;
import io.quorate.core.data.QuorumChange;
import io.quorate.core.data.QuorumPolicy;
import io.quorate.core.data.Revision;
import io.quorate.core.leader.Leader;
import io.quorate.core.sim.checks.InvariantViolation;
import io.quorate.core.sim.checks.InvariantViolation.Invariant;
import io.quorate.core.sim.checks.Promotion;
import io.quorate.core.sim.world.Plan;
import io.quorate.core.sim.world.SimEvent;
import io.quorate.core.sim.world.SimNode;
import io.quorate.core.sim.world.SimWorld;
import io.quorate.core.state.NodeState;
import io.quorate.core.state.ServingState;
import io.quorate.core.view.ClusterChangeOutcome;
import io.quorate.core.view.FollowerProblem;
import io.quorate.core.view.FollowerView;
import io.quorate.core.view.PromotionOutcome;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A simulated operator who follows docs/operate/repair.md and knows only what the nodes report. If
 * a leader without a disk restarts empty, the operator restarts each follower that the leader
 * names. With disks, the operator promotes a node when there has been no leader for a while.
 */
public final class Operator {

  private static final long ROUND_NANOS = 25 * Plan.MILLI;

  /** After this many rounds without a leader, the operator promotes a node. */
  private static final int MAX_LEADERLESS_ROUNDS = 8;

  /** Longer than the longest read lease, which a new leader may have to wait for. */
  private static final int READ_LEASE_WAIT_ROUNDS = 12;

  /** After this many refusals in the calm phase, the operator forces the promotion. */
  private static final int MAX_REFUSALS = 3;

  /** Once faults are over, the nodes must have elected a leader within this many rounds. */
  private static final int ELECTION_ROUNDS = 60;

  private final SimWorld world;
  private final SplittableRandom random;

  /**
   * After this many calm rounds, a follower that has not caught up has lost too much data for its
   * leader to accept it.
   */
  private static final int CATCH_UP_ROUNDS = 60;

  private int roundsCalm;
  private int roundsWithoutLeader;
  private int refusals;
  private boolean gone;

  /** Whether the faults have stopped, so that a forced promotion is justified. */
  private boolean calm;

  public Operator(SimWorld world) {
    this.world = world;
    this.random = world.randomFor("operator");
    world.timeline.after(ROUND_NANOS, this::round);
  }

  void calm() {
    calm = true;
    refusals = 0;
  }

  /** From now on, the nodes are on their own. */
  public void leave() {
    gone = true;
  }

  private void round() {
    if (gone) {
      return;
    }
    if (!world.plan.durable()) {
      restartBlockingFollowers();
    }
    if (world.plan.durable() || (calm && world.plan.leaderRestarts())) {
      checkLeader();
    }
    world.timeline.after(ROUND_NANOS, this::round);
  }

  private void checkLeader() {
    roundsCalm += calm ? 1 : 0;
    SimNode leader = world.leader();
    if (roundsCalm > CATCH_UP_ROUNDS
        && leader != null
        && hasFollowerThatLostData(leader)
        && !couldElect(Objects.requireNonNull(leader.node().state().membership()))) {
      roundsCalm = 0;
      promote(leader, true);
    }
    roundsWithoutLeader = leader == null ? roundsWithoutLeader + 1 : 0;
    if (world.scenario.isSwarm() && roundsWithoutLeader > MAX_LEADERLESS_ROUNDS) {
      forceIfHopeless();
    }
    if (world.plan.automatic()) {
      if (calm && roundsWithoutLeader > ELECTION_ROUNDS && !isLeaderSendingSnapshots()) {
        forceIfTooFew();
      }
      return;
    }
    if (roundsWithoutLeader > (calm ? READ_LEASE_WAIT_ROUNDS : MAX_LEADERLESS_ROUNDS)) {
      roundsWithoutLeader = 0;
      boolean force = calm && refusals > MAX_REFUSALS;
      promote(force ? mostUpToDate() : world.anyNode(random), force);
    }
  }

  /**
   * An elected leader serves only once followers have its data, which takes long with tiny chunks
   * and slow disks. The bound on convergence still applies.
   */
  private boolean isLeaderSendingSnapshots() {
    long recentNanos = world.timeline.nowNanos() - Plan.LINK_TIMEOUT_NANOS;
    return world.nodes.stream().anyMatch(node -> node.chunkSentNanos > recentNanos);
  }

  /** The nodes need an operator only if too many of them have lost what they acknowledged. */
  private void forceIfTooFew() {
    Membership members = world.members();
    if (!couldElect(members)) {
      roundsWithoutLeader = 0;
      promote(mostUpToDate(), true);
    } else if (roundsCalm > ELECTION_ROUNDS) {
      throw new InvariantViolation(
          Invariant.ELECTED, "no leader, although a quorum could vote: " + members);
    }
  }

  /** A swarm is too short to stay without a leader until its storm is over. */
  private void forceIfHopeless() {
    if (world.nodes.stream().allMatch(SimNode::isRunning)
        && !isLeaderSendingSnapshots()
        && !couldElect(world.members())) {
      roundsWithoutLeader = 0;
      promote(mostUpToDate(), true);
    }
  }

  private boolean couldElect(Membership members) {
    return couldElect(members, members.config().incoming())
        && couldElect(members, members.config().outgoing());
  }

  private boolean couldElect(Membership members, long voters) {
    List<NodeState> running =
        world.nodes.stream()
            .filter(node -> node.isRunning() && node.isIn(members, voters))
            .map(node -> node.node().state())
            .toList();
    long eligible =
        running.stream().filter(state -> state.isIntact() && !state.isUninitialised()).count();
    // A voter without data still reports its policy.
    QuorumPolicy newest =
        running.stream().map(NodeState::policy).reduce(QuorumPolicy.NONE, QuorumPolicy::orNewer);
    return eligible >= world.plan.votesNeeded(Long.bitCount(voters), newest);
  }

  /** Picks the node for a forced promotion: the most up-to-date one that knows it is a voter. */
  private SimNode mostUpToDate() {
    SimNode best = world.anyNode(random);
    for (SimNode node : world.nodes) {
      if (isKnownVoter(node)
          && (!isKnownVoter(best) || appliedRevision(node).compareTo(appliedRevision(best)) > 0)) {
        best = node;
      }
    }
    return best;
  }

  private static boolean isKnownVoter(SimNode node) {
    Membership members = node.isRunning() ? node.node().state().membership() : null;
    return members != null && members.isVoter();
  }

  private static Revision appliedRevision(SimNode node) {
    NodeState state = node.node().state();
    return new Revision(state.epochState().leadership().epoch(), state.appliedVersion());
  }

  private static boolean hasFollowerThatLostData(SimNode leader) {
    return leader.leader().followers().views(leader.nowNanos()).stream()
        .anyMatch(view -> view.cause() instanceof FollowerProblem.NoData);
  }

  void promote(SimNode node, boolean force) {
    world.trace(() -> "operator promotes " + node + (force ? " by force" : ""));
    node.run(
        () -> {
          Promotion promotion = world.oracle.elections.onPromotion(node, force);
          node.node()
              .operator()
              .promote(
                  force,
                  node.nowNanos() + random.nextLong(50, 500) * Plan.MILLI,
                  outcome -> onPromotionOutcome(promotion, outcome),
                  node.nowNanos());
        });
  }

  private void onPromotionOutcome(Promotion promotion, PromotionOutcome outcome) {
    world.oracle.elections.onOutcome(promotion);
    world.trace(() -> promotion.node + ": promotion " + outcome);
    refusals += outcome.kind() == PromotionOutcome.Kind.DONE ? 0 : 1;
    world.events.record(
        switch (outcome.kind()) {
          case DONE -> SimEvent.PROMOTED;
          case REFUSED -> SimEvent.PROMOTION_REFUSED;
          case TIMED_OUT -> SimEvent.PROMOTION_TIMED_OUT;
        });
  }

  /** Transfers leadership to the follower with this index. */
  void switchOver(SimNode from, int to) {
    switchOver(from, to, () -> random.nextLong(20, 200) * Plan.MILLI, outcome -> {});
  }

  public void switchOver(
      SimNode from, int to, LongSupplier timeoutNanos, Consumer<ClusterChangeOutcome> callback) {
    world.trace(() -> "operator switches from " + from + " to its follower " + to);
    from.run(
        () -> {
          from.clusterChanges++;
          from.node()
              .operator()
              .switchOver(
                  to,
                  from.nowNanos() + timeoutNanos.getAsLong(),
                  outcome -> {
                    from.clusterChanges--;
                    world.trace(() -> from + ": switchover " + outcome);
                    world.events.record(
                        outcome.kind() == ClusterChangeOutcome.Kind.DONE
                            ? SimEvent.SWITCHED_OVER
                            : SimEvent.SWITCHOVER_REFUSED);
                    callback.accept(outcome);
                  },
                  from.nowNanos());
        });
  }

  /** Adds, removes or replaces a node. */
  public void changeMembers(SimNode leader, @Nullable SimNode added, @Nullable SimNode removed) {
    changeMembers(
        leader, added, removed, () -> random.nextLong(50, 500) * Plan.MILLI, outcome -> {});
  }

  public void changeMembers(
      SimNode leader,
      @Nullable SimNode added,
      @Nullable SimNode removed,
      LongSupplier timeoutNanos,
      Consumer<ClusterChangeOutcome> callback) {
    MembershipChangeRequest request =
        new MembershipChangeRequest(
            added == null ? null : SimNode.url(added.index),
            removed == null ? null : SimNode.url(removed.index));
    SimEvent done =
        added == null
            ? SimEvent.MEMBER_REMOVED
            : removed == null ? SimEvent.MEMBER_ADDED : SimEvent.MEMBER_REPLACED;
    world.trace(() -> "operator sends " + leader + " " + request);
    world.oracle.members.onRequested(request);
    leader.run(
        () -> {
          leader.clusterChanges++;
          leader
              .node()
              .operator()
              .changeMembers(
                  request,
                  leader.nowNanos() + timeoutNanos.getAsLong(),
                  outcome -> {
                    leader.clusterChanges--;
                    world.trace(() -> leader + ": " + request + ": " + outcome);
                    world.events.record(
                        switch (outcome.kind()) {
                          case DONE -> done;
                          case REFUSED -> SimEvent.MEMBERS_REFUSED;
                          case UNKNOWN -> SimEvent.MEMBERS_UNCERTAIN;
                        });
                    callback.accept(outcome);
                  },
                  leader.nowNanos());
        });
  }

  public void changeQuorums(SimNode leader, QuorumChange change) {
    world.trace(() -> "operator sends " + leader + " " + change);
    world.oracle.defaults.onRequested(change);
    world.oracle.minimum.onRequested(change);
    leader.quorumChanges++;
    leader.run(
        () ->
            leader
                .node()
                .operator()
                .changeQuorums(
                    change,
                    leader.nowNanos() + random.nextLong(5, 200) * Plan.MILLI,
                    outcome -> {
                      world.trace(() -> leader + ": " + change + ": " + outcome);
                      world.oracle.minimum.onChanged(leader, change, outcome);
                    },
                    leader.nowNanos()));
  }

  private void restartBlockingFollowers() {
    for (SimNode node : world.nodes) {
      Leader leader = node.isRunning() ? Cores.leaderOrNull(node.node()) : null;
      if (leader != null && !node.mailbox().isPaused()) {
        restartBlockingFollowers(node, leader);
      }
    }
  }

  private void restartBlockingFollowers(SimNode node, Leader leader) {
    ServingState serving = leader.servingState();
    List<FollowerView> views = leader.followers().views(node.nowNanos());
    for (SimNode other : world.nodes) {
      int peer = other.index < node.index ? other.index : other.index - 1;
      if (other == node || !other.isRunning()) {
        continue;
      }
      boolean holds =
          serving instanceof ServingState.FollowersHoldData refusal
              && refusal.holders().contains("n" + other.index + " holds");
      if (holds) {
        world.events.record(SimEvent.REFUSED_TO_LEAD);
      }
      if (holds || views.get(peer).problem() != null || node.isRefusedBy(peer)) {
        world.trace(() -> "operator restarts " + other);
        other.crash();
        other.start();
      }
    }
  }
}
