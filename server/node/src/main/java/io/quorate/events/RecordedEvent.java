package io.quorate.events;

/**
 * An event with its time and place.
 *
 * @param id the same in every report
 * @param node the id of the node that recorded the event; empty for an event of the whole cluster
 * @param count how often the event occurred from {@code timeMillis} to {@code lastMillis}
 */
public record RecordedEvent(
    String id, String node, Event event, long timeMillis, long lastMillis, long count) {

  public static RecordedEvent once(String id, String node, Event event, long timeMillis) {
    return new RecordedEvent(id, node, event, timeMillis, timeMillis, 1);
  }

  RecordedEvent repeatedAt(long millis) {
    return new RecordedEvent(id, node, event, timeMillis, millis, count + 1);
  }

  public RecordedEvent with(Event other) {
    return new RecordedEvent(id, node, other, timeMillis, lastMillis, count);
  }

  RecordedEvent shifted(long millis) {
    return new RecordedEvent(id, node, event, timeMillis + millis, lastMillis + millis, count);
  }
}
