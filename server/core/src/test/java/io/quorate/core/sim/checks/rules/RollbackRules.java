package io.quorate.core.sim.checks.rules;

import io.quorate.core.data.CommitPoint;
import io.quorate.core.data.EpochState;
import io.quorate.core.data.Leadership;
import io.quorate.core.message.VoteRequest;
import io.quorate.core.replicate.Followers;
import io.quorate.core.sim.checks.InvariantViolation;
import io.quorate.core.sim.checks.InvariantViolation.Invariant;
import io.quorate.core.sim.checks.Ledger;
import io.quorate.core.sim.checks.NodeMonitor;
import io.quorate.core.sim.world.Observer;
import io.quorate.core.sim.world.SimNode;
import io.quorate.core.sim.world.SimWorld;
import io.quorate.core.state.Capacity.Fit;
import io.quorate.core.state.NodeState;
import io.quorate.core.state.Rollback;
import io.quorate.core.view.Regression;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Checks that ordinary failovers report no rollback, whichever unconfirmed writes they drop. */
final class RollbackRules implements Observer {
  private final SimWorld world;

  /** What each data directory has stored. A real one may have an earlier commit point. */
  private final Map<NodeMonitor, CommitPoint> stored = new HashMap<>();

  private final Map<Leadership, Long> committedVersions = new HashMap<>();
  private boolean anyForcedVote;

  RollbackRules(SimWorld world) {
    this.world = world;
  }

  @Override
  public void onStarted(SimNode node) {
    if (world.plan.durable()) {
      CommitPoint point = stored.getOrDefault(node.monitor(), CommitPoint.NONE);
      node.node().state().rollbackGuard().attach(point, rollback -> onRollback(node, rollback));
    }
  }

  @Override
  public void onStep(SimNode node) {
    CommitPoint point = node.node().state().rollbackGuard().committed();
    if (!point.equals(stored.put(node.monitor(), point))) {
      committedVersions.merge(point.leadership(), point.version(), Math::max);
    }
  }

  @Override
  public void onVote(SimNode node, VoteRequest request) {
    anyForcedVote |= request.force();
  }

  @Override
  public void onBegun(Ledger begun) {
    for (EpochState.Ancestor ancestor : begun.leader.node().state().epochState().ancestors()) {
      long committed = committedVersions.getOrDefault(ancestor.leadership(), 0L);
      if (begun.sharesBranchWith(world.oracle.ledger(ancestor.leadership()))
          && ancestor.through() < committed) {
        throw new InvariantViolation(
            Invariant.COMMIT_POINT_IS_INHERITED,
            begun.leadership + " descends from " + ancestor + ", which has committed " + committed);
      }
    }
  }

  private Fit onRollback(SimNode node, Rollback rollback) {
    if (!anyForcedVote || followsOrdinaryElections(node.node().state())) {
      throw new InvariantViolation(Invariant.NO_FALSE_ROLLBACK, node + " reports " + rollback);
    }
    return Fit.FITS;
  }

  /** Whether the node stays in its branch, and no promotion was forced since that began. */
  private boolean followsOrdinaryElections(NodeState state) {
    Ledger left = world.oracle.ledger(state.epochState().leadership());
    return left != null
        && left.sharesBranchWith(world.oracle.ledger(state.votedFor()))
        && world.oracle.ledgers().stream()
            .filter(left::sharesBranchWith)
            .noneMatch(each -> each.ballot.isForced() && !each.ballot.isWithoutQuorum());
  }

  /** The simulated disks never go back, so only a wiped follower has less than it acknowledged. */
  @Override
  public void onTick(SimNode node) {
    if (!node.isServing()) {
      return;
    }
    Followers followers = node.leader().followers();
    List<String> urls = Objects.requireNonNull(node.node().state().membership()).others();
    for (int follower = 0; follower < followers.sizeWithLearner(); follower++) {
      Regression found = followers.regression(follower);
      if (found != null
          && (found.heldVersion() > 0 || hasFirstDisk(world.nodeAt(urls.get(follower))))) {
        throw new InvariantViolation(
            Invariant.NO_FALSE_ROLLBACK, node + " reports " + found + " of " + urls.get(follower));
      }
    }
  }

  private static boolean hasFirstDisk(SimNode node) {
    NodeMonitor monitor = node.monitorOrNull();
    return monitor != null && monitor.ordinal == 1;
  }
}
