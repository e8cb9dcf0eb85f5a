package io.quorate.core.sim;

import io.quorate.core.HandoverOutcome;
import io.quorate.core.MemberOrder;
import io.quorate.core.PromotionOutcome;
import io.quorate.core.data.Membership;
import io.quorate.core.data.Token;
import io.quorate.core.leader.FollowerView;
import io.quorate.core.leader.Leader;
import io.quorate.core.sim.PromiseBroken.Promise;
import io.quorate.core.state.NodeState;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * Does what docs/operations.md says. If a leader without a disk came back empty, it restarts, with
 * empty memory, each follower that the leader names. With disks, it promotes a node when there has
 * been no leader for a while. It knows only what the nodes say.
 */
final class Operator {

  private static final long ROUND_NANOS = 25 * Plan.MILLI;

  /** After this many rounds without a leader, it promotes a node. */
  private static final int MOST_ROUNDS = 8;

  /** Longer than the longest lease, which a new leader may have to wait for. */
  private static final int PATIENT_ROUNDS = 12;

  /** After this many refusals once faults are over, it promotes by force. */
  private static final int MOST_REFUSALS = 3;

  /** Once faults are over, the nodes must have elected a leader within this many rounds. */
  private static final int ELECTION_ROUNDS = 60;

  private final SimWorld world;
  private final SplittableRandom random;

  /**
   * If not all followers are caught up after this many rounds, they have lost too much for their
   * leader to accept them.
   */
  private static final int LONG_CALM = 60;

  private int roundsCalm;
  private int roundsWithoutLeader;
  private int refusals;

  /** Whether faults are over, so that it needs a leader at any price. */
  private boolean calm;

  Operator(SimWorld world) {
    this.world = world;
    this.random = world.randomFor("operator");
    world.timeline.after(ROUND_NANOS, this::round);
  }

  void calm() {
    calm = true;
    refusals = 0;
  }

  private void round() {
    if (!world.plan.durable()) {
      restartNamed();
    }
    if (world.plan.durable() || (calm && world.plan.leaderRestarts())) {
      watchLeader();
    }
    world.timeline.after(ROUND_NANOS, this::round);
  }

