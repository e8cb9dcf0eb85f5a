package io.quorate.charts.file;

import io.quorate.charts.EnumNames;
import io.quorate.charts.Numbers;
import io.quorate.charts.Staleness;
import io.quorate.charts.Statistic;
import io.quorate.charts.Sweep;
import io.quorate.charts.Topology;
import io.quorate.charts.json.Expect;
import io.quorate.charts.json.Expect.InvalidFieldException;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Checks that the figures of a file agree with each other, beyond what each record enforces. */
final class SweepValidator {
  private SweepValidator() {}

  static void validate(Sweep sweep) {
    try {
      Instant.parse(sweep.startedAt());
    } catch (DateTimeParseException e) {
      throw new InvalidFieldException("/started_at", "an instant such as 2026-11-22T14:00:00Z");
    }
    int followers = sweep.settings().followers();
    for (Item<Sweep.Result> result : items("/results", sweep.results())) {
      Expect.that(result.value.zones() == null, result.at + "/zones", "none outside zone_results");
      result(result, followers);
    }
    for (Item<Sweep.Result> result : items("/zone_results", sweep.zoneResults())) {
      Expect.that(
          sweep.settings().topology().zoneCount() >= Sweep.ZONES,
          "/settings/zones",
          "two zones or more, for there are zone_results");
      Expect.that(
          Objects.equals(result.value.zones(), Sweep.ZONES),
          result.at + "/zones",
          String.valueOf(Sweep.ZONES));
      result(result, followers);
    }
    for (var ratios : items("/ratios", sweep.ratios())) {
      Expect.inRange(ratios.at + "/to", ratios.value.to(), 1, followers);
    }
    Set<Integer> quorums = new HashSet<>();
    for (Item<Sweep.Completions> quorum : items("/completions", sweep.completions())) {
      Expect.inRange(quorum.at + "/quorum", quorum.value.quorum(), 1, followers);
      Expect.that(quorums.add(quorum.value.quorum()), quorum.at + "/quorum", "each quorum once");
      for (var follower : items(quorum.at + "/followers", quorum.value.followers())) {
        long summable = Long.MAX_VALUE / Topology.MAX_FOLLOWERS;
        Expect.inRange(follower.at + "/count", follower.value.count(), 0, summable);
      }
    }
    for (Item<Staleness> staleness : items("/staleness", sweep.staleness())) {
      Expect.inRange(staleness.at + "/quorum", staleness.value.quorum(), 1, followers);
      latency(staleness.at, staleness.value.timeToVisible());
      spectrum(staleness.at, staleness.value.spectrum());
    }
    for (var mismatches : items("/mismatches", sweep.mismatches())) {
      Expect.inRange(mismatches.at + "/quorum", mismatches.value.quorum(), 0, followers);
    }
    if (sweep.reordering() != null) {
      for (var quorum : items("/reordering/quorums", sweep.reordering().quorums())) {
        Expect.inRange(quorum.at + "/quorum", quorum.value.quorum(), 1, followers);
      }
    }
  }

  private static void result(Item<Sweep.Result> result, int followers) {
    Expect.inRange(result.at + "/quorum", result.value.quorum(), 0, followers);
    latency(result.at, result.value.latency());
    spectrum(result.at, result.value.spectrum());
  }

  private static void latency(String parent, Sweep.@Nullable Latency latency) {
    if (latency == null) {
      return;
    }
    double previousUs = 0;
    for (Statistic statistic : Statistic.values()) {
      if (!latency.has(statistic)) {
        continue;
      }
      String at = parent + "/latency/" + EnumNames.of(statistic);
      Sweep.Figure figure = latency.of(statistic);
      atLeast(at + "/value_us", figure.us(), "the percentile before", previousUs);
      previousUs = statistic == Statistic.MEAN ? 0 : figure.us();
      if (figure.low() != null && figure.high() != null) {
        atLeast(at + "/high_us", figure.high(), "low_us", figure.low());
      }
    }
  }

  private static void spectrum(String parent, List<Sweep.Point> points) {
    Sweep.Point previous = new Sweep.Point(0, 0);
    for (Item<Sweep.Point> point : items(parent + "/spectrum", points)) {
      Expect.that(
          previous.percentile() <= point.value.percentile() && point.value.percentile() <= 100,
          point.at + "/0",
          "a percentile from " + previous.percentile() + ", the one before, to 100");
      atLeast(point.at + "/1", point.value.us(), "the microseconds before", previous.us());
      previous = point.value;
    }
  }

  private static void atLeast(String at, double value, String boundName, double bound) {
    Expect.that(value >= bound, at, boundName + ", " + Numbers.plain(bound) + ", or more");
  }

  /** An element of a list, and its JSON pointer. */
  private record Item<T>(String at, T value) {}

  private static <T> List<Item<T>> items(String at, List<T> list) {
    return IntStream.range(0, list.size())
        .mapToObj(index -> new Item<>(at + "/" + index, list.get(index)))
        .toList();
  }
}
