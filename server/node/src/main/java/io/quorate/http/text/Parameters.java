package io.quorate.http.text;

import io.quorate.command.Durations;
import io.quorate.core.data.Key;
import io.quorate.core.data.Revision;
import io.quorate.core.data.ZoneSettings;
import io.quorate.core.kv.Change;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Parses the query parameters that docs/reference/api.md describes. */
public final class Parameters {

  /** The value of {@code w} for a majority of the followers. */
  public static final String MAJORITY = "majority";

  /** A hundred years. */
  private static final long MAX_TTL_MILLIS = TimeUnit.DAYS.toMillis(36_500);

  private static final int MAX_DIGITS = 12;

  private Parameters() {}

  /** Which of a key's values a read wants. */
  public enum Consistency {
    CONFIRMED,
    LOCAL
  }

  /** How many followers must acknowledge a write with this {@code w}; empty for the default. */
  public static int quorum(
      String quorum, QuorumRange range, int defaultQuorum, ValidationErrors errors) {
    long number =
        switch (quorum) {
          case "" -> defaultQuorum;
          case "auto" -> range.automatic();
          case MAJORITY -> range.majority();
          case "all" -> range.followers();
          default -> number(quorum);
        };
    if (range.contains(number)) {
      return (int) number;
    }
    String sent =
        quorum.isEmpty()
            ? "w is not set, which means " + defaultQuorum
            : "w=" + PercentEncoding.excerpt(quorum);
    return errors.badRequest(
        sent + ": w takes " + range.describe() + ", auto, majority or all", defaultQuorum);
  }

  /**
   * The parameter {@code zones}. A number above {@code possible} is an error, but is returned,
   * because the write may be a retry.
   */
  public static int zones(Query query, int possible, ValidationErrors errors) {
    String text = query.parameter(QueryParameter.ZONES, errors);
    long number = number(text);
    if (number < 1 || number > possible) {
      errors.invalid("zones", text, describeZones(possible));
    }
    return (int) Math.max(1, Math.min(number, ZoneSettings.MAX_ZONES));
  }

  /** Describes the numbers of zones that a write may request. */
  public static String describeZones(int possible) {
    return possible == 1
        ? "only 1, until the nodes have different values of ZONE"
        : "1 to " + possible + ", the number of zones";
  }

  /** A parameter that is {@code true} or {@code false}; false if omitted. */
  public static boolean flag(Query query, QueryParameter name, ValidationErrors errors) {
    String text = query.parameter(name, errors);
    return switch (text) {
      case "true" -> true;
      case "", "false" -> false;
      default -> errors.invalid(name.text(), text, "true or false", false);
    };
  }

  /** {@code limit} of a report: how many rows a list may have. */
  public static int limit(Query query, int defaultLimit, int maxLimit, ValidationErrors errors) {
    String text = query.parameter(QueryParameter.LIMIT, errors);
    long number = text.isEmpty() ? defaultLimit : number(text);
    return number >= 1 && number <= maxLimit
        ? (int) number
        : errors.invalid("limit", text, "a number from 1 to " + maxLimit, defaultLimit);
  }

  /** {@code timeout}, in nanoseconds. */
  public static long timeoutNanos(Query query, long defaultNanos, ValidationErrors errors) {
    String text = query.parameter(QueryParameter.TIMEOUT, errors);
    if (text.isEmpty()) {
      return defaultNanos;
    }
    OptionalLong nanos = parseTimeout(text);
    return nanos.isPresent()
        ? nanos.getAsLong()
        : errors.invalid(
            "timeout",
            text,
            "a number with its unit, such as 250ms or 2s, above 0 and up to 3600s",
            defaultNanos);
  }

  /** {@code ttl}, as {@link Change#ttlMillis}; 0 if omitted. */
  public static long ttlMillis(Query query, ValidationErrors errors) {
    String text = query.parameter(QueryParameter.TTL, errors);
    return text.isEmpty() ? 0 : ttlMillis(text, errors);
  }

  /** The milliseconds in the text of a {@code ttl}. */
  public static long ttlMillis(String text, ValidationErrors errors) {
    if (text.equals("keep")) {
      return Change.KEEP_TTL;
    }
    return lifetimeMillis("ttl", text, "keep, or ", errors);
  }

  /** {@code grace}, as {@link Change#graceMillis}; 0 if omitted. */
  public static long graceMillis(Query query, ValidationErrors errors) {
    String text = query.parameter(QueryParameter.GRACE, errors);
    return text.isEmpty() ? 0 : graceMillis(text, errors);
  }

  /** The milliseconds in the text of a {@code grace}. */
  public static long graceMillis(String text, ValidationErrors errors) {
    if (text.equals("none")) {
      return Change.NO_GRACE;
    }
    return lifetimeMillis("grace", text, "none, or ", errors);
  }

