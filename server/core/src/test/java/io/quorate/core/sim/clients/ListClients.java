package io.quorate.core.sim.clients;

import io.quorate.core.data.Key;
import io.quorate.core.data.Receipt;
import io.quorate.core.kv.Change;
import io.quorate.core.kv.Condition;
import io.quorate.core.kv.Operation;
import io.quorate.core.kv.WriteLists;
import io.quorate.core.kv.WriteRequest;
import io.quorate.core.sim.checks.ListCheck;
import io.quorate.core.sim.world.Plan;
import io.quorate.core.sim.world.SimNode;
import io.quorate.core.sim.world.SimWorld;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** In some seeds, sends lists of independent writes, mostly of two keys that repeat. */
public final class ListClients {

  /** The prefix of a client that may write every key. */
  static final Key ALL_KEYS = Key.of("");

  private final SimWorld world;
  private final SplittableRandom random;
  private final boolean active;
  private final SplittableRandom retries;

  /** Draws the {@code ttl_if_new} of adds; null if they have none. */
  private final @Nullable SplittableRandom firstTtls;

  private long values;

  public ListClients(SimWorld world) {
    this.world = world;
    this.random = world.randomFor("lists");
    this.retries = world.randomFor("retries of lists");
    this.firstTtls = world.scenario.isSwarm() ? world.randomFor("ttl_if_new in lists") : null;
    this.active = world.hasFeature(random, 6) && !world.transactionClients.runsApplications;
    if (active) {
      world.oracle.keys.add(WriteLists.NOTHING.key());
    }
  }

  /** The items of a list; usually none, and then the client sends another kind of write. */
  List<Change> draw() {
    if (!active || random.nextInt(4) > 0) {
      return List.of();
    }
    int keys = world.graceClients.busyKeys();
    int first = random.nextInt(keys);
    int distinct = random.nextInt(4) == 0 ? keys : 2;
    boolean counts = random.nextInt(3) == 0;
    List<Change> items = new ArrayList<>();
    for (int count = random.nextInt(1, Plan.MAX_BATCH_KEYS + 1); count > 0; count--) {
      items.add(drawItem(world.oracle.keys.get((first + random.nextInt(distinct)) % keys), counts));
    }
    return world.graceClients.adapt(items);
  }

  /** A retry, which may withdraw items. Some of those also change an item by mistake. */
  ClientRequest retry(ClientRequest first, SimNode node, long deadlineNanos) {
    WriteRequest.Idempotency id = Objects.requireNonNull(first.idempotency);
    List<Change> items = new ArrayList<>(first.changes);
    if (retries.nextInt(3) == 0) {
      if (retries.nextInt(3) == 0) {
        Key key = world.oracle.keys.get(retries.nextInt(world.graceClients.busyKeys()));
        items.set(retries.nextInt(items.size()), new Change(key, nextValue(), Condition.NONE, 0));
      }
      items.set(retries.nextInt(items.size()), WriteLists.NOTHING);
    }
    if (!items.equals(first.changes)) {
      // Equal content must have an equal fingerprint.
      long content = items.stream().map(ListCheck::describe).toList().hashCode();
      id =
          new WriteRequest.Idempotency(
                  id.id(), new Receipt.Fingerprint(content, 1), id.timeMillis(), null)
              .ofList(items, ALL_KEYS);
    }
    var again = new ClientRequest(world, node, items, id, first.required, deadlineNanos);
    again.isList = true;
    return again;
  }

  private byte[] nextValue() {
    return Long.toString(++values).getBytes(StandardCharsets.UTF_8);
  }

  private long drawTtlIfNew() {
    return firstTtls != null && firstTtls.nextBoolean() ? firstTtls.nextLong(1, 60) : 0;
  }

  private Change drawItem(Key key, boolean counts) {
    if (random.nextInt(20) == 0) {
      return WriteLists.NOTHING;
    }
    long ttlMillis = random.nextInt(6) == 0 ? random.nextLong(1, 100) : 0;
    if (counts && random.nextInt(5) > 0) {
      var add =
          new Operation.Add(
              random.nextInt(10) == 0 ? Long.MAX_VALUE : random.nextLong(-9, 10),
              ttlMillis == 0 ? drawTtlIfNew() : 0);
      return new Change(
          key, null, Condition.NONE, ttlMillis == 0 ? Change.KEEP_TTL : ttlMillis, null, add, 0);
    }
    return random.nextInt(4) == 0
        ? new Change(key, null, Condition.NONE, 0)
        : new Change(key, nextValue(), Condition.NONE, ttlMillis);
  }
}
