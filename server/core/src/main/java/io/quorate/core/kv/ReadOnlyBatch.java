package io.quorate.core.kv;

import io.quorate.core.data.Key;
import io.quorate.core.data.Refusal;
import io.quorate.core.data.Revision;
import io.quorate.core.state.NodeState;
import io.quorate.core.store.Presence;
import io.quorate.core.store.Store;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The outcome of a batch of checks and gets. Like a confirmed read, such a batch sees the confirmed
 * entries, and is valid if the leader holds its read lease afterwards.
 */
public sealed interface ReadOnlyBatch {

  /**
   * All conditions hold.
   *
   * @param absentAt the newest {@link Store#absentAt} of the keys; null if all have a value
   */
  record Done(Results results, @Nullable Revision absentAt) implements ReadOnlyBatch {}

  /** The batch fails, for example because a condition does not hold. */
  record Refused(Refusal refusal) implements ReadOnlyBatch {}

  /** The batch must be repeated once these keys are no longer {@link Presence#UNDECIDED}. */
  record Undecided(List<Key> expired) implements ReadOnlyBatch {}

  /** Reads all keys at this cluster time. Only the store's owner may call this method. */
  static ReadOnlyBatch read(NodeState state, List<Change> changes, long timeMillis) {
    Store store = state.store();
    List<Key> expired =
        changes.stream()
            .map(Change::key)
            .filter(
                key ->
                    Presence.of(store, key, store.confirmed(key), timeMillis) == Presence.UNDECIDED)
            .toList();
    if (!expired.isEmpty()) {
      return new Undecided(expired);
    }
    for (int i = 0; i < changes.size(); i++) {
      Change change = changes.get(i);
      Refusal unmet = change.refusal(store.confirmed(change.key()));
      if (unmet != null) {
        return new Refused(unmet.forChange(i + 1));
      }
    }
    Results results = Results.of(changes, store::confirmed);
    Refusal tooLarge = results.checkSize();
    return tooLarge == null
        ? new Done(results, newestAbsence(store, changes, results))
        : new Refused(tooLarge);
  }

  private static @Nullable Revision newestAbsence(
      Store store, List<Change> changes, Results results) {
    Revision newest = null;
    for (int i = 0; i < changes.size(); i++) {
      if (results.found().get(i).revision() == null) {
        Revision absentAt = store.absentAt(store.confirmed(changes.get(i).key()));
        if (newest == null || absentAt.compareTo(newest) > 0) {
          newest = absentAt;
        }
      }
    }
    return newest;
  }
}
