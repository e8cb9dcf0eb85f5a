package io.quorate.core.store;

import io.quorate.core.data.Key;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Slots ordered by the time at which they are due. */
final class ExpirySchedule {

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

  void add(long atMillis, Slot slot) {
    earliestFirst.add(new Expiry(atMillis, slot));
  }

  void remove(long atMillis, Slot slot) {
    earliestFirst.remove(new Expiry(atMillis, slot));
  }

  boolean anyDue(long timeMillis) {
    return !earliestFirst.isEmpty() && earliestFirst.first().atMillis() <= timeMillis;
  }

  /**
   * Some keys that are due by this time, the earliest first. The next call continues after them,
   * and wraps around at the end. So keys that cannot be deleted yet do not block the others.
   *
   * @param maxKeys the maximum number of keys to return
   */
  List<Key> due(long timeMillis, int maxKeys) {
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

  int size() {
    return earliestFirst.size();
  }
}
