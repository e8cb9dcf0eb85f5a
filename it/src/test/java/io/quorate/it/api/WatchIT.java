package io.quorate.it.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.client.Revision;
import io.quorate.it.Nodes;
import io.quorate.it.support.cluster.Cluster;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.cluster.Leadership;
import io.quorate.it.support.cluster.NodeHandle;
import io.quorate.it.support.workload.ClusterClient;
import io.quorate.it.support.workload.History;
import io.quorate.it.support.workload.Watcher;
import io.quorate.it.support.workload.WriteLoad;
import io.quorate.loadgen.history.Operation;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The feed of confirmed writes from real nodes, across changes of leadership. */
final class WatchIT {

  @RegisterExtension private final Nodes nodes = new Nodes();

  @Test
  void watchesContinueAcrossASwitchoverAndAKilledLeader() {
    Cluster cluster = nodes.processes(ClusterPlan.withDisks(2));
    NodeHandle first = cluster.leader();
    NodeHandle second = cluster.follower(2);
    NodeHandle third = cluster.follower(1);
    WriteLoad.Shape shape = WriteLoad.Shape.of("key-", 100, 4, 1, 2).withDeletes(20);
    History history = new History();
    try (Watcher atFirst = new Watcher(cluster.nodes(), first);
        Watcher atSecond = new Watcher(cluster.nodes(), second);
        Watcher atThird = new Watcher(cluster.nodes(), third);
        WriteLoad load = WriteLoad.start(ClusterClient.of(cluster), shape, history)) {
      List<Watcher> watchers = List.of(atFirst, atSecond, atThird);
      load.awaitConfirmed(200);
      assertThat(first.client().switchover(second.id(), "timeout=10s").status()).isEqualTo(200);
      load.awaitConfirmed(200);
      watchers.forEach(watcher -> assertThat(watcher.reconnects()).as(watcher.name()).isZero());
      second.kill();
      Cluster current = Leadership.promote(cluster, third);
      load.awaitConfirmed(200);
      second.start();
      current.awaitStreaming();
      load.awaitConfirmed(100);
      load.stop();
      Operation last = lastOf(history);
      watchers.forEach(watcher -> watcher.awaitRevision(revision(last)));
      watchers.forEach(watcher -> assertReceived(watcher, history));
      assertThat(atSecond.reconnects()).isPositive();
    }
  }

  private static Operation lastOf(History history) {
    return confirmed(history).stream()
        .max((one, other) -> revision(one).compareTo(revision(other)))
        .orElseThrow();
  }

  private static List<Operation> confirmed(History history) {
    return history.operations().stream()
        .filter(write -> write.outcome() == Operation.Outcome.OK && write.revision() != null)
        .toList();
  }

  private static Revision revision(Operation write) {
    Revision revision = write.revision();
    if (revision == null) {
      throw new AssertionError(write + " has no revision");
    }
    return revision;
  }

  /** Asserts that the watcher got every confirmed write once, in order, and as requested. */
  private static void assertReceived(Watcher watcher, History history) {
    List<Watcher.Event> events = watcher.events();
    assertThat(events).isSortedAccordingTo((a, b) -> a.revision().compareTo(b.revision()));
    assertThat(events).extracting(Watcher.Event::revision).doesNotHaveDuplicates();
    assertThat(events)
        .as(watcher.name())
        .containsAll(
            confirmed(history).stream()
                .map(write -> new Watcher.Event(revision(write), write.key(), write.value()))
                .toList());
    assertThat(confirmed(history)).hasSizeGreaterThanOrEqualTo(700);
  }
}
