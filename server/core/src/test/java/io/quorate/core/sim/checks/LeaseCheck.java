package io.quorate.core.sim.checks;

import io.quorate.core.data.Key;
import io.quorate.core.kv.Change;
import io.quorate.core.sim.checks.InvariantViolation.Invariant;
import io.quorate.core.sim.world.SimEvent;
import io.quorate.core.sim.world.SimWorld;
import io.quorate.core.store.Entry;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Checks that no key outlives its lease or vanishes before it: in what a leader appends, in what it
 * shows, and in what it inherits. A lease is identified by the write that created it, so a later
 * one of the same name does not count.
 */
final class LeaseCheck {

  private final SimWorld world;
  private final Oracle oracle;

  /** For each put of a lease or of an attached key, the write that created the lease. */
  private final Map<ClientWrite, ClientWrite> origins = new HashMap<>();

  LeaseCheck(SimWorld world, Oracle oracle) {
    this.world = world;
    this.oracle = oracle;
  }

  private int keys() {
    return world.leaseClients.keys.size();
  }

  /** Whether the key may be a lease or have one. */
  boolean concerns(int key) {
    return key < keys();
  }

  /** Whether a key is attached to this lease in the newest state. */
  boolean hasKeys(Ledger ledger, Key lease) {
    return IntStream.range(0, keys())
        .mapToObj(newest(ledger))
        .anyMatch(value -> value != null && lease.equals(value.lease));
  }

  private IntFunction<@Nullable ClientWrite> newest(Ledger ledger) {
    return key -> oracle.expiries.newest(ledger, key);
  }

  private IntFunction<@Nullable ClientWrite> confirmed(Ledger ledger) {
    return key -> {
      Entry entry = ledger.leader.node().store().confirmed(oracle.keys.get(key));
      return entry == null ? null : oracle.require(key, entry, "the leader");
    };
  }

  /** The state's write of the value's lease; null if that key is no lease. */
  private @Nullable ClientWrite leaseOf(
      ClientWrite value, IntFunction<@Nullable ClientWrite> state) {
    ClientWrite lease = state.apply(oracle.keys.indexOf(value.lease));
    return lease == null || lease.expiresAtMillis == 0 ? null : lease;
  }

  /** Whether the lease has certainly ended. One with a grace period ends with its delete. */
  private static boolean hasEnded(@Nullable ClientWrite lease, Ledger ledger) {
    return lease == null
        || lease.expiresAtMillis == 0
        || (lease.graceMillis == 0 && lease.expiresAtMillis < ledger.millis() - 1);
  }

  /**
   * Checks the deletes at the start of a write that are due to leases, before the write is added to
   * the ledger. Returns their number.
   */
  int impliedDeletes(Ledger ledger, List<ClientWrite> writes) {
    int count = 0;
    for (ClientWrite write : writes) {
      ClientWrite value = write.isDelete() ? newest(ledger).apply(write.key) : null;
      if (value == null || value.lease == null) {
        break;
      }
      ClientWrite lease = leaseOf(value, newest(ledger));
      int leaseKey = oracle.keys.indexOf(value.lease);
      boolean withLease = writes.stream().anyMatch(each -> each.key == leaseKey && each.isDelete());
      if (!withLease && !write.isExpiry) {
        break;
      }
      if (!withLease && lease != null) {
        throw new InvariantViolation(Invariant.LEASE_KEEPS_KEYS, write + " during " + lease);
      }
      if (write.isExpiry && write.required == 0 && value.required > 0) {
        throw new InvariantViolation(Invariant.LEASE_ENDS_KEYS, write + " can bring back " + value);
      }
      world.events.record(SimEvent.DELETED_WITH_LEASE);
      oracle.serial.read(write.last(), write.key);
      count++;
    }
    return count;
  }

  /**
   * Checks that a client's values get the requested leases, before they are added to the ledger.
   */
  void requested(Ledger ledger, List<Change> changes, List<ClientWrite> writes) {
    for (int i = 0; i < writes.size(); i++) {
      Change change = changes.get(i);
      ClientWrite write = writes.get(i);
      ClientWrite before = newest(ledger).apply(write.key);
      boolean keeps = change.ttlMillis() == Change.KEEP_TTL && before != null;
      Key expected = keeps ? Objects.requireNonNull(before).lease : change.lease();
      if (!Objects.equals(write.lease, expected)) {
        throw new InvariantViolation(
            Invariant.LEASE_ENDS_KEYS, write + " is not attached to " + expected);
      }
      if (write.expiresAtMillis != 0) {
        origins.put(write, hasEnded(before, ledger) ? write : origins.getOrDefault(before, write));
      }
    }
  }

