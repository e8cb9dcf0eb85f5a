package io.quorate.core.queue;

import io.quorate.core.data.Invariants;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds the earliest of the lines that have the same label. Each line has an entry of its own, so
 * the index retains nothing of a line that has left. A line must be removed before its first write
 * changes.
 *
 * @param <L> the label. Clients choose its content, so a hash table could be made to scan
 */
final class LineIndex<L> {

  private record Place<L>(L label, long ticket, long arrival) {}

  private final Comparator<L> labels;
  private final TreeMap<Place<L>, Line> lines;

  LineIndex(Comparator<L> labels) {
    this.labels = labels;
    this.lines =
        new TreeMap<>(
            Comparator.<Place<L>, L>comparing(Place::label, labels)
                .thenComparingLong(Place::ticket)
                .thenComparingLong(Place::arrival));
  }

  boolean isEmpty() {
    return lines.isEmpty();
  }

  void add(L label, Line line) {
    Line before = lines.put(placeOf(label, line), line);
    Invariants.check(before == null, "a line is indexed once");
  }

  void remove(L label, Line line) {
    Line removed = lines.remove(placeOf(label, line));
    Invariants.check(line.equals(removed), "an indexed line keeps its first write");
  }

  private Place<L> placeOf(L label, Line line) {
    return new Place<>(label, line.first().ticket, line.first().arrival);
  }

  /** The earliest line with this label; null if there is none. */
  @Nullable Line first(L label) {
    return firstBetween(label, label);
  }

  /** The earliest line of the lowest label in this inclusive range; null if there is none. */
  @Nullable Line firstBetween(L lowest, L highest) {
    Map.Entry<Place<L>, Line> first =
        lines.ceilingEntry(new Place<>(lowest, Long.MIN_VALUE, Long.MIN_VALUE));
    return first == null || labels.compare(first.getKey().label(), highest) > 0
        ? null
        : first.getValue();
  }
}
