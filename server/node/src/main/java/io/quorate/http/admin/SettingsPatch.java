package io.quorate.http.admin;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import io.quorate.cluster.Settings;
import io.quorate.core.data.Membership;
import io.quorate.core.data.QuorumChange;
import io.quorate.core.data.ZoneSettings;
import io.quorate.http.text.JsonText;
import io.quorate.http.text.Parameters;
import io.quorate.http.text.PercentEncoding;
import io.quorate.http.text.QuorumRange;
import io.quorate.http.text.ValidationErrors;
import io.quorate.replication.api.LeaderReplica;
import java.io.CharConversionException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Parses a settings patch: a JSON object with any of {@code write_quorum}, {@code
 * min_write_quorum}, {@code min_delay_ms}, {@code max_delay_ms}, {@code write_timeout_ms}, {@code
 * write_zones}, {@code leader_zone} and {@code followers}, which maps follower ids to delay
 * overrides. The entire patch is rejected if any field is invalid, unknown or duplicated.
 */
final class SettingsPatch {

  private static final double NANOS_PER_MILLI = 1e6;
  private static final int MAX_DELAY_MILLIS = 60_000;
  private static final int MAX_TIMEOUT_MILLIS = 3_600_000;

  private static final String AUTO = "auto";

  /**
   * A valid patch.
   *
   * @param quorums to apply first, because a fixed minimum limits the default quorum
   * @param inherited whether the patch names a quorum, a zone setting or the common delay, which
   *     later leaders inherit
   */
  record Parsed(Settings settings, QuorumChange quorums, boolean inherited) {}

  private final int followers;
  private final List<String> followerIds;
  private final ValidationErrors errors;
  private int writeQuorum;

  /** The patch's write quorum as it was sent; null if it has none, or makes it automatic. */
  private @Nullable String sentQuorum;

  private String sentQuorumHint = "";
  private @Nullable Boolean automaticQuorum;
  private @Nullable Integer minimum;
  private final int maxZones;
  private ZoneSettings zones;
  private boolean namesZones;
  private boolean namesDelay;
  private long minDelayNanos;
  private long maxDelayNanos;
  private long writeTimeoutNanos;
  private final Map<Integer, Settings.Delay> ownDelays;

  /** The per-follower delays in the patch. A null value removes the follower's override. */
  private final Map<Integer, Settings.@Nullable Delay> patched = new HashMap<>();

  private SettingsPatch(Settings current, LeaderReplica leader, ValidationErrors errors) {
    this.followers = leader.followers();
    this.followerIds = leader.followerIds();
    this.maxZones = leader.possibleZones();
    this.zones = current.zones();
    this.ownDelays = new HashMap<>(current.delayOverrides());
    this.errors = errors;
    this.writeQuorum = current.writeQuorum();
    this.minDelayNanos = current.minDelayNanos();
    this.maxDelayNanos = current.maxDelayNanos();
    this.writeTimeoutNanos = current.writeTimeoutNanos();
  }

