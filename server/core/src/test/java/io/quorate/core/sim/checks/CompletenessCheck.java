package io.quorate.core.sim.checks;

import io.quorate.core.sim.checks.InvariantViolation.Invariant;
import io.quorate.core.sim.world.SimWorld;
import io.quorate.core.store.Entry;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a write which a leadership has confirmed or shown is in every later leadership of its
 * branch, and that a forced promotion keeps those that its voters hold.
 */
final class CompletenessCheck {

  private final SimWorld world;
  private final Oracle oracle;

  CompletenessCheck(SimWorld world, Oracle oracle) {
    this.world = world;
    this.oracle = oracle;
  }

  /** Records a write that the leadership has confirmed, or returned from a confirmed read. */
  void raiseFloor(ClientWrite write, Ledger by) {
    if (world.plan.durable()) {
      by.floor[write.key] = ClientWrite.newer(by.floor[write.key], write);
    }
  }

  /** Also requires the write in the leaderships that have begun meanwhile. */
  void requireInLaterEpochs(ClientWrite write, Ledger by) {
    raiseFloor(write, by);
    for (Ledger later : oracle.ledgers()) {
      if (later.sharesBranchWith(by) && LeadershipCheck.isEarlier(by, later)) {
        requireInherited(later, write);
      }
    }
  }

  /** No confirmed read of this leadership may return anything older; null if there is no limit. */
  @Nullable ClientWrite floor(Ledger reader, int key) {
    ClientWrite floor = null;
    for (Ledger other : oracle.ledgers()) {
      ClientWrite write = other.floor[key];
      boolean unnoticed = reader.isReadLeaseIgnored() && LeadershipCheck.isEarlier(reader, other);
      if (write != null && other.sharesBranchWith(reader) && !unnoticed) {
        floor = ClientWrite.newer(floor, write);
      }
    }
    return floor;
  }

  void onBegin(Ledger begun) {
    Ledger kept = begun.ballot.isWithoutQuorum() ? commonBranch(begun.ballot.cast()) : begun;
    for (Ledger other : oracle.ledgers()) {
      if (!other.sharesBranchWith(kept)) {
        continue;
      }
      for (ClientWrite write : other.floor) {
        if (write != null
            && write.revision.epoch() < begun.leadership.epoch()
            && (kept == begun || isHeld(write, begun.ballot.counted()))) {
          requireInherited(begun, write);
        }
      }
    }
  }

  /**
   * A leadership of the branch in which all voters with data are; null if there is no such branch.
   * Where two branches meet, one loses its writes.
   */
  private @Nullable Ledger commonBranch(List<Vote> votes) {
    Ledger common = null;
    for (Vote vote : votes.stream().filter(each -> !each.isEmpty()).toList()) {
      Ledger entered = oracle.ledger(vote.entered());
      if (entered == null || (common != null && !common.sharesBranchWith(entered))) {
        return null;
      }
      common = entered;
    }
    return common;
  }

  private static boolean isHeld(ClientWrite write, List<Vote> votes) {
    for (Vote vote : votes) {
      Entry entry = vote.entries().get(write.key);
      if (entry != null && write.matches(entry)) {
        return true;
      }
    }
    return false;
  }

  private void requireInherited(Ledger later, ClientWrite confirmed) {
    Entry inherited = later.inherited(confirmed.key);
    if (inherited == null ? !oracle.mayBeAbsent(confirmed) : !confirmed.isCoveredBy(inherited)) {
      throw new InvariantViolation(
          Invariant.LEADER_COMPLETENESS,
          later.leadership
              + " began without "
              + confirmed
              + ", with "
              + (inherited == null ? "nothing" : inherited.revision()));
    }
  }
}
