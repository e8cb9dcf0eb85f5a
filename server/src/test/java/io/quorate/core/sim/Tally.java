package io.quorate.core.sim;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/** Counts how often each event occurred. */
final class Tally {

  private final Map<Happening, AtomicLong> counts = new EnumMap<>(Happening.class);

  void note(Happening event) {
    count(event).incrementAndGet();
  }

  long of(Happening event) {
    return count(event).get();
  }

  void add(Tally other) {
    other.counts.forEach((event, count) -> count(event).addAndGet(count.get()));
  }

  private AtomicLong count(Happening event) {
    return counts.computeIfAbsent(event, any -> new AtomicLong());
  }

  /** The events that never occurred. */
  List<Happening> missing() {
    List<Happening> missing = new ArrayList<>();
    for (Happening event : Happening.values()) {
      if (of(event) == 0) {
        missing.add(event);
      }
    }
    return missing;
  }

  String table() {
    StringBuilder table = new StringBuilder();
    for (Happening event : Happening.values()) {
      table.append(String.format(Locale.ROOT, "  %,12d  %s%n", of(event), event.text()));
    }
    return table.toString();
  }
}
