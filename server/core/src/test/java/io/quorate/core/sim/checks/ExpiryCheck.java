package io.quorate.core.sim.checks;

import io.quorate.core.data.Mutation;
import io.quorate.core.kv.Change;
import io.quorate.core.sim.checks.InvariantViolation.Invariant;
import io.quorate.core.sim.world.Plan;
import io.quorate.core.sim.world.SimEvent;
import io.quorate.core.sim.world.SimNode;
import io.quorate.core.sim.world.SimWorld;
import io.quorate.core.store.Entry;
import io.quorate.core.store.Store;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a value expires after its time to live, regardless of leader changes and wall clocks.
 * Expiry is exact to the millisecond on the leader's clock. In real time, it is as exact as {@link
 * ClockErrors} allows. The delete of an expired value has a quorum if its write had one, no
 * condition sees an expired value, and nothing else is deleted without a request.
 */
public final class ExpiryCheck {

  private final SimWorld world;
  private final Oracle oracle;
  public final ClockErrors clocks;

  ExpiryCheck(SimWorld world, Oracle oracle) {
    this.world = world;
    this.oracle = oracle;
    this.clocks = new ClockErrors(world);
  }

  private long nowMillis() {
    return world.timeline.nowNanos() / Plan.MILLI;
  }

  /**
   * Without disks, a cluster that restarts begins a second clock. A promoted node may then hold
   * values of the other one; a restarted leader, whose epoch is 1, holds only its own. Not
   * promised: "In memory, revisions can repeat".
   */
  private boolean hasOneClock(Ledger ledger) {
    return !oracle.hasDuplicateEpochs() || ledger.leadership.epoch() == 1;
  }

  /** Checks that the values of a client's write expire after the requested time to live. */
  void appended(Ledger ledger, List<Change> changes, List<ClientWrite> writes) {
    for (int i = 0; i < writes.size(); i++) {
      Change change = changes.get(i);
      ClientWrite write = writes.get(i);
      if (change.ttlMillis() == Change.KEEP_TTL) {
        requireKept(ledger, write);
        continue;
      }
      boolean expires = write.expiresAtMillis != 0;
      if (expires != change.ttlMillis() > 0
          || write.graceMillis != expectedGrace(ledger, change, write)
          || (expires && !ledger.isNow(write.expiresAtMillis - change.ttlMillis()))) {
        throw new InvariantViolation(
            Invariant.EXPIRY, write + " at " + ledger.millis() + ", ttl " + change.ttlMillis());
      }
      write.expectedExpiryMillis = expires ? nowMillis() + change.ttlMillis() : 0;
    }
  }

  /** A renewal that names no grace period keeps the current one. */
  private long expectedGrace(Ledger ledger, Change change, ClientWrite write) {
    ClientWrite before = newest(ledger, write.key);
    if (change.ttlMillis() == 0 || change.graceMillis() != 0 || before == null) {
      return Math.max(0, change.graceMillis());
    }
    boolean keepsValue =
        change.condition().match() != null && Arrays.equals(before.value, write.value);
    return keepsValue || oracle.leases.hasKeys(ledger, change.key()) ? before.graceMillis : 0;
  }

  private void requireKept(Ledger ledger, ClientWrite write) {
    ClientWrite before = newest(ledger, write.key);
    if (before != null && before.graceMillis != 0) {
      oracle.grace.kept(ledger, before, write);
      write.expectedExpiryMillis = nowMillis() + write.expiresAtMillis - ledger.millis();
      return;
    }
    if (write.expiresAtMillis != (before == null ? 0 : before.expiresAtMillis)) {
      throw new InvariantViolation(Invariant.EXPIRY, write + " does not expire like " + before);
    }
    write.expectedExpiryMillis = before == null ? 0 : before.expectedExpiryMillis;
  }

  /** Checks a delete that the leader appended without a request. */
  void appended(Ledger ledger, Mutation delete, int required, boolean hasKeys) {
    int key = oracle.keys.indexOf(delete.key());
    ClientWrite expired = newest(ledger, key);
    if (expired == null
        || expired.expiresAtMillis == 0
        || expired.expiresAtMillis > ledger.millis() + 1
        || (required == 0 ? expired.required > 0 : expired.required == 0 && !hasKeys)
        || !delete.isDelete()) {
      throw new InvariantViolation(
          Invariant.EXPIRY,
          delete + " w=" + required + " at " + ledger.millis() + ", the newest is " + expired);
    }
    if (expired.graceMillis != 0) {
      oracle.grace.expired(ledger, expired);
    }
    long earlyMillis = expired.expectedExpiryMillis - nowMillis();
    if (earlyMillis > clocks.maxLagMillis() && hasOneClock(ledger)) {
      throw new InvariantViolation(
          Invariant.EXPIRY, expired + " expired " + earlyMillis + " ms early");
    }
    boolean inherited = expired.ledger != ledger;
    oracle.events().record(inherited ? SimEvent.INHERITED_VALUE_EXPIRED : SimEvent.EXPIRED);
  }

  /** Checks that a value which a write reads has not expired. */
  void requireNotExpired(Ledger ledger, ClientWrite conditional, int key) {
    oracle.leases.readByWrite(ledger, key);
    ClientWrite seen = newest(ledger, key);
    if (seen != null && isPastExpiry(ledger, seen)) {
      throw new InvariantViolation(
          Invariant.EXPIRY,
          "the condition of " + conditional + " saw " + seen + " at " + ledger.millis());
    }
  }

  /**
   * Whether the leader must not treat the value as live, as it has just done. The {@link
   * GraceCheck} judges a value with a grace period instead.
   */
  boolean isPastExpiry(Ledger ledger, ClientWrite value) {
    if (value.graceMillis != 0) {
      oracle.grace.live(ledger, value);
      return false;
    }
    return value.expiresAtMillis != 0 && value.expiresAtMillis < ledger.millis() - 1;
  }

  @Nullable ClientWrite newest(Ledger ledger, int key) {
    ClientWrite newest = ledger.newest(key);
    Entry inherited = ledger.inherited(key);
    return newest != null || inherited == null
        ? newest
        : oracle.require(key, inherited, "the inherited state");
  }

  /** Checks that the node's schedule of expiries has no more keys than have an expiring value. */
  public void checkSchedule(SimNode node) {
    Store store = node.node().store();
    long expiring =
        oracle.keys.stream().filter(key -> store.newest(key) instanceof Entry.Expiring).count();
    if (store.expiries().size() != expiring) {
      throw new InvariantViolation(
          Invariant.EXPIRY,
          node + " has " + expiring + " expiring values, and schedules " + store.expiries().size());
    }
  }

  /** A value that a healthy leader should have deleted long ago; null if there is none. */
  public @Nullable String overdue(SimNode leader, Ledger ledger) {
    for (int key = 0; key < oracle.keys.size(); key++) {
      Entry held = leader.node().store().newest(oracle.keys.get(key));
      if (held == null || held.expiresAtMillis() == 0) {
        continue;
      }
      long expectedMillis = oracle.require(key, held, "the leader").expectedExpiryMillis;
      if (held.expiresAtMillis() < ledger.millis() - Plan.CLEANUP_SLACK_MILLIS
          || (expectedMillis < nowMillis() - clocks.maxLagMillis() - Plan.CLEANUP_SLACK_MILLIS
              && hasOneClock(ledger))) {
        return "key" + key + " expired at " + held.expiresAtMillis() + " and is still stored";
      }
    }
    return oracle.leases.orphan(ledger);
  }
}
