package io.quorate.it;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.loadgen.history.History;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Nodes come and go while their cluster serves. */
@OnBothKinds
final class MembersIT {

  private static final String TIMEOUT = "&timeout=20s";
  private static final String REMOVED = "this node was removed from its cluster";

  @RegisterExtension private final Nodes nodes = new Nodes();

  @Test
  void clusterServesWhileAllItsFollowersAreReplacedAndThenElectsOneOfTheNew() {
    ClusterPlan plan = patient(2);
    Cluster old = nodes.cluster(plan);
    NodeHandle leader = old.leader();
    NodeHandle comes = nodes.newcomer(plan);
    NodeHandle replaces = nodes.newcomer(plan);
    Cluster all = new LedBy(leader, List.of(old.follower(1), old.follower(2), comes, replaces));
    WriteLoad.Shape shape = WriteLoad.Shape.of("key-", 50, 2, 1, 2).withDeletes(20);
    History history = new History();
    try (WriteLoad load = WriteLoad.start(ClusterClient.of(all), shape, history);
        Readers readers = Readers.ofAnyLeader(all, shape, history)) {
      load.awaitConfirmed(30);
      old.followers().forEach(follower -> readers.awaitReads(follower, 10));

      change(leader, "add=" + comes.url());
      assertFollowers(leader, old.follower(1), old.follower(2), comes);
      load.awaitConfirmed(30);
      change(leader, "remove=" + old.follower(1).id());
      assertFollowers(leader, old.follower(2), comes);
      load.awaitConfirmed(30);
      change(leader, "add=" + replaces.url() + "&remove=" + old.follower(2).url());
      assertFollowers(leader, comes, replaces);
      load.awaitConfirmed(30);

      List.of(comes, replaces).forEach(follower -> readers.awaitReads(follower, 10));
      load.stop();
      readers.stop();
      assertThat(load.failures()).isEmpty();
    }
    Cluster renewed = new LedBy(leader, List.of(comes, replaces));
    renewed.awaitStreaming();
    Replicas.assertConverged(renewed);

    leader.kill();
    Cluster led = renewed.awaitLeader();
    Writer writer = new Writer(led.leader().client(), history);
    assertThat(writer.put("key-1", "by one of the new", "w=1").status()).isEqualTo(200);
    leader.start();
    led.awaitStreaming();
    Written byAll = writer.put("key-1", "by all", "w=all");
    assertThat(byAll.status()).isEqualTo(200);
    assertThat(byAll.acknowledged()).isEqualTo(2);
    Replicas.assertConverged(led);
    Histories.assertHolds(led, history);
    old.followers().forEach(MembersIT::awaitRemoved);
  }

  /**
   * Nodes that elect their leader. They are patient, because a change of the nodes needs answers
   * from most of them within the link timeout, even on a busy machine.
   */
  private static ClusterPlan patient(int followers) {
    return ClusterPlan.withDisks(followers)
        .electing()
        .everywhere("LINK_TIMEOUT_MS", "4000")
        .everywhere("LEASE_MS", "3000")
        .everywhere("WRITE_TIMEOUT_MS", "7000");
  }

  private static void change(NodeHandle leader, String query) {
    Answer answer = leader.client().changeMembers(query + TIMEOUT);
    System.out.println("nodes changed: " + answer);
    assertThat(answer.status()).as("%s: %s", query, answer).isEqualTo(200);
    assertThat(answer.json().path("epoch").asLong()).isEqualTo(Leading.epochOf(leader));
  }

  /** Asserts that the leader has these followers and no other, in its status and its list. */
  private static void assertFollowers(NodeHandle leader, NodeHandle... followers) {
    List<String> urls = Arrays.stream(followers).map(NodeHandle::url).toList();
    assertThat(Leading.status(leader).path("followers"))
        .extracting(seen -> seen.path("url").asText())
        .containsExactlyInAnyOrderElementsOf(urls);
    List<String> members = new ArrayList<>(List.of("leader " + leader.url()));
    urls.forEach(url -> members.add("follower " + url));
    assertThat(members(leader)).containsExactlyInAnyOrderElementsOf(members);
  }

