package io.quorate.events;

import io.quorate.access.Client;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What has happened, without its time and place.
 *
 * @param kind the label of an {@link EventKind}, or of a kind that only a later release has
 * @param text for people, worded to follow the node's name
 * @param details each value has the type of its key
 */
public record Event(String kind, boolean warning, String text, Map<Detail, Object> details) {

  /** The role of a node that is no member, in a {@link EventKind#MEMBER_CHANGED}. */
  public static final String ABSENT = "absent";

  public Event {
    details = Map.copyOf(details);
  }

  public static Event of(EventKind kind, String text) {
    return new Event(kind.label(), kind.isWarning(), text, Map.of());
  }

  public boolean is(EventKind other) {
    return kind.equals(other.label());
  }

  /** Whether a member has left the cluster. */
  public boolean isRemoval() {
    return is(EventKind.MEMBER_CHANGED) && text(Detail.TO).equals(ABSENT);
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

  /** A detail that is text; empty if the event lacks it. */
  public String text(Detail detail) {
    return details.get(detail) instanceof String value ? value : "";
  }

  /**
   * A detail that names a constant in lower case; empty if the event lacks it, or has one of a
   * later release.
   */
  public <E extends Enum<E>> Optional<E> constant(Detail detail, Class<E> type) {
    String label = text(detail);
    return EnumSet.allOf(type).stream()
        .filter(constant -> constant.name().toLowerCase(Locale.ROOT).equals(label))
        .findFirst();
  }

  /** A detail that is a number; 0 if the event lacks it. */
  public long number(Detail detail) {
    return details.get(detail) instanceof Long value ? value : 0;
  }

  public boolean flag(Detail detail) {
    return details.get(detail) instanceof Boolean value && value;
  }

  public @Nullable Client client() {
    return details.get(Detail.CLIENT) instanceof Client client ? client : null;
  }

  public Event withText(String other) {
    return new Event(kind, warning, other, details);
  }
}