  /** Checks the newest state after a write was added to the ledger. */
  void appended(Ledger ledger, List<ClientWrite> writes) {
    for (ClientWrite write : writes) {
      if (write.lease != null) {
        origins.put(write, origins.get(requireAlive(write, newest(ledger), ledger)));
      }
    }
    check(ledger, newest(ledger), "the newest state");
  }

  void inherited(Ledger ledger) {
    check(ledger, newest(ledger), "the inherited state");
  }

  void observeConfirmed(Ledger ledger) {
    check(ledger, confirmed(ledger), "the confirmed state");
  }

  private void check(Ledger ledger, IntFunction<@Nullable ClientWrite> state, String where) {
    for (int key = 0; key < keys(); key++) {
      ClientWrite value = state.apply(key);
      if (value == null || value.lease == null || mayHaveLostItsEnd(value, ledger)) {
        continue;
      }
      ClientWrite lease = leaseOf(value, state);
      if (lease == null ? !mayBeOrphan(value, ledger) : origins.get(lease) != origins.get(value)) {
        throw new InvariantViolation(
            Invariant.LEASE_ENDS_KEYS,
            where + " has " + value + " of " + origins.get(value) + ", with " + lease);
      }
    }
  }

  /**
   * Whether the value was inherited from another branch. Not promised: "A forced promotion can lose
   * any write that only the missing nodes hold, including the end of a lease", and "With
   * DATA_DIR=none, nothing is on disk".
   */
  private static boolean mayHaveLostItsEnd(ClientWrite value, Ledger ledger) {
    return !value.ledger.sharesBranchWith(ledger);
  }

  /** Checks a write in a node's state: no election may find it with a key of an earlier lease. */
  void held(String where, ClientWrite lease, IntFunction<@Nullable Entry> entries) {
    if (lease.expiresAtMillis == 0 || SerializabilityCheck.isSafe(lease.last())) {
      return;
    }
    for (int key = 0; key < keys(); key++) {
      Entry entry = entries.apply(key);
      if (entry != null && Objects.equals(entry.lease(), oracle.keys.get(lease.key))) {
        ClientWrite value = oracle.require(key, entry, where);
        if (origins.get(value) != origins.get(lease) && mayReturn(value, lease)) {
          throw new InvariantViolation(
              Invariant.LEASE_ENDS_KEYS, where + " has " + value + " with the later " + lease);
        }
      }
    }
  }

  /** Whether the value precedes the lease's write, and all that has replaced it can be lost. */
  private static boolean mayReturn(ClientWrite value, ClientWrite lease) {
    return value.ledger == lease.ledger
        && value.revision.compareTo(lease.revision) < 0
        && lease.ledger.ofKey(value.key).stream()
            .filter(write -> write.revision.compareTo(value.revision) > 0)
            .noneMatch(write -> SerializabilityCheck.isSafe(write.last()));
  }

  /**
   * Whether an election may have lost a write with w=0 that detached the value. Not promised: "w=0
   * promises nothing".
   */
  private boolean mayBeOrphan(ClientWrite value, Ledger ledger) {
    return oracle.ledgers().stream()
        .filter(earlier -> earlier != ledger)
        .flatMap(earlier -> earlier.ofKey(value.key).stream())
        .anyMatch(write -> write.required == 0 && write.revision.compareTo(value.revision) > 0);
  }

  /** Checks a key that a confirmed read reports as present. */
  void read(Ledger ledger, int key) {
    requireAlive(key, confirmed(ledger), ledger);
  }

  /** Checks a key that a condition, a get or an add reads. */
  void readByWrite(Ledger ledger, int key) {
    requireAlive(key, newest(ledger), ledger);
  }

  private void requireAlive(int key, IntFunction<@Nullable ClientWrite> state, Ledger ledger) {
    ClientWrite value = state.apply(key);
    if (value != null && value.lease != null) {
      requireAlive(value, state, ledger);
    }
  }

  private ClientWrite requireAlive(
      ClientWrite value, IntFunction<@Nullable ClientWrite> state, Ledger ledger) {
    ClientWrite lease = leaseOf(value, state);
    if (lease == null || oracle.expiries.isPastExpiry(ledger, lease)) {
      throw new InvariantViolation(
          Invariant.LEASE_ENDS_KEYS, value + " is used at " + ledger.millis() + ", with " + lease);
    }
    return lease;
  }

  /** A key without its lease, which a healthy leader has yet to delete; null if there is none. */
  @Nullable String orphan(Ledger ledger) {
    for (int key = 0; key < keys(); key++) {
      ClientWrite value = newest(ledger).apply(key);
      if (value != null && value.lease != null && leaseOf(value, newest(ledger)) == null) {
        return value + " has no lease";
      }
    }
    return null;
  }
}
