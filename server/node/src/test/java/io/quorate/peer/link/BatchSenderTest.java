package io.quorate.peer.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.channel.embedded.EmbeddedChannel;
import io.quorate.cluster.Settings;
import io.quorate.core.Cores;
import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.leader.Leader;
import io.quorate.core.state.TestLimits;
import io.quorate.peer.format.ReplicationFormat;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** What a sender measures for its batches, which the test sends. */
final class BatchSenderTest {

  private static final long ROUND_TRIP_NANOS = TimeUnit.SECONDS.toNanos(20);

  /** The histogram of round trips keeps three digits. */
  private static final double ROUNDING = 1.001;

  private final EmbeddedChannel channel = new EmbeddedChannel();
  private final List<BatchSender.Progress> sent = new ArrayList<>();
  private final List<Throwable> failures = new ArrayList<>();
  private final Leader leader =
      Cores.singleNodeLeader(new TestLimits().linkTimeoutNanos(1).heartbeatNanos(1, 1).make());
  private final SenderPriority priority = new SenderPriority();
  private final AtomicInteger notifications = new AtomicInteger();
  private final FlushScheduler turns =
      new FlushScheduler(channel.eventLoop(), notifications::incrementAndGet);
  private final InjectedDelay delay =
      new InjectedDelay(new SplittableRandom(1), new Settings.Delay(0, 0));
  private final NetworkRoundTrip network = new NetworkRoundTrip();
  private final BatchSender sender =
      new BatchSender(
          turns,
          () -> leader,
          new BatchEncoder(() -> leader, channel.eventLoop()),
          delay,
          new SendWindow(network, delay, 1),
          this::recordBatch,
          failures::add,
          priority);

  /** The number of mutations in each batch sent. */
  private final List<Integer> sizes = new ArrayList<>();

  private void recordBatch(ByteBuf body, BatchSender.Progress progress) {
    sizes.add(body.getInt(ReplicationFormat.APPEND_HEAD_BYTES));
    body.release();
    sent.add(progress);
  }

  private void append(long version) {
    sender.append(
        new ProcessIdentity(1, 1), List.of(new Mutation(Key.of("k"), new byte[] {1}, 1, version)));
  }

  /** Hands the sender one more write in each turn of the loop, through {@code last}. */
  private void appendEachTurn(long version, long last) {
    append(version);
    if (version < last) {
      channel
          .eventLoop()
          .schedule(() -> appendEachTurn(version + 1, last), 0, TimeUnit.NANOSECONDS);
    }
  }

  private void runTurns(int turns) {
    for (int turn = 0; turn < turns; turn++) {
      channel.runPendingTasks();
    }
  }

  /** Makes the sender send what it was handed, and returns the latest batch. */
  private BatchSender.Progress sendOne(long version) {
    append(version);
    channel.runPendingTasks();
    assertThat(failures).isEmpty();
    return sent.get(sent.size() - 1);
  }

  @Test
  void roundTripIsMeasuredOncePerBatchFromSocketToResponse() {
    append(1);
    BatchSender.Progress batch = sendOne(2);
    long beforeNanos = System.nanoTime();
    batch.sent();
    long afterNanos = System.nanoTime();
    batch.onResponse(afterNanos + ROUND_TRIP_NANOS);
    RoundTrip measured = sender.roundTrip();
    assertThat(sent).hasSize(1);
    assertThat(measured.count()).isOne();
    assertThat(measured.maxMicros())
        .isBetween(
            ROUND_TRIP_NANOS / 1e3, ROUNDING * (ROUND_TRIP_NANOS + afterNanos - beforeNanos) / 1e3);
  }

  @Test
  void batchWithoutAResponseIsNotMeasured() {
    sendOne(1).sent();
    sender.reset();
    sendOne(2);
    assertThat(sent).hasSize(2);
    assertThat(sender.roundTrip().count()).isZero();
  }

  @Test
  void responseBeforeTheBatchIsSentIsNotMeasured() {
    sendOne(1).onResponse(System.nanoTime());
    assertThat(sender.roundTrip().count()).isZero();
    sendOne(2);
    assertThat(sent).hasSize(2);
  }

  @Test
  void batchIsReusedOnlyAfterBothCallbacksAndStartsAfresh() {
    BatchSender.Progress first = sendOne(1);
    first.sent();
    first.onResponse(System.nanoTime());
    sender.reset();
    assertThat(sendOne(2)).isSameAs(first);
    first.onResponse(System.nanoTime());
    assertThat(sender.hasBatchInFlight()).isFalse();
    assertThat(sendOne(3)).isNotSameAs(first);
  }

