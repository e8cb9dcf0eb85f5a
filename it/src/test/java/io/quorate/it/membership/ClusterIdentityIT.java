package io.quorate.it.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.it.Nodes;
import io.quorate.it.support.client.NodeClient;
import io.quorate.it.support.client.WriteResult;
import io.quorate.it.support.cluster.Cluster;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.cluster.ClusterView;
import io.quorate.it.support.cluster.Leadership;
import io.quorate.it.support.cluster.NodeHandle;
import io.quorate.it.support.process.DiskDirectory;
import io.quorate.it.support.process.ProcessCluster;
import io.quorate.it.support.process.ProcessNode;
import io.quorate.it.support.util.Eventually;
import io.quorate.it.support.util.JarRun;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Mixed-up disks and addresses, and the recovery steps of docs/operate/repair.md. */
final class ClusterIdentityIT {

  private static final ClusterPlan PLAN = ClusterPlan.withDisks(2);

  @RegisterExtension private final Nodes nodes = new Nodes();

  @Test
  @Tag("soak")
  void lastNodeBecomesANewClusterThatRefusesTheOldOne() throws Exception {
    ProcessCluster old = nodes.processes(PLAN);
    String oldId = Leadership.clusterId(old.leader());
    WriteResult kept = old.leader().client().put("kept", "value", "w=2");
    ProcessNode last = old.follower(1);
    last.kill();
    WriteResult lost = old.leader().client().put("lost", "value", "w=1");
    old.leader().kill();
    old.follower(2).kill();

    last.start();
    assertThat(last.printedSinceStart()).contains("cluster " + oldId);
    assertThat(last.client().request("/v1/snapshot").header("Snapshot-May-Be-Behind"))
        .isEqualTo("true");
    String lastDisk = last.disk().path().toString();
    Path backup = nodes.directory().resolve("backup");
    assertThat(run("backup", "--data-dir", lastDisk, backup.toString()).printed())
        .contains("is in use");
    last.kill();
    assertThat(run("verify", lastDisk).printed()).contains("cluster " + oldId);
    assertThat(run("backup", "--data-dir", lastDisk, backup.toString()).exitStatus()).isZero();

    Path disks = nodes.directory().resolve("restored");
    for (String node : List.of("leader", "follower-1", "follower-2")) {
      String disk = disks.resolve(node + ".disk").toString();
      assertThat(run("restore", backup.toString(), "--data-dir", disk).exitStatus()).isZero();
    }
    ProcessCluster restored = nodes.processesOn(disks, PLAN);
    NodeClient leader = restored.leader().client();
    assertThat(Leadership.clusterId(restored.leader())).isNotEmpty().isNotEqualTo(oldId);
    assertThat(leader.read("lost", "min_version=" + lost.revision()).status()).isEqualTo(410);
    assertThat(leader.read("kept", "min_version=" + kept.revision()).status()).isEqualTo(200);

    ProcessNode follower = restored.follower(2);
    follower.kill();
    follower.wipe();
    Files.move(old.follower(2).disk().path(), follower.disk().path());
    follower.start();
    Eventually.asserted(
        () ->
            assertThat(restored.followerStatus(follower).path("problem").asText())
                .contains("belongs to cluster " + oldId));
    Eventually.asserted(
        () ->
            assertThat(follower.client().readiness().text())
                .contains("belongs to cluster " + oldId));
    assertThat(leader.value("kept", "")).contains("value");
    assertThat(leader.get("lost", "")).isEmpty();
  }

  @Test
  void singleNodeGrowsIntoAClusterOnlyThroughABackup() throws Exception {
    List<ProcessNode> all = nodesWithClusterUrls("node");
    ProcessNode single = all.get(1);
    single.setVariables(Map.of("ROLE", "leader", "CLUSTER_URLS", ""));
    single.start();
    Eventually.asserted(
        () -> assertThat(single.client().put("key", "value", "").status()).isEqualTo(200));
    single.kill();

    single.setVariables(Map.of("ROLE", "", "CLUSTER_URLS", urls(all)));
    single.spawn();
    assertThat(single.awaitExit()).isOne();
    assertThat(single.printedSinceStart()).contains("single-node cluster", "backup --data-dir");

    String backup = nodes.directory().resolve("backup").toString();
    assertThat(run("backup", "--data-dir", single.disk().path().toString(), backup).exitStatus())
        .isZero();
    single.wipe();
    for (ProcessNode node : all) {
      assertThat(run("restore", backup, "--data-dir", node.disk().path().toString()).exitStatus())
          .isZero();
      node.start();
    }
    NodeClient leader = cluster(all).awaitSettled().leader().client();
    assertThat(leader.value("key", "")).contains("value");
    assertThat(leader.status().path("write_quorum").asInt()).isOne();
  }