  private void watchLeader() {
    roundsCalm += calm ? 1 : 0;
    SimNode leader = world.leader();
    if (roundsCalm > LONG_CALM && leader != null && isAlone(leader)) {
      roundsCalm = 0;
      promote(leader, true);
    }
    roundsWithoutLeader = leader == null ? roundsWithoutLeader + 1 : 0;
    if (world.plan.automatic()) {
      if (calm && roundsWithoutLeader > ELECTION_ROUNDS && !isLeaderSendingSnapshots()) {
        forceIfTooFew();
      }
      return;
    }
    if (roundsWithoutLeader > (calm ? PATIENT_ROUNDS : MOST_ROUNDS)) {
      roundsWithoutLeader = 0;
      boolean force = calm && refusals > MOST_REFUSALS;
      promote(force ? furthest() : world.anyNode(random), force);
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
    if (!couldElect(members, members.votes().now())
        || !couldElect(members, members.votes().before())) {
      roundsWithoutLeader = 0;
      promote(furthest(), true);
    } else if (roundsCalm > ELECTION_ROUNDS) {
      throw new PromiseBroken(Promise.ELECTED, "nobody leads, and enough could grant: " + members);
    }
  }

  private boolean couldElect(Membership members, long voters) {
    long counts =
        world.nodes.stream()
            .filter(node -> node.isRunning() && node.isIn(members, voters))
            .map(node -> node.node().state())
            .filter(state -> state.isComplete() && !state.isUninitialised())
            .count();
    return counts >= world.plan.grantsNeeded(Long.bitCount(voters));
  }

  /**
   * The node to promote by force: the one that seems to hold most among those that know their
   * cluster.
   */
  private SimNode furthest() {
    SimNode furthest = world.anyNode(random);
    for (SimNode node : world.nodes) {
      if (knowsCluster(node)
          && (!knowsCluster(furthest) || reach(node).compareTo(reach(furthest)) > 0)) {
        furthest = node;
      }
    }
    return furthest;
  }

  private static boolean knowsCluster(SimNode node) {
    Membership members = node.isRunning() ? node.node().state().membership() : null;
    return members != null && members.countsSelf();
  }

  private static Token reach(SimNode node) {
    NodeState state = node.node().state();
    return new Token(state.epochState().leadership().epoch(), state.appliedVersion());
  }

  private static boolean isAlone(SimNode leader) {
    return leader.leader().followers(leader.nowNanos()).stream()
        .anyMatch(view -> view.problem() != null && view.problem().startsWith("has lost"));
  }

  void promote(SimNode node, boolean force) {
    world.trace(() -> "operator promotes " + node + (force ? " by force" : ""));
    node.run(
        () ->
            node.node()
                .promote(
                    force,
                    node.nowNanos() + random.nextLong(50, 500) * Plan.MILLI,
                    outcome -> note(node, outcome),
                    node.nowNanos()));
  }

  private void note(SimNode node, PromotionOutcome outcome) {
    world.trace(() -> node + ": promotion " + outcome);
    refusals += outcome.kind() == PromotionOutcome.Kind.DONE ? 0 : 1;
    world.tally.note(
        switch (outcome.kind()) {
          case DONE -> Happening.PROMOTED;
          case REFUSED -> Happening.PROMOTION_REFUSED;
          case TIMED_OUT -> Happening.PROMOTION_TIMED_OUT;
        });
  }

  /** Hands leadership over from the leader to one of its followers, by index. */
  void switchOver(SimNode from, int to) {
    world.trace(() -> "operator switches from " + from + " to its follower " + to);
    from.run(
        () ->
            from.node()
                .switchOver(
                    to,
                    from.nowNanos() + random.nextLong(20, 200) * Plan.MILLI,
                    outcome -> {
                      world.trace(() -> from + ": switchover " + outcome);
                      world.tally.note(
                          outcome.kind() == HandoverOutcome.Kind.DONE
                              ? Happening.SWITCHED_OVER
                              : Happening.SWITCHOVER_REFUSED);
                    },
                    from.nowNanos()));
  }

  /** Has a node come, leave, or take the place of another. */
  void changeMembers(SimNode leader, @Nullable SimNode comes, @Nullable SimNode leaves) {
    MemberOrder order =
        new MemberOrder(
            comes == null ? null : SimNode.url(comes.index),
            leaves == null ? null : SimNode.url(leaves.index));
    world.trace(() -> "operator asks " + leader + " for " + order);
    leader.run(
        () ->
            leader
                .node()
                .changeMembers(
                    order,
                    leader.nowNanos() + random.nextLong(50, 500) * Plan.MILLI,
                    outcome -> {
                      world.trace(() -> leader + ": " + order + ": " + outcome);
                      world.tally.note(
                          switch (outcome.kind()) {
                            case DONE ->
                                comes == null
                                    ? Happening.MEMBER_REMOVED
                                    : leaves == null
                                        ? Happening.MEMBER_ADDED
                                        : Happening.MEMBER_REPLACED;
                            case REFUSED -> Happening.MEMBERS_REFUSED;
                            case UNKNOWN -> Happening.MEMBERS_UNCERTAIN;
                          });
                    },
                    leader.nowNanos()));
  }

  private void restartNamed() {
    for (SimNode node : world.nodes) {
      Leader leader = node.isRunning() ? node.node().leader() : null;
      if (leader != null && !node.mailbox().isPaused()) {
        restartNamed(node, leader);
      }
    }
  }

  private void restartNamed(SimNode node, Leader leader) {
    String obstacle = leader.obstacle().orElse("");
    List<FollowerView> views = leader.followers(node.nowNanos());
    for (SimNode other : world.nodes) {
      int peer = other.index < node.index ? other.index : other.index - 1;
      if (other == node || !other.isRunning()) {
        continue;
      }
      boolean holds = obstacle.contains("n" + other.index + " holds");
      if (holds) {
        world.tally.note(Happening.REFUSED_TO_LEAD);
      }
      if (holds || views.get(peer).problem() != null || node.isRefusedBy(peer)) {
        world.trace(() -> "operator restarts " + other);
        other.crash();
        other.start();
      }
    }
  }
}
