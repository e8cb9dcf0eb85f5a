package io.quorate.core.store;

import io.quorate.core.data.Key;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** A store's expiring keys, ordered by expiry time. Only the store's owner uses this index. */
public final class Expiries {

  private record Expiry(long atMillis, Slot slot) implements Comparable<Expiry> {
    @Override
    public int compareTo(Expiry other) {
      int byTime = Long.compare(atMillis, other.atMillis);
      return byTime != 0 ? byTime : slot.compareTo(other.slot);
    }
  }

  private final TreeSet<Expiry> earliestFirst = new TreeSet<>();

  /**
   * The last item that the previous call examined; null if the next call starts with the earliest.
   */
  private @Nullable Expiry cursor;

  /** The store now holds {@code now} in this slot instead of {@code before}. */
  void replaced(Slot slot, @Nullable Entry before, @Nullable Entry now) {
    if (before instanceof Entry.Expiring removed) {
      earliestFirst.remove(new Expiry(removed.expiresAtMillis(), slot));
    }
    if (now instanceof Entry.Expiring added) {
      earliestFirst.add(new Expiry(added.expiresAtMillis(), slot));
    }
  }

  /**
   * Some keys whose values have expired by this time, the earliest first. The next call continues
   * after them, and wraps around at the end. So keys that cannot be deleted yet do not block the
   * others.
   *
   * @param maxKeys the maximum number of keys to return
   */
  public List<Key> due(long timeMillis, int maxKeys) {
    List<Key> due = new ArrayList<>();
    Expiry from = cursor;
    for (Expiry expiry : from == null ? earliestFirst : earliestFirst.tailSet(from, false)) {
      if (expiry.atMillis() > timeMillis || due.size() == maxKeys) {
        break;
      }
      cursor = expiry;
      due.add(expiry.slot().key());
    }
    if (due.size() < maxKeys) {
      cursor = null;
    }
    return due;
  }

  public int size() {
    return earliestFirst.size();
  }
}
