package io.quorate.http.admin;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import io.quorate.http.text.JsonText;
import io.quorate.http.text.Parameters;
import io.quorate.http.text.PercentEncoding;
import io.quorate.http.text.QuorumRange;
import io.quorate.http.text.ValidationErrors;
import io.quorate.replication.api.Settings;
import java.io.CharConversionException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Parses a settings patch: a JSON object with any of {@code write_quorum}, {@code min_delay_ms},
 * {@code max_delay_ms}, {@code write_timeout_ms} and {@code followers}, which maps follower ids to
 * delay overrides. The entire patch is rejected if any field is invalid, unknown or duplicated.
 */
final class SettingsPatch {

  private static final double NANOS_PER_MILLI = 1e6;
  private static final int MAX_DELAY_MILLIS = 60_000;
  private static final int MAX_TIMEOUT_MILLIS = 3_600_000;

  private final QuorumRange range;
  private final List<String> followerIds;
  private final ValidationErrors errors;
  private int writeQuorum;
  private long minDelayNanos;
  private long maxDelayNanos;
  private long writeTimeoutNanos;
  private final Map<Integer, Settings.Delay> ownDelays;

  /** The per-follower delays in the patch. A null value removes the follower's override. */
  private final Map<Integer, Settings.@Nullable Delay> patched = new HashMap<>();

  private SettingsPatch(
      Settings current, QuorumRange range, List<String> followerIds, ValidationErrors errors) {
    this.range = range;
    this.followerIds = followerIds;
    this.ownDelays = new HashMap<>(current.delayOverrides());
    this.errors = errors;
    this.writeQuorum = current.writeQuorum();
    this.minDelayNanos = current.minDelayNanos();
    this.maxDelayNanos = current.maxDelayNanos();
    this.writeTimeoutNanos = current.writeTimeoutNanos();
  }