  /** Role and URL of each node. */
  private static List<String> members(NodeHandle leader) {
    List<String> members = new ArrayList<>();
    for (JsonNode member : leader.client().members()) {
      members.add(member.path("role").asText() + " " + member.path("url").asText());
    }
    return members;
  }

  /** Waits until the node says that it was removed. From then on it serves nothing. */
  private static void awaitRemoved(NodeHandle node) {
    NodeClient client = node.client();
    Eventually.asserted(() -> assertThat(client.readiness().detail()).contains(REMOVED));
    assertThat(client.readiness().status()).isEqualTo(503);
    for (String consistency : List.of("local", "confirmed")) {
      Answer read = client.read("key-1", "consistency=" + consistency);
      assertThat(read.status()).as("%s", read).isEqualTo(503);
      assertThat(read.detail()).contains(REMOVED);
    }
    Written written = client.put("key-1", "to a removed node", "w=1");
    assertThat(written.status()).isEqualTo(503);
    assertThat(written.outcome()).isEqualTo("not_applied");
    Answer promoted = client.promote("timeout=1s");
    assertThat(promoted.status()).as("%s", promoted).isEqualTo(409);
    assertThat(promoted.detail()).contains(REMOVED);
  }

  /** A paused node draws the change out, because the leader waits a while for its answer. */
  @Test
  @Tag("processes")
  void leaderStaysTheLeaderToItsClientsAndKeepsItsSettingsWhileTheNodesChange() {
    Cluster cluster = nodes.processes(patient(2));
    NodeClient leader = cluster.leader().client();
    String own = "{\"" + cluster.follower(2).id() + "\":{\"min_delay_ms\":1,\"max_delay_ms\":2}}";
    Answer set = leader.patchConfig("{\"write_timeout_ms\":9000,\"followers\":" + own + "}");
    assertThat(set.status()).isEqualTo(200);
    assertThat(leader.put("key", "value", "").status()).isEqualTo(200);
    cluster.follower(1).pause();

    CompletableFuture<Void> changed =
        CompletableFuture.runAsync(
            () -> change(cluster.leader(), "remove=" + cluster.follower(1).id()));
    Eventually.asserted(
        () -> assertThat(changed.isDone() || !Leading.isLeader(cluster.leader())).isTrue());
    CompletableFuture<Answer> read = CompletableFuture.supplyAsync(() -> leader.read("key", ""));

    assertThat(leader.put("other", "value", "w=all").status()).isEqualTo(200);
    assertThat(read.join().status()).isEqualTo(200);
    changed.join();
    assertThat(leader.ask("/v1/config").json()).isEqualTo(set.json());
  }

  @Test
  @Tag("processes")
  void defaultQuorumStaysAMajorityWhenTheFirstNodeRestarts() {
    ClusterPlan plan = patient(3).with("WRITE_QUORUM", "majority");
    Cluster first = nodes.processes(plan);
    NodeHandle comes = nodes.newcomer(plan);
    change(first.leader(), "add=" + comes.url());
    Cluster grown =
        new LedBy(
            first.leader(),
            List.of(first.follower(1), first.follower(2), first.follower(3), comes));
    grown.awaitStreaming();
    assertThat(first.leader().client().switchover(comes.url(), "").status()).isEqualTo(200);
    grown.awaitSettled();

    first.leader().kill();
    first.leader().start();

    Eventually.asserted(
        () -> assertThat(first.leader().printed()).contains("takes over this node"));
    assertThat(Leading.status(comes).path("write_quorum").asInt()).isEqualTo(3);
  }

  @Test
  @Tag("processes")
  void defaultQuorumDoesNotFallBelowTheLeastOne() {
    Cluster cluster =
        nodes.processes(patient(4).everywhere("MIN_WRITE_QUORUM", "3").with("WRITE_QUORUM", "3"));
    change(cluster.leader(), "remove=" + cluster.follower(4).id());
    assertThat(cluster.leader().client().put("key", "value", "").acknowledged()).isEqualTo(3);
  }

