package io.quorate.it.durability;

import io.quorate.it.Nodes;
import io.quorate.it.support.cluster.Cluster;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.cluster.Leadership;
import io.quorate.it.support.cluster.NodeHandle;
import io.quorate.it.support.cluster.Replicas;
import io.quorate.it.support.process.ProcessNode;
import io.quorate.it.support.workload.ClusterClient;
import io.quorate.it.support.workload.History;
import io.quorate.it.support.workload.HistoryAssertions;
import io.quorate.it.support.workload.ReadLoad;
import io.quorate.it.support.workload.WriteLoad;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Kills nodes at random moments under load, round after round, and restarts each from its disk. The
 * settings change just before each kill. Every 20 rounds a new cluster begins. {@code
 * -Dquorate.rounds} sets the number of rounds for each cluster size; by default, each kind of round
 * runs at least once. {@code -Dquorate.seed} repeats the random choices: the fsync setting, who is
 * killed, after how many writes, and what is written.
 */
final class CrashRoundsIT {

  private static final int ROUNDS_PER_CHECK = 5;
  private static final int ROUNDS_PER_HISTORY = 20;
  private static final int KEYS = 150;
  private static final int CLIENTS = 4;
  private static final int DELETE_PERCENT = 10;

  /** By the number of followers. A single node uses its default, as w=0 promises nothing. */
  private static final List<List<Integer>> QUORUMS =
      List.of(List.of(), List.of(1), List.of(1, 1, 1, 2));

  /** With any of these a killed process loses nothing that it wrote: only a machine crash can. */
  private static final List<String> FSYNCS = List.of("always", "always", "interval:50ms", "never");

  private static final int MAX_WRITES_BEFORE = 300;
  private static final int WRITES_AFTER = 20;
  private static final long MAX_START_NANOS = 600_000_000;

  /** Who is killed in a round. */
  private enum Victims {
    FOLLOWER,
    /** A follower, which also loses its disk. */
    FOLLOWER_AND_DISK,
    FOLLOWERS,
    LEADER,
    /** The leader, which restarts only once another node leads. */
    LEADER_REPLACED,
    /** The same, and the old leader also loses its disk. */
    LEADER_AND_DISK,
    /** The leader, whose successor was down while the settings changed. */
    LEADER_AFTER_SUCCESSOR,
    LEADER_AND_FOLLOWER,
    ALL,
    /** All nodes, and once more while they restart. */
    ALL_TWICE;

    /** The distinct rounds that a cluster survives. Two nodes need both for an election. */
    static List<Victims> possibleWith(int followers) {
      return switch (followers) {
        case 0 -> List.of(ALL, ALL_TWICE);
        case 1 -> List.of(FOLLOWER, FOLLOWER_AND_DISK, LEADER, ALL, ALL_TWICE);
        default -> List.of(values());
      };
    }

    List<NodeHandle> of(Cluster current, SplittableRandom random) {
      return switch (this) {
        case FOLLOWER, FOLLOWER_AND_DISK -> List.of(anyFollower(current, random));
        case FOLLOWERS -> current.followers();
        case LEADER, LEADER_REPLACED, LEADER_AND_DISK, LEADER_AFTER_SUCCESSOR ->
            List.of(current.leader());
        case LEADER_AND_FOLLOWER -> List.of(current.leader(), anyFollower(current, random));
        case ALL, ALL_TWICE -> current.nodes();
      };
    }

    private static NodeHandle anyFollower(Cluster current, SplittableRandom random) {
      return current.follower(1 + random.nextInt(current.followers().size()));
    }

    boolean losesDisk() {
      return this == FOLLOWER_AND_DISK || this == LEADER_AND_DISK;
    }

    boolean isReplaced() {
      return this == LEADER_REPLACED || this == LEADER_AND_DISK || this == LEADER_AFTER_SUCCESSOR;
    }
  }

  @RegisterExtension private final Nodes nodes = new Nodes();

  private final long seed = Long.getLong("quorate.seed", System.nanoTime());
  private final PatchedSettings settings = new PatchedSettings();
  private int confirmed;
  private int kills;
  private int leaderChanges;

  @ParameterizedTest(name = "{0} followers")
  @CsvSource({"0, 2", "2, 10"})
  @Timeout(value = 40, unit = TimeUnit.MINUTES)
  void clusterKeepsEveryConfirmedWriteAndSettingWhicheverNodesAreKilled(
      int followers, int defaultRounds) {
    run(followers, defaultRounds);
  }

  @Test
  @Tag("soak")
  @Timeout(value = 40, unit = TimeUnit.MINUTES)
  void twoNodesKeepEveryConfirmedWriteAndSettingWhicheverAreKilled() {
    run(1, Victims.possibleWith(1).size());
  }

