package io.quorate.core.compare;

import io.quorate.core.data.Attributes;
import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import io.quorate.core.store.Store;
import java.util.Arrays;
import java.util.Objects;

/** The ways in which tests make one key of a store wrong. */
public enum Corruption {
  VALUE,
  EXPIRY,
  GRACE,
  LEASE,
  OLDER_VERSION,
  IMPOSSIBLE_VERSION,
  MISSING;

  /** Alters a live key without replication. */
  public void applyTo(Store store, Key key) {
    Mutation held = Objects.requireNonNull(store.newest(key)).toMutation(key);
    byte[] value = Objects.requireNonNull(held.value());
    Attributes before = held.attributes();
    Attributes attributes =
        switch (this) {
          case EXPIRY -> Attributes.expiring(1, before.expiresAtMillis() + 1, before.graceMillis());
          case GRACE ->
              Attributes.expiring(
                  1, Math.max(1, before.expiresAtMillis()), before.graceMillis() + 1);
          case LEASE -> Attributes.leased(1, Key.of("another lease"));
          default -> before;
        };
    long version =
        switch (this) {
          case OLDER_VERSION -> held.version() - 1;
          case IMPOSSIBLE_VERSION -> held.version() + (1L << 40);
          default -> held.version();
        };
    store.remove(key, held.epoch(), held.version());
    if (this != MISSING) {
      store.put(
          new Mutation(
              key,
              this == VALUE ? Arrays.copyOf(value, value.length + 1) : value,
              held.epoch(),
              version,
              attributes));
    }
  }

  public boolean keepsRevision() {
    return this != OLDER_VERSION && this != IMPOSSIBLE_VERSION && this != MISSING;
  }
}
