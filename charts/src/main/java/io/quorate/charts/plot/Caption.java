package io.quorate.charts.plot;

import io.quorate.charts.Audit;
import io.quorate.charts.Numbers;
import io.quorate.charts.Sweep;
import io.quorate.charts.Topology;
import io.quorate.charts.draw.Curve;
import io.quorate.charts.model.Residual;
import io.quorate.command.process.Launcher;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The texts around every chart: its load, what it shows, and any warnings. */
public final class Caption {
  private static final String HOLLOW = "Hollow: fewer than 10 samples beyond; unreliable.";

  private Caption() {}

  /** What the chart shows, what its marks mean, and each warning. */
  public static List<String> of(String description, List<Curve> curves, Sweep sweep) {
    List<String> lines = new ArrayList<>(List.of(withMarks(description, curves)));
    lines.addAll(warnings(sweep));
    return lines;
  }

  /** The description, followed by what the bars and marks of these curves mean. */
  public static String withMarks(String description, List<Curve> curves) {
    StringBuilder text = new StringBuilder(description);
    if (Curve.anySpread(curves, Curve.Spread.Kind.CONFIDENCE)) {
      text.append(" Bars: 95 % confidence intervals.");
    }
    if (Curve.anySpread(curves, Curve.Spread.Kind.ROUNDS)
        || Curve.anySpread(curves, Curve.Spread.Kind.FEW_SAMPLES)) {
      text.append(" Bars: range of the rounds.");
    }
    if (Curve.anySpread(curves, Curve.Spread.Kind.FEW_SAMPLES)) {
      text.append(" Dotted bars: fewer than 10 samples beyond in each round.");
    }
    if (Curve.anyFew(curves)) {
      text.append(' ').append(HOLLOW);
    }
    return text.toString();
  }

  /** The settings of the run in one sentence, its mode first. */
  public static String settings(Sweep sweep) {
    Sweep.Settings settings = sweep.settings();
    return String.format(
        Locale.ROOT,
        "%s; followers: %d; injected delay: %s; %s%s; keys: %s; values: %s; %s; seed: %d.",
        mode(settings),
        settings.followers(),
        network(settings.topology()),
        settings.fsync() == null ? "" : storage(settings) + "; ",
        mix(settings),
        keys(settings),
        values(settings),
        length(sweep),
        settings.seed());
  }

  /** The injected delay, followed by the real delays and the zones if there are any. */
  public static String network(Topology topology) {
    return topology.describe()
        + (topology.hasRealDelay()
            ? "; measured round trips: " + topology.describeRoundTrips()
            : "")
        + (topology.zones().isEmpty() ? "" : "; zones: " + topology.describeZones());
  }

  /** Open or closed loop, with its rate or connections. */
  public static String mode(Sweep.Settings settings) {
    Double rate = settings.rate();
    Sweep.Arrivals arrivals = settings.arrivals();
    return rate == null || arrivals == null
        ? "Closed loop, loaded passes on " + Numbers.count(settings.connections(), "connection")
        : String.format(
            Locale.ROOT,
            "Open loop, target %s requests/s, %s arrivals, %s",
            Numbers.grouped(rate),
            switch (arrivals) {
              case CONSTANT -> "constant";
              case POISSON -> "Poisson";
            },
            Numbers.count(settings.connections(), "connection"));
  }

  /** Where the nodes keep their data. */
  public static String storage(Sweep.Settings settings) {
    String fsync = settings.fsync();
    if (fsync == null) {
      return "unknown";
    }
    return fsync.equals("none") ? "data in memory" : "data on disk, fsync " + fsync;
  }

  /** Share of reads, and where they go. */
  public static String mix(Sweep.Settings settings) {
    return settings.reads() == 0
        ? "writes only"
        : String.format(
            Locale.ROOT,
            "reads: %s %% from %s",
            Numbers.plain(100 * settings.reads()),
            switch (settings.readFrom()) {
              case LEADER -> "the leader";
              case FOLLOWERS -> "followers";
              case BOTH -> "leader and followers";
            });
  }

  public static String keys(Sweep.Settings settings) {
    Double theta = settings.theta();
    String skew = theta == null ? "" : " (theta " + Numbers.plain(theta) + ")";
    return String.format(
        Locale.ROOT,
        "%s %s%s",
        Numbers.grouped(settings.keys()),
        theta == null ? "uniform" : "Zipfian",
        skew);
  }

  public static String values(Sweep.Settings settings) {
    String min = Numbers.grouped(settings.minValueBytes());
    return settings.minValueBytes() == settings.maxValueBytes()
        ? min + " bytes"
        : min + " to " + Numbers.grouped(settings.maxValueBytes()) + " bytes";
  }

  /** The length of each pass. */
  public static String length(Sweep.Settings settings) {
    Long writes = settings.writes();
    Double seconds = settings.durationSeconds();
    String pass =
        writes == null
            ? Numbers.plain(seconds == null ? 0 : seconds) + " s a pass"
            : Numbers.grouped(writes)
                + " writes a pass"
                + (settings.reads() == 0 ? "" : ", reads on top");
    return pass + " in " + Numbers.count(settings.rounds(), "round");
  }

