package io.quorate.events.incident;

import io.quorate.events.AdminOperation;
import io.quorate.events.Detail;
import io.quorate.events.DurationText;
import io.quorate.events.Event;
import io.quorate.events.EventKind;
import io.quorate.events.RecordedEvent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** An administrative request with its effects, or a membership change whose request is unknown. */
final class Act {

  /** Some effects of a request are recorded shortly after its response. */
  static final long TOLERANCE_MILLIS = 2_000;

  /** An effect can seem to precede its request only by the error of the clocks' correction. */
  private static final long CLOCK_ERROR_MILLIS = 200;

  final Steps steps = new Steps();

  private final RecordedEvent first;
  private final String operation;
  private @Nullable RecordedEvent end;

  /** Whether the cluster had no leader before the request. */
  private boolean endsOutage;

  /**
   * @param first the start or the end of a request, or a change of a member
   */
  Act(RecordedEvent first) {
    this.first = first;
    this.operation =
        first.event().is(EventKind.MEMBER_CHANGED)
            ? AdminOperation.MEMBERS.label()
            : first.event().text(Detail.OPERATION);
    this.end = first.event().is(EventKind.ADMIN_ENDED) ? first : null;
    steps.add(first);
  }

  boolean is(AdminOperation other) {
    return operation.equals(other.label());
  }

  boolean hasRequest() {
    return !first.event().is(EventKind.MEMBER_CHANGED);
  }

  private boolean isOngoing() {
    return hasRequest() && end == null;
  }

  boolean isEndedBy(RecordedEvent ended) {
    return isOngoing()
        && first.node().equals(ended.node())
        && first.event().text(Detail.REQUEST).equals(ended.event().text(Detail.REQUEST))
        && Objects.equals(first.event().client(), ended.event().client());
  }

  void end(RecordedEvent ended) {
    end = ended;
    steps.add(ended);
  }

  private boolean hasOutcome(AdminOperation.Outcome outcome) {
    return end != null && end.event().text(Detail.OUTCOME).equals(outcome.label());
  }

  /** How far a time is from this act. A refusal loses against an act that is as close. */
  long distance(long millis) {
    if (hasRequest() && millis < first.timeMillis() - CLOCK_ERROR_MILLIS) {
      return Long.MAX_VALUE;
    }
    if (hasOutcome(AdminOperation.Outcome.REFUSED)) {
      // A request can be refused after it has had effects, as when its learner fails.
      return Steps.distance(millis, first.timeMillis(), lastMillis()) == 0 ? 1 : Long.MAX_VALUE;
    }
    return Steps.distance(millis, first.timeMillis(), isOngoing() ? Long.MAX_VALUE : lastMillis());
  }

  private long lastMillis() {
    long changedMillis = steps.last(EventKind.MEMBER_CHANGED).orElse(first).timeMillis();
    return end == null ? changedMillis : Math.max(changedMillis, end.timeMillis());
  }

  /** Whether this act has added a learner, which is yet to become a voter or to be removed. */
  boolean hasLearner() {
    Map<String, String> roles = new HashMap<>();
    for (RecordedEvent step : steps.of(EventKind.MEMBER_CHANGED)) {
      roles.put(step.event().text(Detail.MEMBER), step.event().text(Detail.TO));
    }
    return roles.containsValue("learner");
  }

  void absorb(LeaderChange change) {
    endsOutage |= change.fromMillis < first.timeMillis() - TOLERANCE_MILLIS;
    change.steps.all().forEach(steps::add);
  }

  Incident toIncident() {
    List<String> parts = new ArrayList<>();
    if (hasRequest()) {
      String text = Objects.requireNonNullElse(end, first).event().text();
      parts.add(is(AdminOperation.PROMOTION) ? text + " (on " + first.node() + ")" : text);
    } else {
      parts.add(steps.texts(EventKind.MEMBER_CHANGED));
      parts.add("no reporting node remembers who requested this");
    }
    if (steps.has(EventKind.SETTING_CHANGED)) {
      parts.add(steps.texts(EventKind.SETTING_CHANGED));
    }
    if (steps.has(EventKind.OUTAGE)) {
      parts.add(describeOutages());
    }
    boolean stalled = lacksLeader();
    boolean failed = end != null && !hasOutcome(AdminOperation.Outcome.DONE);
    return new Incident(
        operation,
        hasRequest() ? first.node() : "",
        String.join("; ", parts),
        failed || endsOutage || stalled,
        isOngoing() || stalled,
        steps.all());
  }

  private boolean lacksLeader() {
    return steps.of(EventKind.OUTAGE).stream().anyMatch(step -> step.event().flag(Detail.ONGOING));
  }

  private String describeOutages() {
    List<Event> outages = steps.of(EventKind.OUTAGE).stream().map(RecordedEvent::event).toList();
    String duration =
        (outages.stream().anyMatch(outage -> outage.flag(Detail.ESTIMATED)) ? "about " : "")
            + DurationText.of(
                outages.stream().mapToLong(outage -> outage.number(Detail.DURATION_MS)).sum());
    if (lacksLeader()) {
      return "no leader has worked for " + duration;
    }
    if (endsOutage) {
      return "this ended an outage of " + duration;
    }
    return outages.size() == 1
        ? "writes paused for " + duration
        : "writes paused " + outages.size() + " times, for " + duration + " in all";
  }
}