  /** The milliseconds in the text of a {@code ttl_if_new}. */
  public static long ttlIfNewMillis(String text, ValidationErrors errors) {
    return lifetimeMillis("ttl_if_new", text, "", errors);
  }

  private static long lifetimeMillis(
      String name, String text, String alternatives, ValidationErrors errors) {
    long millis = Durations.millis(text);
    return millis > 0 && millis <= MAX_TTL_MILLIS
        ? millis
        : errors.invalid(
            name,
            text,
            alternatives
                + "a number with its unit (ms, s, m, h or d), above 0 and up to "
                + TimeUnit.MILLISECONDS.toDays(MAX_TTL_MILLIS)
                + "d",
            0L);
  }

  /** {@code consistency} of a read. */
  public static Consistency consistency(
      Query query, Consistency defaultConsistency, ValidationErrors errors) {
    String text = query.parameter(QueryParameter.CONSISTENCY, errors);
    return switch (text) {
      case "" -> defaultConsistency;
      case "confirmed" -> Consistency.CONFIRMED;
      case "local" -> Consistency.LOCAL;
      default -> errors.invalid("consistency", text, "confirmed or local", defaultConsistency);
    };
  }

  /** {@code max_lag}, in versions; unlimited if omitted. */
  public static long maxLag(Query query, ValidationErrors errors) {
    String text = query.parameter(QueryParameter.MAX_LAG, errors);
    long number = text.isEmpty() ? Long.MAX_VALUE : number(text);
    return number >= 0
        ? number
        : errors.invalid("max_lag", text, "a number of versions, 0 or more", 0L);
  }

  /** Parses a revision parameter; empty if omitted. */
  public static Optional<Revision> revision(
      Query query, QueryParameter name, ValidationErrors errors) {
    String text = query.parameter(name, errors);
    return text.isEmpty() ? Optional.empty() : revision(name.text(), name + "=", text, errors);
  }

  /**
   * Parses a revision from a source other than the query.
   *
   * @param name the header or field that holds the revision
   * @param errorPrefix precedes the value in the error message
   */
  public static Optional<Revision> revision(
      String name, String errorPrefix, String text, ValidationErrors errors) {
    Optional<Revision> revision = revision(text);
    return revision.isPresent()
        ? revision
        : errors.badRequest(
            errorPrefix
                + PercentEncoding.excerpt(text)
                + ": "
                + name
                + " takes a revision such as 1.42: epoch and version",
            revision);
  }

  /** Parses a revision in canonical form, without leading zeros. Empty for any other text. */
  public static Optional<Revision> revision(String text) {
    return Revision.parse(text).filter(revision -> revision.toString().equals(text));
  }

  /** Parses a key or key prefix. Returns an empty key if the parameter is omitted or empty. */
  public static Key keyOrPrefix(Query query, QueryParameter name, ValidationErrors errors) {
    String encoded = query.encodedOnce(name, errors);
    byte[] bytes = PercentEncoding.decode(encoded);
    String problem;
    if (bytes == null) {
      problem = "is not percent-encoded: each % needs two hexadecimal digits";
    } else if (bytes.length > Key.MAX_BYTES) {
      problem = "has " + bytes.length + " bytes";
    } else if (!PercentEncoding.isUtf8(bytes)) {
      problem = "is not UTF-8";
    } else {
      return new Key(bytes);
    }
    return errors.badRequest(
        name
            + "="
            + PercentEncoding.excerpt(encoded)
            + " "
            + problem
            + "; "
            + name
            + " takes up to 512 bytes of UTF-8",
        PercentEncoding.NO_KEY);
  }

  /** Parses a parameter that may have any bytes, or none. Returns null if it is omitted. */
  public static byte @Nullable [] bytes(Query query, QueryParameter name, ValidationErrors errors) {
    if (!query.has(name)) {
      return null;
    }
    String encoded = query.encodedOnce(name, errors);
    byte[] bytes = PercentEncoding.decode(encoded);
    if (bytes == null) {
      errors.invalid(
          name.text(), encoded, "percent-encoded bytes: each % needs two hexadecimal digits");
    }
    return bytes;
  }

  /** Parses an unsigned decimal number. Returns -1 for other text and for too many digits. */
  public static long number(String text) {
    if (text.isEmpty() || text.length() > MAX_DIGITS) {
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

  /** Parses a timeout, in nanoseconds. Empty if the text is invalid or out of range. */
  public static OptionalLong parseTimeout(String text) {
    long millis = Durations.millis(text);
    return millis <= 0 || millis > TimeUnit.HOURS.toMillis(1)
        ? OptionalLong.empty()
        : OptionalLong.of(TimeUnit.MILLISECONDS.toNanos(millis));
  }
}
