package io.quorate.it.failover;

import static java.util.concurrent.CompletableFuture.supplyAsync;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.it.Nodes;
import io.quorate.it.support.client.NodeClient;
import io.quorate.it.support.client.Response;
import io.quorate.it.support.client.VersionedValue;
import io.quorate.it.support.client.WriteResult;
import io.quorate.it.support.cluster.Cluster;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.cluster.Leadership;
import io.quorate.it.support.cluster.NodeHandle;
import io.quorate.it.support.util.Eventually;
import io.quorate.it.support.workload.History;
import io.quorate.it.support.workload.HistoryAssertions;
import io.quorate.it.support.workload.RecordingWriter;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * A leader is paused while another replaces it, and still believes that it leads when it resumes.
 */
final class PausedLeaderIT {

  private static final int READS = 20;
  private static final int NO_RESPONSE = 0;

  @RegisterExtension private final Nodes nodes = new Nodes();

  @Test
  void replacedLeaderServesNoConfirmedReadsAndReportsUnknownOutcomesOnResume() throws Exception {
    Cluster cluster = nodes.processes(ClusterPlan.withDisks(2));
    NodeHandle old = cluster.leader();
    History history = new History();
    RecordingWriter oldWriter = new RecordingWriter(old.client(), history);
    assertThat(oldWriter.put("key", "of the old", "w=2").status()).isEqualTo(200);
    // Assigned a version before the leader is paused, and confirmed by nobody.
    cluster.followers().forEach(NodeHandle::pause);
    CompletableFuture<WriteResult> waiting =
        supplyAsync(() -> oldWriter.put("waiting", "waiting", "w=2&timeout=60s"));
    Eventually.asserted(
        () -> assertThat(old.client().status().path("last_version").asLong()).isEqualTo(2));
    old.pause();
    // If both followers resumed, they would acknowledge the write from their socket buffers.
    cluster.follower(1).resume();
    cluster.follower(2).kill();
    cluster.follower(2).start();
    // Sent during the pause, so the old leader receives these reads only once it resumes.
    List<CompletableFuture<Response>> reads = new ArrayList<>();
    for (int count = 0; count < READS; count++) {
      reads.add(supplyAsync(() -> old.client().read("key", "")));
    }
    CompletableFuture<WriteResult> late = supplyAsync(() -> oldWriter.put("key", "late", "w=1"));

    Cluster current = Leadership.promote(cluster, cluster.follower(1));
    RecordingWriter newWriter = new RecordingWriter(current.leader().client(), history);
    assertThat(newWriter.put("key", "of the new", "w=1").status()).isEqualTo(200);
    old.resume();

    reads.add(supplyAsync(() -> old.client().read("key", "")));
    long epoch = Leadership.epochOf(current.leader());
    for (CompletableFuture<Response> read : reads) {
      if (statusOf(read) == 200) {
        assertThat(VersionedValue.of(read.join()).orElseThrow().epoch())
            .as("the epoch of a read that the old leader forwarded")
            .isEqualTo(epoch);
      } else {
        assertThat(statusOf(read)).isIn(NO_RESPONSE, 503);
      }
    }
    assertThat(waiting.get(10, TimeUnit.SECONDS))
        .satisfies(response -> assertThat(response.status()).isIn(NO_RESPONSE, 503))
        .satisfies(response -> assertThat(response.outcome()).isEqualTo("unknown"));
    assertThat(late.get(10, TimeUnit.SECONDS))
        .matches(write -> write.status() != 200 || write.epoch() == epoch, "failed or forwarded");
    current.awaitStreaming();
    Eventually.asserted(() -> assertThat(Leadership.isLeader(old)).isFalse());
    WriteResult forwarded = oldWriter.put("key", "forwarded", "w=1");
    assertThat(forwarded.status()).isEqualTo(200);
    assertThat(forwarded.epoch()).isEqualTo(epoch);
    HistoryAssertions.assertConvergedAndConsistent(current, history);
  }

  private static int statusOf(CompletableFuture<Response> pending) throws Exception {
    try {
      return pending.get(20, TimeUnit.SECONDS).status();
    } catch (java.util.concurrent.ExecutionException failed) {
      assertThat(failed).hasCauseInstanceOf(UncheckedIOException.class);
      return NO_RESPONSE;
    }
  }

  /**
   * If its followers stop responding, a leader stops serving confirmed reads within its read lease.
   */
  @Test
  void leaderWithoutRepliesStopsConfirmedReadsButStillServesLocalOnes() {
    Cluster cluster = nodes.processes(ClusterPlan.withDisks(2));
    NodeClient leader = cluster.leader().client();
    assertThat(leader.put("key", "value", "w=2").status()).isEqualTo(200);
    assertThat(leader.status().path("lease_ms").asInt()).isEqualTo(500);
    assertThat(leader.read("key", "consistency=confirmed").status()).isEqualTo(200);
    long startNanos = System.nanoTime();
    cluster.followers().forEach(NodeHandle::pause);

    Eventually.asserted(
        () -> assertThat(leader.read("key", "consistency=confirmed").status()).isEqualTo(503));
    System.out.println(
        "confirmed reads stopped after " + (System.nanoTime() - startNanos) / 1_000_000 + " ms");
    assertThat(leader.read("key", "consistency=local").status()).isEqualTo(200);
    assertThat(leader.status().path("lease_left_ms").asInt()).isNotPositive();

    cluster.followers().forEach(NodeHandle::resume);
    Eventually.asserted(
        () -> assertThat(leader.read("key", "consistency=confirmed").status()).isEqualTo(200));
  }
}
