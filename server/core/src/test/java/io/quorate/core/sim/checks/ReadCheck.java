package io.quorate.core.sim.checks;

import io.quorate.core.sim.checks.InvariantViolation.Invariant;
import io.quorate.core.sim.world.SimEvent;
import io.quorate.core.store.Entry;
import io.quorate.core.store.Presence;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a confirmed read returns a write that reached its quorum or was inherited, and never
 * anything older than what was confirmed or read before, under any leader. A key is reported absent
 * only after a confirmed delete, so that its value cannot reappear.
 */
final class ReadCheck {

  private final Oracle oracle;

  ReadCheck(Oracle oracle) {
    this.oracle = oracle;
  }

  void check(Ledger ledger, int key, @Nullable Entry entry) {
    Presence presence =
        Presence.of(ledger.leader.node().store(), oracle.keys.get(key), entry, ledger.millis());
    if (presence == Presence.ABSENT) {
      requireFinalAbsence(ledger, key);
    } else if (presence == Presence.PRESENT) {
      oracle.leases.read(ledger, key);
    }
    oracle
        .events()
        .record(presence == Presence.UNDECIDED ? SimEvent.READ_UNDECIDED : SimEvent.CONFIRMED_READ);
    requireNotOlder(ledger.readFloor[key], key, entry);
    requireNotOlder(oracle.completeness.floor(ledger, key), key, entry);
    if (entry == null) {
      return;
    }
    ClientWrite read;
    boolean guaranteed = true;
    if (entry.epoch() == ledger.leadership.epoch()) {
      read = ledger.require(key, entry, "a confirmed read");
      if (!oracle.mayBeVisible(read)) {
        throw new InvariantViolation(
            Invariant.CONFIRMED_READS, "read " + read + ", held by " + oracle.holders(read));
      }
      guaranteed = read.isPromised();
    } else {
      read = oracle.require(key, entry, "a confirmed read");
    }
    requirePresence(ledger, read, presence);
    if (read.graceMillis != 0 && presence == Presence.PRESENT) {
      oracle.grace.live(ledger, read);
    } else if (read.graceMillis != 0) {
      oracle.grace.expired(ledger, read);
    }
    ledger.readFloor[key] = read;
    if (guaranteed) {
      oracle.completeness.raiseFloor(read, ledger);
    }
  }

  /** A read waits only for a value that may have expired, and shows none that certainly has. */
  static void requirePresence(Ledger ledger, ClientWrite read, Presence presence) {
    boolean pastItsTime = read.expiresAtMillis != 0 && read.expiresAtMillis <= ledger.millis();
    if (presence == Presence.UNDECIDED && !pastItsTime && read.lease == null) {
      throw new InvariantViolation(Invariant.CONFIRMED_READS, "a read waits for " + read);
    }
    if (presence == Presence.PRESENT && pastItsTime && read.graceMillis == 0) {
      throw new InvariantViolation(Invariant.EXPIRY, "a read shows " + read);
    }
  }

  private void requireFinalAbsence(Ledger ledger, int key) {
    ClientWrite known = ledger.readFloor[key];
    Entry inherited = ledger.inherited(key);
    if (known == null && inherited != null) {
      known = oracle.require(key, inherited, "the inherited state");
    }
    if (known == null || known.isDelete()) {
      return;
    }
    for (ClientWrite write : ledger.ofKey(key)) {
      if (write.isDelete()
          && write.revision.compareTo(known.revision) > 0
          && oracle.mayBeVisible(write)) {
        return;
      }
    }
    throw new InvariantViolation(
        Invariant.CONFIRMED_READS, known + " reported absent without a confirmed delete");
  }

  private void requireNotOlder(@Nullable ClientWrite floor, int key, @Nullable Entry entry) {
    if (floor == null) {
      return;
    }
    boolean older = entry == null ? !oracle.mayBeAbsent(floor) : !floor.isCoveredBy(entry);
    if (older) {
      throw new InvariantViolation(
          Invariant.CONFIRMED_READS,
          "key"
              + key
              + " read @"
              + (entry == null ? "nothing" : entry.revision())
              + ", after "
              + floor);
    }
  }
}
