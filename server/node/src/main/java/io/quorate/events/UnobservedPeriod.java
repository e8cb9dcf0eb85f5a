package io.quorate.events;

/** A period for which the remaining histories do not show whether the cluster had a leader. */
public record UnobservedPeriod(String id, long fromMillis, long toMillis) {

  /** The period as an event of the whole cluster. */
  RecordedEvent toEvent() {
    long millis = toMillis - fromMillis;
    String text =
        "unknown whether a leader worked for "
            + DurationText.of(millis)
            + ": the nodes that remember this time were paused or cut off";
    Event event = Event.of(EventKind.UNOBSERVED, text).with(Detail.DURATION_MS, millis);
    return new RecordedEvent(id, "", event, fromMillis, toMillis, 1);
  }
}
