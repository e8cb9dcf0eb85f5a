package io.quorate.loadgen;

import io.quorate.charts.Sweep;
import io.quorate.command.CommandException;
import io.quorate.command.Durations;
import io.quorate.command.TimeoutOption;
import io.quorate.loadgen.engine.flags.Flags;
import io.quorate.loadgen.engine.load.Quota;
import io.quorate.loadgen.engine.workload.KeyChooser;
import io.quorate.loadgen.engine.workload.Mix;
import io.quorate.loadgen.engine.workload.Workload;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The flags that define the load of each pass of a sweep. */
final class LoadFlags {
  private static final int MAX_WRITES = 10_000_000;
  private static final int MAX_CONNECTIONS = 1_000;
  private static final int MAX_KEYS = 100_000;
  private static final int MAX_VALUE_BYTES = 1 << 20;
  private static final double MAX_RATE = 1_000_000;
  private static final double MIN_THETA = 0.01;
  private static final double MAX_THETA = 0.999;

  private static final int OPEN_CONNECTIONS = 100;
  private static final Duration MAX_PASS_DURATION = Duration.ofHours(24);

  @Option(
      names = "--rate",
      paramLabel = "R/s",
      description =
          "open loop: start this many requests a second, whether or not earlier ones have completed,"
              + " and measure latency from the intended start (default: closed loops)")
  private @Nullable String rate;

  @Option(
      names = "--arrivals",
      paramLabel = "KIND",
      description = "gaps of an open loop: constant or poisson (default poisson)")
  private @Nullable String arrivals;

  @Option(
      names = "--writes",
      paramLabel = "N",
      description =
          "measured writes of each pass, not counting reads (default 10000, unless --duration is given; under load more, until the throughput is known to 7 %%; with --topology, fewer if that many would take long)")
  private @Nullable String writes;

  @Option(
      names = "--duration",
      paramLabel = "TIME",
      description = "instead of --writes: how long each pass is measured, such as 30s")
  private @Nullable String duration;

  @Option(
      names = "--warmup-limit",
      paramLabel = "TIME",
      description =
          "warm-up before each load; the sweep's first takes four times as long; 0s: none (default and at most 5s, with --quick 500ms; with --lab-experiment 500ms, after a first that lasts until the rate is steady)")
  private @Nullable String warmupLimit;

  @Option(
      names = "--connections",
      paramLabel = "N",
      description =
          "connections of the loaded pass (default 20); of an open loop: the maximum (default "
              + OPEN_CONNECTIONS
              + "). Each of them may open one TCP connection to every node")
  private @Nullable String connections;

  @Option(
      names = "--reads",
      paramLabel = "SHARE",
      description = "share of the requests that are reads, 0 to 1 (default ${DEFAULT-VALUE})")
  private String reads = "0";

  @Option(
      names = "--read-from",
      paramLabel = "WHICH",
      description =
          "leader (confirmed reads), followers (local reads) or both, which spreads reads evenly over all nodes (default"
              + " ${DEFAULT-VALUE})")
  private String readFrom = "leader";

  @Option(names = "--keys", paramLabel = "N", description = "how many keys there are (default 100)")
  private @Nullable String keys;

  @Option(
      names = "--keys-distribution",
      paramLabel = "KIND",
      description =
          "uniform, or zipfian: as in YCSB, not scrambled, key-0000 is the most popular"
              + " (default ${DEFAULT-VALUE})")
  private String keysDistribution = "uniform";

  @Option(
      names = "--theta",
      paramLabel = "SKEW",
      description = "skew of zipfian keys (default " + KeyChooser.DEFAULT_THETA + ")")
  private @Nullable String theta;

  @Option(
      names = "--value-bytes",
      paramLabel = "N",
      description = "length of a value, or a range such as 16-1024 (default ${DEFAULT-VALUE})")
  private String valueBytes = "64";

  @Option(
      names = "--seed",
      paramLabel = "N",
      description =
          "seed for keys, values and arrivals (default: a new one each time, which is printed)")
  private @Nullable String seed;

  @Mixin private final TimeoutOption timeout = new TimeoutOption("5s", Flags.MAX_TIMEOUT);

  /** Requests per second; null for closed loops. */
  @Nullable Double rate() throws CommandException {
    return rate == null ? null : (Double) Flags.rate("--rate", rate, MAX_RATE);
  }

  /** Null for closed loops. */
  Sweep.@Nullable Arrivals arrivals() throws CommandException {
    if (rate == null) {
      if (arrivals != null) {
        throw CommandException.flag("--arrivals", arrivals, "nothing without --rate");
      }
      return null;
    }
    return arrivals == null
        ? Sweep.Arrivals.POISSON
        : Flags.enumValue("--arrivals", arrivals, Sweep.Arrivals.class);
  }

  Quota quota(SweepPreset preset) throws CommandException {
    if (duration == null) {
      return Quota.ofWrites(
          writes == null ? preset.writes() : Flags.integer("--writes", writes, 1, MAX_WRITES));
    }
    TopologyFlags.reject("--writes", writes, "--duration");
    return Quota.lasting(Durations.parse("--duration", duration, MAX_PASS_DURATION));
  }

  /** Whether the user chose the length of a pass. */
  boolean hasLength() {
    return writes != null || duration != null;
  }

  /** Null if the user gave none. */
  @Nullable Duration warmupLimit() throws CommandException {
    return warmupLimit == null ? null : Flags.durationOrNone("--warmup-limit", warmupLimit);
  }

  int connections(SweepPreset preset) throws CommandException {
    if (connections == null) {
      return rate == null ? preset.connections() : OPEN_CONNECTIONS;
    }
    return Flags.integer("--connections", connections, 1, MAX_CONNECTIONS);
  }

  Mix mix() throws CommandException {
    double share = Flags.number("--reads", reads, 0, 1);
    if (share == 1 && duration == null) {
      throw CommandException.flag("--reads", reads, "less than 1, or 1 together with --duration");
    }
    return new Mix(share, Flags.enumValue("--read-from", readFrom, Sweep.ReadFrom.class));
  }

  Workload workload(SweepPreset preset) throws CommandException {
    int keyCount = keys == null ? preset.keys() : Flags.integer("--keys", keys, 1, MAX_KEYS);
    int[] lengths =
        Flags.integerRange("--value-bytes", valueBytes, Workload.MIN_VALUE_BYTES, MAX_VALUE_BYTES);
    return new Workload(
        seed == null ? ThreadLocalRandom.current().nextLong() : Flags.seed("--seed", seed),
        keyChoice(keyCount),
        lengths[0],
        lengths[1],
        mix().hasReads() ? keyCount : 0);
  }

  private KeyChooser keyChoice(int keyCount) throws CommandException {
    Sweep.KeyDistribution distribution =
        Flags.enumValue("--keys-distribution", keysDistribution, Sweep.KeyDistribution.class);
    return switch (distribution) {
      case UNIFORM -> {
        if (theta != null) {
          throw CommandException.flag(
              "--theta", theta, "nothing without --keys-distribution zipfian");
        }
        yield KeyChooser.uniform(keyCount);
      }
      case ZIPFIAN ->
          KeyChooser.zipfian(
              keyCount,
              theta == null
                  ? KeyChooser.DEFAULT_THETA
                  : Flags.number("--theta", theta, MIN_THETA, MAX_THETA));
    };
  }

  boolean hasTimeout() {
    return timeout.isGiven();
  }

  Duration timeout() throws CommandException {
    return timeout.get();
  }
}
