package io.quorate.loadgen;

import io.quorate.loadgen.client.ClientAccess;
import io.quorate.loadgen.client.CommandException;
import io.quorate.loadgen.client.NodeUrl;
import io.quorate.loadgen.cluster.DelayRange;
import io.quorate.loadgen.load.Flags;
import io.quorate.loadgen.sweep.SweepSettings;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The flags of a sweep. */
final class SweepFlags {
  static final int MAX_FOLLOWERS = 50;

  /** Names a running cluster. */
  static final String LEADER = "--leader";

  private static final int MAX_ROUNDS = 100;
  private static final int DEFAULT_FOLLOWERS = 5;

  @Option(
      names = LEADER,
      paramLabel = "URL",
      defaultValue = "${env:LEADER_URL}",
      description =
          "any node of a running cluster, or several, comma-separated, in case one is down; the"
              + " leader is measured (default: the environment variable LEADER_URL); without it"
              + " the sweep starts a cluster of its own")
  private @Nullable String leader;

  @Option(
      names = "--followers",
      paramLabel = "N",
      description = "followers of the sweep's own cluster (default 5)")
  private @Nullable String followers;

  @Option(
      names = "--quorums",
      paramLabel = "LIST",
      description = "write quorums, such as 1-5 or 1,3,5 (default 1 to the number of followers)")
  private @Nullable String quorums;

  @Option(
      names = "--rounds",
      paramLabel = "K",
      description =
          "how often to go through all quorums; with more than one, the results show the lowest and"
              + " highest round (default ${DEFAULT-VALUE})")
  private String rounds = "1";

  @Option(
      names = "--baseline",
      description =
          "also measure the light or open loads without injected delay, in the same rounds; the"
              + " default without --leader. With --leader, the sweep changes the leader's"
              + " configuration and then restores it; if the sweep is killed (kill -9) during a"
              + " baseline, the cluster stays without delay")
  private boolean baseline;

  @Option(names = "--no-baseline", description = "measure no baseline")
  private boolean noBaseline;

  @Option(
      names = "--staleness",
      description =
          "also measure how long a confirmed write is missing on a random follower, compared with"
              + " what the injected delay predicts")
  private boolean staleness;

  @Mixin private final LoadFlags load = new LoadFlags();

  @Mixin private final AccessFlags access = new AccessFlags();

  @Option(
      names = "--min-delay-ms",
      paramLabel = "MS",
      description =
          "lower bound of the injected delay of the sweep's own cluster "
              + DelayRange.MIN_DEFAULT_HELP)
  private @Nullable String minDelayMs;

  @Option(
      names = "--max-delay-ms",
      paramLabel = "MS",
      description =
          "upper bound of the injected delay of the sweep's own cluster "
              + DelayRange.MAX_DEFAULT_HELP)
  private @Nullable String maxDelayMs;

  @Option(
      names = "--out",
      paramLabel = "DIR",
      description = "where the results go (default out/sweep-<timestamp>)")
  private @Nullable String out;

  /** Builds the settings from the flags, checking the range of each. */
  SweepSettings settings() throws CommandException {
    List<NodeUrl> nodes = leader == null ? null : Flags.urls(LEADER, leader);
    if (nodes != null) {
      rejectOwnClusterFlags();
    }
    if (baseline && noBaseline) {
      throw CommandException.badInput(
          "--baseline: got it together with --no-baseline, takes one of the two");
    }
    DelayRange delays = DelayRange.of(minDelayMs, maxDelayMs);
    int followerCount =
        followers == null
            ? DEFAULT_FOLLOWERS
            : Flags.integer("--followers", followers, 1, MAX_FOLLOWERS);
    if (quorums != null && nodes == null) {
      Flags.quorums("--quorums", quorums, followerCount);
    }
    return new SweepSettings(
        nodes,
        followerCount,
        quorums,
        load.rate(),
        load.arrivals(),
        load.quota(),
        load.warmupLimit(),
        load.connections(),
        load.mix(),
        load.workload(),
        Flags.integer("--rounds", rounds, 1, MAX_ROUNDS),
        (baseline || noBaseline) ? (Boolean) baseline : null,
        staleness,
        delays,
        outDirectory(),
        load.timeout());
  }

  /** The credentials for an external cluster; none for the sweep's own. */
  ClientAccess access() throws CommandException {
    return leader == null ? ClientAccess.NONE : access.read();
  }

  private void rejectOwnClusterFlags() throws CommandException {
    rejectWithLeader("--followers", followers);
    rejectWithLeader("--min-delay-ms", minDelayMs);
    rejectWithLeader("--max-delay-ms", maxDelayMs);
  }

  private static void rejectWithLeader(String flag, @Nullable String got) throws CommandException {
    if (got != null) {
      throw CommandException.flag(
          flag, got, "nothing together with --leader: it configures the sweep's own cluster");
    }
  }

  private Path outDirectory() {
    return out == null ? Flags.defaultOut("sweep") : Path.of(out);
  }
}