  /**
   * Returns the settings with the patch applied.
   *
   * @param followerIds in configuration order
   */
  static Settings apply(
      byte[] patch,
      Settings current,
      QuorumRange range,
      List<String> followerIds,
      ValidationErrors errors) {
    SettingsPatch settings = new SettingsPatch(current, range, followerIds, errors);
    try (JsonParser parser = JsonText.FACTORY.createParser(patch)) {
      settings.read(parser);
    } catch (JsonProcessingException malformed) {
      errors.badRequest("the body is not a JSON object: " + JsonText.describe(malformed));
    } catch (CharConversionException otherEncoding) {
      errors.badRequest("the body is not a JSON object: it is not UTF-8");
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    settings.checkOrder("", settings.minDelayNanos, settings.maxDelayNanos);
    settings.patched.forEach(settings::delayOverride);
    return new Settings(
        settings.writeQuorum,
        settings.minDelayNanos,
        settings.maxDelayNanos,
        settings.writeTimeoutNanos,
        settings.ownDelays);
  }

  private void delayOverride(int follower, Settings.@Nullable Delay delay) {
    if (delay == null) {
      ownDelays.remove(follower);
    } else {
      ownDelays.put(follower, delay);
    }
  }

  private void checkOrder(String prefix, long minNanos, long maxNanos) {
    if (minNanos > maxNanos) {
      errors.badRequest(
          prefix
              + "min_delay_ms would be "
              + minNanos / NANOS_PER_MILLI
              + " and max_delay_ms "
              + maxNanos / NANOS_PER_MILLI
              + "; min_delay_ms must not be above max_delay_ms");
    }
  }

  private void read(JsonParser parser) throws IOException {
    if (parser.nextToken() != JsonToken.START_OBJECT) {
      errors.badRequest("the body is not a JSON object");
    }
    while (!errors.any() && parser.nextToken() == JsonToken.FIELD_NAME) {
      readField(parser, parser.currentName(), parser.nextToken());
    }
    if (!errors.any() && parser.nextToken() != null) {
      errors.badRequest("the body continues after the JSON object");
    }
  }

  private void readField(JsonParser parser, String name, JsonToken token) throws IOException {
    switch (name) {
      case "write_quorum" -> writeQuorum = quorum(parser, token);
      case "min_delay_ms" -> {
        minDelayNanos = delayNanos(parser, name, token);
        ownDelays.clear();
      }
      case "max_delay_ms" -> {
        maxDelayNanos = delayNanos(parser, name, token);
        ownDelays.clear();
      }
      case "write_timeout_ms" -> writeTimeoutNanos = timeoutNanos(parser, name, token);
      case "followers" -> followers(parser, token);
      default ->
          errors.badRequest(
              PercentEncoding.excerpt(name)
                  + " is not a setting; the settings are write_quorum, min_delay_ms, max_delay_ms,"
                  + " write_timeout_ms and followers");
    }
  }

  private void followers(JsonParser parser, JsonToken token) throws IOException {
    if (token != JsonToken.START_OBJECT) {
      invalid(parser, "followers", "an object of delays by the ids of followers");
      return;
    }
    while (!errors.any() && parser.nextToken() == JsonToken.FIELD_NAME) {
      String id = parser.currentName();
      int follower = followerIds.indexOf(id);
      if (follower < 0) {
        errors.badRequest(
            PercentEncoding.excerpt(id)
                + " is no follower; "
                + (followerIds.isEmpty()
                    ? "this leader has none"
                    : "choose " + String.join(" or ", followerIds)));
        return;
      }
      patched.put(follower, delayOverride(parser, id, parser.nextToken()));
    }
  }

  /** Parses one follower's override. Returns null if the follower reverts to the default delay. */
  private Settings.@Nullable Delay delayOverride(JsonParser parser, String id, JsonToken token)
      throws IOException {
    if (token == JsonToken.VALUE_NULL) {
      return null;
    }
    if (token != JsonToken.START_OBJECT) {
      invalid(parser, id, "an object with min_delay_ms and max_delay_ms, or null");
      return null;
    }
    long minNanos = -1;
    long maxNanos = -1;
    while (!errors.any() && parser.nextToken() == JsonToken.FIELD_NAME) {
      String name = parser.currentName();
      JsonToken value = parser.nextToken();
      switch (name) {
        case "min_delay_ms" -> minNanos = delayNanos(parser, name, value);
        case "max_delay_ms" -> maxNanos = delayNanos(parser, name, value);
        default ->
            errors.badRequest(
                PercentEncoding.excerpt(name)
                    + " is not a setting of a follower; it has min_delay_ms and max_delay_ms");
      }
    }
    if (!errors.any() && (minNanos < 0 || maxNanos < 0)) {
      errors.badRequest(id + " needs both min_delay_ms and max_delay_ms");
    } else {
      checkOrder(id + ": ", minNanos, maxNanos);
    }
    return new Settings.Delay(minNanos, maxNanos);
  }

  private int quorum(JsonParser parser, JsonToken token) throws IOException {
    String text = parser.getText();
    long number = token == JsonToken.VALUE_NUMBER_INT ? Parameters.number(text) : -1;
    if (token == JsonToken.VALUE_STRING && text.equals("majority")) {
      number = range.majority();
    } else if (token == JsonToken.VALUE_STRING && text.equals("all")) {
      number = range.followers();
    }
    if (!range.contains(number)) {
      invalid(parser, "write_quorum", range.describe() + ", \"majority\" or \"all\"");
    }
    return (int) number;
  }

  private long timeoutNanos(JsonParser parser, String name, JsonToken token) throws IOException {
    double millis = token.isNumeric() ? parser.getDoubleValue() : -1;
    if (millis < 1 || millis > MAX_TIMEOUT_MILLIS || millis != Math.rint(millis)) {
      invalid(parser, name, "a whole number from 1 to " + MAX_TIMEOUT_MILLIS);
    }
    return TimeUnit.MILLISECONDS.toNanos((long) millis);
  }

  private long delayNanos(JsonParser parser, String name, JsonToken token) throws IOException {
    double millis = token.isNumeric() ? parser.getDoubleValue() : -1;
    if (!(millis >= 0 && millis <= MAX_DELAY_MILLIS)) {
      invalid(parser, name, "0 to " + MAX_DELAY_MILLIS);
    }
    return Math.round(millis * NANOS_PER_MILLI);
  }

  private void invalid(JsonParser parser, String name, String expected) throws IOException {
    errors.badRequest(
        name
            + "="
            + PercentEncoding.excerpt(parser.getText())
            + ": "
            + name
            + " takes "
            + expected);
  }
}
