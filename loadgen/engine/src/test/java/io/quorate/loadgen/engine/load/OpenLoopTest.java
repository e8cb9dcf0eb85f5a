package io.quorate.loadgen.engine.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.quorate.loadgen.engine.client.SimulatedNode;
import java.time.Duration;
import java.util.function.LongUnaryOperator;
import java.util.stream.LongStream;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The open loop in virtual time, where the latency of every request is known in advance. */
final class OpenLoopTest {
  private static final Duration SERVICE = SimulatedNode.TICK;
  private static final Duration PAUSE = Duration.ofSeconds(1);
  private static final Quota ONE_SECOND = Quota.lasting(Duration.ofSeconds(1));
  private static final int PAUSED_REQUEST = 500;
  private static final int RATE = 1_000;
  private static final long GAP_NANOS = 1_000_000_000 / RATE;
  private static final int WRITES = 2_000;

  private static Duration pausingOnce(long request) {
    return request == PAUSED_REQUEST ? PAUSE : SERVICE;
  }

  /**
   * Each request after the paused one is due one gap later and served one service time later, so it
   * waits less by the difference, until the node has caught up. A generator with coordinated
   * omission would record at most one long latency per worker.
   */
  @ParameterizedTest
  @ValueSource(ints = {1, 100})
  void everyRequestDueDuringAPauseRecordsItsWait(int workers) {
    SimulatedRun run =
        SimulatedRun.open(OpenLoopTest::pausingOnce, workers, RATE, Quota.ofWrites(WRITES));

    assertThat(run.end().cutShort()).isNull();
    assertThat(run.received()).isEqualTo(WRITES);
    long serviceNanos = SERVICE.toNanos();
    assertLatencies(
        run,
        WRITES,
        request ->
            request < PAUSED_REQUEST
                ? serviceNanos
                : Math.max(
                    serviceNanos,
                    PAUSE.toNanos() - (request - PAUSED_REQUEST) * (GAP_NANOS - serviceNanos)));
  }

  @Test
  void closedLoopRecordsThePauseOnlyOnce() {
    SimulatedRun run = SimulatedRun.closed(OpenLoopTest::pausingOnce, 1, Quota.ofWrites(WRITES));

    assertLatencies(run, WRITES, request -> pausingOnce(request).toNanos());
  }

  /** The last request is due at 998 ms. */
  @Test
  void nodesThatKeepUpReachTheRate() {
    SimulatedRun run = SimulatedRun.open(request -> SERVICE, 20, 500, ONE_SECOND);

    assertLatencies(run, 499, request -> SERVICE.toNanos());
    assertThat(run.recording().late().count()).isEqualTo(499);
    assertThat(run.end().seconds()).isEqualTo(1.0);
    assertThat(run.end().rateReached()).isTrue();
  }

  /** The node is busy from the first request on, which is due after one gap. */
  @Test
  void slowNodeMissesTheRateButEveryRequestIsRecorded() {
    Duration slow = Duration.ofMillis(4);
    SimulatedRun run = SimulatedRun.open(request -> slow, 2, RATE, ONE_SECOND);

    assertLatencies(run, 999, request -> GAP_NANOS + request * (slow.toNanos() - GAP_NANOS));
    assertThat(run.end().rateReached()).isFalse();
    assertThat(run.recording().late().histogram().getMaxValue())
        .as("the wait for a connection is not the generator's own lateness")
        .isZero();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 100})
  void blocksDoNotHideAPause(int workers) {
    Quota quota = Quota.ofWrites(WRITES);
    Histogram whole = writes(SimulatedRun.open(OpenLoopTest::pausingOnce, workers, RATE, quota));
    SimulatedRun inBlocks = SimulatedRun.open(OpenLoopTest::pausingOnce, workers, RATE, quota, 20);

    assertThat(writes(inBlocks).getMean()).isCloseTo(whole.getMean(), withinPercentage(5));
    assertThat(inBlocks.end().seconds()).isCloseTo(2, withinPercentage(1));
  }

  @Test
  void blocksDoNotHideAnOverload() {
    SimulatedRun run =
        SimulatedRun.open(request -> Duration.ofMillis(2), 100, RATE, ONE_SECOND, 10);

    assertThat(writes(run).getMaxValue() / 1e9).isCloseTo(1, withinPercentage(5));
    assertThat(run.received() / run.end().seconds()).isCloseTo(500, withinPercentage(2));
  }

  @Test
  void blocksShorterThanAGapKeepTheRate() {
    SimulatedRun run = SimulatedRun.open(request -> SERVICE, 2, 4, ONE_SECOND, 10);

    assertThat(run.received()).as("due at 250, 500 and 750 ms").isEqualTo(3);
    assertThat(run.end().seconds()).isCloseTo(1, withinPercentage(0.01));
  }

  private static Histogram writes(SimulatedRun run) {
    return run.recording().writes().histogram();
  }

  /**
   * @param latencyNanos the expected latency of each request, by its number from 1
   */
  private static void assertLatencies(
      SimulatedRun run, long requests, LongUnaryOperator latencyNanos) {
    Histogram expected = new Histogram(Recording.SIGNIFICANT_DIGITS);
    LongStream.rangeClosed(1, requests).map(latencyNanos).forEach(expected::recordValue);
    Histogram recorded = run.recording().writes().histogram();
    assertThat(recorded.getTotalCount()).as("requests recorded").isEqualTo(requests);
    assertThat(recorded.getMean()).as("mean latency, ns").isEqualTo(expected.getMean());
    assertThat(recorded).isEqualTo(expected);
  }
}
