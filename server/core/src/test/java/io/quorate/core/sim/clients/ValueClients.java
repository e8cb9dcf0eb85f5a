package io.quorate.core.sim.clients;

import io.quorate.core.kv.Change;
import io.quorate.core.kv.Condition;
import io.quorate.core.kv.Operation;
import io.quorate.core.sim.world.SimWorld;
import io.quorate.core.store.Entry;
import io.quorate.core.store.Store;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;

/**
 * In one seed out of eight, some changes depend on the value of their key: they have {@code
 * if_value}, or are adds with {@code ttl_if_new}.
 */
final class ValueClients {

  private final SplittableRandom random;
  private final boolean active;

  ValueClients(SimWorld world) {
    this.random = world.randomFor("values");
    this.active = world.hasFeature(random, 8) && !world.transactionClients.runsApplications;
  }

  /** The changes to send instead of these. */
  List<Change> adapt(Store store, List<Change> changes) {
    return active ? changes.stream().map(change -> adapt(store, change)).toList() : changes;
  }

  private Change adapt(Store store, Change change) {
    boolean isPut = change.value() != null;
    if (!isPut && !change.hasResult()) {
      return change; // the oracle could not tell a delete from an equal one with another condition
    }
    Entry seen = random.nextBoolean() ? store.newest(change.key()) : store.confirmed(change.key());
    byte[] value = seen == null ? null : seen.value();
    boolean mayCount = value == null || (value[0] >= '0' && value[0] <= '9');
    if (isPut && mayCount && random.nextBoolean()) {
      var add = new Operation.Add(random.nextInt(1, 10), random.nextLong(1, 60));
      return Change.of(add, change.key(), Condition.NONE);
    }
    if (random.nextInt(value == null ? 12 : 3) > 0) {
      return change;
    }
    Condition others = change.condition();
    return new Change(
        change.key(),
        change.value(),
        Condition.of(others.match(), others.noneMatch(), value == null ? new byte[0] : near(value)),
        change.ttlMillis(),
        change.lease(),
        change.operation(),
        change.graceMillis());
  }

  /** Mostly a copy of the value, and otherwise one that differs only at its end. */
  private byte[] near(byte[] value) {
    int choice = random.nextInt(8);
    byte[] expected = Arrays.copyOf(value, choice == 0 ? value.length - 1 : value.length);
    if (choice == 1) {
      expected[expected.length - 1]++;
    }
    return expected;
  }
}
