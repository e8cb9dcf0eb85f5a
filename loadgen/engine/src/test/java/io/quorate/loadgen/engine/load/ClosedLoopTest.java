package io.quorate.loadgen.engine.load;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;
import static org.awaitility.Awaitility.await;

import io.quorate.charts.Sweep;
import io.quorate.client.http.NodeUrl;
import io.quorate.command.LoopbackPort;
import io.quorate.loadgen.engine.FakeNode;
import io.quorate.loadgen.engine.client.HttpClient;
import io.quorate.loadgen.engine.workload.Mix;
import io.quorate.loadgen.engine.workload.Workload;
import io.quorate.loadgen.engine.workload.WriteLog;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ClosedLoopTest {
  private static final Duration LIMIT = Duration.ofSeconds(5);

  @AutoClose private final HttpClient client = new HttpClient();
  @AutoClose private final FakeNode follower = FakeNode.follower();
  @AutoClose private final FakeNode leader = FakeNode.leader(follower);
  private final WriteLog log = new WriteLog(Workload.uniform(1, 8, 16));
  private volatile boolean released;
  private final PassRecording recording = new PassRecording();

  @Test
  void everyConfirmedWriteHasALatency() {
    try (Traffic traffic = traffic(leader.url(), 3)) {
      assertThat(run(traffic, 50).join().seconds()).isPositive();
    }
    Histogram histogram = recording.writes().histogram();
    assertThat(histogram.getTotalCount()).isEqualTo(50);
    assertThat(histogram.getMinValue()).isPositive();
    assertThat(recording.count()).isEqualTo(50);
    assertThat(recording.failed()).isZero();
    assertThat(leader.writes.get()).isEqualTo(50);
    assertThat(leader.lastWriteTarget).contains("?w=1&timeout=5000ms");
  }

  @Test
  void failedWritesAreCountedByStatusAndHaveNoLatency() {
    leader.writeStatus =
        number ->
            switch ((int) number % 10) {
              case 0 -> 504;
              case 1, 2 -> 503;
              default -> 200;
            };
    try (Traffic traffic = traffic(leader.url(), 2)) {
      run(traffic, 40).join();
    }
    assertThat(recording.writes().failuresByKind())
        .containsOnly(entry("503", 8L), entry("504", 4L));
    assertThat(recording.writes().histogram().getTotalCount()).isEqualTo(28);
    assertThat(log.unconfirmedWrites()).isEqualTo(12);
  }

  @Test
  void writesToAnUnreachableServerCountAsNoResponse() throws IOException {
    try (Traffic traffic = traffic(freeUrl(), 1)) {
      run(traffic, 3).join();
    }
    assertThat(recording.writes().failuresByKind()).containsOnlyKeys("no response");
    assertThat(recording.failed()).isEqualTo(3);
    assertThat(recording.writes().histogram().getTotalCount()).isZero();
  }

  @Test
  void writesToASilentServerCountAsNoResponse() throws IOException {
    try (ServerSocket silent = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
        Traffic traffic =
            new Traffic(
                client,
                new Traffic.Config(
                    new NodeUrl("127.0.0.1", silent.getLocalPort()),
                    List.of(),
                    1,
                    Mix.WRITES,
                    1,
                    Duration.ofMillis(1)),
                log)) {
      run(traffic, 2).join();
    }
    assertThat(recording.writes().failuresByKind()).containsEntry("no response", 2L);
  }

  /** Two requests start at once, and one more with each response from 1 ms through 149 ms. */
  @Test
  void loadEndsAfterItsDuration() {
    Quota quota = Quota.lasting(Duration.ofMillis(150));
    SimulatedRun run = SimulatedRun.closed(request -> Duration.ofMillis(1), 2, quota);
    assertThat(run.recording().count()).isEqualTo(151);
    assertThat(run.end().seconds()).isCloseTo(0.151, withinPercentage(0.1));
  }

  @ParameterizedTest
  @ValueSource(ints = {20, 40, 100})
  void shortRunMeasuresTheCapacityOfASaturatedNode(int writes) {
    SimulatedRun run =
        SimulatedRun.closed(request -> Duration.ofMillis(1), 20, Quota.ofWrites(writes));
    assertThat(writes / run.end().seconds()).isCloseTo(1_000, withinPercentage(0.1));
  }

  @Test
  void readsGoToFollowersAndAreCountedSeparatelyEvenIfTheyFindNothing() {
    Mix mix = new Mix(0.5, Sweep.ReadFrom.FOLLOWERS);
    Traffic.Config config =
        new Traffic.Config(leader.url(), List.of(follower.url()), 2, mix, 1, LIMIT);
    try (Traffic traffic = new Traffic(client, config, log)) {
      run(traffic, 50).join();
    }
    assertThat(recording.writes().count()).isEqualTo(50);
    assertThat(recording.reads().count()).isBetween(20L, 120L).isEqualTo(follower.reads.get());
    assertThat(leader.reads.get()).isZero();
    assertThat(recording.failed()).isZero();
    assertThat(follower.notFound.get()).as("reads of keys not yet written").isPositive();
  }

  @Test
  void writePendingAtTheEndStaysUnconfirmed() {
    leader.writeStatus =
        number -> {
          if (number == 7) {
            await().atMost(LIMIT).until(() -> released);
          }
          return 200;
        };
    Traffic traffic = traffic(leader.url(), 1);
    run(traffic, 1_000_000);
    await().atMost(LIMIT).until(() -> leader.writes.get() == 7);
    traffic.close();
    released = true;
    assertThat(log.unconfirmedWrites()).isEqualTo(1);
  }

  @Test
  void closingTheTrafficStopsItsWrites() {
    Traffic traffic = traffic(leader.url(), 2);
    var run = run(traffic, 1_000_000);
    await().atMost(LIMIT).until(() -> recording.count() > 20);
    traffic.close();
    long afterClose = leader.writes.get();
    await()
        .during(Duration.ofMillis(200))
        .atMost(LIMIT)
        .until(() -> leader.writes.get() <= afterClose + 2);
    assertThat(run).isNotDone();
    assertThat(recording.failed()).isEqualTo(2);
  }

  private Traffic traffic(NodeUrl node, int workers) {
    return new Traffic(
        client, new Traffic.Config(node, List.of(), workers, Mix.WRITES, 1, LIMIT), log);
  }

  private CompletableFuture<RunResult> run(Traffic traffic, long writes) {
    return traffic.closedLoop(Quota.ofWrites(writes), recording);
  }

  private static NodeUrl freeUrl() {
    return new NodeUrl(LoopbackPort.HOST, LoopbackPort.next());
  }
}