  @Test
  @Tag("soak")
  void allNodesMoveToNewAddresses() {
    List<ProcessNode> before = startWithClusterUrls("before");
    Cluster current =
        Leadership.promote(cluster(before).awaitSettled(), before.get(1)).awaitSettled();
    assertThat(current.leader().client().put("key", "value", "w=2").status()).isEqualTo(200);
    before.forEach(ProcessNode::kill);

    Cluster moved = cluster(startWithClusterUrls("after")).awaitSettled();

    assertThat(moved.leader().client().value("key", "")).contains("value");
    assertThat(Leadership.isUnclean(moved.leader())).isFalse();
  }

  @Test
  @Tag("soak")
  void nodeWithTheDiskOfAnotherDoesNotStart() throws Exception {
    ProcessCluster cluster = nodes.processes(PLAN);
    cluster.follower(1).kill();
    cluster.follower(2).kill();
    cluster.follower(2).wipe();
    Files.move(cluster.follower(1).disk().path(), cluster.follower(2).disk().path());

    cluster.follower(2).setVariables(Map.of("NODE_URL", cluster.follower(2).url()));
    cluster.follower(2).spawn();

    assertThat(cluster.follower(2).awaitExit()).isOne();
    assertThat(cluster.follower(2).printedSinceStart())
        .contains("has the DATA_DIR of " + cluster.follower(1).url());
  }

  @ParameterizedTest
  @Tag("soak")
  @ValueSource(booleans = {false, true})
  void cloneOfARunningNodeStops(boolean ofLeader) throws Exception {
    ProcessCluster cluster = nodes.processes(PLAN);
    ProcessNode original = ofLeader ? cluster.leader() : cluster.follower(1);
    ProcessNode clone = nodes.unstarted("clone", PLAN);
    if (ofLeader) {
      clone.setVariables(
          PLAN.variablesOfLeader(cluster.followers().stream().map(NodeHandle::url).toList()));
    }
    Files.createDirectories(clone.disk().path());
    try (Stream<Path> files = Files.list(original.disk().path())) {
      for (Path file : files.filter(each -> !each.toString().endsWith(".unfinished")).toList()) {
        Files.copy(file, clone.disk().path().resolve(file.getFileName()));
      }
    }

    clone.spawn();

    assertThat(clone.awaitExit()).isOne();
    assertThat(clone.printed()).contains("is a copy of the data directory of " + original.url());
  }

  @Test
  @Tag("soak")
  void leaderReportsTwoNodesWithOneNodeId() {
    List<ProcessNode> all = nodesWithClusterUrls("node");
    all.get(1).setVariables(Map.of("NODE_ID", "twin"));
    all.get(2).setVariables(Map.of("NODE_ID", "twin"));
    all.forEach(ProcessNode::start);

    Cluster cluster = cluster(all).awaitSettled();

    assertThat(cluster.followerStatus(all.get(1)).path("problem").asText()).contains("NODE_ID");
    assertThat(cluster.leader().client().switchover("twin", "").detail()).contains("by its URL");
  }

  @Test
  @Tag("soak")
  void nodesOfANewClusterReportWrongLists() {
    List<ProcessNode> all = nodesWithClusterUrls("node");
    all.get(1).setVariables(Map.of("CLUSTER_URLS", urls(all.subList(0, 2))));
    all.get(2).setVariables(Map.of("CLUSTER_URLS", urls(all.subList(0, 2))));

    all.get(2).start();
    Eventually.asserted(
        () ->
            assertThat(all.get(2).client().readiness().text()).contains("is not in CLUSTER_URLS"));
    all.get(2).kill();

    all.get(0).start();
    all.get(1).start();
    Eventually.asserted(
        () ->
            assertThat(all.get(1).client().readiness().text())
                .contains("differs from CLUSTER_URLS"));
    assertThat(all.get(1).printed()).contains("differs from CLUSTER_URLS");
  }

  /** Three nodes at new addresses, with one CLUSTER_URLS and the same disks at each call. */
  private List<ProcessNode> nodesWithClusterUrls(String name) {
    List<ProcessNode> all =
        IntStream.range(0, 3)
            .mapToObj(
                node ->
                    nodes.unstarted(
                        name + "-" + node,
                        PLAN.nodeVariables(),
                        new DiskDirectory(nodes.directory().resolve(node + ".disk"))))
            .toList();
    all.forEach(
        node -> node.setVariables(Map.of("NODE_URL", node.url(), "CLUSTER_URLS", urls(all))));
    return all;
  }

  private List<ProcessNode> startWithClusterUrls(String name) {
    List<ProcessNode> all = nodesWithClusterUrls(name);
    all.forEach(ProcessNode::start);
    return all;
  }

  private static String urls(List<ProcessNode> all) {
    return all.stream().map(ProcessNode::url).collect(Collectors.joining(","));
  }

  private static Cluster cluster(List<ProcessNode> all) {
    return new ClusterView(all.get(0), List.copyOf(all.subList(1, all.size())));
  }

  private static JarRun run(String... arguments) throws Exception {
    return JarRun.ofServer(Map.of(), arguments);
  }
}