  @Test
  void growingBatchWaitsOnlyAFewTurns() {
    appendEachTurn(1, 40);
    runTurns(60);
    assertThat(sizes).singleElement().satisfies(size -> assertThat(size).isBetween(15, 20));
  }

  @Test
  void nextBatchFillsWhileOneIsInFlight() {
    sendOne(1);
    appendEachTurn(2, 40);
    runTurns(60);
    assertThat(sizes).containsExactly(1);
    sent.get(0).onResponse(System.nanoTime());
    runTurns(2);
    assertThat(sizes).containsExactly(1, 39);
  }

  @Test
  void burstThatOverflowsABatchWaitsForNoReply() {
    sendOne(1).sent();
    BatchSender.Progress full = sendFull(2);
    full.sent();
    sendOne(3).sent();
    assertThat(sizes).containsExactly(1, 1, 1);

    sent.get(0).onResponse(System.nanoTime());
    full.onResponse(System.nanoTime());
    append(4);
    append(5);
    runTurns(2);
    assertThat(sizes).as("batches while the one behind the burst is in flight").hasSize(3);
  }

  @Test
  void resetEndsAnOverflow() {
    sendFull(1).sent();
    sender.reset();
    sendOne(2).sent();
    sendOne(3);
    assertThat(sizes).hasSize(2);
  }

  private BatchSender.Progress sendFull(long version) {
    sender.append(
        new ProcessIdentity(1, 1),
        List.of(new Mutation(Key.of("k"), new byte[BatchSender.BATCH_BYTES], 1, version)));
    channel.runPendingTasks();
    return sent.get(sent.size() - 1);
  }

  @Test
  void distantLinkNeitherWaitsForAReplyNorHoldsBack() {
    network.add(ROUND_TRIP_NANOS);
    priority.recordUnconfirmed(3, System.nanoTime() + TimeUnit.HOURS.toNanos(1));
    for (int version = 1; version <= 64; version++) {
      sendOne(version);
    }
    assertThat(sizes).hasSize(64);
  }

  @Test
  void noBatchIsEncodedWhileTheSocketIsFull() {
    network.add(ROUND_TRIP_NANOS);
    sender.append(
        new ProcessIdentity(1, 1),
        List.of(new Mutation(Key.of("k"), new byte[BatchSender.BATCH_BYTES], 1, 1)));
    BatchSender.Progress large = sendOne(2);
    assertThat(sent).hasSize(1);
    large.sent();
    runTurns(1);
    assertThat(sent).hasSize(2);
  }

  /** Appends too few writes to fill a batch, which would be sent at once. */
  @Test
  void underLoadABatchThatNoWriteWaitsForGrowsForAWhile() {
    long startNanos = System.nanoTime();
    int writes = 0;
    while (sizes.isEmpty()) {
      priority.recordUnconfirmed(3, startNanos + TimeUnit.HOURS.toNanos(1));
      if (writes < 100) {
        writes++;
        append(writes);
      }
      channel.runPendingTasks();
    }
    assertThat(System.nanoTime() - startNanos).isGreaterThan(TimeUnit.MILLISECONDS.toNanos(10));
    assertThat(sizes).containsExactly(writes);
  }

  @Test
  void batchThatStopsGrowingIsSentInTheSameTurn() {
    append(1);
    append(2);
    channel.runPendingTasks();
    assertThat(sizes).containsExactly(2);
  }

  @Test
  void largeBatchIsNeverHeldBack() {
    priority.recordUnconfirmed(3, System.nanoTime() + TimeUnit.HOURS.toNanos(1));
    sender.append(
        new ProcessIdentity(1, 1),
        List.of(new Mutation(Key.of("k"), new byte[BatchSender.BATCH_BYTES], 1, 1)));
    sender.flush();

    assertThat(sizes).containsExactly(1);
  }

  @Test
  void logIsNotifiedWhenTheNewestWriteLeaves() {
    BatchSender.Progress first = sendOne(1);
    assertThat(notifications).hasValue(1);

    append(2);
    append(3);
    runTurns(2);
    assertThat(turns.isNewestWriteUnsent()).isTrue();
    assertThat(notifications).hasValue(1);

    first.onResponse(System.nanoTime());
    runTurns(2);
    assertThat(turns.isNewestWriteUnsent()).isFalse();
    assertThat(notifications).hasValue(2);
  }

  @Test
  void logDoesNotWaitForAWriteThatWasDropped() {
    append(1);
    sender.reset();

    assertThat(turns.isNewestWriteUnsent()).isFalse();
    assertThat(notifications).hasValue(1);
  }
}
