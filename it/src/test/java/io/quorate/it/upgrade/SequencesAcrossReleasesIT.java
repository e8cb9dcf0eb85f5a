package io.quorate.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.client.Operation;
import io.quorate.client.QuorateClient;
import io.quorate.client.Quorum;
import io.quorate.it.Nodes;
import io.quorate.it.support.client.Response;
import io.quorate.it.support.cluster.Cluster;
import io.quorate.it.support.cluster.Leadership;
import io.quorate.it.support.cluster.NodeHandle;
import io.quorate.it.support.cluster.Replicas;
import io.quorate.it.support.process.ProcessNode;
import io.quorate.it.support.util.Command;
import io.quorate.it.support.util.Eventually;
import io.quorate.it.support.util.JarRun;
import io.quorate.it.support.util.Jars;
import io.quorate.it.support.workload.CreateLoad;
import io.quorate.it.upgrade.Releases.Release;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Sequenced writes and the Java client, between this release and 1.0. */
@ExtendWith(ReleasedJars.class)
final class SequencesAcrossReleasesIT {

  private static final String OLD_APPLICATION =
      """
      import io.quorate.client.*;
      import java.time.Duration;
      import java.util.List;
      import java.util.concurrent.*;

      class Application {
        public static void main(String[] urls) throws Exception {
          try (QuorateClient client = QuorateClient.connect(urls);
              FencedLock lock = client.lock("lock", Duration.ofMinutes(1))) {
            var seen = new CompletableFuture<Integer>();
            client.watch("old/", client.put("old/a", "1").revision(), e -> seen.complete(e.size()));
            client.batch(List.of(Operation.put("old/b", "2"), Operation.put("old/c", "3")));
            System.out.print("events " + seen.get(30, TimeUnit.SECONDS));
            System.out.print(", sum " + client.increment("old/a", 4));
            System.out.print(", deleted " + client.deletePrefix("old/"));
            System.out.print(", key " + client.get("key").orElseThrow().text());
            client.status();
          }
        }
      }
      """;

  @RegisterExtension private final Nodes nodes = new Nodes();

  private final String sequence =
      "client=" + "7".repeat(32) + " slot=0 seq=1 time=" + System.currentTimeMillis();

  private Response put(NodeHandle leader) {
    return leader.client().put("key", "value", "w=1", sequence);
  }

  private static boolean reportsSequences(NodeHandle node) {
    return node.client().status().path("sequenced_writes").asBoolean();
  }

  @Test
  void sequencesBeginWhenAllNodesAreUpgradedAndThenExcludeEarlierReleases() throws Exception {
    Cluster cluster = Releases.start(nodes, Release.V1_0, Release.THIS);
    NodeHandle last = cluster.leader();
    assertThat(put(last).detail()).startsWith("Idempotency-Key:");
    assertLocksWork(last);

    cluster = Leadership.promote(cluster, cluster.follower(1)).awaitSettled();
    assertThat(put(cluster.leader()).json().path("sequence").asText()).isEqualTo("unsupported");
    assertThat(reportsSequences(cluster.leader())).isFalse();
    assertThat(cluster.leader().client().status().path("transactions").asBoolean(true)).isFalse();
    assertThat(cluster.leader().client().get("key", "")).isEmpty();
    Response waiting = cluster.leader().client().put("key", "value", "cas=0&wait=1s", "waits");
    assertThat(waiting.json().path("unsupported").asBoolean()).isTrue();
    assertLocksWork(last);

    Releases.change(cluster, last, Release.THIS);
    NodeHandle leader = cluster.awaitSettled().leader();
    assertThat(put(leader).status()).isEqualTo(200);
    assertThat(runOldApplication(last.url())).endsWith("events 2, sum 5, deleted 3, key value");

    NodeHandle old = Releases.node(nodes, "old", Release.V1_0, Releases.PLAN.variablesOfFollower());
    assertThat(leader.client().changeMembers("add=" + old.url()).detail())
        .contains("is of an earlier release");

    ProcessNode downgraded = (ProcessNode) leader;
    downgraded.kill();
    downgraded.runFrom(Release.V1_0.jar());
    downgraded.spawn();
    assertThat(downgraded.awaitExit()).isNotZero();
    assertThat(downgraded.printedSinceStart()).contains("has format 7");

    Cluster rest = cluster.awaitLeader();
    downgraded.wipe();
    downgraded.start();
    Eventually.asserted(
        () ->
            assertThat(rest.followerStatus(downgraded).path("problem").asText())
                .contains("is of an earlier release"));
    assertThat(put(rest.leader()).header("Idempotency-Replayed")).isEqualTo("true");
  }

