package io.quorate.it.membership;

import static io.quorate.it.membership.Members.assertFollowers;
import static io.quorate.it.membership.Members.change;
import static io.quorate.it.membership.Members.planWithLongTimeouts;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.it.Nodes;
import io.quorate.it.support.client.NodeClient;
import io.quorate.it.support.client.Response;
import io.quorate.it.support.client.WriteResult;
import io.quorate.it.support.cluster.Cluster;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.cluster.ClusterView;
import io.quorate.it.support.cluster.Leadership;
import io.quorate.it.support.cluster.NodeHandle;
import io.quorate.it.support.cluster.Replicas;
import io.quorate.it.support.process.ProcessNode;
import io.quorate.it.support.util.Eventually;
import io.quorate.it.support.workload.ClusterClient;
import io.quorate.it.support.workload.History;
import io.quorate.it.support.workload.HistoryAssertions;
import io.quorate.it.support.workload.ReadLoad;
import io.quorate.it.support.workload.RecordingWriter;
import io.quorate.it.support.workload.WriteLoad;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Membership changes in a cluster that keeps serving. */
@Tag("tls")
final class MembersIT {

  private static final String REMOVED = "this node was removed from its cluster";

  @RegisterExtension private final Nodes nodes = new Nodes();

  @Test
  void clusterServesWhileAllItsFollowersAreReplacedAndThenElectsOneOfTheNew() {
    ClusterPlan plan = redirectingPlan(2);
    Cluster old = nodes.processes(plan);
    NodeHandle leader = old.leader();
    NodeHandle added = nodes.joiningNode(plan);
    NodeHandle replacement = nodes.joiningNode(plan);
    Cluster all =
        new ClusterView(leader, List.of(old.follower(1), old.follower(2), added, replacement));
    WriteLoad.Shape shape = WriteLoad.Shape.of("key-", 50, 2, 1, 2).withDeletes(20);
    History history = new History();
    try (WriteLoad load = WriteLoad.start(ClusterClient.of(all), shape, history);
        ReadLoad readers = ReadLoad.ofAnyLeader(all, shape, history)) {
      load.awaitConfirmed(30);
      old.followers().forEach(follower -> readers.awaitReads(follower, 10));

      change(leader, "add=" + added.url());
      assertFollowers(leader, old.follower(1), old.follower(2), added);
      load.awaitConfirmed(30);
      change(leader, "remove=" + old.follower(1).id());
      assertFollowers(leader, old.follower(2), added);
      load.awaitConfirmed(30);
      change(leader, "add=" + replacement.url() + "&remove=" + old.follower(2).url());
      assertFollowers(leader, added, replacement);
      load.awaitConfirmed(30);

      List.of(added, replacement).forEach(follower -> readers.awaitReads(follower, 10));
      load.stop();
      readers.stop();
      assertThat(load.failures()).isEmpty();
    }
    Cluster renewed = new ClusterView(leader, List.of(added, replacement));
    renewed.awaitStreaming();
    Replicas.assertConverged(renewed);

    leader.kill();
    Cluster current = renewed.awaitLeader();
    RecordingWriter writer = new RecordingWriter(current.leader().client(), history);
    assertThat(writer.put("key-1", "by one of the new", "w=1").status()).isEqualTo(200);
    leader.start();
    current.awaitStreaming();
    WriteResult byAll = writer.put("key-1", "by all", "w=all");
    assertThat(byAll.status()).isEqualTo(200);
    assertThat(byAll.acknowledged()).isEqualTo(2);
    HistoryAssertions.assertConvergedAndConsistent(current, history);
    old.followers().forEach(MembersIT::awaitRemoved);
  }

  /** Otherwise a removed node would forward requests for two minutes. */
  private static ClusterPlan redirectingPlan(int followers) {
    return planWithLongTimeouts(followers).everywhere("FOLLOWER_WRITES", "redirect");
  }

  /** Waits until the node reports that it was removed, and asserts that it serves nothing. */
  private static void awaitRemoved(NodeHandle node) {
    NodeClient client = node.client();
    Eventually.asserted(() -> assertThat(client.readiness().detail()).contains(REMOVED));
    assertThat(client.readiness().status()).isEqualTo(503);
    assertThat(client.readiness().json().path("removed").asBoolean()).isTrue();
    for (String consistency : List.of("local", "confirmed")) {
      Response read = client.read("key-1", "consistency=" + consistency);
      assertThat(read.status()).as("%s", read).isEqualTo(503);
      assertThat(read.detail()).contains(REMOVED);
    }
    WriteResult written = client.put("key-1", "to a removed node", "w=1");
    assertThat(written.status()).isEqualTo(503);
    assertThat(written.outcome()).isEqualTo("not_applied");
    Response promoted = client.promote("timeout=1s");
    assertThat(promoted.status()).as("%s", promoted).isEqualTo(409);
    assertThat(promoted.detail()).contains(REMOVED);
  }

