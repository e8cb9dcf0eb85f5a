package io.quorate.charts;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.charts.json.Json;
import io.quorate.charts.model.Prediction;
import io.quorate.charts.model.StalenessPrediction;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Invented sweeps: the predicted latencies plus a cost that differs for each result. */
public final class Sweeps {
  public static final int FOLLOWERS = 5;

  private static final double[] PERCENTILES = {
    0, 1, 5, 10, 20, 30, 40, 50, 60, 70, 80, 90, 95, 97.5, 99, 99.5, 99.75, 99.9, 99.95, 99.99
  };

  private Sweeps() {}

  /**
   * Closed loop, light with its baseline, and loaded, at quorums 1 to 5, in no particular order.
   */
  public static Sweep complete() {
    List<Sweep.Result> results = new ArrayList<>();
    for (int quorum = FOLLOWERS; quorum >= 1; quorum--) {
      results.add(result(Sweep.Load.LOADED, Sweep.Delay.INJECTED, quorum));
      results.add(result(Sweep.Load.LIGHT, Sweep.Delay.INJECTED, quorum));
      results.add(result(Sweep.Load.LIGHT, Sweep.Delay.NONE, quorum));
    }
    return sweep(settings(Sweep.Mode.CLOSED), results, true, proof());
  }

  /** As the lab's experiment: only the loaded passes. */
  public static Sweep loaded() {
    Sweep sweep = complete();
    return with(
        sweep,
        Map.of(
            "results", sweep.of(Sweep.Load.LOADED, Sweep.Delay.INJECTED, Sweep.Operation.WRITE)));
  }

  /** A copy with another value for one field of its settings or its machine. */
  public static Sweep withField(Sweep sweep, String part, String field, Object value) {
    ObjectNode json = Json.MAPPER.valueToTree(sweep);
    json.withObjectProperty(part).putPOJO(field, value);
    return Json.MAPPER.convertValue(json, Sweep.class);
  }

  /** Open loop with reads, and a rate that was not reached at the greatest quorum. */
  public static Sweep open() {
    List<Sweep.Result> results = new ArrayList<>();
    for (int quorum = 1; quorum <= FOLLOWERS; quorum++) {
      results.add(result(Sweep.Load.OPEN, Sweep.Delay.INJECTED, quorum));
      results.add(result(Sweep.Load.OPEN, Sweep.Delay.NONE, quorum));
      results.add(read(quorum));
    }
    return sweep(settings(Sweep.Mode.OPEN), results, true, proof());
  }

  /** A light result that waited for no follower. */
  public static Sweep.Result atQuorumZero() {
    ResultBuilder draft = new ResultBuilder(result(Sweep.Load.LIGHT, Sweep.Delay.INJECTED, 1));
    draft.quorum = 0;
    return draft.result();
  }

  /** The sweep with every latency of one quorum multiplied by the factor. */
  public static Sweep slower(Sweep sweep, int quorum, double factor) {
    return changed(
        sweep,
        draft -> {
          if (draft.quorum == quorum) {
            draft.figures(figure -> figure(figure.us() * factor, figure.beyond()));
            draft.spectrum =
                draft.spectrum.stream()
                    .map(point -> new Sweep.Point(point.percentile(), point.us() * factor))
                    .toList();
            draft.seconds *= draft.rateReached == null ? factor : 1;
          }
        });
  }

  /** The sweep as it would be after one round. */
  public static Sweep withoutSpread(Sweep sweep) {
    return changed(
        sweep,
        draft ->
            draft.figures(
                figure -> new Sweep.Figure(figure.us(), figure.beyond(), null, null, null)));
  }

  /** The open sweep with every rate reached. */
  public static Sweep allReached(Sweep sweep) {
    return changed(sweep, draft -> draft.rateReached = true);
  }

