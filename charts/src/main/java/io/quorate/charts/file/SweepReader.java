package io.quorate.charts.file;

import io.quorate.charts.EnumNames;
import io.quorate.charts.Interval;
import io.quorate.charts.Numbers;
import io.quorate.charts.Reordering;
import io.quorate.charts.Staleness;
import io.quorate.charts.Sweep;
import io.quorate.charts.json.JsonException;
import io.quorate.charts.json.JsonValue;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads a sweep's records from the JSON of {@link SweepWriter}, and refuses anything else. */
final class SweepReader {
  private static final List<JsonValue> NONE = List.of();

  private SweepReader() {}

  static Sweep sweep(JsonValue json) throws JsonException {
    JsonValue schema = json.field("schema");
    if (schema.asInt(0, Integer.MAX_VALUE) != Sweep.SCHEMA) {
      throw schema.unexpected(Sweep.SCHEMA + ", the schema this program reads");
    }
    Sweep.Settings settings = SettingsReader.settings(json.field("settings"));
    return new Sweep(
        instant(json.field("started_at")),
        json.field("complete").asBoolean(),
        texts(json.field("command")),
        settings,
        machine(json.field("machine")),
        results(json.field("results"), settings.followers()),
        completions(json.field("completions"), settings.followers()),
        links(json.field("links")),
        staleness(json, settings.followers()),
        reordering(json.optionalField("reordering"), settings.followers()),
        proof(json.field("proof")));
  }

  private static String instant(JsonValue json) throws JsonException {
    String text = json.asString();
    try {
      Instant.parse(text);
    } catch (DateTimeParseException e) {
      throw json.unexpected("an instant such as 2026-11-22T14:00:00Z");
    }
    return text;
  }

  private static List<String> texts(JsonValue json) throws JsonException {
    List<String> texts = new ArrayList<>();
    for (JsonValue item : json.asList()) {
      texts.add(item.asString());
    }
    return texts;
  }

  private static Sweep.Machine machine(JsonValue json) throws JsonException {
    return new Sweep.Machine(
        json.field("os").asString(),
        json.field("java").asString(),
        json.field("processors").asInt(1, Integer.MAX_VALUE),
        json.field("server").asString(),
        json.field("loadgen").asString());
  }

  private static List<Sweep.Result> results(JsonValue json, int followers) throws JsonException {
    List<Sweep.Result> results = new ArrayList<>();
    Set<String> names = new HashSet<>();
    for (JsonValue item : json.asList()) {
      Sweep.Result result = result(item, followers);
      if (!names.add(result.name())) {
        throw item.unexpected("one result only of " + result.name());
      }
      results.add(result);
    }
    return results;
  }

  private static Sweep.Result result(JsonValue json, int followers) throws JsonException {
    Sweep.Load load = json.field("load").asEnum(Sweep.Load.class, EnumNames::of);
    boolean open = load == Sweep.Load.OPEN;
    Sweep.Mode mode = json.field("mode").asEnum(Sweep.Mode.class, EnumNames::of);
    if (open != (mode == Sweep.Mode.OPEN)) {
      throw json.field("mode").unexpected("the mode that fits the load " + EnumNames.of(load));
    }
    JsonValue rate = json.field("rate_asked").presentOnlyIf(open, "the mode is closed");
    JsonValue reached = json.field("rate_reached").presentOnlyIf(open, "the mode is closed");
    JsonValue late = json.field("late_us").presentOnlyIf(open, "the mode is closed");
    long count = json.field("count").asLong(0, Long.MAX_VALUE);
    JsonValue latency = json.field("latency").presentOnlyIf(count > 0, "no request was counted");
    int rounds = json.field("rounds").asInt(0, Integer.MAX_VALUE);
    JsonValue blocks = json.optionalField("blocks");
    return new Sweep.Result(
        load,
        mode,
        json.field("connections").asInt(1, Integer.MAX_VALUE),
        open ? rate.asNonNegative("requests per second") : null,
        json.field("lag").asEnum(Sweep.Delay.class, EnumNames::of),
        json.field("quorum").asInt(0, followers),
        json.field("operation").asEnum(Sweep.Operation.class, EnumNames::of),
        count,
        json.field("errors").asLong(0, Long.MAX_VALUE),
        json.field("seconds").asNonNegative("seconds"),
        open ? reached.asBoolean() : null,
        open ? late(late) : null,
        count > 0 ? latency(latency) : null,
        spectrum(json.field("spectrum")),
        rounds,
        blocks.isNull() ? rounds : blocks.asInt(0, Integer.MAX_VALUE),
        interval(json.optionalField("per_second_interval"), "requests per second"),
        json.field("complete").asBoolean(),
        json.field("histogram_file").asString(),
        json.field("hlog_tag").asString());
  }

  private static Sweep.Late late(JsonValue json) throws JsonException {
    return new Sweep.Late(
        json.field("p99").asNonNegative("microseconds"),
        json.field("max").asNonNegative("microseconds"));
  }

  private static Sweep.Latency latency(JsonValue json) throws JsonException {
    double previousUs = 0;
    for (String name : List.of("p50", "p90", "p99", "p999", "max")) {
      JsonValue value = json.field(name).field("value_us");
      if (value.asNonNegative("microseconds") < previousUs) {
        throw value.unexpected("the percentile before, " + Numbers.plain(previousUs) + ", or more");
      }
      previousUs = value.asNonNegative("microseconds");
    }
    return new Sweep.Latency(
        figure(json.field("mean")),
        figure(json.field("p50")),
        figure(json.field("p90")),
        figure(json.field("p99")),
        figure(json.field("p999")),
        figure(json.field("max")));
  }

