package io.quorate.events.incident;

import io.quorate.access.Client;
import io.quorate.events.RecordedEvent;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Events that belong together, in one line.
 *
 * @param node the node that the incident concerns, or that took the request; may be empty
 * @param text for people; complete without the node's name
 * @param steps in the order of time; not empty
 */
public record Incident(
    String kind,
    String node,
    String text,
    boolean warning,
    boolean ongoing,
    List<RecordedEvent> steps) {

  public Incident {
    steps = steps.stream().sorted(Comparator.comparingLong(RecordedEvent::timeMillis)).toList();
  }

  public long timeMillis() {
    return steps.get(0).timeMillis();
  }

  public long lastMillis() {
    return steps.stream().mapToLong(RecordedEvent::lastMillis).max().orElseThrow();
  }

  /** Who has requested this; null if nobody has, or if that is unknown or hidden. */
  public @Nullable Client client() {
    return steps.stream()
        .flatMap(step -> Stream.ofNullable(step.event().client()))
        .findFirst()
        .orElse(null);
  }
}
