package io.quorate.core.sim.checks;

import io.quorate.core.data.Key;
import io.quorate.core.data.Revision;
import io.quorate.core.kv.Change;
import io.quorate.core.kv.Condition;
import io.quorate.core.kv.Operation;
import io.quorate.core.sim.checks.InvariantViolation.Invariant;
import io.quorate.core.sim.clients.ClientRequest;
import io.quorate.core.sim.world.SimEvent;
import io.quorate.core.store.EntityTags;
import io.quorate.core.store.Entry;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Checks conditional writes. A write gets a version only if its condition holds for the newest
 * appended write of its key. A condition fails only once a write that violates it is visible, and
 * not for a write that had been replaced before the request was sent. The last attempt of a waiting
 * write may also fail because it would overtake an earlier one.
 */
final class ConditionCheck {

  /** What a key holds. An absent key is null. */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  private record Held(Revision revision, byte[] value) {

    static @Nullable Held of(Revision revision, byte @Nullable [] value) {
      return value == null ? null : new Held(revision, value);
    }

    @Override
    public String toString() {
      return revision.toString();
    }
  }

  private final Oracle oracle;

  ConditionCheck(Oracle oracle) {
    this.oracle = oracle;
  }

  /** Checks a write before it is added to the ledger. */
  void appended(Ledger ledger, ClientWrite write, Change change) {
    Condition condition = change.condition();
    if (condition.equals(Condition.NONE)) {
      return;
    }
    oracle.events().record(SimEvent.CONDITION_HELD);
    if (condition.value() != null) {
      oracle.events().record(SimEvent.VALUE_CONDITION_HELD);
    }
    Held newest = newest(ledger, oracle.keys.indexOf(change.key()));
    if (!holds(condition, newest)) {
      throw new InvariantViolation(
          Invariant.CONDITIONS, write + " appended on " + condition + ", its key was at " + newest);
    }
  }

  /**
   * The changes as the checks of expiry and leases must see them, before the write is added to the
   * ledger: an add with {@code ttl_if_new} has that time to live if its key is absent. Later adds
   * of a list keep it.
   */
  List<Change> withTtlIfNew(Ledger ledger, List<Change> changes) {
    Map<Key, Change> firstOfKey = new HashMap<>();
    changes.forEach(change -> firstOfKey.putIfAbsent(change.key(), change));
    return changes.stream()
        .map(
            change ->
                withTtlIfNew(ledger, change, Objects.requireNonNull(firstOfKey.get(change.key()))))
        .toList();
  }

  private Change withTtlIfNew(Ledger ledger, Change change, Change first) {
    if (!(change.operation() instanceof Operation.Add add)
        || change.ttlMillis() != Change.KEEP_TTL
        || !(first.operation() instanceof Operation.Add creating)
        || creating.ttlIfNewMillis() == 0) {
      return change;
    }
    if (newest(ledger, oracle.keys.indexOf(change.key())) != null) {
      oracle.events().record(SimEvent.TTL_IF_NEW_IGNORED);
      return change;
    }
    oracle.events().record(SimEvent.TTL_IF_NEW_APPLIED);
    return new Change(
        change.key(), null, change.condition(), creating.ttlIfNewMillis(), null, add, 0);
  }

  /** Whether the conditions of all changes hold for the newest writes of their keys. */
  static boolean holdNow(Oracle oracle, Ledger ledger, List<Change> changes) {
    return holdAfter(oracle, ledger, changes, Map.of());
  }

  /** As {@link #holdNow}, after these writes that are not in the ledger yet. */
  static boolean holdAfter(
      Oracle oracle, Ledger ledger, List<Change> changes, Map<Key, ClientWrite> written) {
    for (Change change : changes) {
      ClientWrite write = written.get(change.key());
      Held held =
          write == null
              ? newest(ledger, oracle.keys.indexOf(change.key()))
              : Held.of(write.revision, write.value);
      if (!holds(change.condition(), held)) {
        return false;
      }
    }
    return true;
  }

  private static @Nullable Held newest(Ledger ledger, int key) {
    ClientWrite newest = ledger.newest(key);
    return newest == null ? inherited(ledger, key) : Held.of(newest.revision, newest.value);
  }

  private static @Nullable Held inherited(Ledger ledger, int key) {
    Entry inherited = ledger.inherited(key);
    return inherited == null ? null : Held.of(inherited.revision(), inherited.value());
  }

  /** Evaluated independently of the core's own implementation. */
  private static boolean holds(Condition condition, @Nullable Held held) {
    EntityTags match = condition.match();
    EntityTags noneMatch = condition.noneMatch();
    ByteBuffer expected = condition.value();
    return (match == null || names(match, held))
        && (noneMatch == null || !names(noneMatch, held))
        && (expected == null || (held != null && Arrays.equals(bytes(expected), held.value())));
  }

  private static boolean names(EntityTags tags, @Nullable Held held) {
    return held != null && (tags.any() || tags.revisions().contains(held.revision()));
  }

  private static byte[] bytes(ByteBuffer buffer) {
    byte[] bytes = new byte[buffer.capacity()];
    buffer.get(0, bytes);
    return bytes;
  }

  /** Checks a request that was refused for an unmet condition. */
  void unmet(@Nullable Ledger ledger, ClientRequest request) {
    if (ledger == null || ledger.replacedNanos < request.sentNanos) {
      throw new InvariantViolation(
          Invariant.CONDITIONS, request + " refused by a node that no longer leads");
    }
    if (request.changes.stream().anyMatch(change -> change.condition().value() != null)) {
      oracle.events().record(SimEvent.VALUE_CONDITION_UNMET);
    }
    if (oracle.waits.mayYield(request)
        || request.changes.stream().anyMatch(change -> isCertainlyUnmet(ledger, request, change))) {
      return;
    }
    throw new InvariantViolation(
        Invariant.CONDITIONS, request + " refused, but no confirmed write violates its conditions");
  }

  /** Looks at the states that the key has had since the request was sent, newest first. */
  private boolean isCertainlyUnmet(Ledger ledger, ClientRequest request, Change change) {
    int key = oracle.keys.indexOf(change.key());
    List<ClientWrite> writes = ledger.ofKey(key);
    for (int i = writes.size() - 1; i >= 0; i--) {
      ClientWrite seen = writes.get(i);
      if (!holds(change.condition(), Held.of(seen.revision, seen.value))
          && oracle.mayBeVisible(seen)) {
        return true;
      }
      if (seen.appendedAtNanos < request.sentNanos) {
        return false;
      }
    }
    return !holds(change.condition(), inherited(ledger, key));
  }
}