  private static Sweep.Figure figure(JsonValue json) throws JsonException {
    JsonValue low = json.field("low_us");
    JsonValue high = json.field("high_us").presentOnlyIf(!low.isNull(), "low_us is null too");
    if (!low.isNull() && high.asNonNegative("microseconds") < low.asNonNegative("microseconds")) {
      throw high.unexpected("low_us, " + low + ", or more");
    }
    return new Sweep.Figure(
        json.field("value_us").asNonNegative("microseconds"),
        json.field("beyond").asLong(0, Long.MAX_VALUE),
        low.isNull() ? null : low.asNonNegative("microseconds"),
        low.isNull() ? null : high.asNonNegative("microseconds"),
        interval(json.optionalField("interval_us"), "microseconds"));
  }

  private static @Nullable Interval interval(JsonValue json, String unit) throws JsonException {
    if (json.isNull()) {
      return null;
    }
    List<JsonValue> bounds = json.asList();
    if (bounds.size() != 2
        || bounds.get(1).asNonNegative(unit) < bounds.get(0).asNonNegative(unit)) {
      throw json.unexpected("a lower and an upper bound");
    }
    return new Interval(bounds.get(0).asNonNegative(unit), bounds.get(1).asNonNegative(unit));
  }

  private static List<Sweep.Point> spectrum(JsonValue json) throws JsonException {
    List<Sweep.Point> points = new ArrayList<>();
    double last = 0;
    double previousUs = 0;
    for (JsonValue item : json.asList()) {
      List<JsonValue> pair = item.asList();
      if (pair.size() != 2) {
        throw item.unexpected("a pair of percentile and microseconds");
      }
      double percentile = pair.get(0).asNonNegative("percent");
      if (percentile < last || percentile > 100) {
        throw pair.get(0).unexpected("a percentile from " + last + ", the one before, to 100");
      }
      double us = pair.get(1).asNonNegative("microseconds");
      if (us < previousUs) {
        throw pair.get(1)
            .unexpected("the microseconds before, " + Numbers.plain(previousUs) + ", or more");
      }
      points.add(new Sweep.Point(percentile, us));
      last = percentile;
      previousUs = us;
    }
    return points;
  }

  private static List<Sweep.Completions> completions(JsonValue json, int followers)
      throws JsonException {
    List<Sweep.Completions> completions = new ArrayList<>();
    Set<Integer> quorums = new HashSet<>();
    for (JsonValue item : json.asList()) {
      int quorum = item.field("quorum").asInt(1, followers);
      if (!quorums.add(quorum)) {
        throw item.field("quorum").unexpected("each quorum once");
      }
      List<Sweep.Completion> counts = new ArrayList<>();
      for (JsonValue follower : item.field("followers").asList()) {
        counts.add(
            new Sweep.Completion(
                follower.field("follower").asString(),
                follower.field("count").asLong(0, Long.MAX_VALUE / SettingsReader.MAX_FOLLOWERS)));
      }
      completions.add(new Sweep.Completions(quorum, counts));
    }
    return completions;
  }

  private static List<Sweep.Link> links(JsonValue json) throws JsonException {
    List<Sweep.Link> links = new ArrayList<>();
    for (JsonValue item : json.asList()) {
      links.add(
          new Sweep.Link(
              item.field("follower").asString(),
              item.field("count").asLong(0, Long.MAX_VALUE),
              item.field("p50_us").asNonNegative("microseconds"),
              item.field("p90_us").asNonNegative("microseconds"),
              item.field("p99_us").asNonNegative("microseconds"),
              item.field("max_us").asNonNegative("microseconds")));
    }
    return links;
  }

  /** Files of release b189245 have no staleness field. */
  private static List<Staleness> staleness(JsonValue sweep, int followers) throws JsonException {
    List<Staleness> staleness = new ArrayList<>();
    JsonValue listed = sweep.optionalField("staleness");
    for (JsonValue item : listed.isNull() ? NONE : listed.asList()) {
      long reads = item.field("reads").asLong(1, Long.MAX_VALUE);
      staleness.add(
          new Staleness(
              item.field("quorum").asInt(1, followers),
              reads,
              item.field("stale").asLong(0, reads),
              latency(item.field("latency")),
              spectrum(item.field("spectrum"))));
    }
    return staleness;
  }

  private static @Nullable Reordering reordering(JsonValue json, int followers)
      throws JsonException {
    if (json.isNull()) {
      return null;
    }
    List<Reordering.AtQuorum> quorums = new ArrayList<>();
    for (JsonValue item : json.field("quorums").asList()) {
      long received = item.field("received").asLong(0, Long.MAX_VALUE);
      long outOfOrder = item.field("out_of_order").asLong(0, received);
      quorums.add(
          new Reordering.AtQuorum(
              item.field("quorum").asInt(1, followers),
              received,
              outOfOrder,
              item.field("skipped").asLong(0, outOfOrder),
              item.field("mean_overtaken_keys").asNonNegative("keys")));
    }
    return new Reordering(quorums, json.field("overtaken_keys").asInt(0, Integer.MAX_VALUE));
  }

  private static Sweep.@Nullable Proof proof(JsonValue json) throws JsonException {
    if (json.isNull()) {
      return null;
    }
    JsonValue digest = json.field("digest");
    return new Sweep.Proof(
        json.field("converged").asBoolean(),
        json.field("nodes").asInt(0, Integer.MAX_VALUE),
        json.field("keys").asInt(0, Integer.MAX_VALUE),
        digest.isNull() ? null : digest.asString(),
        texts(json.field("problems")));
  }
}
