package io.quorate.charts.file;

import io.quorate.charts.EnumNames;
import io.quorate.charts.Sweep;
import io.quorate.charts.Topology;
import io.quorate.charts.json.JsonException;
import io.quorate.charts.json.JsonValue;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads a sweep's settings from JSON. */
final class SettingsReader {
  /** More than any cluster has; a file with more was written by hand. */
  static final int MAX_FOLLOWERS = 10_000;

  private SettingsReader() {}

  static Sweep.Settings settings(JsonValue json) throws JsonException {

    Sweep.Mode mode = json.field("mode").asEnum(Sweep.Mode.class, EnumNames::of);
    boolean open = mode == Sweep.Mode.OPEN;
    JsonValue rate = json.field("rate").presentOnlyIf(open, "the mode is closed");
    JsonValue arrivals = json.field("arrivals").presentOnlyIf(open, "the mode is closed");
    Sweep.KeyDistribution keys =
        json.field("key_distribution").asEnum(Sweep.KeyDistribution.class, EnumNames::of);
    boolean skewed = keys != Sweep.KeyDistribution.UNIFORM;
    JsonValue theta = json.field("theta").presentOnlyIf(skewed, "the keys are uniform");
    JsonValue writes = json.field("writes");
    JsonValue duration =
        json.field("duration_s").presentOnlyIf(writes.isNull(), "there is a number of writes");
    int minValueBytes = json.field("min_value_bytes").asInt(0, Integer.MAX_VALUE);
    return new Sweep.Settings(
        json.field("leader").asString(),
        topology(json),
        optionalText(json, "fsync"),
        mode,
        json.field("connections").asInt(1, Integer.MAX_VALUE),
        open ? rate.asNonNegative("requests per second") : null,
        open ? arrivals.asEnum(Sweep.Arrivals.class, EnumNames::of) : null,
        json.field("reads").asFraction(),
        json.field("read_from").asEnum(Sweep.ReadFrom.class, EnumNames::of),
        json.field("keys").asInt(1, Integer.MAX_VALUE),
        keys,
        skewed ? theta.asNonNegative("skew") : null,
        minValueBytes,
        json.field("max_value_bytes").asInt(minValueBytes, Integer.MAX_VALUE),
        writes.isNull() ? null : writes.asLong(0, Long.MAX_VALUE),
        writes.isNull() ? duration.asNonNegative("seconds") : null,
        json.field("warmup").asString(),
        json.field("rounds").asInt(1, Integer.MAX_VALUE),
        json.field("timeout_ms").asLong(1, Long.MAX_VALUE),
        json.field("seed").asLong(Long.MIN_VALUE, Long.MAX_VALUE));
  }

  /** Files of released versions have one delay for all links. */
  private static Topology topology(JsonValue settings) throws JsonException {
    int followers = settings.field("followers").asInt(1, MAX_FOLLOWERS);
    Topology.Link common = link(settings);
    JsonValue listed = settings.optionalField("link_delays");
    if (listed.isNull()) {
      return Topology.uniform(followers, common.minMs(), common.maxMs());
    }
    List<Topology.Link> links = new ArrayList<>();
    for (JsonValue item : listed.asList()) {
      links.add(link(item));
    }
    if (links.size() != followers) {
      throw listed.unexpected("one delay for each of the " + followers + " followers");
    }
    return new Topology(optionalText(settings, "topology"), links);
  }

  private static Topology.Link link(JsonValue json) throws JsonException {
    double minMs = json.field("min_delay_ms").asNonNegative("milliseconds");
    double maxMs = json.field("max_delay_ms").asNonNegative("milliseconds");
    if (maxMs < minMs) {
      throw json.field("max_delay_ms").unexpected("min_delay_ms, " + minMs + ", or more");
    }
    return new Topology.Link(minMs, maxMs, optionalText(json, "crossing"));
  }

  private static @Nullable String optionalText(JsonValue json, String name) throws JsonException {
    JsonValue field = json.optionalField(name);
    return field.isNull() ? null : field.asString();
  }
}
