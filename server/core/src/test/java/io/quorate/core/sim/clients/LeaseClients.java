package io.quorate.core.sim.clients;

import io.quorate.core.data.Key;
import io.quorate.core.kv.Change;
import io.quorate.core.kv.Condition;
import io.quorate.core.kv.Operation;
import io.quorate.core.sim.world.Plan;
import io.quorate.core.sim.world.SimWorld;
import io.quorate.core.store.EntityTags;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * In some seeds, turns half of the clients' writes into uses of leases. The first keys are then the
 * leases, and the next few are attached to them.
 */
public final class LeaseClients {
  private static final int LEASES = 2;

  private final SplittableRandom random;

  /** The leases, and then the keys that get attached; empty if this seed has none. */
  public final List<Key> keys;

  private final long maxTtlMillis;
  private long values;

  public LeaseClients(SimWorld world) {
    this.random = world.randomFor("key leases");
    boolean active = !world.transactionClients.runsApplications && world.hasFeature(random, 3);
    this.keys = world.oracle.keys.stream().limit(active ? Plan.MAX_BATCH_KEYS : 0).toList();
    this.maxTtlMillis = random.nextBoolean() ? 15 : 150;
  }

  /** The changes to send instead of these puts and deletes. */
  List<Change> adapt(List<Change> changes) {
    if (keys.isEmpty()
        || (changes.stream().map(Change::key).noneMatch(keys::contains) && random.nextBoolean())) {
      return changes;
    }
    int chosen = random.nextInt(LEASES);
    Key lease = keys.get(chosen);
    Key otherLease = keys.get((chosen + 1) % LEASES);
    Key key = keys.get(random.nextInt(LEASES, keys.size()));
    return switch (random.nextInt(16)) {
      case 0, 1, 2, 3 -> List.of(createOrRenew(lease));
      case 4 -> List.of(delete(lease));
      case 5 -> List.of(put(key, 0, otherLease), delete(lease));
      case 6 ->
          List.of(put(key, 0, lease), createOrRenew(random.nextBoolean() ? lease : otherLease));
      case 7 -> List.of(put(lease, random.nextBoolean() ? 0 : Change.KEEP_TTL, null));
      case 8 -> List.of(put(key, Change.KEEP_TTL, null));
      case 9 -> List.of(put(key, 0, null));
      case 10 -> List.of(delete(key));
      default -> List.of(put(key, 0, lease));
    };
  }

  private Change createOrRenew(Key lease) {
    return put(lease, random.nextLong(1, maxTtlMillis), null);
  }

  private Change put(Key key, long ttlMillis, @Nullable Key lease) {
    Condition condition =
        switch (random.nextInt(8)) {
          case 0 -> new Condition(EntityTags.ANY, null);
          case 1 -> new Condition(null, EntityTags.ANY);
          default -> Condition.NONE;
        };
    byte[] value = Long.toString(++values).getBytes(StandardCharsets.UTF_8);
    return new Change(key, value, condition, ttlMillis, lease, Operation.Basic.WRITE, 0);
  }

  private static Change delete(Key key) {
    return new Change(key, null, Condition.NONE, 0);
  }
}
