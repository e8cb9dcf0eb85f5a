package io.quorate.admin.backup.past;

import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** Formats times with their zone, in a form that {@code --at} takes. */
public final class Times {

  private static final DateTimeFormatter FORMAT =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss.SSS", Locale.ROOT);

  private Times() {}

  public static String format(long millis, ZoneId zone) {
    ZonedDateTime time = Instant.ofEpochMilli(millis).atZone(zone);
    boolean utc = time.getOffset().getTotalSeconds() == 0;
    return FORMAT.format(time) + " " + (utc ? "UTC" : time.getOffset().getId());
  }

  /** A length of time, rounded up to a unit that suits it. */
  public static String span(long millis) {
    if (millis < 2_000) {
      return millis + " ms";
    }
    long seconds = (millis + 999) / 1_000;
    if (seconds < 120) {
      return seconds + " s";
    }
    long minutes = (seconds + 59) / 60;
    return minutes < 120 ? minutes + " min" : (minutes + 59) / 60 + " h";
  }
}
