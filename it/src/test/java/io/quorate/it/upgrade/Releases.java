package io.quorate.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.it.Nodes;
import io.quorate.it.support.client.Response;
import io.quorate.it.support.cluster.Cluster;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.cluster.ClusterView;
import io.quorate.it.support.cluster.NodeHandle;
import io.quorate.it.support.process.DiskDirectory;
import io.quorate.it.support.process.ProcessNode;
import io.quorate.it.support.util.Jars;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A cluster with disks, in which each node runs this release or an earlier one. */
public final class Releases {

  /** Which jar a node is run from. */
  public enum Release {
    V0_1("b189245"),
    V0_2("c5182e6"),
    V1_0("5defef1"),
    V1_1("18e2f06"),
    V1_2("91f872a"),
    V1_3("5095f10"),
    V1_4("dc80c2f"),
    V1_5("6568416"),
    V1_6("897de36"),
    V2_0("d855330"),
    THIS("");

    final String commit;

    Release(String commit) {
      this.commit = commit;
    }

    public Path jar() {
      return this == THIS ? Jars.SERVER : ReleasedJars.of(commit);
    }
  }

  /** The only release whose nodes and programs must work with this one. */
  public static final Release LAST = Release.V2_0;

  /** Three nodes. Their backlog is small, so that an empty node needs a snapshot. */
  static final ClusterPlan PLAN =
      ClusterPlan.withDisks(2)
          .withElections()
          .everywhere("WRITE_TIMEOUT_MS", "5000")
          .everywhere("BACKLOG_BYTES", "65536");

  private Releases() {}

  static Cluster start(Nodes nodes, Release leader, Release followers) {
    return start(nodes, leader, followers, PLAN);
  }

  public static Cluster start(Nodes nodes, Release leader, Release followers, ClusterPlan plan) {
    List<NodeHandle> followerNodes = new ArrayList<>();
    for (int number = 1; number <= plan.followers(); number++) {
      ProcessNode node = node(nodes, "follower-" + number, followers, plan.variablesOfFollower());
      followerNodes.add(node);
    }
    List<String> urls = followerNodes.stream().map(NodeHandle::url).toList();
    ProcessNode first = node(nodes, "leader", leader, plan.variablesOfLeader(urls));
    Cluster cluster = new ClusterView(first, followerNodes);
    cluster.awaitStreaming();
    return cluster;
  }

  /** Starts a node with a disk. */
  public static ProcessNode node(
      Nodes nodes, String name, Release release, Map<String, String> variables) {
    DiskDirectory disk = new DiskDirectory(nodes.directory().resolve(name + ".disk"));
    ProcessNode node = nodes.unstarted(name, variables, disk);
    runFrom(node, release);
    node.start();
    return node;
  }

  private static void runFrom(NodeHandle node, Release release) {
    ((ProcessNode) node).runFrom(release.jar());
  }

  /** Restarts a follower with that release and its old disk. */
  static void change(Cluster cluster, NodeHandle follower, Release release) {
    follower.terminate();
    assertThat(follower.awaitExit()).as("exit status of %s", follower.name()).isZero();
    runFrom(follower, release);
    follower.start();
    cluster.awaitReady();
    cluster.awaitSettled();
  }

  /** Starts an empty node of that release, and has the leader add it. */
  static Cluster add(Nodes nodes, Cluster cluster, Release release, ClusterPlan plan) {
    List<NodeHandle> followers = new ArrayList<>(cluster.followers());
    NodeHandle node = node(nodes, "added-" + release, release, plan.variablesOfFollower());
    Response added = cluster.leader().client().changeMembers("add=" + node.url() + "&timeout=30s");
    assertThat(added.status()).as("%s", added).isEqualTo(200);
    followers.add(node);
    return new ClusterView(cluster.leader(), followers).awaitSettled();
  }

  /** Makes this node the leader, unless it is. */
  static Cluster switchOver(Cluster cluster, NodeHandle to) {
    NodeHandle leader = cluster.awaitSettled().leader();
    if (!leader.equals(to)) {
      Response switchover = leader.client().switchover(to.id(), "timeout=10s");
      assertThat(switchover.status()).as("%s", switchover).isEqualTo(200);
    }
    return cluster.awaitSettled();
  }

  /**
   * Rolls all nodes to that release, one by one. The leader is restarted last, after a switchover.
   */
  static Cluster changeAll(Cluster cluster, Release release) {
    Cluster before = cluster.awaitSettled();
    before.followers().forEach(follower -> change(before, follower, release));
    NodeHandle last = before.leader();
    change(switchOver(before, before.follower(1)), last, release);
    return before.awaitSettled();
  }
}
