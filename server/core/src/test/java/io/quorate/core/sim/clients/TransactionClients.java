package io.quorate.core.sim.clients;

import io.quorate.core.TestRequests;
import io.quorate.core.data.ClientSlot;
import io.quorate.core.data.Key;
import io.quorate.core.data.Receipt;
import io.quorate.core.data.Sequence;
import io.quorate.core.kv.Change;
import io.quorate.core.kv.Condition;
import io.quorate.core.kv.Operation;
import io.quorate.core.kv.WriteRequest;
import io.quorate.core.sim.world.SimWorld;
import io.quorate.core.store.EntityTags;
import io.quorate.core.store.Entry;
import io.quorate.core.store.Store;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * Turns some of the clients' writes into transactions, in half of the seeds. If there are enough
 * keys, the first ones hold the data of three applications, which {@code ApplicationCheck} audits.
 */
public final class TransactionClients {

  /** The keys below this one are accounts, whose total is 0. */
  public static final int ACCOUNTS = 3;

  public static final int COUNTER = 3;

  /** This key and the next are doctors, at least one of whom is on call: the key is absent. */
  public static final int DOCTOR = 4;

  public static final int APPLICATION_KEYS = 6;

  private final SplittableRandom random;
  private final List<Key> keys;
  private final boolean active;

  /** Whether only the applications write their keys. */
  public boolean runsApplications;

  public TransactionClients(SimWorld world) {
    this.random = world.randomFor("transactions");
    this.keys = List.copyOf(world.oracle.keys);
    this.active = random.nextBoolean();
    this.runsApplications = active && keys.size() >= APPLICATION_KEYS && random.nextBoolean();
  }

  /** The changes to send instead of these puts and deletes. */
  List<Change> adapt(Store store, List<Change> changes) {
    if (runsApplications
        && changes.stream().anyMatch(change -> keys.indexOf(change.key()) < APPLICATION_KEYS)) {
      return switch (random.nextInt(3)) {
        case 0 -> transfer(store);
        case 1 -> List.of(add(COUNTER, 1));
        default -> changeShift(store);
      };
    }
    return active && random.nextInt(4) == 0 ? withReads(store, changes) : changes;
  }

  private List<Change> withReads(Store store, List<Change> changes) {
    List<Change> all = new ArrayList<>(changes);
    int other = random.nextInt(keys.size());
    Change first = changes.get(0);
    switch (random.nextInt(3)) {
      case 0 -> all.add(0, check(other, read(store, other)));
      case 1 -> all.add(Change.of(Operation.Basic.GET, keys.get(other), Condition.NONE));
      default -> {
        long ttlMillis = first.ttlMillis() == 0 ? Change.KEEP_TTL : first.ttlMillis();
        var add = new Operation.Add(random.nextInt(4) == 0 ? Long.MIN_VALUE : Long.MAX_VALUE, 0);
        all.set(0, new Change(first.key(), null, Condition.NONE, ttlMillis, null, add, 0));
      }
    }
    return all;
  }

  /** Debits by an add, or by a put that is based on an earlier read. */
  private List<Change> transfer(Store store) {
    int from = random.nextInt(ACCOUNTS);
    long amount = random.nextLong(1, 1_000);
    Change credit = add((from + random.nextInt(1, ACCOUNTS)) % ACCOUNTS, amount);
    if (random.nextBoolean()) {
      return List.of(add(from, -amount), credit);
    }
    Entry seen = read(store, from);
    long balance = number(seen == null ? null : seen.value());
    return List.of(check(from, seen), put(from, balance - amount), credit);
  }

  /** A doctor leaves if the other is on call, and otherwise calls the other back. */
  private List<Change> changeShift(Store store) {
    int own = random.nextInt(2);
    int other = DOCTOR + 1 - own;
    Entry seen = read(store, other);
    return List.of(
        check(other, seen),
        seen == null ? put(DOCTOR + own, 1) : new Change(keys.get(other), null, Condition.NONE, 0));
  }

  /** A local or a confirmed read; null if the key is absent. */
  private @Nullable Entry read(Store store, int key) {
    Entry entry =
        random.nextBoolean() ? store.newest(keys.get(key)) : store.confirmed(keys.get(key));
    return entry == null || entry.isTombstone() ? null : entry;
  }

  private Change check(int key, @Nullable Entry seen) {
    Condition unchanged =
        seen == null
            ? new Condition(null, EntityTags.ANY)
            : new Condition(new EntityTags(false, List.of(seen.revision())), null);
    return Change.of(Operation.Basic.CHECK, keys.get(key), unchanged);
  }

  private Change add(int key, long amount) {
    return Change.of(new Operation.Add(amount, 0), keys.get(key), Condition.NONE);
  }

  private Change put(int key, long number) {
    return new Change(
        keys.get(key), Long.toString(number).getBytes(StandardCharsets.UTF_8), Condition.NONE, 0);
  }

  public static long number(byte @Nullable [] value) {
    return value == null ? 0 : Long.parseLong(new String(value, StandardCharsets.UTF_8));
  }

  /** Every transaction has an ID, by which the oracle tells equal ones apart. */
  WriteRequest.Idempotency drawId(long number, long clusterMillis) {
    var payload = new Receipt.Fingerprint(number, 0);
    return random.nextBoolean()
        ? TestRequests.idempotency("t" + number, payload)
        : new WriteRequest.Idempotency(
            new Sequence(new ClientSlot(3, number, 0), number), payload, clusterMillis, null);
  }
}
