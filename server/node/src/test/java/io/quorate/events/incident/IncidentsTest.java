package io.quorate.events.incident;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.events.AdminOperation;
import io.quorate.events.Detail;
import io.quorate.events.Event;
import io.quorate.events.EventKind;
import io.quorate.events.RecordedEvent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class IncidentsTest {
  private final List<RecordedEvent> events = new ArrayList<>();

  private void add(long millis, String node, Event event) {
    events.add(RecordedEvent.once("id-" + events.size(), node, event, millis));
  }

  private void request(long fromMillis, long toMillis, AdminOperation operation, String outcome) {
    for (EventKind kind : List.of(EventKind.ADMIN_STARTED, EventKind.ADMIN_ENDED)) {
      add(
          kind == EventKind.ADMIN_STARTED ? fromMillis : toMillis,
          "a",
          Event.of(kind, "ops: " + operation.label() + ": " + outcome)
              .with(Detail.OPERATION, operation.label())
              .with(Detail.OUTCOME, outcome));
    }
  }

  /** An outage of 100 ms. */
  private void elect(long millis, String winner, long epoch, String cause) {
    Event outage = Event.of(EventKind.OUTAGE, "outage").with(Detail.DURATION_MS, 100);
    events.add(new RecordedEvent("outage-" + epoch, "", outage, millis, millis + 100, 1));
    add(millis + 10, winner, Event.of(EventKind.ELECTION_STARTED, "").with(Detail.CAUSE, cause));
    add(millis + 20, "c", Event.of(EventKind.VOTE, "").with(Detail.EPOCH, epoch));
    add(millis + 30, winner, Event.of(EventKind.ELECTION_WON, "").with(Detail.EPOCH, epoch));
  }

  private void member(long millis, String name, String to) {
    add(
        millis,
        "a",
        Event.of(EventKind.MEMBER_CHANGED, name + " is " + to)
            .with(Detail.MEMBER, name)
            .with(Detail.TO, to));
  }

  private void follower(long millis, EventKind kind, String name) {
    add(millis, "a", Event.of(kind, "follower " + name + " is silent").with(Detail.FOLLOWER, name));
  }

  private List<String> lines() {
    events.sort(Comparator.comparingLong(RecordedEvent::timeMillis));
    List<Incident> incidents = Incidents.of(events, Map.of("a:1", "a", "b:1", "b", "c:1", "c"));
    assertThat(incidents.stream().flatMap(incident -> incident.steps().stream()))
        .containsExactlyInAnyOrderElementsOf(events);
    return incidents.stream()
        .map(incident -> incident.text() + (incident.ongoing() ? " (ongoing)" : ""))
        .toList();
  }

  private void addNode() {
    elect(1_000, "a", 2, "membership_change");
    member(1_150, "d", "learner");
    elect(60_000, "a", 3, "membership_change");
    member(60_150, "c", Event.ABSENT);
    member(60_150, "d", "voter");
    follower(60_300, EventKind.FOLLOWER_UP, "b");
  }

  @Test
  void membershipChangeIsOneLine() {
    request(900, 60_120, AdminOperation.MEMBERS, "done");
    addNode();
    assertThat(lines())
        .containsExactly("ops: members: done; writes paused 2 times, for 200 ms in all");
  }

  @Test
  void membershipChangeWithoutItsRequestSaysSo() {
    addNode();
    assertThat(lines())
        .singleElement()
        .asString()
        .contains("d is learner, c is absent, d is voter", "no reporting node remembers who");
  }

  @Test
  void failoverIsNotBlamedOnARequestJustBefore() {
    request(900, 1_120, AdminOperation.SWITCHOVER, "done");
    elect(1_000, "b", 2, "promotion_or_transfer");
    elect(2_000, "c", 3, "timeout");
    assertThat(lines())
        .containsExactly(
            "ops: switchover: done; writes paused for 100 ms",
            "outage; c leads in epoch 3 after an election");
  }

  @Test
  void electionJustBeforeARequestIsNotItsEffect() {
    elect(1_000, "b", 2, "promotion_or_transfer");
    request(2_000, 2_100, AdminOperation.SWITCHOVER, "done");
    assertThat(lines()).hasSize(2).endsWith("ops: switchover: done");
  }

  @Test
  void refusedRequestHasNoEffects() {
    request(900, 910, AdminOperation.SWITCHOVER, "refused");
    elect(1_000, "b", 2, "promotion_or_transfer");
    assertThat(lines()).hasSize(2).startsWith("ops: switchover: refused");
  }

  @Test
  void absenceLastsUntilTheNodeHasCaughtUpUnderAnyName() {
    follower(1_000, EventKind.FOLLOWER_DOWN, "b:1");
    assertThat(lines()).containsExactly("b is silent (ongoing)");
    add(20_000, "b", Event.of(EventKind.STARTED, "started"));
    follower(21_000, EventKind.FOLLOWER_UP, "b");
    assertThat(lines())
        .containsExactly("b was unavailable for at least 20.0 s; started; has caught up");
  }

  @Test
  void absentNodeWithAnUnknownIdIsNotSaidToBeRemoved() {
    follower(1_000, EventKind.FOLLOWER_DOWN, "d");
    assertThat(lines()).containsExactly("d was unavailable, and no node has reported its return");
  }

  @Test
  void pauseOfTheLeaderExplainsItsOutage() {
    events.add(
        new RecordedEvent("outage", "", Event.of(EventKind.OUTAGE, "outage"), 1_000, 4_000, 1));
    add(4_000, "a", Event.of(EventKind.PAUSED, "resumed").with(Detail.DURATION_MS, 3_000));
    assertThat(lines()).containsExactly("outage; a was paused");
  }

  @Test
  void problemAndItsEndAreOneLine() {
    add(1_000, "a", Event.of(EventKind.PROBLEM, "slow").with(Detail.PROBLEM, "disk_slow"));
    add(9_000, "a", Event.of(EventKind.PROBLEM_RESOLVED, "").with(Detail.PROBLEM, "disk_slow"));
    assertThat(lines()).containsExactly("a: slow (resolved after 8.0 s)");
  }
}
