package io.quorate.it.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.it.Nodes;
import io.quorate.it.memory.Flood.Full;
import io.quorate.it.memory.RawConnection.Reply;
import io.quorate.it.support.client.NodeClient;
import io.quorate.it.support.client.Response;
import io.quorate.it.support.cluster.Cluster;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.cluster.NodeHandle;
import io.quorate.it.support.util.Eventually;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Each place where requests wait is filled with the {@linkplain Shape worst shapes}, under a small
 * heap and the default limits. The node refuses further requests, and serves afterwards.
 */
final class FullQueuesIT {

  private static final Full TOO_MANY_WRITES = new Full(429, "fill");
  private static final Full TOO_MANY_WAITS = new Full(503, "too many requests of this kind");

  private static final String PATIENT = "w=1&timeout=5m";

  /** The shapes that stay large once the leader has appended them. */
  private static final List<Shape> PENDING =
      List.of(
          Shape.BATCH_OF_PUTS,
          Shape.BATCH_OF_CONDITIONS,
          Shape.BATCH_OF_GETS,
          Shape.BATCH_OF_ADDS,
          Shape.LARGE_VALUE,
          Shape.MANY_FIELDS,
          Shape.MANY_PARAMETERS,
          Shape.PIPELINED_LONG_KEYS,
          Shape.PIPELINED_SHORT_KEYS);

  /** The shapes that stay large if only their response waits. */
  private static final List<Shape> RESPONSES =
      List.of(
          Shape.BATCH_OF_GETS, Shape.MANY_FIELDS, Shape.MANY_PARAMETERS, Shape.PIPELINED_LONG_KEYS);

  private static final List<Shape> READS =
      List.of(
          Shape.BATCH_OF_GETS,
          Shape.BATCH_WITH_LONG_TAG_LIST,
          Shape.LONG_TAG_LIST,
          Shape.MANY_FIELDS,
          Shape.MANY_PARAMETERS);

  @RegisterExtension private final Nodes nodes = new Nodes();

  /** The collector is G1, as in production. A paused follower never counts as lost. */
  private static ClusterPlan small(ClusterPlan plan) {
    return plan.withHeap(64)
        .everywhere("_JAVA_OPTIONS", "-XX:-UseSerialGC -XX:+UseG1GC")
        .everywhere("EVENT_LOOPS", "1")
        .everywhere("WRITE_TIMEOUT_MS", "30000")
        .everywhere("LINK_TIMEOUT_MS", "600000");
  }

  private Cluster withFollowers(int followers) {
    return nodes.processes(small(ClusterPlan.of(followers)));
  }

  @Test
  void writesThatWaitForTheirConditionsGet429() {
    Cluster cluster = withFollowers(0);
    NodeHandle leader = cluster.leader();
    for (Shape shape : Shape.values()) {
      Flood.fill(leader, shape, shape.unmetWrite("wait=5m"), TOO_MANY_WRITES).close();
      Eventually.asserted(
          () ->
              assertThat(leader.client().request("/metrics").text())
                  .containsPattern("(?m)^quorate_queued_writes\\S* 0(\\.0)?$"));
    }
    assertServes(cluster);
  }

  @Test
  void writesThatAreHeldDuringASwitchoverGet429() {
    Cluster cluster =
        nodes.processes(small(ClusterPlan.withDisks(2)).everywhere("LEASE_MS", "2000"));
    for (Shape shape :
        List.of(
            Shape.BATCH_OF_CONDITIONS,
            Shape.PADDED_BATCH,
            Shape.LONG_TAG_LIST,
            Shape.MANY_FIELDS,
            Shape.PIPELINED_LONG_KEYS)) {
      NodeHandle leader = cluster.leader();
      NodeHandle target = cluster.follower(1);
      String switchover = "POST /v1/switchover?timeout=5m&to=" + target.id();
      target.pause();
      assertThat(leader.client().put("missed", "by the target", "w=1").status()).isEqualTo(200);
      try (RawConnection operator = new RawConnection(leader);
          RawConnection pacer = new RawConnection(leader)) {
        operator.send(Shape.request(switchover, "", ""), 1);
        Flood.awaitRead(pacer);
        try (Flood flood = Flood.fill(leader, shape, shape.write(PATIENT, ""), TOO_MANY_WRITES)) {
          target.resume();
          Reply moved = operator.receive();
          assertThat(moved.status()).as("%s", moved).isEqualTo(200);
          flood.drain();
        }
      }
      cluster = cluster.awaitSettled();
    }
    assertServes(cluster);
  }

