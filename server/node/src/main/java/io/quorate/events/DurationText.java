package io.quorate.events;

/** A duration in the text of an event. */
public final class DurationText {

  private DurationText() {}

  /** Such as {@code 640 ms}, {@code 2.5 s} or {@code 3 min 20 s}. */
  public static String of(long millis) {
    long seconds = millis / 1_000;
    if (seconds == 0) {
      return millis + " ms";
    }
    if (seconds < 60) {
      return seconds + "." + (millis % 1_000 / 100) + " s";
    }
    return (seconds / 60) + " min " + (seconds % 60) + " s";
  }
}
