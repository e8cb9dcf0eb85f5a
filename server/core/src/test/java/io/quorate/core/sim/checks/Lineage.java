package io.quorate.core.sim.checks;

import io.quorate.core.data.Leadership;
import io.quorate.core.sim.world.SimWorld;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Where the initial state of a leadership came from, derived from its {@link Ballot}.
 *
 * <p>A forced promotion without a quorum starts a new branch of the cluster's history, and the
 * missing nodes may continue the old one. Every promise holds between the leaderships of one
 * branch. Not promised: "A forced promotion can lose any write that only the missing nodes hold",
 * and "The missing nodes may have a leader of their own". Without disks, each election starts a
 * branch: "With DATA_DIR=none, nothing is on disk".
 *
 * @param branch the first leadership of the branch; {@link Leadership#NONE} for the original one
 * @param parent the leadership whose state the candidate took; null if no such state is known
 * @param through the initial state has all writes of the parent through this version
 * @param partialBatchesBelowEpoch batches of earlier epochs may have been inherited in part. Not
 *     promised: "It can also keep part of a batch, if it has to take data from a node that was
 *     still receiving a snapshot"
 */
public record Lineage(
    Leadership branch, @Nullable Ledger parent, long through, long partialBatchesBelowEpoch) {

  static Lineage of(SimWorld world, Ballot ballot) {
    Leadership own = ballot.leadership;
    if (!ballot.isElection()) {
      return new Lineage(Leadership.NONE, null, 0, 0);
    }
    if (ballot.isWithoutQuorum() && ballot.sources().stream().anyMatch(vote -> !vote.intact())) {
      return new Lineage(own, null, 0, own.epoch());
    }
    List<Vote> sources = ballot.sources().stream().filter(Vote::isComplete).toList();
    Vote furthest = sources.stream().max(Comparator.comparing(Vote::prefix)).orElse(null);
    Ledger parent = furthest == null ? null : world.oracle.ledger(furthest.entered());
    boolean branches = ballot.isWithoutQuorum() || !world.plan.durable();
    if (furthest == null || parent == null) {
      return new Lineage(branches ? own : Leadership.NONE, null, 0, 0);
    }
    if (sources.stream().anyMatch(vote -> isRivalOfSameEpoch(vote.entered(), parent))) {
      return new Lineage(own, null, 0, parent.leadership.epoch() + 1);
    }
    return new Lineage(
        branches || bypasses(world, ballot, parent) ? own : parent.lineage.branch,
        parent,
        furthest.applied(),
        parent.lineage.partialBatchesBelowEpoch);
  }

  private static boolean isRivalOfSameEpoch(Leadership entered, Ledger parent) {
    return entered.epoch() == parent.leadership.epoch() && !entered.equals(parent.leadership);
  }

  /**
   * Whether an election had its quorum only by the rules of another branch. Once there are two
   * branches, a candidate can take its state from one, and its voters or its minimum write quorum
   * from the other. A wiped node that the other branch has refilled votes without the writes that
   * it acknowledged in this one.
   */
  private static boolean bypasses(SimWorld world, Ballot ballot, Ledger parent) {
    if (world.oracle.ledgers().stream().noneMatch(each -> each.ballot.isWithoutQuorum())) {
      return false;
    }
    List<Vote> votes =
        ballot.counted().stream()
            .filter(
                vote ->
                    vote.process().ordinal == 1
                        || parent.sharesBranchWith(world.oracle.ledger(vote.entered())))
            .toList();
    return world.oracle.ledgers().stream()
        .filter(each -> each.sharesBranchWith(parent) && !LeadershipCheck.isEarlier(each, parent))
        .filter(each -> each.leadership.epoch() < ballot.leadership.epoch())
        .anyMatch(
            each ->
                !ballot.isQuorum(
                    votes,
                    each.members,
                    each.members.config().incoming(),
                    each.policy.minimumOr(world.plan.initialMinimum())));
  }

  /** Whether the initial state has the write because it has a prefix of that leadership. */
  boolean includes(ClientWrite write) {
    return parent != null
        && (write.ledger == parent
            ? write.revision.version() <= through
            : parent.lineage.includes(write));
  }
}
