package io.quorate.core.kv;

import io.quorate.core.data.Attributes;
import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.Receipt;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Converts a write request into mutations with versions. */
public final class Mutations {

  private Mutations() {}

  /**
   * One mutation for each change that writes, with consecutive versions.
   *
   * @param timeMillis the current cluster time
   */
  public static List<Mutation> of(
      WriteRequest request,
      @Nullable Receipt receipt,
      long epoch,
      long firstVersion,
      long timeMillis) {
    List<Change> changes = request.writes();
    int last = changes.size() - 1;

    if (last == 0) {
      return List.of(of(changes.get(0), epoch, firstVersion, request, 0, receipt, timeMillis));
    }
    List<Mutation> mutations = new ArrayList<>(changes.size());
    for (int i = 0; i <= last; i++) {
      mutations.add(
          of(
              changes.get(i),
              epoch,
              firstVersion + i,
              request,
              last - i,
              i == last ? receipt : null,
              timeMillis));
    }
    return mutations;
  }

  /** The deletes of these expired values, as one write. */
  public static List<Mutation> expiring(
      List<Key> keys, int required, long epoch, long firstVersion) {
    List<Mutation> deletes = new ArrayList<>(keys.size());
    for (int i = 0; i < keys.size(); i++) {
      var attributes = new Attributes(required, 0, true, keys.size() - 1 - i, null, false);
      deletes.add(new Mutation(keys.get(i), null, epoch, firstVersion + i, attributes));
    }
    return deletes;
  }

  private static Mutation of(
      Change change,
      long epoch,
      long version,
      WriteRequest request,
      int mutationsAfter,
      @Nullable Receipt receipt,
      long timeMillis) {
    long ttlMillis = change.ttlMillis();
    if (ttlMillis == 0 && mutationsAfter == 0 && receipt == null && change.lease() == null) {
      return new Mutation(change.key(), change.value(), epoch, version);
    }
    long expiresAtMillis = ttlMillis == 0 ? 0 : timeMillis + ttlMillis;
    long graceMillis = ttlMillis == 0 ? 0 : Math.max(0, change.graceMillis());
    var attributes =
        new Attributes(
            request.writeQuorum(),
            expiresAtMillis,
            false,
            mutationsAfter,
            receipt,
            false,
            change.lease(),
            graceMillis,
            request.isList() && mutationsAfter > 0);
    return new Mutation(change.key(), change.value(), epoch, version, attributes);
  }
}
