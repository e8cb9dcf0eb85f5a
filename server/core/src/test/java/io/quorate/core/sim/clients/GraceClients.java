package io.quorate.core.sim.clients;

import io.quorate.core.data.Key;
import io.quorate.core.kv.Change;
import io.quorate.core.kv.Condition;
import io.quorate.core.sim.world.Plan;
import io.quorate.core.sim.world.SimWorld;
import io.quorate.core.store.Entry;
import io.quorate.core.store.Store;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.SplittableRandom;

/**
 * In some seeds, gives half of the clients' expiring values a grace period. Other writes soon
 * replace most of them. So the last key is quiet, like that of a dead client, and sees many
 * outages.
 */
public final class GraceClients {

  private final SimWorld world;
  private final SplittableRandom random;

  /** Whether this seed has grace periods. */
  private boolean active;

  private final boolean hasQuietKey;
  private final long maxQuietGraceMillis;
  private long values;

  public GraceClients(SimWorld world) {
    this.world = world;
    this.random = world.randomFor("grace");
    this.active = world.hasFeature(random, 3);
    this.hasQuietKey =
        active
            && !world.transactionClients.runsApplications
            && world.plan.keys() > Plan.MAX_BATCH_KEYS;
    this.maxQuietGraceMillis = random.nextBoolean() ? 60 : 600;
  }

  public boolean isActive() {
    return active;
  }

  /** A last phase is going to write grace periods, even if the storm had none. */
  public void activate() {
    active = true;
  }

  /** How many of the first keys the other writes may use. */
  int busyKeys() {
    return world.plan.keys() - (hasQuietKey ? 1 : 0);
  }

  /** A write of the quiet key, mostly once it has no value; usually none. */
  List<Change> drawQuietWrite(Store store) {
    if (!hasQuietKey) {
      return List.of();
    }
    Key key = world.oracle.keys.get(busyKeys());
    Entry held = store.newest(key);
    boolean expires = held != null && held.expiresAtMillis() != 0;
    if (random.nextInt(expires ? 300 : 5) > 0) {
      return List.of();
    }
    byte[] value = ("quiet " + ++values).getBytes(StandardCharsets.UTF_8);
    return List.of(
        expires
            ? new Change(key, value, Condition.NONE, Change.KEEP_TTL)
            : new Change(key, value, Condition.NONE, random.nextLong(1, 100))
                .withGrace(random.nextLong(1, maxQuietGraceMillis)));
  }

  /** The changes to send instead of these. */
  List<Change> adapt(List<Change> changes) {
    return active ? changes.stream().map(this::adapt).toList() : changes;
  }

  private Change adapt(Change change) {
    return change.ttlMillis() > 0 && random.nextBoolean()
        ? change.withGrace(random.nextLong(1, 100))
        : change;
  }
}
