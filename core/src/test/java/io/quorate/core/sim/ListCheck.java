package io.quorate.core.sim;

import io.quorate.core.data.Key;
import io.quorate.core.data.Receipt;
import io.quorate.core.data.Refusal;
import io.quorate.core.kv.Change;
import io.quorate.core.kv.Operation;
import io.quorate.core.kv.WriteLists;
import io.quorate.core.sim.InvariantViolation.Invariant;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a list has the effect of its applied items one after the other, that no item passes a
 * skipped one of its key, and that an item is skipped only for a reason.
 */
final class ListCheck {

  /** A store above this size has capacity for every list. */
  private static final long AMPLE_STORE_BYTES = 1 << 20;

  private final SimWorld world;

  ListCheck(SimWorld world) {
    this.world = world;
  }

  /** The indexes of the items that the receipt reports as skipped. */
  private static List<Long> skipped(List<Change> items, Receipt receipt, Key lastKey) {
    int count = items.size() - (lastKey.isInternal() ? 0 : receipt.mutationCount());
    List<Long> numbers = receipt.sums();
    return numbers.subList(Math.max(0, numbers.size() - count), numbers.size());
  }

  /** The changes that the mutations of a list with this receipt stand for. */
  static List<Change> applied(List<Change> items, Receipt receipt, Key lastKey) {
    List<Long> skipped = skipped(items, receipt, lastKey);
    List<Change> applied = new ArrayList<>();
    for (int i = 0; i < items.size(); i++) {
      if (!skipped.contains((long) i)) {
        applied.add(items.get(i));
      }
    }
    return applied.isEmpty() ? List.of(WriteLists.NOTHING) : applied;
  }

  /** Checks a list before it is added to the ledger, and records what its adds read. */
  void appended(Ledger ledger, List<Change> items, ClientWrite last) {
    Receipt receipt = Objects.requireNonNull(last.receipt);
    List<Long> skipped = skipped(items, receipt, world.oracle.keys.get(last.key));
    List<Long> expected = new ArrayList<>();
    Map<Key, ClientWrite> written = new HashMap<>();
    Set<Key> skippedKeys = new HashSet<>();
    int next = 0;
    for (int i = 0; i < items.size(); i++) {
      Change item = items.get(i);
      boolean follows = skippedKeys.contains(item.key());
      if (skipped.contains((long) i)) {
        require(follows || maySkip(ledger, item, items), last, "skips item " + i);
        world.events.record(SimEvent.LIST_ITEM_SKIPPED);
        skippedKeys.add(item.key());
        continue;
      }
      require(!follows, last, "lets item " + i + " pass a skipped one");
      ClientWrite write = last.batch.get(next++);
      ClientWrite earlier = written.put(item.key(), write);
      if (earlier != null) {
        world.events.record(SimEvent.LIST_REPEATED_KEY);
      }
      if (item.operation() instanceof Operation.Add add) {
        expected.add(requireSum(write, earlier, add.amount()));
        require(
            earlier == null
                || item.ttlMillis() > 0
                || earlier.expiresAtMillis == write.expiresAtMillis,
            last,
            "changes the expiry in item " + i);
      }
    }
    expected.addAll(skipped);
    require(expected.equals(receipt.sums()), last, "has the receipt " + receipt.sums());
    last.hasResults = !expected.isEmpty();
  }

  private long requireSum(ClientWrite write, @Nullable ClientWrite earlier, long amount) {
    ClientWrite last = write.last();
    byte[] before =
        earlier == null ? world.oracle.serial.read(last, write.key).value() : earlier.value;
    world.oracle.expiries.requireNotExpired(last.ledger, last, write.key);
    long sum = TransactionClients.number(write.value);
    BigInteger expected =
        BigInteger.valueOf(TransactionClients.number(before)).add(BigInteger.valueOf(amount));
    require(expected.equals(BigInteger.valueOf(sum)), last, "does not store " + expected);
    return sum;
  }

  private boolean maySkip(Ledger ledger, Change item, List<Change> items) {
    if (item.key().isInternal()
        || world.plan.limits().storeBytes() < AMPLE_STORE_BYTES
        || world.leaseClients.keys.contains(item.key())) {
      return true;
    }
    boolean unusual =
        items.stream()
            .filter(other -> other.key().equals(item.key()))
            .anyMatch(
                other ->
                    !(other.operation() instanceof Operation.Add add)
                        || add.amount() == Long.MAX_VALUE
                        || other.ttlMillis() > 0);
    ClientWrite before =
        world.oracle.expiries.newest(ledger, world.oracle.keys.indexOf(item.key()));
    return item.hasSum() && (unusual || !isSmallNumber(before == null ? null : before.value));
  }

  private static boolean isSmallNumber(byte @Nullable [] value) {
    return value == null || new String(value, StandardCharsets.UTF_8).matches("-?[0-9]{1,18}");
  }

  /** No item is a reason to refuse the others. */
  static void refused(ClientRequest request, Refusal refusal) {
    if (refusal.reportsState()
        || refusal.kind() == Refusal.Kind.STORE_FULL
        || refusal.kind() == Refusal.Kind.CONDITION_UNCERTAIN) {
      throw new InvariantViolation(Invariant.LISTS, request + " is refused: " + refusal);
    }
  }

  /** Checks the numbers in a response, which may be a retry's at a later leader. */
  static void responded(ClientWrite last, List<Long> numbers) {
    require(
        numbers.equals(Objects.requireNonNull(last.receipt).sums()), last, "returns " + numbers);
  }

  private static void require(boolean holds, ClientWrite last, String otherwise) {
    if (!holds) {
      throw new InvariantViolation(Invariant.LISTS, "the list " + last.batch + " " + otherwise);
    }
  }
}
