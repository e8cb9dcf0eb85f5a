package io.quorate.core.kv;

import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import io.quorate.core.store.Store;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The writes that have taken keys from their leases, and may still be lost. The store's index no
 * longer has these keys, but confirmed reads and the next leader may still find them attached.
 */
public final class Detachments {

  private final Store store;

  /** For each lease, the keys that pending mutations detach, by version. No map is empty. */
  private final Map<Key, Map<Long, Key>> byLease = new HashMap<>();

  private final Map<Long, Key> leaseByVersion = new HashMap<>();

  /** The newest version that detached a key with a quorum of 0. */
  private long newestWithoutQuorum;

  public Detachments(Store store) {
    this.store = store;
  }

  /** Call this just before the write is stored. */
  public void onAppending(List<Mutation> write, int writeQuorum) {
    for (int i = 0; i < write.size(); i++) {
      Mutation mutation = write.get(i);
      Key lease = store.leaseOf(mutation.key());
      if (lease != null && !Objects.equals(lease, mutation.attributes().lease())) {
        byLease
            .computeIfAbsent(lease, first -> new HashMap<>())
            .put(mutation.version(), mutation.key());
        leaseByVersion.put(mutation.version(), lease);
        if (writeQuorum == 0) {
          newestWithoutQuorum = write.get(write.size() - 1).version();
        }
      }
    }
  }

  public void onVisible(Mutation mutation) {
    Key lease = byLease.isEmpty() ? null : leaseByVersion.remove(mutation.version());
    if (lease != null) {
      Map<Long, Key> keys = Objects.requireNonNull(byLease.get(lease));
      keys.remove(mutation.version());
      if (keys.isEmpty()) {
        byLease.remove(lease);
      }
    }
  }

  /** Whether the lease has keys, or would have if the pending writes were lost. */
  boolean mayHaveKeys(Key lease) {
    return store.leases().count(lease) > 0 || !from(lease).isEmpty();
  }

  /** The keys that pending writes detach from this lease. */
  public Collection<Key> from(Key lease) {
    Map<Long, Key> keys = byLease.isEmpty() ? null : byLease.get(lease);
    return keys == null ? List.of() : keys.values();
  }

  /**
   * The {@linkplain Reads#barrier barrier} of a change that may create or fill a lease. A
   * detachment with a quorum of 0 can be lost although it is visible, and its key must not return
   * into that lease.
   */
  public long barrier(Change change) {
    return change.ttlMillis() != 0 || change.lease() != null ? newestWithoutQuorum : 0;
  }
}
