package io.quorate.charts;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.annotation.JsonValue;
import io.quorate.charts.json.Expect;
import io.quorate.charts.json.MayBeAbsent;
import io.quorate.charts.json.Min;
import io.quorate.charts.json.Unit;
import io.quorate.command.table.Cell;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One sweep over the write quorums: its settings, its measurements, and whether the replicas agreed
 * at the end. Latencies are microseconds. Its file is described in {@code charts/README.md}.
 *
 * @param startedAt ISO-8601 instant, UTC
 * @param complete false when the sweep was stopped before its end
 * @param command the command line's arguments, without shell quoting
 * @param results one for each (load, delay, quorum, operation), all rounds together
 * @param zoneResults the same with {@code zones=}{@value #ZONES}. A list of their own, because
 *     released readers allow one result for each quorum
 * @param ratios one for each two quorums of a load that took turns
 * @param completions one for each write quorum for which the leader reported who completed it
 * @param links one for each follower whose round trips the leader reported
 * @param staleness one for each write quorum at which it was measured
 * @param reordering null if the leader does not report it
 * @param mismatches one for each write quorum after whose writes the followers were read
 * @param audit null unless the store is not Quorate
 * @param proof null when the sweep ended before the proof, or the audit cannot tell
 */
public record Sweep(
    String startedAt,
    boolean complete,
    List<String> command,
    Settings settings,
    Machine machine,
    List<Result> results,
    @MayBeAbsent @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Result> zoneResults,
    @MayBeAbsent @JsonInclude(JsonInclude.Include.NON_EMPTY) List<QuorumRatios> ratios,
    List<Completions> completions,
    List<Link> links,
    @MayBeAbsent List<Staleness> staleness,
    @MayBeAbsent @Nullable Reordering reordering,
    @MayBeAbsent @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Mismatches> mismatches,
    @MayBeAbsent @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Audit audit,
    @Nullable Proof proof) {

  /** The version of the format that this code writes and reads. */
  public static final int SCHEMA = 2;

  /** A percentile with fewer samples beyond it is shown, but marked as unreliable. */
  public static final int MIN_SAMPLES_BEYOND = 10;

  /** How many zones the writes of {@link #zoneResults} wait for. */
  public static final int ZONES = 2;

  private static final String RATE = "a number of requests per second, 0 or more";

  /** Refuses two results of the same load, delay, quorum and operation. */
  public Sweep {
    command = List.copyOf(command);
    results = List.copyOf(results);
    ratios = List.copyOf(ratios);
    completions = List.copyOf(completions);
    links = List.copyOf(links);
    staleness = List.copyOf(staleness);
    mismatches = List.copyOf(mismatches);
    zoneResults = List.copyOf(zoneResults);
    requireDistinct("/results/", results);
    requireDistinct("/zone_results/", zoneResults);
  }

  private static void requireDistinct(String list, List<Result> results) {
    Set<String> names = new HashSet<>();
    for (Result result : results) {
      String pointer = list + names.size();
      Expect.that(names.add(result.name()), pointer, "one result only of " + result.name());
    }
  }

  /**
   * How requests are sent. Results of the two modes are never compared as if they were the same.
   */
  public enum Mode {
    /** Each connection sends its next request after the previous response; measures capacity. */
    CLOSED,
    /** Requests are sent on a schedule; latency is measured from the intended start. */
    OPEN
  }

  /** The load that a result was measured under. */
  public enum Load {
    /** Closed loop on one connection: what the quorum costs. */
    LIGHT,
    /** Closed loop on many connections: the cluster's maximum throughput. */
    LOADED,
    /** Open loop at the target rate. */
    OPEN
  }

  /** Whether the followers' links had an injected delay. */
  public enum Delay {
    INJECTED,
    /** The baseline: the same load without injected delay. */
    NONE
  }

  /** The operation that clients requested. */
  public enum Operation {
    WRITE,
    READ
  }

  /** Gaps between the intended starts of an open loop. */
  public enum Arrivals {
    CONSTANT,
    POISSON
  }

  /** Which nodes the reads went to. */
  public enum ReadFrom {
    LEADER,
    FOLLOWERS,
    BOTH
  }

  /** How often each key is requested. */
  public enum KeyDistribution {
    UNIFORM,
    ZIPFIAN
  }

  /**
   * The settings of a sweep.
   *
   * @param topology the delays and zones, as the leader reports them
   * @param fsync when the leader fsyncs: {@code none} without a disk; null if unknown
   * @param connections of the loaded closed loop, or of the open loop
   * @param rate requested rate per second; null exactly when closed
   * @param arrivals null exactly when closed
   * @param reads share of the requests that are reads, 0 to 1
   * @param theta skew of the Zipfian keys; null exactly when uniform
   * @param writes measured writes of each pass, reads come on top; null exactly when the length is
   *     a duration
   * @param durationSeconds measured time of each pass; null exactly when the length is a count
   * @param warmup what was sent before each pass and not measured, as text
   * @param timeoutMs how long a request could take, milliseconds
   */
  public record Settings(
      String leader,
      @JsonUnwrapped @JsonProperty("unwrapped_topology") Topology topology,
      @MayBeAbsent @Nullable String fsync,
      Mode mode,
      @Min(1) int connections,
      @Unit("requests per second") @Nullable Double rate,
      @Nullable Arrivals arrivals,
      double reads,
      ReadFrom readFrom,
      @Min(1) int keys,
      KeyDistribution keyDistribution,
      @Unit("skew") @Nullable Double theta,
      int minValueBytes,
      int maxValueBytes,
      @Nullable Long writes,
      @Unit("seconds") @JsonProperty("duration_s") @Nullable Double durationSeconds,
      String warmup,
      @Min(1) int rounds,
      @Min(1) long timeoutMs,
      @Min(Long.MIN_VALUE) long seed) {

    /** Refuses a closed loop with a rate, an open one without, and the like. */
    public Settings {
      String closed = mode == Mode.CLOSED ? "the mode is closed" : null;
      Expect.nullFor(closed, "/rate", rate, RATE);
      Expect.nullFor(closed, "/arrivals", arrivals, "one of constant, poisson");
      String uniform = keyDistribution == KeyDistribution.UNIFORM ? "the keys are uniform" : null;
      Expect.nullFor(uniform, "/theta", theta, "a number of skew, 0 or more");
      String counted = writes != null ? "there is a number of writes" : null;
      Expect.nullFor(counted, "/duration_s", durationSeconds, "a number of seconds, 0 or more");
      Expect.that(reads <= 1, "/reads", "a share from 0 to 1");
      Expect.inRange("/max_value_bytes", maxValueBytes, minValueBytes, Integer.MAX_VALUE);
    }

    public int followers() {
      return topology.followers();
    }
  }

  /** The machine, and the versions of the programs. */
  public record Machine(
      String os, String java, @Min(1) int processors, String server, String loadgen) {}

  /**
   * What was measured at one write quorum under one load.
   *
   * @param targetRate target requests per second, of all operations together; null exactly when
   *     closed
   * @param zones how many zones each write waited for; null for one
   * @param count successful requests of this operation, in the measured part
   * @param errors requests of this operation that failed or got no response
   * @param seconds length of the measured part, all rounds together
   * @param rateReached false when the schedule was not kept; null exactly when closed
   * @param late how late the generator itself sent; null exactly when closed
   * @param latency of the {@code count} requests; null exactly when there was none
   * @param spectrum enough of the distribution to draw it, by rising percentile below 100
   * @param rounds how many rounds these figures come from
   * @param blocks how many blocks these figures come from, all rounds together
   * @param perSecondInterval of {@link #perSecond}; null in an open loop, and with one block
   * @param complete false when this was cut short
   * @param histogramFile file name of the {@code .hgrm}, beside the sweep's own file
   * @param hlogTag the tag in the sweep's {@code .hlog}
   */
  public record Result(
      Load load,
      Mode mode,
      @Min(1) int connections,
      @Unit("requests per second") @JsonProperty("rate_asked") @Nullable Double targetRate,
      @JsonProperty("lag") Delay delay,
      int quorum,
      @MayBeAbsent @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Integer zones,
      Operation operation,
      long count,
      long errors,
      @Unit("seconds") double seconds,
      @Nullable Boolean rateReached,
      @JsonProperty("late_us") @Nullable Late late,
      @Nullable Latency latency,
      List<Point> spectrum,
      int rounds,
      int blocks,
      @MayBeAbsent @Nullable Interval perSecondInterval,
      boolean complete,
      String histogramFile,
      String hlogTag) {

    /** Refuses a latency without requests, and a mode that does not fit the load. */
    public Result {
      spectrum = List.copyOf(spectrum);
      boolean open = mode == Mode.OPEN;
      String fitting = "the mode that fits the load " + EnumNames.of(load);
      Expect.that(open == (load == Load.OPEN), "/mode", fitting);
      String closed = open ? null : "the mode is closed";
      Expect.nullFor(closed, "/rate_asked", targetRate, RATE);
      Expect.nullFor(closed, "/rate_reached", rateReached, "true or false");
      Expect.nullFor(closed, "/late_us", late, "an object");
      Expect.nullFor(count > 0 ? null : "no request was counted", "/latency", latency, "an object");
    }

    /** Successful requests of this operation per second. */
    public double perSecond() {
      return seconds > 0 ? count / seconds : 0;
    }

    /**
     * Whether the minimum and maximum of the rounds' own figures are unreliable: of the samples
     * beyond, each round has about its share, {@code beyond / rounds}, and that is fewer than 10.
     */
    public boolean isSpreadUnreliable(Statistic statistic) {
      return latency != null
          && statistic.isPercentile()
          && (double) latency.of(statistic).beyond() / rounds < MIN_SAMPLES_BEYOND;
    }

    /** A name for messages that no other result of the sweep has. */
    public String name() {
      String baseline = delay == Delay.NONE ? " without delay" : "";
      return EnumNames.of(load)
          + " w="
          + quorum
          + zonesSuffix()
          + " "
          + EnumNames.of(operation)
          + baseline;
    }

    /** Such as " zones=2"; empty for one zone. */
    public String zonesSuffix() {
      return zones == null ? "" : " zones=" + zones;
    }
  }

  /** How late the generator sent, microseconds after the intended start. */
  @Unit("microseconds")
  public record Late(double p99, double max) {}

  /**
   * Microseconds from sending (closed) or from the intended start (open) to the response.
   *
   * @param p95 null in the files of release 1.0 and earlier
   */
  public record Latency(
      Figure mean,
      Figure p50,
      Figure p90,
      @MayBeAbsent @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Figure p95,
      Figure p99,
      Figure p999,
      Figure max) {

    public boolean has(Statistic statistic) {
      return statistic != Statistic.P95 || p95 != null;
    }

    /** The figure of a statistic that this latency {@link #has}. */
    public Figure of(Statistic statistic) {
      return switch (statistic) {
        case MEAN -> mean;
        case P50 -> p50;
        case P90 -> p90;
        case P95 -> Objects.requireNonNull(p95);
        case P99 -> p99;
        case P999 -> p999;
        case MAX -> max;
      };
    }

    /** One figure for a table, in milliseconds. */
    public Cell cell(Statistic statistic) {
      return Cell.of(Numbers.ms(of(statistic).us())).unreliableIf(isUnreliable(statistic));
    }

    /** Whether so few samples lie beyond the percentile that it is unreliable. */
    public boolean isUnreliable(Statistic statistic) {
      return statistic.isPercentile() && of(statistic).beyond() < MIN_SAMPLES_BEYOND;
    }
  }

  /**
   * One figure of a distribution, all rounds together.
   *
   * @param us microseconds
   * @param beyond samples greater than it; of the mean, all samples; of the maximum, 0
   * @param low minimum of the rounds' own figures, microseconds; null with one round
   * @param high maximum of the rounds' own figures, microseconds; null with one round
   * @param interval microseconds; null for the maximum, and where none was estimated
   */
  @Unit("microseconds")
  public record Figure(
      @JsonProperty("value_us") double us,
      long beyond,
      @JsonProperty("low_us") @Nullable Double low,
      @JsonProperty("high_us") @Nullable Double high,
      @MayBeAbsent @JsonProperty("interval_us") @Nullable Interval interval) {
    /** Refuses one bound without the other. */
    public Figure {
      String unbounded = low == null ? "low_us is null too" : null;
      Expect.nullFor(unbounded, "/high_us", high, "a number of microseconds, 0 or more");
    }
  }

  /** A point of a distribution: this share of the requests (percent) took this long or less. */
  public record Point(double percentile, double us) {
    @JsonCreator(mode = JsonCreator.Mode.DISABLED)
    public Point {}

    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    static Point of(List<Double> pair) {
      Expect.that(pair.size() == 2, "", "a pair of percentile and microseconds");
      return new Point(pair.get(0), pair.get(1));
    }

    @JsonValue
    List<Double> pair() {
      return List.of(percentile, us);
    }
  }

  /** How often each follower's acknowledgement was the one that completed the quorum. */
  public record Completions(@Min(1) int quorum, List<Completion> followers) {
    public Completions {
      followers = List.copyOf(followers);
    }

    /** Writes that were completed by any follower. */
    public long writes() {
      return followers.stream().mapToLong(Completion::count).sum();
    }
  }

  /** How many writes of a quorum this follower completed. */
  public record Completion(String follower, long count) {}

  /** Round trips of one link, from sending a batch to its response, microseconds. */
  @Unit("microseconds")
  public record Link(
      String follower,
      long count,
      @JsonProperty("p50_us") double p50,
      @JsonProperty("p90_us") double p90,
      @JsonProperty("p99_us") double p99,
      @JsonProperty("max_us") double max) {}

  /**
   * Whether all replicas hold the same data.
   *
   * @param converged true only when every check passed
   * @param nodes how many nodes were read, the leader included
   * @param keys how many keys were compared
   * @param digest the digest the leader reports, or null where it reports none
   * @param problems one line for each thing that was found wrong
   */
  public record Proof(
      boolean converged, int nodes, int keys, @Nullable String digest, List<String> problems) {
    public Proof {
      problems = List.copyOf(problems);
    }
  }

  /** This sweep with its zone results in place of the others, for code that presents either. */
  public Sweep acrossZones() {
    return new Sweep(
        startedAt,
        complete,
        command,
        settings,
        machine,
        zoneResults,
        List.of(),
        List.of(),
        List.of(),
        links,
        List.of(),
        null,
        List.of(),
        audit,
        proof);
  }

  /** The name of the store that was measured. */
  public String storeName() {
    return audit == null ? "Quorate" : audit.store();
  }

  /** Whether another store was examined, but no load was measured. */
  public boolean hasOnlyVerdicts() {
    return audit != null && results.isEmpty();
  }

  /** The results, then the zone results. */
  public List<Result> allResults() {
    return Stream.concat(results.stream(), zoneResults.stream()).toList();
  }

  /** The name of each result. */
  public List<String> resultNames() {
    return allResults().stream().map(Result::name).toList();
  }

  /** The results of one load, delay and operation, in the order of their quorums. */
  public List<Result> of(Load load, Delay delay, Operation operation) {
    return results.stream()
        .filter(
            each -> each.load() == load && each.delay() == delay && each.operation() == operation)
        .sorted(Comparator.comparingInt(Result::quorum))
        .toList();
  }
}
