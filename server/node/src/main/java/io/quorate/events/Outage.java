package io.quorate.events;

/**
 * A period in which no node is known to have been a working leader.
 *
 * @param id changes when the outage ends
 * @param estimated whether the history of some member is missing for this period
 */
public record Outage(
    String id, long fromMillis, long toMillis, boolean ongoing, boolean estimated) {

  /** The outage as an event of the whole cluster. */
  RecordedEvent toEvent() {
    long millis = toMillis - fromMillis;
    String text =
        (ongoing ? "outage: no working leader for the last " : "outage: no working leader for ")
            + DurationText.of(millis)
            + (estimated ? " (estimated without the history of some nodes)" : "");
    Event event =
        Event.of(EventKind.OUTAGE, text)
            .with(Detail.DURATION_MS, millis)
            .with(Detail.ONGOING, ongoing)
            .with(Detail.ESTIMATED, estimated);
    return new RecordedEvent(id, "", event, fromMillis, toMillis, 1);
  }
}
