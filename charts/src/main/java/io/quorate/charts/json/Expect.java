package io.quorate.charts.json;

import org.jspecify.annotations.Nullable;

/** Checks that name the invalid field, by its JSON pointer from the value that is being checked. */
public final class Expect {

  /** A failed check. */
  public static final class InvalidFieldException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    public final String pointer;
    public final String expected;

    public InvalidFieldException(String pointer, String expected) {
      super(pointer + ": expected " + expected);
      this.pointer = pointer;
      this.expected = expected;
    }
  }

  private Expect() {}

  public static void that(boolean holds, String pointer, String expected) {
    if (!holds) {
      throw new InvalidFieldException(pointer, expected);
    }
  }

  public static void inRange(String pointer, @Nullable Number value, long min, long max) {
    boolean holds = value != null && min <= value.longValue() && value.longValue() <= max;
    that(holds, pointer, "an integer from " + min + " to " + max);
  }

  /** The value must be null if there is a reason for that, and otherwise as expected. */
  public static void nullFor(
      @Nullable String reason, String pointer, @Nullable Object value, String expected) {
    that(reason == null || value == null, pointer, "null, for " + reason);
    that(reason != null || value != null, pointer, expected);
  }
}
