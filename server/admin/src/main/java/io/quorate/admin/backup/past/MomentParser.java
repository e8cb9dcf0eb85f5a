package io.quorate.admin.backup.past;

import io.quorate.command.CommandException;
import io.quorate.command.Durations;
import io.quorate.core.data.Revision;
import java.time.Clock;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Parses the value of {@code --at}. */
public final class MomentParser {

  /** The forms that {@code --at} takes, for a command's help. */
  public static final String FORMS =
      "a revision such as 3.1207, an age such as 10m, or a time such as 14:30 or"
          + " 2027-01-01T14:30Z";

  /**
   * {@code quorate events} prints UTC in this form, and applications log their local time in it.
   */
  private static final Pattern EVENT_TIME =
      Pattern.compile("\\d{4}-\\d\\d-\\d\\d \\d\\d:\\d\\d:\\d\\d\\.\\d{3}");

  private static final Pattern TIME =
      Pattern.compile(
          "(?:(?<date>\\d{4}[-/]\\d\\d?[-/]\\d\\d?|today|yesterday)[T _])?"
              + "(?<hour>\\d\\d?):(?<minute>\\d\\d)(?::(?<second>\\d\\d)(?:[.,](?<fraction>\\d{1,9}))?)?"
              + "(?: ?(?<half>am|pm)\\b)? ?(?<zone>[-+A-Z].*)?",
          Pattern.CASE_INSENSITIVE);

  private static final Pattern OFFSET = Pattern.compile("Z|UTC|GMT|[-+]\\d\\d(:?\\d\\d)?");
  private static final Pattern AGE_WORD =
      Pattern.compile("(?<=\\d) ?(?:(s)ec(?:ond)?|(m)in(?:ute)?|(h)(?:ou)?r|(d)ay)s?");
  private static final int HALF_DAY_HOURS = 12;
  private static final int NANO_DIGITS = 9;

  private final String typed;
  private final Clock clock;

  private MomentParser(String typed, Clock clock) {
    this.typed = typed;
    this.clock = clock;
  }

  /** Parses by this machine's clock and zone. Without a text, the moment is the latest. */
  public static Moment parse(@Nullable String text) throws CommandException {
    Clock clock = Clock.system(ZoneId.systemDefault());
    return text == null ? new Moment.Latest(clock.getZone()) : parse(text, clock);
  }

  static Moment parse(String text, Clock clock) throws CommandException {
    return new MomentParser(text, clock).moment();
  }

  private Moment moment() throws CommandException {
    // Copied text can have no-break spaces, and an ETag has quotes.
    String text = typed.replaceAll("[\\s\\p{Zs}\"]+", " ").strip();
    Optional<Revision> revision = Revision.parse(text);
    if (revision.isPresent()) {
      return new Moment.AtRevision(revision.get(), clock.getZone());
    }
    long ageMillis = ageMillis(text);
    if (ageMillis >= 0 && ageMillis <= clock.millis()) {
      return new Moment.AtTime(Instant.ofEpochMilli(clock.millis() - ageMillis), clock.getZone());
    }
    Matcher parts = TIME.matcher(text);
    if (!parts.matches()) {
      throw refusal(text.matches("\\d{4}-\\d\\d-\\d\\d") ? "a time with the date" : FORMS);
    }
    try {
      if (EVENT_TIME.matcher(text).matches()) {
        requireLocalTimeIsUtc(parts);
      }
      return time(parts, zone(parts));
    } catch (DateTimeException invalid) {
      throw refusal("a date, time and zone that exist");
    }
  }

  private void requireLocalTimeIsUtc(Matcher parts) throws CommandException {
    ZoneId zone = clock.getZone();
    LocalDateTime local = date(parts.group("date"), zone).atTime(timeOfDay(parts));
    if (!zone.getRules().getValidOffsets(local).equals(List.of(ZoneOffset.UTC))) {
      throw refusal(
          "a zone after a time in this form: UTC if it is from quorate events, or "
              + (zone.getId().contains("/") ? zone : zone.getRules().getOffset(local))
              + " if it is this machine's local time");
    }
  }

  private static long ageMillis(String text) {
    String age = text.toLowerCase(Locale.ROOT).replaceFirst(" ago$", "");
    return Durations.millis(
        AGE_WORD.matcher(age).replaceAll("$1$2$3$4").replaceAll("(?<=[a-z]) | (?=[a-z])", ""));
  }

  private ZoneId zone(Matcher parts) throws CommandException {
    String name = parts.group("zone");
    if (name == null) {
      return clock.getZone();
    }
    String upper = name.toUpperCase(Locale.ROOT);
    if (OFFSET.matcher(upper).matches()) {
      return ZoneId.of(upper);
    }
    if (name.contains("/")) {
      return ZoneId.of(name);
    }
    throw refusal("a zone such as UTC, +01:00 or Europe/Berlin; abbreviations are ambiguous");
  }

  private Moment time(Matcher parts, ZoneId zone) throws CommandException {
    LocalDateTime local = date(parts.group("date"), zone).atTime(timeOfDay(parts));
    List<ZoneOffset> offsets = zone.getRules().getValidOffsets(local);
    if (offsets.isEmpty()) {
      throw refusal("a time that the clocks of " + zone + " have not skipped");
    }
    if (offsets.size() > 1) {
      throw refusal(
          "the offset "
              + offsets.get(0)
              + " or "
              + offsets.get(1)
              + " with it, because that time occurs twice in "
              + zone);
    }
    Instant time = local.toInstant(offsets.get(0));
    if (time.isAfter(clock.instant())) {
      throw refusal("a time in the past; it is now " + Times.format(clock.millis(), zone));
    }
    return new Moment.AtTime(time, zone);
  }

  private LocalDate date(@Nullable String text, ZoneId zone) {
    LocalDate today = LocalDate.now(clock.withZone(zone));
    if (text == null || text.equalsIgnoreCase("today")) {
      return today;
    }
    if (text.equalsIgnoreCase("yesterday")) {
      return today.minusDays(1);
    }
    String[] fields = text.split("[-/]", -1);
    return LocalDate.of(
        Integer.parseInt(fields[0]), Integer.parseInt(fields[1]), Integer.parseInt(fields[2]));
  }

  private LocalTime timeOfDay(Matcher parts) throws CommandException {
    int hour = Integer.parseInt(parts.group("hour"));
    String half = parts.group("half");
    if (half != null) {
      if (hour < 1 || hour > HALF_DAY_HOURS) {
        throw refusal("an hour from 1 to 12 with am or pm");
      }
      hour = hour % HALF_DAY_HOURS + (half.equalsIgnoreCase("pm") ? HALF_DAY_HOURS : 0);
    }
    String second = parts.group("second");
    String fraction = parts.group("fraction");
    return LocalTime.of(
        hour,
        Integer.parseInt(parts.group("minute")),
        second == null ? 0 : Integer.parseInt(second),
        fraction == null
            ? 0
            : Integer.parseInt(fraction + "0".repeat(NANO_DIGITS - fraction.length())));
  }

  private CommandException refusal(String expected) {
    return CommandException.flag("--at", typed, expected);
  }
}