  private void run(int followers, int defaultRounds) {
    int rounds = Integer.getInteger("quorate.rounds", defaultRounds);
    System.out.println("seed of the rounds: " + seed + " (-Dquorate.seed), rounds: " + rounds);
    SplittableRandom random = new SplittableRandom(seed);
    long startNanos = System.nanoTime();
    for (int first = 1; first <= rounds; first += ROUNDS_PER_HISTORY) {
      int last = Math.min(rounds, first + ROUNDS_PER_HISTORY - 1);
      String fsync = FSYNCS.get(random.nextInt(FSYNCS.size()));
      System.out.println("FSYNC=" + fsync + " from round " + first);
      Cluster cluster = cluster("from-round-" + first, followers, fsync);
      rounds(first, last, cluster, random);
      cluster.nodes().parallelStream().forEach(NodeHandle::kill);
    }
    long seconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNanos);
    System.out.printf(
        Locale.ROOT,
        "%d rounds: %d kills, %d leader changes, %d writes confirmed, %d s%n",
        rounds,
        kills,
        leaderChanges,
        confirmed,
        seconds);
  }

  private Cluster cluster(String name, int followers, String fsync) {
    return nodes.processesOn(
        nodes.directory().resolve(name),
        ClusterPlan.withDisks(followers)
            .with("WRITE_QUORUM", followers == 0 ? "" : "1")
            .everywhere("FSYNC", fsync)
            .everywhere("WRITE_TIMEOUT_MS", "1000")
            .everywhere("MAX_VALUE_BYTES", "16384")
            .everywhere("SEGMENT_BYTES", "2129920")
            .everywhere("SNAPSHOT_BYTES", "524288"));
  }

  private void rounds(int first, int last, Cluster cluster, SplittableRandom random) {
    History history = new History();
    Cluster current = cluster;
    WriteLoad.Shape keys = shape(first, cluster, random);
    List<Victims> remaining = new ArrayList<>();
    try (ReadLoad readers = ReadLoad.ofAnyLeader(cluster, keys, history)) {
      for (int number = first; number <= last; number++) {
        if (remaining.isEmpty()) {
          remaining.addAll(Victims.possibleWith(cluster.followers().size()));
        }
        Victims victims = remaining.remove(random.nextInt(remaining.size()));
        current = round(number, victims, current, random, history);
        Replicas.assertConverged(current);
        if (number % ROUNDS_PER_CHECK == 0 || number == last) {
          HistoryAssertions.assertConsistent(current, history);
        }
      }
      readers.stop();
    }
    HistoryAssertions.assertConsistent(current, history);
  }

  private WriteLoad.Shape shape(int round, Cluster cluster, SplittableRandom random) {
    String prefix = "history-" + (round - 1) / ROUNDS_PER_HISTORY + "-";
    return new WriteLoad.Shape(
        prefix,
        KEYS,
        CLIENTS,
        Long.MAX_VALUE,
        QUORUMS.get(cluster.followers().size()),
        DELETE_PERCENT,
        random.nextLong());
  }

  private Cluster round(
      int number, Victims victims, Cluster current, SplittableRandom random, History history) {

    long startNanos = System.nanoTime();
    WriteLoad.Shape shape = shape(number, current, random);
    int before = 1 + random.nextInt(MAX_WRITES_BEFORE);
    List<NodeHandle> killed = victims.of(current, random);
    long killDelayNanos = random.nextLong(MAX_START_NANOS);
    Cluster next;
    try (WriteLoad load = WriteLoad.start(ClusterClient.of(current), shape, history)) {
      load.awaitConfirmed(before);
      List<NodeHandle> absent =
          victims == Victims.LEADER_AFTER_SUCCESSOR ? List.of(current.follower(1)) : List.of();
      killAtOnce(absent);
      settings.change(current);
      killAtOnce(killed);
      absent.parallelStream().forEach(NodeHandle::start);
      if (victims.losesDisk()) {
        killed.forEach(NodeHandle::wipe);
      }
      if (victims.isReplaced()) {
        Leadership.promote(current, current.follower(1));
        settings.assertUsedBy(current.follower(1));
      }
      if (victims == Victims.ALL_TWICE) {
        killed.forEach(node -> ((ProcessNode) node).spawn());
        LockSupport.parkNanos(killDelayNanos);
        killAtOnce(killed);
      }
      killed.parallelStream().forEach(NodeHandle::start);
      next = current.awaitLeader();
      settings.assertUsedBy(next.leader());
      load.awaitConfirmed(WRITES_AFTER);
      load.stop();
      confirmed += load.versions().size();
    }
    next.awaitStreaming();
    leaderChanges += next.leader() == current.leader() ? 0 : 1;
    System.out.printf(
        Locale.ROOT,
        "round %d: %s killed after %d writes, epoch %d by %s, %d ms%n",
        number,
        victims,
        before,
        Leadership.epochOf(next.leader()),
        next.leader().name(),
        TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos));
    return next;
  }

  private void killAtOnce(List<NodeHandle> killed) {
    new ArrayList<>(killed).parallelStream().forEach(NodeHandle::kill);
    kills += killed.size();
  }
}