  private static Sweep changed(Sweep sweep, Consumer<ResultBuilder> change) {
    List<Sweep.Result> results = new ArrayList<>();
    for (Sweep.Result result : sweep.results()) {
      ResultBuilder draft = new ResultBuilder(result);
      change.accept(draft);
      results.add(draft.result());
    }
    return sweep(sweep.settings(), results, sweep.complete(), sweep.proof());
  }

  /** Stopped in the middle of its second quorum, before the proof. */
  public static Sweep partial() {
    List<Sweep.Result> results =
        List.of(
            result(Sweep.Load.LIGHT, Sweep.Delay.INJECTED, 1),
            result(Sweep.Load.LOADED, Sweep.Delay.INJECTED, 1),
            cutShort(Sweep.Load.LIGHT, 2),
            unconfirmed(Sweep.Load.LOADED, 2));
    return sweep(settings(Sweep.Mode.CLOSED), results, false, null);
  }

  /** Stopped before anything was measured. */
  public static Sweep empty() {
    return with(
        partial(), Map.of("results", List.of(), "completions", List.of(), "links", List.of()));
  }

  /** A copy with other values for these fields of its JSON. */
  public static Sweep with(Sweep sweep, Map<String, Object> fields) {
    ObjectNode json = Json.MAPPER.valueToTree(sweep);
    fields.forEach(json::putPOJO);
    return Json.MAPPER.convertValue(json, Sweep.class);
  }

  public static Sweep sweep(
      Sweep.Settings settings,
      List<Sweep.Result> results,
      boolean complete,
      Sweep.@Nullable Proof proof) {
    return new Sweep(
        "2026-11-22T14:00:00Z",
        complete,
        List.of("java", "-jar", "loadgen.jar", "sweep", "--out", "my results"),
        settings,
        new Sweep.Machine("Linux 6.1.0 amd64", "17.0.15", 2, "Quorate 1.0.0, epoll", "1.0.0"),
        results,
        List.of(),
        List.of(),
        completions(),
        links(),
        List.of(),
        null,
        List.of(),
        null,
        proof);
  }

  /** The complete sweep, with staleness a tenth below what is predicted. */
  public static Sweep withStaleness() {
    Sweep sweep = complete();
    List<Staleness> staleness = new ArrayList<>();
    for (int quorum = 1; quorum <= FOLLOWERS; quorum++) {
      StalenessPrediction predicted = StalenessPrediction.of(sweep.settings(), quorum);
      List<Sweep.Point> spectrum = new ArrayList<>();
      for (double percentile : PERCENTILES) {
        spectrum.add(new Sweep.Point(percentile, predicted.quantile(percentile / 100)));
      }
      Sweep.Latency shown =
          new Sweep.Latency(
              figure(predicted.mean(), 10_000),
              figure(predicted.quantile(0.5), 5_000),
              figure(predicted.quantile(0.9), 1_000),
              figure(predicted.quantile(0.95), 500),
              figure(predicted.quantile(0.99), 100),
              figure(predicted.quantile(0.999), 10),
              figure(predicted.maxUs(), 0));
      long stale = Math.round(9_000 * predicted.staleShare());
      staleness.add(new Staleness(quorum, 10_000, stale, shown, spectrum));
    }
    return with(sweep, Map.of("staleness", staleness));
  }

  public static Sweep.Proof proof() {
    return new Sweep.Proof(true, 6, 100, "9f86d081884c7d65", List.of());
  }

  public static Sweep.Settings settings(Sweep.Mode mode) {
    return settings(mode, Topology.uniform(FOLLOWERS, 0.1, 1), null);
  }