  /** Without the leader's queue, a waiter is excluded, and gets the lock once that has expired. */
  private static void assertLocksWork(NodeHandle node) throws InterruptedException {
    Duration ttl = Duration.ofMinutes(1);
    try (QuorateClient client = QuorateClient.connect(node.url())) {
      client.write(Operation.put("lock", "other").ttl(Duration.ofMillis(300)));
      client.lock("lock", "mine", ttl);
      assertThat(client.tryLock("lock", ttl, Duration.ofMillis(50), Quorum.DEFAULT)).isEmpty();
      assertThat(client.holder("lock")).contains("mine");
    }
  }

  /** The released client comes first on the class path, and this build supplies its libraries. */
  private String runOldApplication(String url) throws IOException {
    Path source = Files.writeString(nodes.directory().resolve("Application.java"), OLD_APPLICATION);
    String classPath =
        ReleasedJars.clientOf(Release.V1_0.commit)
            + File.pathSeparator
            + System.getProperty("java.class.path");
    Command run =
        Command.run(
            new ProcessBuilder(Jars.java(), "-cp", classPath, source.toString(), url)
                .redirectErrorStream(true));
    assertThat(run.status()).as("%s", run.printed()).isZero();
    return run.printed().strip();
  }

  @Test
  @Tag("soak")
  void nextLeaderAcceptsTheFirstSequenceWhileTheLastOneIsDown() {
    Cluster cluster = Releases.start(nodes, Release.THIS, Release.THIS);
    Eventually.asserted(
        () -> assertThat(cluster.nodes()).allMatch(SequencesAcrossReleasesIT::reportsSequences));
    cluster.leader().kill();
    assertThat(put(cluster.awaitLeader().leader()).status()).isEqualTo(200);
  }

  @Test
  @Tag("soak")
  void clusterWithoutSlotsIsUpgradedAndDowngradedUnderThisClient() {
    Cluster cluster =
        Releases.start(
            nodes, Release.V1_0, Release.V1_0, Releases.PLAN.everywhere("MAX_CLIENT_SLOTS", "0"));
    try (var load =
        new CreateLoad(
            cluster.nodes().stream().map(NodeHandle::url).toList(), 4, /* withLists= */ false)) {
      for (Release release : List.of(Release.THIS, Release.V1_0)) {
        load.add(5_000);
        cluster = Releases.changeAll(cluster, release);
        load.add(100);
        load.assertEachAppliedOnce();
      }
    }
  }

  @Test
  @Tag("soak")
  void backupWithSequencesIsRestoredByTheLastReleaseAndUpgradedAgain() throws Exception {
    Cluster cluster = Releases.start(nodes, Release.THIS, Release.THIS);
    assertThat(put(cluster.leader()).status()).isEqualTo(200);
    Path backup = nodes.directory().resolve("backup");
    cluster.leader().client().snapshot(backup);
    for (NodeHandle node : cluster.nodes()) {
      node.kill();
      node.wipe();
      String disk = ((ProcessNode) node).disk().path().toString();
      JarRun restore =
          JarRun.of(Release.V1_0.jar(), Map.of("DATA_DIR", disk), "restore", backup.toString());
      assertThat(restore.exitStatus()).as("%s", restore.printed()).isZero();
    }

    Cluster restored = Releases.start(nodes, Release.V1_0, Release.V1_0);
    assertThat(restored.leader().client().value("key", "")).contains("value");
    ProcessNode rebuilt = (ProcessNode) restored.follower(1);
    rebuilt.kill();
    rebuilt.wipe();
    rebuilt.runFrom(Release.THIS.jar());
    rebuilt.start();
    restored.awaitSettled();
    Replicas.assertConverged(Releases.changeAll(restored, Release.THIS));
  }
}
