package io.quorate.events.incident;

import io.quorate.events.EventKind;
import io.quorate.events.RecordedEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/** The events of an incident that is being assembled. */
final class Steps {
  private final List<RecordedEvent> events = new ArrayList<>();

  void add(RecordedEvent event) {
    int place = events.size();
    while (place > 0 && events.get(place - 1).timeMillis() > event.timeMillis()) {
      place--;
    }
    events.add(place, event);
  }

  /** In the order of time, as the results of the other methods. */
  List<RecordedEvent> all() {
    return events;
  }

  List<RecordedEvent> of(EventKind kind) {
    return events.stream().filter(step -> step.event().is(kind)).toList();
  }

  boolean has(EventKind kind) {
    return events.stream().anyMatch(step -> step.event().is(kind));
  }

  Optional<RecordedEvent> last(EventKind kind) {
    return of(kind).stream().reduce((earlier, later) -> later);
  }

  /** The texts of the events of one kind, as one list. */
  String texts(EventKind kind) {
    return of(kind).stream()
        .map(step -> step.event().text())
        .distinct()
        .collect(Collectors.joining(", "));
  }

  /** How far a time is outside a period; 0 if it is inside. */
  static long distance(long millis, long fromMillis, long toMillis) {
    return Math.max(0, Math.max(fromMillis - millis, millis - toMillis));
  }

  /** The closest candidate, if one is close enough. Of equally close ones, the last. */
  static <T> Optional<T> nearest(List<T> candidates, ToLongFunction<T> distance, long maxMillis) {
    T best = null;
    long bestMillis = maxMillis;
    for (T candidate : candidates) {
      long millis = distance.applyAsLong(candidate);
      if (millis <= bestMillis) {
        best = candidate;
        bestMillis = millis;
      }
    }
    return Optional.ofNullable(best);
  }
}
