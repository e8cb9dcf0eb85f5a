package io.quorate.core.sim.checks;

import io.quorate.core.data.Key;
import io.quorate.core.data.Receipt;
import io.quorate.core.data.Refusal;
import io.quorate.core.kv.Change;
import io.quorate.core.kv.Operation;
import io.quorate.core.kv.Results;
import io.quorate.core.kv.WriteLists;
import io.quorate.core.sim.checks.InvariantViolation.Invariant;
import io.quorate.core.sim.clients.ClientRequest;
import io.quorate.core.sim.clients.TransactionClients;
import io.quorate.core.sim.world.SimEvent;
import io.quorate.core.sim.world.SimNode;
import io.quorate.core.sim.world.SimWorld;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a list has the effect of its applied items one after the other, also for a waiting
 * write, that no item passes a skipped one of its key, and that an item is skipped only for one of
 * the {@link SkipReasons}. {@link SerializabilityCheck} checks the same for conditions and reads,
 * and {@link WatchCheck} for watches.
 */
public final class ListCheck {

  /** What a leader held just before it checked a list. */
  private record Before(long storeBytes, List<ClientRequest> queued, List<ClientRequest> inLine) {}

  private final SimWorld world;
  private final Map<SimNode, Before> beforeLastList = new HashMap<>();

  ListCheck(SimWorld world) {
    this.world = world;
  }

  /** The changes that the mutations of a list with this receipt stand for. */
  public static List<Change> applied(List<Change> items, Receipt receipt) {
    List<Change> applied = new ArrayList<>();
    for (int i = 0; i < items.size(); i++) {
      if (!receipt.skipped().contains(i)) {
        applied.add(items.get(i));
      }
    }
    return applied.isEmpty() ? List.of(WriteLists.NOTHING) : applied;
  }

  /** The node is about to append a list, to refuse it or to recognise a retry. */
  public void proposed(SimNode node, ClientRequest list) {
    world.oracle.observeAppended(node);
    WaitCheck waits = world.oracle.waits;
    long storeBytes = RetainedBytes.of(node.node().store()).total();
    // A list that was held in line has arrived, with all its items, before the later waiters.
    List<ClientRequest> earlier =
        waits.queuedAt(node).stream().filter(waiter -> waiter.number < list.number).toList();
    beforeLastList.put(node, new Before(storeBytes, earlier, waits.inLineAt(node)));
  }

  /** Checks a list before it is added to the ledger, and records what its adds read. */
  void appended(Ledger ledger, List<Change> items, ClientWrite last) {
    Receipt receipt = Objects.requireNonNull(last.receipt);
    Before before = Objects.requireNonNull(beforeLastList.get(ledger.leader));
    var reasons = new SkipReasons(world, ledger, items, before.storeBytes(), before.inLine());
    List<Long> sums = new ArrayList<>();
    Map<Key, ClientWrite> written = new HashMap<>();
    Set<Key> skippedKeys = new HashSet<>();
    Set<Key> keysOfDueWaiters = new HashSet<>();
    int next = 0;
    for (int i = 0; i < items.size(); i++) {
      Change item = items.get(i);
      boolean follows = skippedKeys.contains(item.key());
      if (receipt.skipped().contains(i)) {
        require(follows || reasons.allowSkipping(item), last, "skips item " + i);
        world.events.record(SimEvent.LIST_ITEM_SKIPPED);
        if (keysOfDueWaiters.contains(item.key())) {
          world.events.record(SimEvent.LIST_YIELDED_TO_WAITER);
        }
        skippedKeys.add(item.key());
        continue;
      }
      require(!follows, last, "lets item " + i + " pass a skipped one");
      require(!keysOfDueWaiters.contains(item.key()), last, "lets item " + i + " pass a waiter");
      ClientWrite write = last.batch.get(next++);
      ClientWrite earlier = written.put(item.key(), write);
      if (earlier != null) {
        world.events.record(SimEvent.LIST_REPEATED_KEY);
      }
      if (item.operation() instanceof Operation.Add add) {
        sums.add(requireSum(write, earlier, add.amount()));
        require(
            earlier == null
                || item.ttlMillis() > 0
                || earlier.expiresAtMillis == write.expiresAtMillis,
            last,
            "changes the expiry in item " + i);
      }
      reasons.onApplied(item, write);
      keysOfDueWaiters.addAll(keysOfDueWaiters(ledger, before.queued(), written));
    }
    require(sums.equals(receipt.sums()), last, "has the sums " + receipt.sums());
    last.hasResults = !sums.isEmpty() || !skippedKeys.isEmpty();
  }

  /** The keys of the waiting writes whose conditions these items have met. */
  private List<Key> keysOfDueWaiters(
      Ledger ledger, List<ClientRequest> waiting, Map<Key, ClientWrite> written) {
    return waiting.stream()
        .map(waiter -> waiter.changes)
        .filter(changes -> !ConditionCheck.holdNow(world.oracle, ledger, changes))
        .filter(changes -> ConditionCheck.holdAfter(world.oracle, ledger, changes, written))
        .flatMap(changes -> changes.stream().map(Change::key))
        .toList();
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

  /** Whether the request is the list that made this write, with some of its items withdrawn. */
  static boolean withdrawsFrom(ClientRequest request, ClientWrite last) {
    ClientRequest original = last.attempts.get(0);
    if (!request.isList || !original.isList || request.changes.size() != original.changes.size()) {
      return false;
    }
    if (!request.changes.contains(WriteLists.NOTHING)) {
      return false;
    }
    for (int i = 0; i < request.changes.size(); i++) {
      Change item = request.changes.get(i);
      if (!item.key().isInternal() && !describe(item).equals(describe(original.changes.get(i)))) {
        return false;
      }
    }
    return true;
  }

  /** The whole content of an item. */
  public static String describe(Change item) {
    return List.of(
            item.key(),
            Arrays.toString(item.value()),
            item.operation(),
            item.ttlMillis(),
            item.graceMillis())
        .toString();
  }

  /** No item is a reason to refuse the others. */
  static void refused(ClientRequest request, Refusal refusal) {
    boolean isAboutAnItem =
        switch (refusal.kind()) {
          case CONDITION_UNMET,
              CONDITION_UNCERTAIN,
              NOT_A_NUMBER,
              OVERFLOW,
              NO_SUCH_LEASE,
              LEASE_CONFLICT,
              TOO_MANY_LEASED_KEYS,
              STORE_FULL ->
              true;
          default -> false;
        };
    if (isAboutAnItem) {
      throw new InvariantViolation(Invariant.LISTS, request + " is refused: " + refusal);
    }
  }

  /** Checks the results in a response, which may be a retry's at a later leader. */
  public static void responded(ClientWrite last, Results results) {
    Receipt receipt = Objects.requireNonNull(last.receipt);
    require(
        results.sums().equals(receipt.sums()) && results.skipped().equals(receipt.skipped()),
        last,
        "returns " + results);
  }

  private static void require(boolean holds, ClientWrite last, String otherwise) {
    if (!holds) {
      throw new InvariantViolation(Invariant.LISTS, "the list " + last.batch + " " + otherwise);
    }
  }
}
