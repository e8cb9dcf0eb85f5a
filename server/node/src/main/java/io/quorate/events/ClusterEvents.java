package io.quorate.events;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/** Merges the events of several nodes. */
public final class ClusterEvents {

  /**
   * The events of different nodes that belong together, such as the votes of one election, are at
   * most this far apart. Histories should begin so much earlier than the events that are wanted.
   */
  public static final long RELATED_MILLIS = 5_000;

  private ClusterEvents() {}

  /**
   * All events in the order of time. Votes name their candidates, and a change that several nodes
   * have seen appears once.
   *
   * @param histories on one clock
   */
  public static List<RecordedEvent> merge(
      List<NodeHistory> histories, List<Outage> outages, List<UnobservedPeriod> unobserved) {
    List<RecordedEvent> events =
        Stream.of(
                histories.stream().flatMap(history -> history.events().stream()),
                outages.stream().map(Outage::toEvent),
                unobserved.stream().map(UnobservedPeriod::toEvent))
            .flatMap(Function.identity())
            .sorted(Comparator.comparingLong(RecordedEvent::timeMillis))
            .toList();
    return withCandidates(withoutEchoes(events));
  }

  private static List<RecordedEvent> withoutEchoes(List<RecordedEvent> events) {
    List<RecordedEvent> kept = new ArrayList<>();
    Map<Event, RecordedEvent> changes = new HashMap<>();
    for (RecordedEvent recorded : events) {
      Event event = recorded.event();
      RecordedEvent first = changes.get(event);
      boolean isEcho =
          first != null
              && !first.node().equals(recorded.node())
              && recorded.timeMillis() - first.timeMillis() <= RELATED_MILLIS;
      if (!isEcho) {
        kept.add(recorded);
        if (event.is(EventKind.SETTING_CHANGED) || event.is(EventKind.MEMBER_CHANGED)) {
          changes.put(event, recorded);
        }
      }
    }
    return kept;
  }

  /**
   * A vote request does not name its sender. The candidate's own vote does, and so do those that
   * follow it after it has won.
   */
  private static List<RecordedEvent> withCandidates(List<RecordedEvent> events) {
    Map<String, String> candidates = new HashMap<>();
    for (RecordedEvent recorded : events) {
      Map<Detail, Object> details = recorded.event().details();
      Detail name = recorded.event().is(EventKind.FOLLOWING) ? Detail.LEADER : Detail.CANDIDATE;
      if (details.get(Detail.CANDIDACY) instanceof String candidacy
          && details.get(name) instanceof String candidate) {
        candidates.put(candidacy, candidate);
      }
    }
    return events.stream()
        .map(recorded -> recorded.with(withCandidate(recorded.event(), candidates)))
        .toList();
  }

  private static Event withCandidate(Event event, Map<String, String> candidates) {
    Map<Detail, Object> details = event.details();
    String candidate =
        details.get(Detail.CANDIDACY) instanceof String candidacy
            ? candidates.get(candidacy)
            : null;
    if (candidate == null || !event.is(EventKind.VOTE) || details.containsKey(Detail.CANDIDATE)) {
      return event;
    }
    return event
        .with(Detail.CANDIDATE, candidate)
        .withText("voted for " + candidate + " in epoch " + details.get(Detail.EPOCH));
  }
}