  /** Parses the patch, and applies it to the leader's {@code current} settings. */
  static Parsed apply(
      byte[] patch, Settings current, LeaderReplica leader, ValidationErrors errors) {
    SettingsPatch settings = new SettingsPatch(current, leader, errors);
    try (JsonParser parser = JsonText.FACTORY.createParser(patch)) {
      settings.read(parser);
    } catch (JsonProcessingException malformed) {
      errors.badRequest("the body is not a JSON object: " + JsonText.describe(malformed));
    } catch (CharConversionException otherEncoding) {
      errors.badRequest("the body is not a JSON object: it is not UTF-8");
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    settings.checkQuorums(leader);
    settings.checkOrder("", settings.minDelayNanos, settings.maxDelayNanos);
    settings.patched.forEach(settings::delayOverride);
    Boolean automatic =
        Objects.equals(settings.automaticQuorum, leader.hasAutomaticQuorum())
            ? null
            : settings.automaticQuorum;
    return new Parsed(
        new Settings(
            settings.writeQuorum,
            settings.minDelayNanos,
            settings.maxDelayNanos,
            settings.writeTimeoutNanos,
            settings.ownDelays,
            settings.zones),
        new QuorumChange(settings.minimum, automatic),
        settings.namesDelay
            || settings.namesZones
            || settings.automaticQuorum != null
            || settings.minimum != null);
  }

  /** Checks the default quorum against the minimum, both as they would be after the patch. */
  private void checkQuorums(LeaderReplica leader) {
    QuorumRange range =
        QuorumRange.of(followers, minimum == null ? leader.fixedMinimum() : minimum);
    boolean automatic = automaticQuorum == null ? leader.hasAutomaticQuorum() : automaticQuorum;
    if (errors.any() || automatic || range.contains(writeQuorum)) {
      return;
    }
    if (sentQuorum != null) {
      errors.invalid(
          "write_quorum",
          sentQuorum,
          range.describe() + ", \"majority\", \"all\" or \"auto\"" + sentQuorumHint);
    } else if (minimum != null) {
      errors.badRequest(
          "min_write_quorum="
              + minimum
              + " is above write_quorum="
              + writeQuorum
              + "; raise both in one request");
    }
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
      case "write_quorum" -> readQuorum(parser, token);
      case "min_write_quorum" -> minimum = minimum(parser, token);
      case "min_delay_ms" -> {
        minDelayNanos = delayNanos(parser, name, token);
        namesDelay = true;
        ownDelays.clear();
      }
      case "max_delay_ms" -> {
        maxDelayNanos = delayNanos(parser, name, token);
        namesDelay = true;
        ownDelays.clear();
      }
      case "write_timeout_ms" -> writeTimeoutNanos = timeoutNanos(parser, name, token);
      case "write_zones" -> {
        zones = new ZoneSettings(writeZones(parser, token), zones.leaderZone());
        namesZones = true;
      }
      case "leader_zone" -> {
        zones = new ZoneSettings(zones.writeZones(), leaderZone(parser, token));
        namesZones = true;
      }
      case "followers" -> followers(parser, token);
      default ->
          errors.badRequest(
              PercentEncoding.excerpt(name)
                  + " is not a setting; the settings are write_quorum, min_write_quorum, min_delay_ms,"
                  + " max_delay_ms, write_timeout_ms, write_zones, leader_zone and followers");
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

  private void readQuorum(JsonParser parser, JsonToken token) throws IOException {
    String text = parser.getText();
    String name = token == JsonToken.VALUE_STRING ? text : "";
    automaticQuorum = name.equals(AUTO);
    if (!name.equals(AUTO)) {
      sentQuorum = text;
      sentQuorumHint = quotesHint(parser);
      writeQuorum =
          switch (name) {
            case "majority" -> Membership.majority(followers);
            case "all" -> followers;
            default -> count(text, token);
          };
    }
    parser.skipChildren();
  }

  private int minimum(JsonParser parser, JsonToken token) throws IOException {
    if (token == JsonToken.VALUE_STRING && parser.getText().equals(AUTO)) {
      return QuorumChange.AUTOMATIC;
    }
    int number = count(parser.getText(), token);
    int max = Math.max(1, followers);
    if (number < 1 || number > max) {
      invalid(parser, "min_write_quorum", "1 to " + max + " or \"auto\"");
    }
    return number;
  }

  private int writeZones(JsonParser parser, JsonToken token) throws IOException {
    int number = count(parser.getText(), token);
    if (number < 1 || number > maxZones) {
      invalid(parser, "write_zones", Parameters.describeZones(maxZones));
    }
    return number;
  }

  private String leaderZone(JsonParser parser, JsonToken token) throws IOException {
    if (token == JsonToken.VALUE_NULL) {
      return "";
    }
    if (token != JsonToken.VALUE_STRING || !ZoneSettings.isName(parser.getText())) {
      errors.invalid("leader_zone", parser.getText(), "null, or a string of " + ZoneSettings.NAMES);
    }
    return parser.getText();
  }

  /** A number of followers or zones; -1 for any other token. */
  private static int count(String text, JsonToken token) {
    return token == JsonToken.VALUE_NUMBER_INT
        ? (int) Math.min(Parameters.number(text), Integer.MAX_VALUE)
        : -1;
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
    errors.invalid(name, parser.getText(), expected + quotesHint(parser));
  }

  private static String quotesHint(JsonParser parser) throws IOException {
    return parser.currentToken() == JsonToken.VALUE_STRING && parser.getText().matches("[0-9.]+")
        ? "; write a number without quotes"
        : "";
  }
}
