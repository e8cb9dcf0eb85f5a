package io.quorate.events.incident;

import io.quorate.events.ClusterEvents;
import io.quorate.events.Detail;
import io.quorate.events.DurationText;
import io.quorate.events.Event;
import io.quorate.events.EventKind;
import io.quorate.events.RecordedEvent;
import java.util.ArrayList;
import java.util.List;

/** One node's start, pause, lag or absence, until the node has caught up again. */
final class NodeTrouble {
  final Steps steps = new Steps();

  private final String node;
  private long lastMillis;

  /** Whether a leader has found the node down or behind, and none has seen it recover. */
  private boolean open;

  private boolean removed;
  private boolean hadLeader;

  NodeTrouble(String node) {
    this.node = node;
  }

  void add(RecordedEvent step) {
    steps.add(step);
    lastMillis = Math.max(lastMillis, step.lastMillis());
    Event event = step.event();
    if (event.is(EventKind.FOLLOWER_DOWN) || event.is(EventKind.FOLLOWER_LAGGING)) {
      open = true;
    } else if (event.is(EventKind.FOLLOWER_UP)) {
      open = false;
    } else if (event.is(EventKind.STARTED)) {
      hadLeader = false;
    }
  }

  void onFollowing() {
    hadLeader = true;
  }

  /** A node that has been elected is back, although no leader reports that. */
  void onElected() {
    hadLeader = true;
    open = false;
  }

  void onRemoved() {
    removed = open;
    open = false;
  }

  /** Whether the node has started and not led or followed yet, as when it waits to be added. */
  boolean awaitsFirstLeader() {
    return steps.has(EventKind.STARTED) && !hadLeader;
  }

  boolean isOpen() {
    return open;
  }

  /** Whether an event of the same node at this time is a further step. */
  boolean lastsUntil(long millis) {
    return open || millis - lastMillis <= ClusterEvents.RELATED_MILLIS;
  }

  /**
   * @param isMember whether the node is known to be a member now. The responding node may lack the
   *     id of a member that is down, and a removed node knows no members
   */
  Incident toIncident(boolean isMember) {
    boolean ongoing = open && isMember;
    List<String> parts = new ArrayList<>();
    if (steps.has(EventKind.FOLLOWER_DOWN)) {
      parts.add(describeAbsence(ongoing));
    } else if (steps.has(EventKind.FOLLOWER_LAGGING)) {
      parts.add(ongoing ? "is behind" : "was behind");
    }
    List<RecordedEvent> pauses = steps.of(EventKind.PAUSED);
    if (!pauses.isEmpty()) {
      long millis =
          pauses.stream().mapToLong(step -> step.event().number(Detail.DURATION_MS)).sum();
      parts.add(
          "was paused for "
              + DurationText.of(millis)
              + (pauses.size() == 1 ? "" : " in " + pauses.size() + " pauses"));
    }
    steps.last(EventKind.STARTED).ifPresent(step -> parts.add(step.event().text()));
    if (steps.of(EventKind.PROBLEM).stream().anyMatch(step -> step.node().equals(node))) {
      parts.add(hadLeader ? "waited for a leader" : "waits for a leader");
    }
    if (steps.has(EventKind.FOLLOWER_REVERTED)) {
      parts.add("had lost writes that it had acknowledged");
    }
    if (parts.isEmpty()) {
      RecordedEvent first = steps.all().get(0);
      parts.add(first.event().is(EventKind.FOLLOWER_UP) ? "is connected" : first.event().text());
    } else if (!open && steps.has(EventKind.FOLLOWER_UP)) {
      parts.add("has caught up");
    }
    boolean warning =
        steps.all().stream()
            .anyMatch(
                step ->
                    step.event().warning() && !(hadLeader && step.event().is(EventKind.PROBLEM)));
    return new Incident(
        "node", node, node + " " + String.join("; ", parts), warning, ongoing, steps.all());
  }

  private String describeAbsence(boolean ongoing) {
    List<RecordedEvent> reports = steps.of(EventKind.FOLLOWER_DOWN);
    if (ongoing) {
      Event latest = reports.get(reports.size() - 1).event();
      return latest.text().replace("follower " + latest.text(Detail.FOLLOWER) + " ", "");
    }
    if (removed || open) {
      return removed
          ? "was unavailable until it was removed"
          : "was unavailable, and no node has reported its return";
    }
    long sinceMillis = reports.get(0).timeMillis();
    return steps
        .last(EventKind.FOLLOWER_UP)
        .filter(up -> up.timeMillis() >= sinceMillis)
        .map(up -> "was unavailable for at least " + DurationText.of(up.timeMillis() - sinceMillis))
        .orElse("was unavailable");
  }
}