  /** Slow followers are still on their way into the epoch when the first change is answered. */
  @Test
  @Tag("processes")
  void nextChangeMayFollowAtOnce() {
    Cluster cluster = nodes.processes(patient(4));
    String slow = "{\"min_delay_ms\":500,\"max_delay_ms\":500}";
    for (NodeHandle follower : cluster.followers().subList(0, 2)) {
      String patch = "{\"followers\":{\"" + follower.id() + "\":" + slow + "}}";
      assertThat(cluster.leader().client().patchConfig(patch).status()).isEqualTo(200);
    }
    change(cluster.leader(), "remove=" + cluster.follower(4).id());
    change(cluster.leader(), "remove=" + cluster.follower(3).id());
  }

  /** One of them is away when it is removed, and comes back when no leader knows it any more. */
  @Test
  @Tag("processes")
  void removedNodesStayOutsideAfterARestartAndDisturbNobody() {
    Cluster cluster = nodes.processes(patient(3));
    NodeHandle leader = cluster.leader();
    NodeHandle told = cluster.follower(1);
    NodeHandle away = cluster.follower(2);
    NodeHandle next = cluster.follower(3);
    assertThat(leader.client().put("key-1", "kept", "w=3").status()).isEqualTo(200);
    change(leader, "remove=" + told.id());
    awaitRemoved(told);
    away.kill();
    cluster.awaitState(away, "probing");
    change(leader, "remove=" + away.id());
    assertThat(leader.client().switchover(next.id(), "timeout=10s").status()).isEqualTo(200);
    Cluster left = new LedBy(next, List.of(leader));
    left.awaitStreaming();
    long epoch = Leading.epochOf(next);

    told.kill();
    List.of(told, away).forEach(NodeHandle::start);

    List.of(told, away).forEach(MembersIT::awaitRemoved);
    assertThat(next.client().put("key-1", "by those who stay", "w=all").status()).isEqualTo(200);
    assertThat(Leading.epochOf(next)).isEqualTo(epoch);
    assertFollowers(next, leader);

    told.kill();
    told.wipe();
    told.start();
    change(next, "add=" + told.url());
    Cluster rejoined = new LedBy(next, List.of(leader, told));
    rejoined.awaitStreaming();
    Replicas.assertConverged(rejoined);
  }

  @Test
  @Tag("processes")
  void impossibleChangesAreRefusedInOneLine() throws Exception {
    Cluster cluster = nodes.processes(ClusterPlan.withDisks(1));
    NodeHandle leader = cluster.leader();
    NodeHandle follower = cluster.follower(1);
    assertRefused(leader, "remove=nobody:1", 400, "no node of this cluster has this id or URL");
    assertRefused(leader, "add=" + follower.url(), 409, "is in this cluster already");
    assertRefused(leader, "add=" + leader.url(), 409, "is in this cluster already");
    assertRefused(leader, "remove=" + leader.id(), 409, "this node leads");
    assertRefused(leader, "remove=" + follower.id(), 409, "0 followers would be left");
    assertFollowers(leader, follower);

    JarRun command =
        JarRun.of(
            Jars.SERVER,
            Access.forCommands(),
            "members",
            follower.url(),
            "--remove=" + follower.id());
    assertThat(command.exitStatus()).isEqualTo(1);
    assertThat(command.printed().lines()).singleElement().asString().contains("MIN_WRITE_QUORUM");
  }

  private static void assertRefused(NodeHandle leader, String query, int status, String why) {
    Answer refused = leader.client().changeMembers(query);
    assertThat(refused.status()).as("%s: %s", query, refused).isEqualTo(status);
    assertThat(refused.json().path("outcome").asText()).isEqualTo("not_applied");
    assertThat(refused.detail().lines()).singleElement().asString().contains(why);
  }

  @Test
  @Tag("processes")
  void nodesOfAClusterInMemoryStay() {
    Cluster cluster = nodes.processes(ClusterPlan.of(2));
    assertRefused(cluster.leader(), "remove=" + cluster.follower(1).id(), 409, "DATA_DIR");
    assertFollowers(cluster.leader(), cluster.follower(1), cluster.follower(2));
  }