  private static Sweep.Settings settings(
      Sweep.Mode mode, Topology topology, @Nullable String fsync) {
    boolean open = mode == Sweep.Mode.OPEN;
    return new Sweep.Settings(
        "http://127.0.0.1:8080",
        topology,
        fsync,
        mode,
        20,
        open ? 4000.0 : null,
        open ? Sweep.Arrivals.POISSON : null,
        open ? 0.5 : 0,
        Sweep.ReadFrom.LEADER,
        100,
        open ? Sweep.KeyDistribution.ZIPFIAN : Sweep.KeyDistribution.UNIFORM,
        open ? 0.99 : null,
        64,
        open ? 1024 : 64,
        open ? null : 10_000L,
        open ? 10.0 : null,
        "until throughput was steady, at most 20,000 writes",
        3,
        5_000,
        -7);
  }

  public static Sweep.Result result(Sweep.Load load, Sweep.Delay delay, int quorum) {
    boolean open = load == Sweep.Load.OPEN;
    long count = open ? 20_000 : 9_500;
    return new Sweep.Result(
        load,
        open ? Sweep.Mode.OPEN : Sweep.Mode.CLOSED,
        load == Sweep.Load.LIGHT ? 1 : 20,
        open ? 4000.0 : null,
        delay,
        quorum,
        null,
        Sweep.Operation.WRITE,
        count,
        0,
        open
            ? 10
            : count * micros(load, delay, quorum, 50) / 1e6 / (load == Sweep.Load.LIGHT ? 1 : 20),
        open ? Boolean.valueOf(quorum < FOLLOWERS) : null,
        open ? new Sweep.Late(41, 950) : null,
        latency(load, delay, quorum, count),
        spectrum(load, delay, quorum),
        3,
        3,
        null,
        true,
        file(load, delay, quorum) + ".hgrm",
        file(load, delay, quorum));
  }

  public static Sweep.Result read(int quorum) {
    ResultBuilder draft = new ResultBuilder(result(Sweep.Load.OPEN, Sweep.Delay.NONE, quorum));
    draft.delay = Sweep.Delay.INJECTED;
    draft.operation = Sweep.Operation.READ;
    draft.errors = 3;
    draft.tag = "open-w" + quorum + "-read";
    return draft.result();
  }

  /** A result of a pass that ended after one round's seventh write. */
  public static Sweep.Result cutShort(Sweep.Load load, int quorum) {
    ResultBuilder draft = new ResultBuilder(result(load, Sweep.Delay.INJECTED, quorum));
    draft.count = 7;
    draft.latency = latency(load, Sweep.Delay.INJECTED, quorum, 7);
    draft.rounds = 1;
    draft.complete = false;
    return draft.result();
  }

  /** A result of a pass in which every write failed. */
  public static Sweep.Result unconfirmed(Sweep.Load load, int quorum) {
    ResultBuilder draft = new ResultBuilder(result(load, Sweep.Delay.INJECTED, quorum));
    draft.count = 0;
    draft.errors = 10_000;
    draft.latency = null;
    draft.spectrum = List.of();
    return draft.result();
  }

  private static Sweep.Latency latency(Sweep.Load load, Sweep.Delay delay, int quorum, long count) {
    return new Sweep.Latency(
        figure(micros(load, delay, quorum, 50) + 3, count),
        figure(micros(load, delay, quorum, 50), count / 2),
        figure(micros(load, delay, quorum, 90), count / 10),
        figure(micros(load, delay, quorum, 95), count / 20),
        figure(micros(load, delay, quorum, 99), count / 100),
        figure(micros(load, delay, quorum, 99.9), count / 1000),
        figure(micros(load, delay, quorum, 99.999), 0));
  }

  public static Sweep.Figure figure(double us, long beyond) {
    return new Sweep.Figure(us, beyond, us * 0.95, us * 1.08, null);
  }

  private static List<Sweep.Point> spectrum(Sweep.Load load, Sweep.Delay delay, int quorum) {
    List<Sweep.Point> points = new ArrayList<>();
    for (double percentile : PERCENTILES) {
      points.add(new Sweep.Point(percentile, micros(load, delay, quorum, percentile)));
    }
    return points;
  }

