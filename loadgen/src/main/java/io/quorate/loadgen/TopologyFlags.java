package io.quorate.loadgen;

import io.quorate.charts.Topology;
import io.quorate.command.CommandException;
import io.quorate.loadgen.engine.cluster.DelayRange;
import io.quorate.loadgen.engine.cluster.Topologies;
import io.quorate.loadgen.engine.flags.Flags;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags that define the followers of a local cluster and the delays of their links. */
final class TopologyFlags {

  static final int MAX_FOLLOWERS = 50;

  private static final int DEFAULT_FOLLOWERS = 5;

  @Option(
      names = "--followers",
      paramLabel = "N",
      description =
          "how many followers to start (default "
              + DEFAULT_FOLLOWERS
              + "); in cluster, 0 runs a single node")
  private @Nullable String followers;

  @Option(
      names = "--min-delay-ms",
      paramLabel = "MS",
      description =
          "lower bound of the injected delay (default 0.1, in play 0; at most --max-delay-ms)")
  private @Nullable String minDelayMs;

  @Option(
      names = "--max-delay-ms",
      paramLabel = "MS",
      description =
          "upper bound of the injected delay (default 1.0, in play 200; at least --min-delay-ms)")
  private @Nullable String maxDelayMs;

  @Option(
      names = Topologies.FLAG,
      paramLabel = "LINKS",
      description =
          "a delay in ms for each follower, such as 2x0.5-1.5,3x76-84@west, where 2x means two followers and @ names a zone other than the leader's; or an illustrative example: "
              + Topologies.NAMES)
  private @Nullable String topology;

  /**
   * @param preset the delay without flags
   */
  Topology read(DelayRange preset) throws CommandException {
    return read(preset, 1);
  }

  /** The same, for a command that also works with fewer followers. */
  Topology read(DelayRange preset, int minFollowers) throws CommandException {
    Integer count =
        followers == null
            ? null
            : (Integer) Flags.integer("--followers", followers, minFollowers, MAX_FOLLOWERS);
    if (topology == null) {
      DelayRange delay = DelayRange.of(minDelayMs, maxDelayMs, preset);
      return Topology.uniform(
          count == null ? DEFAULT_FOLLOWERS : count, delay.minMs(), delay.maxMs());
    }
    reject("--min-delay-ms", minDelayMs, Topologies.FLAG);
    reject("--max-delay-ms", maxDelayMs, Topologies.FLAG);
    Topology parsed = Topologies.parse(topology, MAX_FOLLOWERS);
    if (count != null && count != parsed.followers()) {
      throw CommandException.flag(
          "--followers",
          String.valueOf(count),
          parsed.followers() + ", as many as " + Topologies.FLAG + " has, or nothing");
    }
    return parsed;
  }

  /** Whether the user gave each link its delay. */
  boolean hasLinks() {
    return topology != null;
  }

  /** Refuses all of these flags, because another one excludes them. */
  void rejectAll(String other) throws CommandException {
    reject("--followers", followers, other);
    reject("--min-delay-ms", minDelayMs, other);
    reject("--max-delay-ms", maxDelayMs, other);
    reject(Topologies.FLAG, topology, other);
  }

  /** Refuses a flag that was given although another one excludes it. */
  static void reject(String flag, @Nullable String got, String other) throws CommandException {
    if (got != null) {
      throw CommandException.flag(flag, got, "nothing together with " + other);
    }
  }
}
