package io.quorate.admin.backup.past;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.command.CommandException;
import io.quorate.core.data.Revision;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class MomentParserTest {
  private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");
  private static final Clock CLOCK = Clock.fixed(Instant.parse("2027-01-02T15:00:00Z"), BERLIN);

  @ParameterizedTest
  @ValueSource(strings = {"3.1207", " 3.1207 ", "\"3.1207\""})
  void revisionIsTakenAsItIs(String text) throws CommandException {
    assertThat(MomentParser.parse(text, CLOCK))
        .isEqualTo(new Moment.AtRevision(new Revision(3, 1207), BERLIN));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "10m | 2027-01-02T14:50:00Z",
        "1.5h | 2027-01-02T13:30:00Z",
        "1h 30m ago | 2027-01-02T13:30:00Z",
        "10 Minutes ago | 2027-01-02T14:50:00Z",
        "2 days | 2026-12-31T15:00:00Z",
        "14:30 | 2027-01-02T13:30:00Z",
        "2:30\u202fPM | 2027-01-02T13:30:00Z",
        "12:05am | 2027-01-01T23:05:00Z",
        "yesterday 23:59:59 | 2027-01-01T22:59:59Z",
        "2027-01-01 14:30 | 2027-01-01T13:30:00Z",
        "2027/1/1 14:30:05,25 | 2027-01-01T13:30:05.250Z",
        "2027-01-01T14:30Z | 2027-01-01T14:30:00Z",
        "2027-01-01 14:30 utc | 2027-01-01T14:30:00Z",
        "2027-01-01T14:30:00-0500 | 2027-01-01T19:30:00Z",
        "2027-01-01 14:30 America/New_York | 2027-01-01T19:30:00Z",
        "2027-01-01 14:30:05.120 UTC | 2027-01-01T14:30:05.120Z",
        "2027-01-01 14:30:05.120 Europe/Berlin | 2027-01-01T13:30:05.120Z",
        "2027-01-01T14:30:05.120 | 2027-01-01T13:30:05.120Z",
        "14:30:05.120 | 2027-01-02T13:30:05.120Z",
        "2026-10-25 02:30 +01:00 | 2026-10-25T01:30:00Z"
      })
  void timeOrAgeIsAnInstant(String text, String expected) throws CommandException {
    assertThat(timeOf(text)).isEqualTo(Instant.parse(expected));
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTC", "Europe/Berlin", "Asia/Kolkata", "America/St_Johns"})
  void printedTimeCanBePastedBack(String zone) throws CommandException {
    long millis = CLOCK.millis() - 1_234;
    assertThat(timeOf(Times.format(millis, ZoneId.of(zone))).toEpochMilli()).isEqualTo(millis);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "1207 | a revision such as",
        "1 0m | a revision such as",
        "01/02/2027 14:30 | a revision such as",
        "2027-01-01 | a time with the date",
        "2027-01-01 14:30:05.120 | UTC if it is from quorate events, or Europe/Berlin",
        "14:30 IST | abbreviations are ambiguous",
        "14:30 Mars/Olympus | that exist",
        "2027-02-30 10:00 | that exist",
        "13:00pm | from 1 to 12",
        "16:01 | in the past",
        "2026-10-25 02:30 | +02:00 or +01:00",
        "2026-03-29 02:30 | have not skipped"
      })
  void ambiguousOrImpossibleMomentIsRefused(String text, String remedy) {
    assertThatThrownBy(() -> MomentParser.parse(text, CLOCK)).hasMessageContaining(remedy);
  }

  @Test
  void timeOfAnEventNeedsNoZoneWhileLocalTimeIsUtc() throws CommandException {
    ZoneId london = ZoneId.of("Europe/London");
    Clock clock = CLOCK.withZone(london);
    assertThat(MomentParser.parse("2027-01-01 14:30:05.120", clock))
        .isEqualTo(new Moment.AtTime(Instant.parse("2027-01-01T14:30:05.120Z"), london));
    assertThatThrownBy(() -> MomentParser.parse("2026-07-01 14:30:05.120", clock))
        .hasMessageContaining("a zone after");
  }

  private static Instant timeOf(String text) throws CommandException {
    return ((Moment.AtTime) MomentParser.parse(text, CLOCK)).time();
  }
}
