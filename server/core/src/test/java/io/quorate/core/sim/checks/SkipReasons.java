package io.quorate.core.sim.checks;

import io.quorate.core.data.Key;
import io.quorate.core.kv.Change;
import io.quorate.core.kv.Condition;
import io.quorate.core.kv.Operation;
import io.quorate.core.sim.clients.ClientRequest;
import io.quorate.core.sim.world.SimWorld;
import io.quorate.core.store.Entry;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The reasons for which docs/reference/batches.md lets one list skip an item, decided from the
 * ledger. The items are passed in order.
 */
final class SkipReasons {

  private static final long BYTES_PER_ITEM = 720;

  private final Oracle oracle;
  private final Ledger ledger;
  private final List<ClientRequest> waiting;
  private final boolean storeLacksSpace;

  /** The keys that an applied item has put, deleted or given a time to live. */
  private final Set<Key> replaced = new HashSet<>();

  /** For each key, the sum of the amounts of the applied adds. */
  private final Map<Key, BigInteger> added = new HashMap<>();

  /** The keys on which an applied item has met the condition of a waiting write. */
  private final Set<Key> met = new HashSet<>();

  /**
   * @param storeBytes what the store held before the list
   * @param waiting the writes that waited for their conditions at that time
   */
  SkipReasons(
      SimWorld world,
      Ledger ledger,
      List<Change> items,
      long storeBytes,
      List<ClientRequest> waiting) {
    this.oracle = world.oracle;
    this.ledger = ledger;
    this.waiting = waiting;
    long neededBytes = items.stream().mapToLong(item -> 2 * bytes(item) + BYTES_PER_ITEM).sum();
    this.storeLacksSpace = world.plan.limits().storeBytes() - storeBytes < neededBytes;
  }

  private static long bytes(Change item) {
    byte[] value = item.value();
    return item.key().bytes().length
        + (value == null ? 0L : value.length)
        + (item.graceMillis() == 0 ? 0 : Long.BYTES);
  }

  void onApplied(Change item, ClientWrite write) {
    if (item.operation() instanceof Operation.Add add && item.ttlMillis() == Change.KEEP_TTL) {
      added.merge(item.key(), BigInteger.valueOf(add.amount()), BigInteger::add);
    } else {
      replaced.add(item.key());
    }
    Map<Key, ClientWrite> after = Map.of(item.key(), write);
    boolean meetsACondition =
        waiting.stream()
            .flatMap(waiter -> waiter.changes.stream())
            .filter(each -> each.key().equals(item.key()))
            .filter(each -> !each.condition().equals(Condition.NONE))
            .anyMatch(each -> ConditionCheck.holdAfter(oracle, ledger, List.of(each), after));
    if (meetsACondition) {
      met.add(item.key());
    }
  }

  boolean allowSkipping(Change item) {
    return item.key().isInternal()
        || storeLacksSpace
        || met.contains(item.key())
        || (isNamedWithAnother(item.key()) && met.stream().anyMatch(this::isNamedWithAnother))
        || isLeaseWithKeys(item.key())
        || (item.operation() instanceof Operation.Add add && cannotAdd(item.key(), add.amount()));
  }

  private boolean isNamedWithAnother(Key key) {
    return waiting.stream()
        .map(waiter -> waiter.changes)
        .anyMatch(
            changes ->
                changes.size() > 1 && changes.stream().anyMatch(each -> each.key().equals(key)));
  }

  /** A key counts until the write that takes it from the lease is visible. */
  private boolean isLeaseWithKeys(Key lease) {
    for (int key = 0; key < oracle.keys.size(); key++) {
      Entry inherited = ledger.inherited(key);
      boolean attached = inherited != null && lease.equals(inherited.lease());
      boolean awaitsDetachment = false;
      for (ClientWrite write : ledger.ofKey(key)) {
        awaitsDetachment |= attached && !write.last().executed;
        attached = lease.equals(write.lease);
      }
      if (attached || awaitsDetachment) {
        return true;
      }
    }
    return false;
  }

  private boolean cannotAdd(Key key, long amount) {
    ClientWrite before = oracle.expiries.newest(ledger, oracle.keys.indexOf(key));
    BigInteger count = countOf(before == null ? null : before.value);
    BigInteger total = added.getOrDefault(key, BigInteger.ZERO).add(BigInteger.valueOf(amount));
    return replaced.contains(key)
        || (before != null && before.lease != null)
        || count == null
        || overflows(total)
        || overflows(count.add(total));
  }

  private static @Nullable BigInteger countOf(byte @Nullable [] value) {
    String text = value == null ? "0" : new String(value, StandardCharsets.UTF_8);
    return text.matches("-?[0-9]+") ? new BigInteger(text) : null;
  }

  private static boolean overflows(BigInteger number) {
    return number.bitLength() >= Long.SIZE;
  }
}