  @Test
  @Tag("processes")
  void nodeThatDoesNotAnswerOrIsThereUnderAnotherNameIsNotAdded() {
    ClusterPlan plan = patient(1);
    Cluster cluster = nodes.processes(plan);
    NodeHandle silent = nodes.unstarted("silent", plan);
    assertRefused(cluster.leader(), "add=" + silent.url() + "&timeout=2s", 409, silent.id());
    String twin = cluster.follower(1).url().replace("127.0.0.1", "localhost");
    assertRefused(cluster.leader(), "add=" + twin, 409, "under another name");
    assertFollowers(cluster.leader(), cluster.follower(1));
    assertThat(cluster.leader().client().put("key", "value", "w=all").status()).isEqualTo(200);
  }

  /** The injected delay holds up each part of the data, of which the others have all. */
  @Test
  @Tag("processes")
  void nodeThatDoesNotCatchUpOnlyLearnsAndCanBeTakenBack() {
    ClusterPlan plan = patient(1);
    Cluster cluster = nodes.processes(plan);
    NodeHandle leader = cluster.leader();
    for (int key = 0; key < 16; key++) {
      String value = "x".repeat(1 << 20);
      assertThat(leader.client().put("key-" + key, value, "w=1").status()).isEqualTo(200);
    }
    String slow = "{\"min_delay_ms\":1000,\"max_delay_ms\":1000}";
    assertThat(leader.client().patchConfig(slow).status()).isEqualTo(200);
    NodeHandle learner = nodes.newcomer(plan);

    Answer late = leader.client().changeMembers("add=" + learner.url() + "&timeout=5s");

    assertThat(late.status()).as("%s", late).isEqualTo(503);
    assertThat(late.json().path("outcome").asText()).isEqualTo("unknown");
    assertThat(late.detail()).contains(learner.url(), "has not caught up yet");
    assertThat(leader.client().switchover(learner.url(), "").detail()).contains("still learns");
    learner.kill();
    assertThat(members(leader)).contains("learner " + learner.url()).hasSize(3);
    assertThat(leader.client().put("key", "without it", "w=all").status()).isEqualTo(200);
    assertRefused(
        leader, "remove=" + cluster.follower(1).id(), 409, learner.id() + " has not caught up yet");
    change(leader, "remove=" + learner.url());
    assertFollowers(leader, cluster.follower(1));
  }

  /** All nodes have the same settings, and each is stopped in turn, whoever leads. */
  @Test
  @Tag("processes")
  void equallyConfiguredNodesStartInAnyOrderAndHandOverWhenTheyStop() {
    Cluster cluster = alike(3);
    List<NodeHandle> order = new ArrayList<>(cluster.nodes());
    long seed = System.nanoTime();
    Collections.shuffle(order, new Random(seed));
    System.out.println(
        "seed of the order: " + seed + ": " + order.stream().map(NodeHandle::name).toList());
    order.forEach(NodeHandle::start);
    Cluster led = cluster.awaitSettled();
    assertThat(led.leader()).isSameAs(cluster.leader());

    WriteLoad.Shape shape = WriteLoad.Shape.of("key-", 20, 2, 1);
    History history = new History();
    try (WriteLoad load = WriteLoad.start(ClusterClient.of(cluster), shape, history)) {
      for (int round = 0; round < 2; round++) {
        load.awaitConfirmed(30);
        NodeHandle stopped = led.leader();
        stopped.askToStop();
        assertThat(stopped.awaitExit()).isZero();
        assertThat(cluster.awaitLeader().leader()).isNotSameAs(stopped);
        load.awaitConfirmed(30);
        stopped.start();
        led = cluster.awaitSettled();
        assertThat(led.leader()).isNotSameAs(stopped);
      }
      load.stop();
      assertThat(load.failures()).isEmpty();
    }
    Replicas.assertConverged(led);
    Histories.assertHolds(led, history);
  }

  /** Nodes with CLUSTER_URLS, none of them started. */
  private Cluster alike(int count) {
    ClusterPlan plan = patient(count - 1).everywhere("WRITE_QUORUM", "1");
    List<ProcessNode> alike =
        IntStream.rangeClosed(1, count)
            .mapToObj(number -> nodes.unstarted("node-" + number, plan))
            .toList();
    String urls = alike.stream().map(ProcessNode::url).collect(Collectors.joining(","));
    alike.forEach(node -> node.tell(Map.of("NODE_URL", node.url(), "CLUSTER_URLS", urls)));
    return new LedBy(alike.get(0), List.copyOf(alike.subList(1, count)));
  }
}
