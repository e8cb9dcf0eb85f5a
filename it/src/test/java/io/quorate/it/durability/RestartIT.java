package io.quorate.it.durability;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.it.Nodes;
import io.quorate.it.support.client.Response;
import io.quorate.it.support.client.VersionedValue;
import io.quorate.it.support.client.WriteResult;
import io.quorate.it.support.cluster.Cluster;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.cluster.Leadership;
import io.quorate.it.support.cluster.NodeHandle;
import io.quorate.it.support.cluster.Replicas;
import io.quorate.it.support.process.ProcessCluster;
import io.quorate.it.support.workload.History;
import io.quorate.it.support.workload.HistoryAssertions;
import io.quorate.it.support.workload.RecordingWriter;
import io.quorate.it.support.workload.WriteLoad;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Nodes restart with all of their data on disk, with part of it, or with none. */
@Tag("soak")
final class RestartIT {

  private static final int VALUE_BYTES = 8 << 10;
  private static final int KEYS = 500;
  private static final int MISSED = 20;

  @RegisterExtension private final Nodes nodes = new Nodes();
  private final History history = new History();

  @Test
  void restartedFollowerReceivesOnlyWhatItMissed() {
    Cluster cluster = nodes.processes(ClusterPlan.withDisks(2));
    NodeHandle restarted = cluster.follower(2);
    Map<String, Optional<VersionedValue>> expected = new TreeMap<>();
    put(cluster, "first", KEYS, 2, expected);
    String incarnation = restarted.incarnation();
    restarted.kill();
    put(cluster, "missed", MISSED, 1, expected);
    long sentBefore = sentBytes(cluster, restarted);

    restarted.start();
    cluster.awaitState(restarted, "streaming");

    Replicas.assertConverged(cluster);
    Replicas.assertContents(cluster, expected);
    assertThat(restarted.incarnation()).isEqualTo(incarnation);
    long sent = sentBytes(cluster, restarted);
    long since = sent >= sentBefore ? sent - sentBefore : sent;
    System.out.println(
        "sent to a follower that came back: "
            + since
            + " bytes, of a store of "
            + KEYS
            + " x 8 KiB");
    assertThat(since).isBetween((long) MISSED * VALUE_BYTES, 3L * MISSED * VALUE_BYTES);
  }

  @Test
  @Tag("smoke")
  void clusterKeepsItsDataWhenAllNodesAreKilledAtOnce() {
    Cluster cluster = nodes.processes(ClusterPlan.withDisks(2));
    WriteLoad.Shape shape = WriteLoad.Shape.of("key-", 100, 4, 1, 2).withDeletes(20);
    try (WriteLoad load = WriteLoad.start(cluster.leader().client(), shape, history)) {
      load.awaitConfirmed(300);
      cluster.nodes().parallelStream().forEach(NodeHandle::kill);
      load.stop();
    }
    cluster.nodes().parallelStream().forEach(NodeHandle::start);

    Cluster current = cluster.awaitLeader();

    assertThat(current.leader()).isSameAs(cluster.leader());
    current.awaitStreaming();
    HistoryAssertions.assertConvergedAndConsistent(current, history);
    assertThat(Leadership.isUnclean(current.leader())).isFalse();
  }

  /** The leader loses the writes that only it had, and fetches the rest from its followers. */
  @Test
  void leaderWithATornOrEmptyDiskLeadsAgainWithAllConfirmedWrites() {
    ProcessCluster cluster = nodes.processes(ClusterPlan.withDisks(2));
    RecordingWriter writer = new RecordingWriter(cluster.leader().client(), history);
    WriteResult first = writer.put("key", "first", "w=2");
    assertThat(first.status()).isEqualTo(200);
    assertThat(writer.put("torn", "begins the tail", "w=2").status()).isEqualTo(200);
    assertThat(writer.put("key", "of the tail", "w=2").status()).isEqualTo(200);
    cluster.leader().kill();
    cluster.leader().disk().tear("begins the tail");
    long tornEpoch = restartLeader(cluster, first.epoch());
    assertThat(cluster.leader().printed()).containsPattern("[0-9]+ bytes");

    assertThat(writer.put("key", "before the wipe", "w=2").status()).isEqualTo(200);
    String incarnation = cluster.leader().incarnation();
    cluster.leader().kill();
    cluster.leader().wipe();
    restartLeader(cluster, tornEpoch);
    assertThat(cluster.leader().incarnation()).isNotEqualTo(incarnation);
    WriteResult last = writer.put("key", "after the wipe", "w=2");
    assertThat(last.status()).isEqualTo(200);
    HistoryAssertions.assertConsistent(cluster, history);
  }