  @Test
  void pendingWritesGet429() {
    Cluster cluster = withFollowers(1);
    fillWhileFollowerIsPaused(cluster, PENDING, shape -> shape.write(PATIENT, ""));
    fillWhileFollowerIsPaused(
        cluster,
        List.of(Shape.BATCH_OF_CONDITIONS, Shape.BATCH_WITH_LONG_TAG_LIST),
        shape -> shape.write(PATIENT + "&wait=5m", ""));
    assertServes(cluster);
  }

  @Test
  void retriesOfAPendingWriteGet429() {
    Cluster cluster = withFollowers(1);
    fillWhileFollowerIsPaused(
        cluster, RESPONSES, shape -> shape.write(PATIENT, idempotencyKey(shape)));
    assertServes(cluster);
  }

  @Test
  void refusalsThatRestOnAPendingWriteGet429() {
    Cluster cluster = withFollowers(1);
    NodeClient leader = cluster.leader().client();
    fillWhileFollowerIsPaused(
        cluster,
        Stream.concat(
                RESPONSES.stream(), Stream.of(Shape.BATCH_WITH_LONG_TAG_LIST, Shape.LONG_TAG_LIST))
            .toList(),
        shape -> {
          assertThat(leader.put(shape.key(), "pending", "w=1&timeout=1ms").status()).isEqualTo(504);
          return shape.unmetWrite(PATIENT);
        });
    assertServes(cluster);
  }

  @Test
  void retriesOfAStuckWriteGet429AndKeepNoOtherWriteOut() {
    Cluster cluster =
        nodes.processes(small(ClusterPlan.of(2)).everywhere("LINK_TIMEOUT_MS", "5000"));
    NodeHandle leader = cluster.leader();
    Shape shape = Shape.MANY_FIELDS;
    byte[] request = shape.write("w=2&timeout=5m", idempotencyKey(shape));
    try (RawConnection first = new RawConnection(leader)) {
      cluster.follower(2).pause();
      first.send(request, 1);
      Eventually.asserted(() -> assertThat(leader.client().value(shape.key(), "")).isPresent());
      try (Flood flood = Flood.fill(leader, shape, request, TOO_MANY_WRITES)) {
        assertServes(cluster);
        cluster.follower(2).resume();
        flood.drain();
      }
    }
    assertServes(cluster);
  }

  @Test
  void readsThatWaitForAVersionGet503() {
    Cluster cluster = withFollowers(0);
    NodeClient leader = cluster.leader().client();
    long version = 0;
    for (Shape shape : Shape.OF_GET) {
      byte[] read = shape.read("timeout=5m&min_version=1." + ++version);
      try (Flood flood = Flood.fill(cluster.leader(), shape, read, new Full(503, "min_version"))) {
        assertThat(leader.put("next", "version", "").status()).isEqualTo(200);
        flood.drain();
      }
    }
    assertServes(cluster);
  }

  @Test
  void readsThatWaitForAnExpiryGet503() {
    Cluster cluster = withFollowers(1);
    for (Shape shape : READS) {
      Eventually.asserted(() -> expireWhileFollowerIsPaused(cluster, shape.key()));
      fillAndResume(
          cluster.leader(), shape, shape.read("timeout=5m"), TOO_MANY_WAITS, cluster.follower(1));
    }
    assertServes(cluster);
  }

  /** Fails if the value has expired before the pause. */
  private static void expireWhileFollowerIsPaused(Cluster cluster, String key) {
    NodeClient leader = cluster.leader().client();
    cluster.follower(1).resume();
    assertThat(leader.put(key, "expires", "w=1&ttl=500ms").status()).isEqualTo(200);
    cluster.follower(1).pause();
    Response expired =
        Eventually.present(
            "the expiry",
            () -> {
              Response read = leader.read(key, "timeout=1ms");
              return read.status() == 200 ? null : read;
            });
    assertThat(expired.detail()).contains("a value has expired");
  }

