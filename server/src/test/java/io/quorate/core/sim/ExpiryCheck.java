package io.quorate.core.sim;

import io.quorate.core.data.Mutation;
import io.quorate.core.leader.Change;
import io.quorate.core.sim.PromiseBroken.Promise;
import io.quorate.core.store.Entry;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A value expires when its time to live is over, whoever leads by then and whatever the wall clocks
 * show. It is exact to the millisecond by the leader's clock, and in real time except for the delay
 * of passing the time from one node to another. The delete of an expired value requires the same
 * quorum as the write of the value, and nothing else is deleted without a request.
 */
final class ExpiryCheck {

  private final SimWorld world;
  private final Oracle oracle;

  ExpiryCheck(SimWorld world, Oracle oracle) {
    this.world = world;
    this.oracle = oracle;
  }

  private long nowMillis() {
    return world.timeline.nowNanos() / Plan.MILLI;
  }

  /**
   * Without disks, a cluster that restarts begins a second clock. A promoted node may then hold
   * values of the other one; a restarted leader, whose epoch is 1, holds only its own.
   */
  private boolean hasOneClock(Ledger ledger) {
    return !oracle.hasTwins() || ledger.leadership.epoch() == 1;
  }

  /** A client's write was appended: its values must expire when the client asked. */
  void appended(Ledger ledger, ClientRequest request, List<ClientWrite> writes) {
    for (int i = 0; i < writes.size(); i++) {
      Change change = request.changes.get(i);
      ClientWrite write = writes.get(i);
      boolean ends = write.expiresAtMillis != 0;
      if (ends != change.ttlMillis() > 0
          || (ends && !ledger.isNow(write.expiresAtMillis - change.ttlMillis()))) {
        throw new PromiseBroken(
            Promise.ENDS, write + " at " + ledger.millis() + ", lives " + change.ttlMillis());
      }
      write.overMillis = ends ? nowMillis() + change.ttlMillis() : 0;
    }
  }

  /** A delete without a request was appended. */
  void appended(Ledger ledger, Mutation delete, int required) {
    int key = oracle.keys.indexOf(delete.key());
    ClientWrite ended = newest(ledger, key);
    if (ended == null
        || ended.expiresAtMillis == 0
        || ended.expiresAtMillis > ledger.millis() + 1
        || Math.min(ended.required, ledger.members.config().size() - 1) != required
        || !delete.isDelete()) {
      throw new PromiseBroken(
          Promise.ENDS,
          delete + " w=" + required + " at " + ledger.millis() + ", the newest is " + ended);
    }
    long earlyMillis = ended.overMillis - nowMillis();
    if (earlyMillis > Plan.TOLD_LATE_MILLIS && hasOneClock(ledger)) {
      throw new PromiseBroken(Promise.ENDS, ended + " has ended " + earlyMillis + " ms early");
    }
    boolean inherited = ended.ledger != ledger;
    oracle.tally().note(inherited ? Happening.ENDED_INHERITED : Happening.ENDED);
  }

  private @Nullable ClientWrite newest(Ledger ledger, int key) {
    ClientWrite newest = ledger.newest(key);
    Entry inherited = ledger.inherited(key);
    return newest != null || inherited == null
        ? newest
        : oracle.require(key, inherited, "what the leader took over");
  }

  /** A value that a healthy leader should have deleted long ago; null if there is none. */
  @Nullable String overdue(SimNode leader, Ledger ledger) {
    for (int key = 0; key < oracle.keys.size(); key++) {
      Entry held = leader.node().store().newest(oracle.keys.get(key));
      if (held == null || held.expiresAtMillis() == 0) {
        continue;
      }
      long overMillis = oracle.require(key, held, "the leader").overMillis;
      if (held.expiresAtMillis() < ledger.millis() - Plan.LATE_MILLIS
          || (overMillis < nowMillis() - Plan.TOLD_LATE_MILLIS - Plan.LATE_MILLIS
              && hasOneClock(ledger))) {
        return "key" + key + " has ended at " + held.expiresAtMillis() + " and is there still";
      }
    }
    return null;
  }
}
