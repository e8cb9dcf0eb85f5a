package io.quorate.loadgen.engine.sweep.quorate;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.charts.Sweep;
import io.quorate.client.Revision;
import io.quorate.client.http.NodeUrl;
import io.quorate.loadgen.engine.FakeNode;
import io.quorate.loadgen.engine.client.HttpClient;
import io.quorate.loadgen.engine.client.StopSignal;
import io.quorate.loadgen.engine.load.PassRecording;
import io.quorate.loadgen.engine.load.Quota;
import io.quorate.loadgen.engine.load.Traffic;
import io.quorate.loadgen.engine.workload.Mix;
import io.quorate.loadgen.engine.workload.Workload;
import io.quorate.loadgen.engine.workload.WriteLog;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class ReplicaVerifierTest {
  private static final int WRITES = 60;

  @AutoClose private final HttpClient client = new HttpClient();
  @AutoClose private final FakeNode first = FakeNode.follower();
  @AutoClose private final FakeNode second = FakeNode.follower();
  @AutoClose private final FakeNode leader = FakeNode.leader(first, second);
  private final Workload workload = Workload.uniform(42, 10, 24);
  private final WriteLog log = new WriteLog(workload);

  @BeforeEach
  void write() {
    write(WRITES);
  }

  @Test
  void proofSucceedsWhenAllNodesHoldTheConfirmedWrites() {
    Sweep.Proof proof = check();
    assertThat(proof.problems()).isEmpty();
    assertThat(proof.converged()).isTrue();
    assertThat(proof.nodes()).isEqualTo(3);
    assertThat(proof.keys()).isEqualTo(10);
    assertThat(proof.digest()).isEqualTo("abc");
  }

  @Test
  void proofFindsAnAlteredByteOnAFollower() {
    FakeNode.StoredValue stored = stored(second, 3);
    stored.value()[20] ^= 1;
    second.hold(3, stored.version(), stored.value());
    assertFinds(second.url() + ": key-0003 has another value");
  }

  @Test
  void proofFindsAnAlteredByteOnAllNodes() {
    FakeNode.StoredValue stored = stored(leader, 3);
    byte[] altered = stored.value().clone();
    altered[20] ^= 1;
    for (FakeNode node : List.of(leader, first, second)) {
      node.hold(3, stored.version(), altered);
    }
    assertFinds("key-0003 has another value");
  }

  @Test
  void proofFindsAnOlderVersion() {
    FakeNode.StoredValue stored = stored(first, 4);
    first.hold(4, new Revision(1, stored.version().version() - 1), stored.value());
    assertFinds(first.url() + ": key-0004 has version");
  }

  @Test
  void proofFindsANewerVersionOfTheSameValue() {
    FakeNode.StoredValue stored = stored(first, 4);
    first.hold(4, new Revision(1, stored.version().version() + 1000), stored.value());
    assertFinds("with a value that no unconfirmed write had");
  }

  @Test
  void proofFindsAMissingKey() {
    second.store.remove(FakeNode.keyName(5));
    assertFinds(second.url() + ": key-0005 is missing");
  }

  @Test
  void proofFindsAKeyMissingOnAllNodes() {
    for (FakeNode node : List.of(leader, first, second)) {
      node.store.remove(FakeNode.keyName(5));
    }
    assertFinds(leader.url() + ": key-0005 is missing");
  }

  @Test
  void proofFailsWhenAFollowerDoesNotRespond() {
    second.close();
    assertFinds(second.url() + ": cannot read key-0000");
  }

  @Test
  void proofAcceptsUnconfirmedWritesHeldByAllNodes() {
    leader.writeStatus = number -> number % 2 == 0 ? 504 : 200;
    write(WRITES);
    assertThat(log.unconfirmedWrites()).isPositive();
    assertThat(check().converged()).isTrue();
  }

  @Test
  void proofFindsAnUnconfirmedWriteHeldByOnlyOneNode() {
    long number = log.begin();
    log.unconfirmed(number);
    int key = workload.key(number);
    second.hold(key, new Revision(2, 1), workload.value(number));
    assertFinds(second.url() + ": " + FakeNode.keyName(key) + " has version 2.1 of 24 bytes where");
  }

  @Test
  void proofFailsWithoutKeys() {
    Sweep.Proof proof =
        new ReplicaVerifier(client, new WriteLog(workload), ReplicaVerifier.CONVERGENCE_TIMEOUT)
            .check(leader.url(), leader.followerUrls(), List.of(), new StopSignal());
    assertThat(proof.converged()).isFalse();
    assertThat(proof.problems()).anyMatch(line -> line.contains("no key was written"));
  }

  @Test
  void proofFailsWithoutFollowers() {
    leader.convergence = "{\"converged\":true,\"followers\":[]}";
    Sweep.Proof proof =
        new ReplicaVerifier(client, log, ReplicaVerifier.CONVERGENCE_TIMEOUT)
            .check(leader.url(), List.of(), List.of(), new StopSignal());
    assertThat(proof.converged()).isFalse();
    assertThat(proof.problems()).anyMatch(line -> line.contains("no followers"));
  }

  @Test
  void proofFindsAFollowerListedTwice() {
    NodeUrl again = new NodeUrl("localhost", first.url().port());
    Sweep.Proof proof =
        new ReplicaVerifier(client, log, ReplicaVerifier.CONVERGENCE_TIMEOUT)
            .check(leader.url(), List.of(first.url(), again), List.of(), new StopSignal());
    assertThat(proof.converged()).isFalse();
    assertThat(proof.problems())
        .containsExactly(first.url() + " and " + again + " are the same node");
  }

  @Test
  void proofFindsTheLeaderListedAsAFollower() {
    NodeUrl again = new NodeUrl("localhost", leader.url().port());
    Sweep.Proof proof =
        new ReplicaVerifier(client, log, ReplicaVerifier.CONVERGENCE_TIMEOUT)
            .check(leader.url(), List.of(first.url(), again), List.of(), new StopSignal());
    assertThat(proof.problems())
        .containsExactly(leader.url() + " and " + again + " are the same node");
  }

  @Test
  void stopEndsTheWaitForTheLeader() {
    leader.convergenceGate = new CountDownLatch(1);
    StopSignal stop = new StopSignal();
    stop.request();
    Sweep.Proof proof =
        new ReplicaVerifier(client, log, Duration.ofMinutes(5))
            .check(leader.url(), leader.followerUrls(), List.of(), stop);
    leader.convergenceGate.countDown();
    assertThat(proof.problems()).anyMatch(line -> line.contains(StopSignal.STOPPED));
  }

  @Test
  void proofFailsWhenANodeDoesNotIdentifyItself() {
    second.status = "{}";
    assertFinds(second.url() + ": cannot identify the node: status 200: {}");
  }

  @Test
  void proofFailsWhenTheLeadersResponseIsInconclusive() {
    leader.convergence = "{\"converged\":null,\"reason\":\"f-2 is out of reach\",\"followers\":[]}";
    assertFinds("f-2 is out of reach");
  }

  @Test
  void proofFailsWhenTheLeaderReportsDifferences() {
    leader.convergence =
        "{\"converged\":false,\"reason\":\"differ\",\"followers\":[],"
            + "\"differences\":[{\"key\":\"key-0007\"}]}";
    assertFinds("key-0007");
  }

  @Test
  void proofFailsWhenTheLeaderComparesTooFewFollowers() {
    leader.convergence = "{\"converged\":true,\"followers\":[{\"id\":\"f\",\"equal\":true}]}";
    assertFinds("reports 1 of 2 followers equal");
  }

  private void write(int writes) {
    Traffic.Config config =
        new Traffic.Config(
            leader.url(), leader.followerUrls(), 4, Mix.WRITES, 2, Duration.ofSeconds(5));
    try (Traffic traffic = new Traffic(client, config, log)) {
      traffic.closedLoop(Quota.ofWrites(writes), new PassRecording()).join();
    }
  }

  private Sweep.Proof check() {
    return new ReplicaVerifier(client, log, Duration.ofSeconds(2))
        .check(leader.url(), leader.followerUrls(), List.of(), new StopSignal());
  }

  private void assertFinds(String problem) {
    Sweep.Proof proof = check();
    assertThat(proof.converged()).isFalse();
    assertThat(proof.problems()).anyMatch(line -> line.contains(problem));
  }

  private static FakeNode.StoredValue stored(FakeNode node, int key) {
    FakeNode.StoredValue stored = Objects.requireNonNull(node.store.get(FakeNode.keyName(key)));
    return new FakeNode.StoredValue(stored.version(), stored.value().clone());
  }
}