  @Test
  void requestsThatWaitForAnElectionGet503() {
    Cluster cluster =
        nodes.processes(
            small(ClusterPlan.withDisks(1))
                .withElections()
                .everywhere("FOLLOWER_WRITES", "redirect"));
    for (String fields : List.of("", "Follower-Writes: forward\r\n")) {
      NodeHandle follower = cluster.follower(1);
      cluster.leader().pause();
      Eventually.asserted(
          () ->
              assertThat(follower.client().read("k", "consistency=confirmed&timeout=1ms").detail())
                  .contains("knows of no leader"));
      Shape shape = Shape.MANY_FIELDS;
      fillAndResume(
          follower, shape, shape.write(PATIENT, fields), TOO_MANY_WAITS, cluster.leader());
      cluster = cluster.awaitSettled();
    }
    assertServes(cluster);
  }

  @Test
  void requestsThatAreForwardedToAPausedLeaderGet503() {
    Cluster cluster = withFollowers(1);
    NodeHandle follower = cluster.follower(1);
    for (Shape shape :
        List.of(
            Shape.LARGE_VALUE,
            Shape.MANY_FIELDS,
            Shape.MANY_PARAMETERS,
            Shape.PIPELINED_LONG_KEYS)) {
      Full full = shape == Shape.LARGE_VALUE ? new Full(503, "request bodies") : TOO_MANY_WAITS;
      cluster.leader().pause();
      fillAndResume(follower, shape, shape.write(PATIENT, ""), full, cluster.leader());
      Eventually.asserted(
          () -> assertThat(follower.client().put("after", "value", "w=1").status()).isEqualTo(200));
    }
    assertServes(cluster);
  }

  /** Each round would retain more than the heap if completed requests were kept whole. */
  @Test
  void completedRequestsBehindAWaitingOneRetainLittle() {
    Cluster cluster = withFollowers(0);
    NodeHandle leader = cluster.leader();
    long version = 0;
    for (Shape shape : List.of(Shape.MANY_FIELDS, Shape.MANY_PARAMETERS)) {
      int connections = shape == Shape.MANY_PARAMETERS ? 8 : 1;
      version += connections; // reached by the last request of the last connection
      String blocker = "GET /v1/kv/next?timeout=5m&min_version=1." + version;
      byte[] request = shape.read("timeout=5m");
      List<RawConnection> clients =
          Stream.generate(() -> new RawConnection(leader)).limit(connections).toList();
      try (RawConnection alone = new RawConnection(leader)) {
        alone.send(request, 1);
        String ignored = ignoredParameters(alone.receive());
        for (RawConnection client : clients) {
          client.send(Shape.request(blocker, "", ""), 1);
          client.send(request, Shape.MAX_PIPELINED - 2);
          client.send(Shape.request("PUT /v1/kv/next", "", "version"), 1);
        }
        for (RawConnection client : clients) {
          assertThat(client.receive().status()).isEqualTo(200);
          Reply queued = client.receive();
          assertThat(queued.status()).as("%s", queued).isEqualTo(404);
          assertThat(ignoredParameters(queued)).isEqualTo(ignored);
          client.drain();
        }
      } finally {
        clients.forEach(RawConnection::close);
      }
    }
    assertServes(cluster);
  }

  private static String ignoredParameters(Reply reply) {
    return reply.head().lines().filter(line -> line.startsWith("ignored-")).findAny().orElse("");
  }

  private static String idempotencyKey(Shape shape) {
    return "Idempotency-Key: " + shape + "\r\n";
  }

  private static void fillWhileFollowerIsPaused(
      Cluster cluster, List<Shape> shapes, Function<Shape, byte[]> request) {
    for (Shape shape : shapes) {
      cluster.follower(1).pause();
      fillAndResume(
          cluster.leader(), shape, request.apply(shape), TOO_MANY_WRITES, cluster.follower(1));
    }
  }

  private static void fillAndResume(
      NodeHandle node, Shape shape, byte[] request, Full full, NodeHandle paused) {
    try (Flood flood = Flood.fill(node, shape, request, full)) {
      paused.resume();
      flood.drain();
    }
  }

  private static void assertServes(Cluster cluster) {
    NodeClient leader = cluster.leader().client();
    String query = cluster.followers().isEmpty() ? "" : "w=1";
    Eventually.asserted(
        () -> {
          assertThat(leader.put("after", "served", query).status()).isEqualTo(200);
          assertThat(leader.value("after", "")).contains("served");
        });
    cluster.nodes().forEach(node -> assertThat(node.printed()).doesNotContain("OutOfMemoryError"));
  }
}
