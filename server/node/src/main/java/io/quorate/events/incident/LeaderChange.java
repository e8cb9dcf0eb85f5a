package io.quorate.events.incident;

import io.quorate.core.view.ElectionCause;
import io.quorate.events.AdminOperation;
import io.quorate.events.Detail;
import io.quorate.events.Event;
import io.quorate.events.EventKind;
import io.quorate.events.RecordedEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** An outage, the elections that end it, or both. */
final class LeaderChange {
  final Steps steps = new Steps();
  final long fromMillis;
  final long toMillis;

  private final @Nullable RecordedEvent outage;

  /** The first sign of the last leader that was elected: its win, or else a follower's event. */
  private @Nullable RecordedEvent elected;

  /**
   * @param first an outage, or the first sign of an epoch
   */
  LeaderChange(RecordedEvent first) {
    this.fromMillis = first.timeMillis();
    this.toMillis = first.lastMillis();
    this.outage = first.event().is(EventKind.OUTAGE) ? first : null;
    this.elected = outage == null ? first : null;
    steps.add(first);
  }

  void addElected(RecordedEvent sign) {
    elected = sign;
    steps.add(sign);
  }

  long distance(long millis) {
    return Steps.distance(millis, fromMillis, toMillis);
  }

  /** When a leader was elected; the start of the outage if none was. */
  long decidedMillis() {
    return elected == null ? fromMillis : elected.timeMillis();
  }

  boolean hasElection() {
    return elected != null;
  }

  private boolean isOngoing() {
    return outage != null && outage.event().flag(Detail.ONGOING);
  }

  /** Whether the act can be the cause, as opposed to a failure or the start of the cluster. */
  boolean mayResultFrom(Act act) {
    if (elected == null
        || elected.event().number(Detail.EPOCH) == 1
        || steps.has(EventKind.SWITCHOVER)) {
      return false;
    }
    if (winnersStart().isEmpty()) {
      return !act.is(AdminOperation.SETTINGS); // the winner's history is missing
    }
    return cause().filter(cause -> mayCause(act, cause)).isPresent();
  }

  private static boolean mayCause(Act act, ElectionCause cause) {
    return switch (cause) {
      case MEMBERSHIP_CHANGE -> act.is(AdminOperation.MEMBERS);
      case PROMOTION_OR_TRANSFER ->
          act.is(AdminOperation.SWITCHOVER) || act.is(AdminOperation.PROMOTION);
      case REELECTION, TIMEOUT, TAKEOVER, ADDRESS_CHANGE -> false;
    };
  }

  private String leader() {
    if (elected == null) {
      return "";
    }
    return elected.event().is(EventKind.FOLLOWING)
        ? elected.event().text(Detail.LEADER)
        : elected.node();
  }

  private Optional<Event> winnersStart() {
    return steps.of(EventKind.ELECTION_STARTED).stream()
        .filter(step -> step.node().equals(leader()))
        .map(RecordedEvent::event)
        .reduce((earlier, later) -> later);
  }

  private Optional<ElectionCause> cause() {
    return winnersStart().flatMap(event -> event.constant(Detail.CAUSE, ElectionCause.class));
  }

  Incident toIncident() {
    List<String> parts = new ArrayList<>();
    if (outage != null) {
      parts.add(outage.event().text());
    }
    steps
        .last(EventKind.LEADER_LOST)
        .ifPresent(
            lost ->
                parts.add(
                    "contact with the leader " + lost.event().text(Detail.LEADER) + " was lost"));
    steps
        .last(EventKind.SWITCHOVER)
        .ifPresent(step -> parts.add(step.node() + " " + step.event().text()));
    steps.of(EventKind.PAUSED).stream()
        .map(step -> step.node() + " was paused")
        .distinct()
        .forEach(parts::add);
    if (elected == null) {
      steps
          .last(EventKind.ELECTION_BLOCKED)
          .ifPresent(step -> parts.add(step.node() + " " + step.event().text()));
    } else {
      parts.add(
          leader() + " leads in epoch " + elected.event().number(Detail.EPOCH) + describeCause());
    }
    return new Incident(
        outage == null ? "election" : "outage",
        leader(),
        String.join("; ", parts),
        outage != null,
        isOngoing(),
        steps.all());
  }

  private String describeCause() {
    return cause().map(this::describe).orElse("");
  }

  private String describe(ElectionCause cause) {
    return switch (cause) {
      case TIMEOUT, TAKEOVER -> " after an election";
      case PROMOTION_OR_TRANSFER ->
          steps.has(EventKind.SWITCHOVER)
              ? ""
              : " after a shutdown, switchover or promotion, whose request no reporting node remembers";
      case MEMBERSHIP_CHANGE -> " after a membership change";
      case ADDRESS_CHANGE -> " after the members' addresses changed";
      case REELECTION -> "";
    };
  }
}
