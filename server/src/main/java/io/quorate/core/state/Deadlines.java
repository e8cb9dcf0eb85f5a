package io.quorate.core.state;

import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Items ordered by deadline, the earliest first. Adding and removing cost O(log n). */
public final class Deadlines<T> {

  /** The sort key of an item, which also serves to remove it. */
  public record Place(long nanos, long number) implements Comparable<Place> {
    @Override
    public int compareTo(Place other) {
      int byTime = Long.compare(nanos, other.nanos);
      return byTime != 0 ? byTime : Long.compare(number, other.number);
    }
  }

  private final TreeMap<Place, T> earliestFirst = new TreeMap<>();
  private long nextNumber;

  public Place add(long deadlineNanos, T item) {
    Place handle = new Place(deadlineNanos, nextNumber++);
    earliestFirst.put(handle, item);
    return handle;
  }

  public void remove(Place handle) {
    earliestFirst.remove(handle);
  }

  /** An item whose deadline has passed, or null if there is none. The item is not removed. */
  public @Nullable T due(long nowNanos) {
    Map.Entry<Place, T> earliest = earliestFirst.firstEntry();
    return earliest == null || earliest.getKey().nanos() > nowNanos ? null : earliest.getValue();
  }

  public int size() {
    return earliestFirst.size();
  }
}
