package io.quorate.core.store;

import io.quorate.core.data.Key;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A store's expiring keys, ordered by expiry time. Values with a grace period have their own
 * schedule, so that they never delay the others. Only the store's owner uses this index.
 */
public final class Expiries {

  private final ExpirySchedule strict = new ExpirySchedule();
  private final ExpirySchedule withGrace = new ExpirySchedule();

  /** The store now holds {@code now} in this slot instead of {@code before}. */
  void replaced(Slot slot, @Nullable Entry before, @Nullable Entry now) {
    if (before instanceof Entry.WithGrace removed) {
      withGrace.remove(removed.dueMillis, slot);
    } else if (before instanceof Entry.Expiring removed) {
      strict.remove(removed.expiresAtMillis(), slot);
    }
    if (now instanceof Entry.WithGrace added) {
      withGrace.add(added.dueMillis, slot);
    } else if (now instanceof Entry.Expiring added) {
      strict.add(added.expiresAtMillis(), slot);
    }
  }

  /** Reschedules the slot's value, if it has a grace period. */
  void postpone(Slot slot, long dueMillis) {
    if (slot.read() instanceof Entry.WithGrace value) {
      withGrace.remove(value.dueMillis, slot);
      value.dueMillis = dueMillis;
      withGrace.add(dueMillis, slot);
    }
  }

  /** Keys whose values have expired, and have no grace period; see {@link ExpirySchedule#due}. */
  public List<Key> due(long timeMillis, int maxKeys) {
    return strict.due(timeMillis, maxKeys);
  }

  /** As {@link #due}, for the values with a grace period. An outage may have extended them. */
  public List<Key> dueWithGrace(long timeMillis, int maxKeys) {
    return withGrace.due(timeMillis, maxKeys);
  }

  public boolean anyDue(long timeMillis) {
    return strict.anyDue(timeMillis) || withGrace.anyDue(timeMillis);
  }

  public boolean anyDueWithGrace(long timeMillis) {
    return withGrace.anyDue(timeMillis);
  }

  public boolean anyWithGrace() {
    return withGrace.size() > 0;
  }

  public int size() {
    return strict.size() + withGrace.size();
  }
}
