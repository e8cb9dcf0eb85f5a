package io.quorate.events;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

final class EventLogTest {
  private static final Event STARTED = Event.of(EventKind.ELECTION_STARTED, "started");
  private static final Event FAILED = Event.of(EventKind.ELECTION_FAILED, "failed");

  private long nowMillis;
  private final EventLog log = new EventLog("a", 1, () -> nowMillis++);

  private static Event down(String follower) {
    return Event.of(EventKind.FOLLOWER_DOWN, "down").with(Detail.FOLLOWER, follower);
  }

  @Test
  void flappingFollowerEvictsOnlyItsOwnOldestEvents() {
    log.add(FAILED);
    log.add(down("b"));
    for (int i = 0; i < EventLog.CAPACITY + 10; i++) {
      log.add(down("c"));
    }
    List<RecordedEvent> events = log.since(0);
    assertThat(events)
        .hasSize(EventLog.CAPACITY)
        .extracting(RecordedEvent::event)
        .startsWith(FAILED, down("b"));
    assertThat(events.get(2).timeMillis()).isEqualTo(14);
    assertThat(events).extracting(RecordedEvent::id).doesNotHaveDuplicates();
  }

  @Test
  void retriedElectionsAreCountedUntilSomethingElseHappens() {
    for (int i = 0; i < 3; i++) {
      log.add(STARTED);
      log.add(FAILED);
    }
    log.add(down("b"));
    log.add(STARTED);
    assertThat(log.since(0)).extracting(RecordedEvent::count).containsExactly(3L, 3L, 1L, 1L);
    assertThat(log.since(5)).extracting(RecordedEvent::timeMillis).containsExactly(1L, 6L, 7L);
  }

  @Test
  void electionAfterALongBreakIsANewEvent() {
    log.add(FAILED);
    nowMillis += 60_000;
    log.add(FAILED);
    assertThat(log.since(0)).hasSize(2);
  }

  @Test
  void longTextIsShortened() {
    log.add(FAILED.withText("x".repeat(5_000)));
    assertThat(log.since(0).get(0).event().text())
        .isEqualTo("x".repeat(EventLog.MAX_TEXT_LENGTH) + "...");
  }

  @Test
  void manualDescribesEveryRole() throws IOException {
    String manual = Files.readString(Path.of("../../docs/reference/events.md"));
    for (ObservedRole role : ObservedRole.values()) {
      assertThat(manual).contains("| `" + role.label() + "` |");
    }
  }
}