  private long restartLeader(Cluster cluster, long epochBefore) {
    cluster.leader().start();
    assertThat(cluster.awaitLeader().leader()).isSameAs(cluster.leader());
    cluster.awaitStreaming();
    HistoryAssertions.assertConvergedAndConsistent(cluster, history);
    long epoch = Leadership.epochOf(cluster.leader());
    assertThat(epoch).isGreaterThan(epochBefore);
    return epoch;
  }

  /**
   * Until a leader contacts the follower, its reads could be older than those it served before the
   * restart.
   */
  @Test
  void restartedFollowerRefusesLocalReadsUntilItHasCaughtUp() {
    Cluster cluster = nodes.processes(ClusterPlan.withDisks(2));
    NodeHandle restarted = cluster.follower(1);
    assertThat(cluster.leader().client().put("key", "value", "w=2").status()).isEqualTo(200);
    assertThat(restarted.client().read("key", "consistency=local").status()).isEqualTo(200);
    restarted.kill();
    cluster.leader().pause();
    restarted.start();

    Response refused = restarted.client().read("key", "consistency=local");

    assertThat(refused.status()).as("%s", refused).isEqualTo(503);
    cluster.leader().resume();
    cluster.awaitStreaming();
    assertThat(restarted.client().value("key", "consistency=local")).contains("value");
  }

  /** The node is configured as a follower, and its empty disk has no record of the promotion. */
  @Test
  void promotedLeaderThatLosesItsDiskWaitsForAnotherLeader() {
    Cluster cluster = nodes.processes(ClusterPlan.withDisks(2));
    assertThat(cluster.leader().client().put("key", "value", "w=2").status()).isEqualTo(200);
    cluster.leader().kill();
    NodeHandle wiped = cluster.follower(1);
    Cluster current = Leadership.promote(cluster, wiped);
    cluster.leader().start();
    current.awaitStreaming();
    wiped.kill();
    wiped.wipe();
    wiped.start();

    assertThat(wiped.client().put("key", "to nobody", "w=1").status()).isEqualTo(503);
    for (int attempt = 0; attempt < 10; attempt++) {
      assertThat(wiped.client().readiness().detail()).contains("no leader has made contact");
    }
    Cluster again = Leadership.promote(cluster, cluster.follower(2));
    again.awaitStreaming();
    Replicas.assertConverged(again);
    assertThat(wiped.client().value("key", "consistency=local")).contains("value");
  }

  /**
   * A promotion needs votes from two of the three nodes, but one of the two running nodes has lost
   * its data.
   */
  @Test
  void followerThatLostItsDiskDoesNotVoteUntilItReceivesASnapshot() {
    Cluster cluster = nodes.processes(ClusterPlan.withDisks(2));
    NodeHandle wiped = cluster.follower(2);
    Map<String, Optional<VersionedValue>> expected = new TreeMap<>();
    put(cluster, "first", MISSED, 2, expected);
    String incarnation = wiped.incarnation();
    cluster.leader().kill();
    wiped.kill();
    wiped.wipe();
    wiped.start();

    Response refused = cluster.follower(1).client().promote("timeout=1s");

    assertThat(refused.status()).as("%s", refused).isEqualTo(409);
    assertThat(refused.json().path("grants").asInt()).as("%s", refused).isEqualTo(1);
    assertThat(refused.json().path("needed").asInt()).as("%s", refused).isEqualTo(2);
    cluster.leader().start();
    cluster.awaitLeader().awaitStreaming();
    assertThat(wiped.incarnation()).isNotEqualTo(incarnation);
    Replicas.assertConverged(cluster);
    Replicas.assertContents(cluster, expected);
    cluster.leader().kill();
    Cluster current = Leadership.promote(cluster, cluster.follower(1));
    cluster.leader().start();
    current.awaitStreaming();
    Replicas.assertConverged(current);
  }

  private static void put(
      Cluster cluster,
      String what,
      int count,
      int w,
      Map<String, Optional<VersionedValue>> expected) {
    for (int number = 0; number < count; number++) {
      String value = (what + " " + number + " ").repeat(VALUE_BYTES).substring(0, VALUE_BYTES);
      WriteResult response = cluster.leader().client().put("key-" + number, value, "w=" + w);
      assertThat(response.status()).isEqualTo(200);
      expected.put(
          "key-" + number,
          Optional.of(new VersionedValue(value, response.epoch(), response.version())));
    }
  }

  private static long sentBytes(Cluster cluster, NodeHandle follower) {
    return cluster.followerStatus(follower).path("sent_bytes").asLong();
  }
}