  /** As {@link #length(Sweep.Settings)}, and whether the loaded passes ran for longer. */
  public static String length(Sweep sweep) {
    Sweep.Settings settings = sweep.settings();
    Long writes = settings.writes();
    long loaded =
        sweep.of(Sweep.Load.LOADED, Sweep.Delay.INJECTED, Sweep.Operation.WRITE).stream()
            .mapToLong(result -> result.count() / settings.rounds())
            .max()
            .orElse(0);
    return length(settings)
        + (writes != null && loaded > writes
            ? ", extended to " + Numbers.grouped((double) loaded) + " under load"
            : "");
  }

  /** When and where the run took place, in one sentence. */
  public static String machine(Sweep sweep) {
    Sweep.Machine machine = sweep.machine();
    return String.format(
        Locale.ROOT,
        "Started %s on %s, Java %s, processors: %d; server: %s; loadgen: %s.",
        sweep.startedAt(),
        machine.os(),
        machine.java(),
        machine.processors(),
        machine.server(),
        machine.loadgen());
  }

  /** Load and delay for the line under a chart's title, with a warning if the sweep is partial. */
  public static String subtitle(Sweep sweep, Sweep.Result result) {
    Topology topology = sweep.settings().topology();
    boolean delayed = result.delay() == Sweep.Delay.INJECTED && topology.maxMs() > 0;
    return load(result)
        + (delayed ? "; injected delay " + topology.describe() : "; no injected delay")
        + (sweep.complete() ? "" : " (PARTIAL RUN)");
  }

  /** Load and mode of one result, for the heading of a chart or a table. */
  public static String load(Sweep.Result result) {
    return switch (result.load()) {
      case LIGHT -> "light load: closed loop, " + Numbers.count(result.connections(), "connection");
      case LOADED -> "loaded: closed loop, " + Numbers.count(result.connections(), "connection");
      case OPEN ->
          String.format(
              Locale.ROOT,
              "open loop, target %s requests/s, %s",
              Numbers.grouped(result.targetRate() == null ? 0 : result.targetRate()),
              Numbers.count(result.connections(), "connection"));
    };
  }

  /** One line for each reason to trust the figures less. */
  public static List<String> warnings(Sweep sweep) {
    List<String> lines = new ArrayList<>();
    if (!sweep.complete()) {
      lines.add("PARTIAL: the sweep was stopped before its end.");
    }
    add(lines, sweep, "RATE NOT REACHED: ", result -> Boolean.FALSE.equals(result.rateReached()));
    add(lines, sweep, "Cut short: ", result -> !result.complete());
    add(lines, sweep, "Nothing confirmed: ", result -> result.latency() == null);
    String errors =
        sweep.allResults().stream()
            .filter(result -> result.errors() > 0)
            .map(result -> Numbers.grouped((double) result.errors()) + " at " + result.name())
            .collect(Collectors.joining(", "));
    if (!errors.isEmpty()) {
      lines.add("Errors, not in these latencies: " + errors + ".");
    }
    Sweep.Proof proof = sweep.proof();
    Audit audit = sweep.audit();
    boolean counts =
        audit == null
            || (audit.counts(Audit.Question.AGREEMENT)
                && audit.agreement().outcome() == Audit.Outcome.FAIL);
    if (proof != null && !proof.converged() && counts) {
      // Quorate's own proof also fails when a node cannot be read; an audit's only on a difference.
      lines.add(
          audit == null
              ? "NOT CONVERGED: the replicas differ, or could not all be compared."
              : "NOT CONVERGED: the replicas hold different data.");
    }
    return lines;
  }

  /**
   * A sentence, with a leading space, that lists the quorums without a valid prediction; empty if
   * there are none.
   */
  public static String leftOut(List<Sweep.Result> results) {
    String quorums =
        results.stream()
            .filter(Residual::isLeftOut)
            .map(Sweep.Result::quorum)
            .distinct()
            .sorted()
            .map(String::valueOf)
            .collect(Collectors.joining(", "));
    return quorums.isEmpty()
        ? ""
        : " No prediction or residual, because the rate was not reached or the pass was cut short: "
            + "w = "
            + quorums
            + ".";
  }

  private static void add(
      List<String> lines, Sweep sweep, String prefix, Predicate<Sweep.Result> affected) {
    String names =
        sweep.allResults().stream()
            .filter(affected)
            .map(Sweep.Result::name)
            .collect(Collectors.joining(", "));
    if (!names.isEmpty()) {
      lines.add(prefix + names + ".");
    }
  }

  /** The command, quoted for a shell. The first element is the program as the user typed it. */
  public static String command(Sweep sweep) {
    List<String> arguments = sweep.command();
    return Stream.concat(
            arguments.stream().limit(1), arguments.stream().skip(1).map(Launcher::quoted))
        .collect(Collectors.joining(" "))
        .strip();
  }

  /** The text with its first letter in upper case. */
  public static String capitalize(String text) {
    return text.substring(0, 1).toUpperCase(Locale.ROOT) + text.substring(1);
  }
}
