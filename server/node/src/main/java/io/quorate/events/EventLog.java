package io.quorate.events;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * A node's recent events. A full log drops the oldest event of the most frequent topic, so that a
 * flapping follower does not erase the one election. Owned by the core's loop.
 */
public final class EventLog {

  static final int CAPACITY = 500;
  static final int MAX_TEXT_LENGTH = 600;

  /** An election after a longer break is a new attempt, not a retry. */
  private static final long MAX_RETRY_GAP_MILLIS = 30_000;

  /** With its kind, these make up an event's topic. */
  private static final List<Detail> SUBJECTS =
      List.of(Detail.FOLLOWER, Detail.SETTING, Detail.PROBLEM, Detail.OPERATION);

  private record Entry(String topic, RecordedEvent recorded) {}

  private final String node;
  private final String idPrefix;
  private final LongSupplier clockMillis;

  /** Oldest first. */
  private final List<Entry> entries = new ArrayList<>();

  private long sequence;

  /**
   * @param process distinguishes this start of the node from all others
   */
  public EventLog(String node, long process, LongSupplier clockMillis) {
    this.node = node;
    this.idPrefix = Long.toHexString(process) + "-";
    this.clockMillis = clockMillis;
  }

  /** Records an event that happens now. */
  public void add(Event event) {
    Event bounded = shortened(event);
    long nowMillis = clockMillis.getAsLong();
    if (countAsRetry(bounded, nowMillis)) {
      return;
    }
    sequence++;
    entries.add(
        new Entry(
            topic(bounded), RecordedEvent.once(idPrefix + sequence, node, bounded, nowMillis)));
    if (entries.size() > CAPACITY) {
      evict();
    }
  }

  private static Event shortened(Event event) {
    String text = event.text();
    return text.codePointCount(0, text.length()) <= MAX_TEXT_LENGTH
        ? event
        : event.withText(text.substring(0, text.offsetByCodePoints(0, MAX_TEXT_LENGTH)) + "...");
  }

  /** Counts the event with an equal one, if nothing but futile elections has happened since. */
  private boolean countAsRetry(Event event, long nowMillis) {
    for (int i = entries.size() - 1; i >= 0; i--) {
      Entry entry = entries.get(i);
      RecordedEvent earlier = entry.recorded();
      if (!isRetried(earlier.event())) {
        return false;
      }
      if (earlier.event().equals(event)
          && nowMillis - earlier.lastMillis() <= MAX_RETRY_GAP_MILLIS) {
        entries.set(i, new Entry(entry.topic(), earlier.repeatedAt(nowMillis)));
        return true;
      }
    }
    return false;
  }

  private static boolean isRetried(Event event) {
    return event.is(EventKind.ELECTION_STARTED)
        || event.is(EventKind.ELECTION_BLOCKED)
        || event.is(EventKind.ELECTION_FAILED);
  }

  private static String topic(Event event) {
    for (Detail subject : SUBJECTS) {
      if (event.details().get(subject) instanceof String name) {
        return event.kind() + " " + name;
      }
    }
    return event.kind();
  }

  private void evict() {
    Map<String, Integer> counts = new HashMap<>();
    int most = 0;
    int victim = 0;
    // Backwards, so that each topic reaches its total at its oldest event.
    for (int i = entries.size() - 1; i >= 0; i--) {
      int count = counts.merge(entries.get(i).topic(), 1, Integer::sum);
      if (count >= most) {
        most = count;
        victim = i;
      }
    }
    entries.remove(victim);
  }

  /** The events that last occurred at or after this time, oldest first. */
  public List<RecordedEvent> since(long fromMillis) {
    return entries.stream()
        .map(Entry::recorded)
        .filter(event -> event.lastMillis() >= fromMillis)
        .toList();
  }
}
