package io.quorate.it.durability;

import io.quorate.it.Nodes;
import io.quorate.it.support.cluster.Cluster;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.cluster.Leadership;
import io.quorate.it.support.cluster.NodeHandle;
import io.quorate.it.support.cluster.Replicas;
import io.quorate.it.support.process.ProcessNode;
import io.quorate.it.support.workload.ClusterClient;
import io.quorate.it.support.workload.HistoryAssertions;
import io.quorate.it.support.workload.ReadLoad;
import io.quorate.it.support.workload.WriteLoad;
import io.quorate.loadgen.history.History;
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

/**
 * Kills nodes at random moments under load, round after round, and restarts each from its disk.
 * Every 20 rounds a new cluster begins. {@code -Dquorate.rounds} sets the number of rounds. {@code
 * -Dquorate.seed} repeats the random choices: the fsync setting, who is killed, after how many
 * writes, and what is written.
 */
@Tag("soak")
final class CrashRoundsIT {

  private static final int ROUNDS = Integer.getInteger("quorate.rounds", 20);
  private static final int ROUNDS_PER_CHECK = 5;
  private static final int ROUNDS_PER_HISTORY = 20;
  private static final int KEYS = 150;
  private static final int CLIENTS = 4;
  private static final int DELETE_PERCENT = 10;

  /** Most of these writes need only one of the two followers. */
  private static final List<Integer> QUORUMS = List.of(1, 1, 1, 2);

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
    LEADER_AND_FOLLOWER,
    ALL,
    /** All nodes, and once more while they restart. */
    ALL_TWICE;

    List<NodeHandle> of(Cluster current, SplittableRandom random) {
      NodeHandle one = current.follower(1 + random.nextInt(current.followers().size()));
      return switch (this) {
        case FOLLOWER, FOLLOWER_AND_DISK -> List.of(one);
        case FOLLOWERS -> current.followers();
        case LEADER, LEADER_REPLACED, LEADER_AND_DISK -> List.of(current.leader());
        case LEADER_AND_FOLLOWER -> List.of(current.leader(), one);
        case ALL, ALL_TWICE -> current.nodes();
      };
    }

    boolean losesDisk() {
      return this == FOLLOWER_AND_DISK || this == LEADER_AND_DISK;
    }

    boolean isReplaced() {
      return this == LEADER_REPLACED || this == LEADER_AND_DISK;
    }
  }

  @RegisterExtension private final Nodes nodes = new Nodes();

  private final long seed = Long.getLong("quorate.seed", System.nanoTime());
  private int confirmed;
  private int kills;
  private int leaderChanges;

  @Test
  @Timeout(value = 40, unit = TimeUnit.MINUTES)
  void clusterKeepsEveryConfirmedWriteWhicheverNodesAreKilled() {
    System.out.println("seed of the rounds: " + seed + " (-Dquorate.seed), rounds: " + ROUNDS);
    SplittableRandom random = new SplittableRandom(seed);
    long startNanos = System.nanoTime();
    for (int first = 1; first <= ROUNDS; first += ROUNDS_PER_HISTORY) {
      int last = Math.min(ROUNDS, first + ROUNDS_PER_HISTORY - 1);
      String fsync = FSYNCS.get(random.nextInt(FSYNCS.size()));
      System.out.println("FSYNC=" + fsync + " from round " + first);
      Cluster cluster = cluster("from-round-" + first, fsync);
      rounds(first, last, cluster, random);
      cluster.nodes().parallelStream().forEach(NodeHandle::kill);
    }
    long seconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNanos);
    System.out.printf(
        Locale.ROOT,
        "%d rounds: %d kills, %d leader changes, %d writes confirmed, %d s%n",
        ROUNDS,
        kills,
        leaderChanges,
        confirmed,
        seconds);
  }

  private Cluster cluster(String name, String fsync) {
    return nodes.processesOn(
        nodes.directory().resolve(name),
        ClusterPlan.withDisks(2)
            .everywhere("FSYNC", fsync)
            .everywhere("WRITE_TIMEOUT_MS", "1000")
            .everywhere("MAX_VALUE_BYTES", "16384")
            .everywhere("SEGMENT_BYTES", "2129920")
            .everywhere("SNAPSHOT_BYTES", "524288"));
  }

  private void rounds(int first, int last, Cluster cluster, SplittableRandom random) {
    History history = new History();
    Cluster current = cluster;
    WriteLoad.Shape keys = shape(first, random);
    try (ReadLoad readers = ReadLoad.ofAnyLeader(cluster, keys, history)) {
      for (int number = first; number <= last; number++) {
        Victims victims = Victims.values()[random.nextInt(Victims.values().length)];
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

  private WriteLoad.Shape shape(int round, SplittableRandom random) {
    String prefix = "history-" + (round - 1) / ROUNDS_PER_HISTORY + "-";
    return new WriteLoad.Shape(
        prefix, KEYS, CLIENTS, Long.MAX_VALUE, QUORUMS, DELETE_PERCENT, random.nextLong());
  }

  private Cluster round(
      int number, Victims victims, Cluster current, SplittableRandom random, History history) {
    long startNanos = System.nanoTime();
    WriteLoad.Shape shape = shape(number, random);
    int before = 1 + random.nextInt(MAX_WRITES_BEFORE);
    List<NodeHandle> killed = victims.of(current, random);
    long killDelayNanos = random.nextLong(MAX_START_NANOS);
    Cluster next;
    try (WriteLoad load = WriteLoad.start(ClusterClient.of(current), shape, history)) {
      load.awaitConfirmed(before);
      killAtOnce(killed);
      if (victims.losesDisk()) {
        killed.forEach(NodeHandle::wipe);
      }
      if (victims.isReplaced()) {
        Leadership.promote(current, current.follower(1));
      }
      if (victims == Victims.ALL_TWICE) {
        killed.forEach(node -> ((ProcessNode) node).spawn());
        LockSupport.parkNanos(killDelayNanos);
        killAtOnce(killed);
      }
      killed.parallelStream().forEach(NodeHandle::start);
      next = current.awaitLeader();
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
