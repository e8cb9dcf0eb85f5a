package io.quorate.http.events;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.access.Client;
import io.quorate.access.Login;
import io.quorate.audit.AuditedWrite;
import io.quorate.audit.PrefixDeletion;
import io.quorate.core.data.Key;
import io.quorate.core.data.Revision;
import io.quorate.events.RecordedEvent;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A delete by prefix whose pages two leaders have served. */
final class PrefixEventsTest {
  private static final Client OPS = new Client("ops", "192.0.2.1", false);

  private final PrefixDeletion start = part(1, "p/", 1_000);
  private final PrefixDeletion rest = part(2, "p/", 5_000);

  /** The part of epoch 1 is the start, and that of a later epoch is the rest. */
  private static PrefixDeletion part(long epoch, String prefix, long millis) {
    return new PrefixDeletion(
        OPS,
        Key.of(prefix),
        10,
        millis,
        millis,
        new Revision(epoch, 11),
        new Revision(epoch, 20),
        epoch > 1,
        epoch == 1,
        AuditedWrite.Outcome.CONFIRMED);
  }

  private static List<String> lines(PrefixDeletion... parts) {
    List<RecordedEvent> events =
        Stream.of(parts).map(part -> PrefixEvents.of(part, "a", Login.NODE)).toList();
    return PrefixEvents.joined(events).stream().map(joined -> joined.event().text()).toList();
  }

  private static RecordedEvent lastKeyOf(PrefixDeletion part) {
    var write =
        new AuditedWrite(
            1,
            part.timeMillis(),
            0,
            OPS,
            AuditedWrite.Operation.DELETE_PREFIX,
            Key.of("p/" + part.last()),
            part.last(),
            part.outcome());
    return PrefixEvents.ofKey(WriteEvents.of(write, "a", Login.NODE), part, Login.NODE);
  }

  @Test
  void partsAreOneEventWithTheRevisionBeforeTheFirst() {
    assertThat(lines(start, rest))
        .containsExactly(
            "ops at 192.0.2.1: deleted 20 keys with the prefix p/; the revision before is 1.10");
  }

  @Test
  void partWithoutTheOtherSaysSo() {
    assertThat(lines(start)).singleElement().asString().contains("more remained");
    assertThat(lines(rest)).singleElement().asString().contains("earlier pages");
  }

  @Test
  void anotherPrefixAndAMuchLaterPageAreOtherDeletes() {
    assertThat(lines(start, part(2, "q/", 5_000))).hasSize(2);
    assertThat(lines(start, part(2, "p/", 100_000))).hasSize(2);
  }

  @Test
  void writesOfSingleKeysStayApart() {
    assertThat(PrefixEvents.joined(List.of(lastKeyOf(start), lastKeyOf(rest)))).hasSize(2);
  }
}