  /** A paused node prolongs the change, because the leader waits a while for its response. */
  @Test
  @Tag("soak")
  void leaderKeepsServingAndKeepsItsSettingsDuringAMembershipChange() {
    Cluster cluster = nodes.processes(planWithLongTimeouts(2));
    NodeClient leader = cluster.leader().client();
    String own = "{\"" + cluster.follower(2).id() + "\":{\"min_delay_ms\":1,\"max_delay_ms\":2}}";
    Response set = leader.patchConfig("{\"write_timeout_ms\":9000,\"followers\":" + own + "}");
    assertThat(set.status()).isEqualTo(200);
    assertThat(leader.put("key", "value", "").status()).isEqualTo(200);
    cluster.follower(1).pause();

    CompletableFuture<Void> changed =
        CompletableFuture.runAsync(
            () -> change(cluster.leader(), "remove=" + cluster.follower(1).id()));
    Eventually.asserted(
        () -> assertThat(changed.isDone() || !Leadership.isLeader(cluster.leader())).isTrue());
    CompletableFuture<Response> read = CompletableFuture.supplyAsync(() -> leader.read("key", ""));

    assertThat(leader.put("other", "value", "w=all").status()).isEqualTo(200);
    assertThat(read.join().status()).isEqualTo(200);
    changed.join();
    assertThat(leader.request("/v1/config").json()).isEqualTo(set.json());
  }

  @Test
  @Tag("soak")
  void defaultQuorumStaysAMajorityWhenTheFirstNodeRestarts() {
    ClusterPlan plan = planWithLongTimeouts(3).with("WRITE_QUORUM", "1");
    Cluster first = nodes.processes(plan);
    NodeHandle added = nodes.joiningNode(plan);
    change(first.leader(), "add=" + added.url());
    Cluster grown =
        new ClusterView(
            first.leader(),
            List.of(first.follower(1), first.follower(2), first.follower(3), added));
    grown.awaitStreaming();
    assertThat(first.leader().client().switchover(added.url(), "").status()).isEqualTo(200);
    grown.awaitSettled();

    first.leader().kill();
    ((ProcessNode) first.leader()).setVariables(Map.of("WRITE_QUORUM", "majority"));
    first.leader().start();

    Eventually.asserted(() -> assertThat(first.leader().printed()).contains("adopted this node"));
    assertThat(Leadership.status(added).path("write_quorum").asInt()).isEqualTo(3);
  }

  @Test
  @Tag("soak")
  void defaultQuorumDoesNotFallBelowTheMinimum() {
    Cluster cluster =
        nodes.processes(
            planWithLongTimeouts(4).everywhere("MIN_WRITE_QUORUM", "3").with("WRITE_QUORUM", "3"));
    change(cluster.leader(), "remove=" + cluster.follower(4).id());
    assertThat(cluster.leader().client().put("key", "value", "").acknowledged()).isEqualTo(3);
  }

  /** The slow followers have not yet entered the new epoch when the first change completes. */
  @Test
  @Tag("soak")
  void nextChangeMayFollowAtOnce() {
    Cluster cluster = nodes.processes(planWithLongTimeouts(4));
    String slow = "{\"min_delay_ms\":500,\"max_delay_ms\":500}";
    for (NodeHandle follower : cluster.followers().subList(0, 2)) {
      String patch = "{\"followers\":{\"" + follower.id() + "\":" + slow + "}}";
      assertThat(cluster.leader().client().patchConfig(patch).status()).isEqualTo(200);
    }
    change(cluster.leader(), "remove=" + cluster.follower(4).id());
    change(cluster.leader(), "remove=" + cluster.follower(3).id());
  }

  /** One node is down when it is removed, and restarts under a leader that has never known it. */
  @Test
  @Tag("soak")
  void removedNodesStayOutsideAfterARestartAndDisturbNobody() {
    Cluster cluster = nodes.processes(redirectingPlan(3));
    NodeHandle leader = cluster.leader();
    NodeHandle notified = cluster.follower(1);
    NodeHandle offline = cluster.follower(2);
    NodeHandle next = cluster.follower(3);
    assertThat(leader.client().put("key-1", "kept", "w=3").status()).isEqualTo(200);
    change(leader, "remove=" + notified.id());
    awaitRemoved(notified);
    offline.kill();
    cluster.awaitState(offline, "probing");
    change(leader, "remove=" + offline.id());
    assertThat(leader.client().switchover(next.id(), "timeout=10s").status()).isEqualTo(200);
    Cluster remaining = new ClusterView(next, List.of(leader));
    remaining.awaitStreaming();
    long epoch = Leadership.epochOf(next);

    notified.kill();
    List.of(notified, offline).forEach(NodeHandle::start);

    List.of(notified, offline).forEach(MembersIT::awaitRemoved);
    assertThat(next.client().put("key-1", "by those who stay", "w=all").status()).isEqualTo(200);
    assertThat(Leadership.epochOf(next)).isEqualTo(epoch);
    assertFollowers(next, leader);

    notified.kill();
    notified.wipe();
    notified.start();
    change(next, "add=" + notified.url());
    Cluster rejoined = new ClusterView(next, List.of(leader, notified));
    rejoined.awaitStreaming();
    Replicas.assertConverged(rejoined);
  }
}
