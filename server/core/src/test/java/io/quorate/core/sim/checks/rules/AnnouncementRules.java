package io.quorate.core.sim.checks.rules;

import io.quorate.core.data.Revision;
import io.quorate.core.message.Append;
import io.quorate.core.message.LeaderHeartbeat;
import io.quorate.core.message.QuorumMarks;
import io.quorate.core.sim.checks.ClientWrite;
import io.quorate.core.sim.checks.InvariantViolation;
import io.quorate.core.sim.checks.InvariantViolation.Invariant;
import io.quorate.core.sim.checks.LeadershipCheck;
import io.quorate.core.sim.checks.Ledger;
import io.quorate.core.sim.world.Observer;
import io.quorate.core.sim.world.PeerRequest;
import io.quorate.core.sim.world.SimWorld;
import io.quorate.core.store.Entry;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Checks what a leader tells its followers about its writes. They act on it without a check. */
final class AnnouncementRules implements Observer {

  private final SimWorld world;

  /** The latest marks of each leadership that have been checked. */
  private final Map<Ledger, QuorumMarks> checkedMarks = new HashMap<>();

  AnnouncementRules(SimWorld world) {
    this.world = world;
  }

  @Override
  public void onRequestSent(PeerRequest request) {
    Ledger ledger = world.oracle.ledgerOf(request.sender());
    if (ledger == null) {
      return;
    }
    if (request.message() instanceof Append append) {
      requireServing(ledger, append.confirmedVersion());
    } else if (request.message() instanceof LeaderHeartbeat heartbeat) {
      requireServing(ledger, heartbeat.progress().confirmedVersion());
      if (heartbeat.progress().lastVersion() < ledger.appended()) {
        throw violation(heartbeat + " is sent after version " + ledger.appended());
      }
      if (world.plan.durable()
          && !heartbeat.marks().equals(checkedMarks.put(ledger, heartbeat.marks()))) {
        checkMarks(ledger, heartbeat.marks());
      }
    }
  }

  /** Until a leader serves, even the writes that it has inherited can be lost. */
  private static void requireServing(Ledger ledger, long confirmedVersion) {
    if (confirmedVersion > 0 && !ledger.leader.isServing()) {
      throw violation(ledger.leadership + " announces confirmed writes before it serves");
    }
  }

  /** Retries are confirmed by the marks. Each is checked for the newest write that it covers. */
  private void checkMarks(Ledger ledger, QuorumMarks marks) {
    if (!marks.leadership().equals(ledger.leadership)) {
      return;
    }
    for (int quorum = 1; quorum <= marks.through().size(); quorum++) {
      ClientWrite write = newestThrough(ledger, marks.through().get(quorum - 1));
      if (write != null
          && write.ledger.sharesBranchWith(ledger)
          && followersThatHeld(write) < quorum) {
        throw violation(marks + " count " + quorum + " copies of " + write);
      }
    }
  }

  private static @Nullable ClientWrite newestThrough(Ledger ledger, Revision mark) {
    for (long version = Math.min(mark.version(), ledger.appended()); version > 0; version--) {
      ClientWrite write = ledger.inHistory(version);
      if (write != null && write.revision.compareTo(mark) <= 0) {
        return write;
      }
    }
    return null;
  }

  private int followersThatHeld(ClientWrite write) {
    Set<Integer> holders = new HashSet<>();
    for (int node : write.ledger.entered) {
      if (write.ledger.persistedThrough[node] >= write.revision.version()) {
        holders.add(node);
      }
    }
    for (Ledger later : world.oracle.ledgers()) {
      if (LeadershipCheck.isEarlier(write.ledger, later) && mayHaveInherited(later, write)) {
        holders.add(later.leader.index);
        holders.addAll(later.entered);
      }
    }
    holders.remove(write.ledger.leader.index);
    return holders.size();
  }

  private boolean mayHaveInherited(Ledger later, ClientWrite write) {
    Entry inherited = later.inherited(write.key);
    return inherited == null ? world.oracle.mayBeAbsent(write) : write.isCoveredBy(inherited);
  }

  private static InvariantViolation violation(String what) {
    return new InvariantViolation(Invariant.ANNOUNCED_TRULY, what);
  }
}
