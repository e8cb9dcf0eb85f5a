package io.quorate.core.state;

import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Items ordered by deadline, the earliest first. Adding and removing cost O(log n). */
public final class Deadlines<T> {

  /** The sort key of an item, which also serves to remove it. */
  public record Handle(long nanos, long number) implements Comparable<Handle> {
    @Override
    public int compareTo(Handle other) {
      int byTime = Long.compare(nanos, other.nanos);
      return byTime != 0 ? byTime : Long.compare(number, other.number);
    }
  }

  private final TreeMap<Handle, T> earliestFirst = new TreeMap<>();
  private long nextNumber;

  public Handle add(long deadlineNanos, T item) {
    Handle handle = new Handle(deadlineNanos, nextNumber++);
    earliestFirst.put(handle, item);
    return handle;
  }

  public void remove(Handle handle) {
    earliestFirst.remove(handle);
  }

  /** An item whose deadline has passed, or null if there is none. The item is not removed. */
  public @Nullable T due(long nowNanos) {
    Map.Entry<Handle, T> earliest = earliestFirst.firstEntry();
    return earliest == null || earliest.getKey().nanos() > nowNanos ? null : earliest.getValue();
  }

  public int size() {
    return earliestFirst.size();
  }
}
