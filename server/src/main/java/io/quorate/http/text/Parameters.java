package io.quorate.http.text;

import io.quorate.core.data.Key;
import io.quorate.core.data.Revision;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/** Reads the query parameters that docs/api.md describes. */
public final class Parameters {

  /** A hundred years. */
  private static final long MAX_TTL_MILLIS = TimeUnit.DAYS.toMillis(36_500);

  private static final int MOST_DIGITS = 12;

  private Parameters() {}

  /** Which of a key's values a read wants. */
  public enum Consistency {
    CONFIRMED,
    LOCAL
  }

  /** {@code w}: how many followers must have confirmed a write. */
  public static int quorum(Query query, QuorumRange range, int defaultQuorum, Faults faults) {
    String text = query.parameter("w", faults);
    long number =
        switch (text) {
          case "" -> defaultQuorum;
          case "majority" -> range.majority();
          case "all" -> range.followers();
          default -> number(text);
        };
    if (range.takes(number)) {
      return (int) number;
    }
    String sent =
        text.isEmpty()
            ? "w is not set, which means " + defaultQuorum
            : "w=" + PercentCode.shown(text);
    return faults.badRequest(
        sent + ": w takes " + range.numbers() + ", majority or all", defaultQuorum);
  }

  /** A parameter that is {@code true} or {@code false}; false if it is left out. */
  public static boolean flag(Query query, String name, Faults faults) {
    String text = query.parameter(name, faults);
    return switch (text) {
      case "true" -> true;
      case "", "false" -> false;
      default ->
          faults.badRequest(
              name + "=" + PercentCode.shown(text) + ": " + name + " takes true or false", false);
    };
  }

  /** {@code timeout}, in nanoseconds. */
  public static long timeoutNanos(Query query, long defaultNanos, Faults faults) {
    String text = query.parameter("timeout", faults);
    if (text.isEmpty()) {
      return defaultNanos;
    }
    OptionalLong nanos = TimeText.timeoutNanos(text);
    return nanos.isPresent()
        ? nanos.getAsLong()
        : faults.badRequest(
            "timeout=" + PercentCode.shown(text) + ": timeout takes " + TimeText.TIMEOUT,
            defaultNanos);
  }

  /** {@code ttl}: after how many milliseconds a value expires; 0 if it is left out. */
  public static long ttlMillis(Query query, Faults faults) {
    String text = query.parameter("ttl", faults);
    return text.isEmpty() ? 0 : ttlMillis(text, faults);
  }

  /** The milliseconds in the text of a {@code ttl}. */
  public static long ttlMillis(String text, Faults faults) {
    long millis = TimeText.millis(text);
    return millis > 0 && millis <= MAX_TTL_MILLIS
        ? millis
        : faults.badRequest(
            "ttl="
                + PercentCode.shown(text)
                + ": ttl takes a number with its unit, such as 500ms or 30s, above 0 and up to "
                + MAX_TTL_MILLIS / 1000
                + "s",
            0L);
  }

  /** {@code consistency} of a read. */
  public static Consistency consistency(Query query, Consistency whenLeftOut, Faults faults) {
    String text = query.parameter("consistency", faults);
    return switch (text) {
      case "" -> whenLeftOut;
      case "confirmed" -> Consistency.CONFIRMED;
      case "local" -> Consistency.LOCAL;
      default ->
          faults.badRequest(
              "consistency=" + PercentCode.shown(text) + ": consistency takes confirmed or local",
              whenLeftOut);
    };
  }

  /** {@code max_lag}, in versions; unlimited if it is left out. */
  public static long maxLag(Query query, Faults faults) {
    String text = query.parameter("max_lag", faults);
    long number = text.isEmpty() ? Long.MAX_VALUE : number(text);
    return number >= 0
        ? number
        : faults.badRequest(
            "max_lag="
                + PercentCode.shown(text)
                + ": max_lag takes a number of versions, 0 or more",
            0L);
  }

  /** {@code min_version}: the version that this node must have; empty if it is left out. */
  public static Optional<Revision> minVersion(Query query, Faults faults) {
    return token(query, "min_version", faults);
  }

  /** A parameter that is a token; empty if it is left out. */
  public static Optional<Revision> token(Query query, String name, Faults faults) {
    String text = query.parameter(name, faults);
    return text.isEmpty() ? Optional.empty() : token(name, name + "=", text, faults);
  }

  /**
   * A token that does not come from the query.
   *
   * @param name of the field that holds it
   * @param shown printed before the value if that is wrong
   */
  public static Optional<Revision> token(String name, String shown, String text, Faults faults) {
    Optional<Revision> token = token(text);
    return token.isPresent()
        ? token
        : faults.badRequest(
            shown
                + PercentCode.shown(text)
                + ": "
                + name
                + " takes a token such as 1.42: epoch and version",
            token);
  }

  /** Empty if the text is no token: a token has one spelling, without leading zeros. */
  public static Optional<Revision> token(String text) {
    return Revision.parse(text).filter(token -> token.toString().equals(text));
  }

  /** A key or the beginning of one; empty where the parameter is left out or is empty. */
  public static Key bound(Query query, String name, Faults faults) {
    String encoded = query.encodedOnce(name, faults);
    byte[] bytes = PercentCode.decode(encoded);
    String wrong;
    if (bytes == null) {
      wrong = "is not percent-encoded: each % needs two hexadecimal digits";
    } else if (bytes.length > Key.MAX_BYTES) {
      wrong = "has " + bytes.length + " bytes";
    } else if (!PercentCode.isUtf8(bytes)) {
      wrong = "is not UTF-8";
    } else {
      return new Key(bytes);
    }
    return faults.badRequest(
        name
            + "="
            + PercentCode.shown(encoded)
            + " "
            + wrong
            + "; "
            + name
            + " takes up to 512 bytes of UTF-8",
        PercentCode.NO_KEY);
  }

  /** A number of nothing but digits; -1 for anything else, and for more digits than make sense. */
  public static long number(String text) {
    if (text.isEmpty() || text.length() > MOST_DIGITS) {
      return -1;
    }
    long number = 0;
    for (int i = 0; i < text.length(); i++) {
      int digit = text.charAt(i) - '0';
      if (digit < 0 || digit > 9) {
        return -1;
      }
      number = number * 10 + digit;
    }
    return number;
  }
}
