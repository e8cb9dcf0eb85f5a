package io.quorate.events;

import io.quorate.access.Client;
import java.util.HashMap;
import java.util.Map;

/**
 * What has happened, without its time and place.
 *
 * @param kind the label of an {@link EventKind}, or of a kind that only a later release has
 * @param text for people, worded to follow the node's name
 * @param details each value has the type of its key
 */
public record Event(String kind, boolean warning, String text, Map<Detail, Object> details) {

  public Event {
    details = Map.copyOf(details);
  }

  public static Event of(EventKind kind, String text) {
    return new Event(kind.label(), kind.isWarning(), text, Map.of());
  }

  public boolean is(EventKind other) {
    return kind.equals(other.label());
  }

  public Event with(Detail detail, long number) {
    return with(detail, Detail.Type.NUMBER, number);
  }

  public Event with(Detail detail, boolean flag) {
    return with(detail, Detail.Type.FLAG, flag);
  }

  public Event with(Detail detail, String value) {
    return with(detail, Detail.Type.TEXT, value);
  }

  public Event with(Detail detail, Client client) {
    return with(detail, Detail.Type.CLIENT, client);
  }

  private Event with(Detail detail, Detail.Type type, Object value) {
    assert detail.type() == type : detail + " is not of type " + type;
    Map<Detail, Object> more = new HashMap<>(details);
    more.put(detail, value);
    return new Event(kind, warning, text, more);
  }

  Event withText(String other) {
    return new Event(kind, warning, other, details);
  }
}