  /** The predicted latency plus a cost that grows with the quorum and towards the tail. */
  public static double micros(Sweep.Load load, Sweep.Delay delay, int quorum, double percentile) {
    double share = percentile / 100;
    double waited =
        delay == Sweep.Delay.NONE ? 0 : prediction(quorum, FOLLOWERS, 100, 1000).quantile(share);
    double cost = 90 + 6 * quorum - 40 * Math.log10(Math.max(1 - share, 1e-6));
    double tail = share > 0.985 ? 900 * (share - 0.985) / 0.015 : 0;
    return switch (load) {
      case LIGHT -> waited + cost + (delay == Sweep.Delay.NONE ? tail / 3 : tail);
      case OPEN -> waited + 1.3 * cost + (quorum == FOLLOWERS ? 3 : 1) * tail;
      case LOADED -> 2.2 * waited + 9 * cost + 4 * tail;
    };
  }

  private static String file(Sweep.Load load, Sweep.Delay delay, int quorum) {
    return EnumNames.of(load) + (delay == Sweep.Delay.NONE ? "-baseline" : "") + "-w" + quorum;
  }

  private static List<Sweep.Completions> completions() {
    List<Sweep.Completions> completions = new ArrayList<>();
    for (int quorum = 1; quorum <= FOLLOWERS; quorum++) {
      List<Sweep.Completion> counts = new ArrayList<>();
      for (int follower = 1; follower <= FOLLOWERS; follower++) {
        long count = 1900 + 40L * ((follower * 7 + quorum * 3) % 5);
        counts.add(new Sweep.Completion("follower-" + follower, count));
      }
      completions.add(new Sweep.Completions(quorum, counts));
    }
    return completions;
  }

  private static List<Sweep.Link> links() {
    List<Sweep.Link> links = new ArrayList<>();
    for (int follower = 1; follower <= FOLLOWERS; follower++) {
      links.add(new Sweep.Link("follower-" + follower, 150_000, 61.5 + follower, 95, 210, 4100));
    }
    return links;
  }

  /** The prediction for equal links, with bounds in microseconds. */
  public static Prediction prediction(int quorum, int followers, double minUs, double maxUs) {
    return new Prediction(
        quorum,
        1,
        new Topology(null, Topology.uniform(followers, minUs / 1000, maxUs / 1000).links()));
  }

  /** Two followers nearby, and three overseas. */
  public static Topology twoContinents() {
    Topology.Link near = new Topology.Link(0.5, 1.5);
    Topology.Link far = new Topology.Link(76, 84, "cross the ocean");
    return new Topology("two-continents", List.of(far, near, far, near, far));
  }

  /**
   * The complete sweep on these links, with confidence intervals of this relative margin, and with
   * reordering.
   */
  public static Sweep withIntervals(Topology topology, double margin) {
    Sweep sweep =
        changed(
            complete(),
            draft -> {
              draft.figures(
                  figure ->
                      new Sweep.Figure(
                          figure.us(),
                          figure.beyond(),
                          null,
                          null,
                          new Interval(1 - margin, 1 + margin).times(figure.us())));
              draft.perSecondInterval =
                  new Interval(1 - margin, 1 + margin).times(draft.count / draft.seconds);
            });
    Reordering reordering =
        new Reordering(List.of(new Reordering.AtQuorum(1, 50_000, 36_000, 1_700, 8.5)), 7);
    Sweep.Settings settings = settings(Sweep.Mode.CLOSED, topology, "always");
    return with(sweep, Map.of("settings", settings, "reordering", reordering));
  }

  /** The complete sweep, as if the leader had measured this round trip on every link. */
  public static Sweep withRoundTrip(double ms) {
    Topology topology =
        Topology.uniform(FOLLOWERS, 0.1, 1).withRoundTrips(Collections.nCopies(FOLLOWERS, ms));
    return with(complete(), Map.of("settings", settings(Sweep.Mode.CLOSED, topology, null)));
  }
}
