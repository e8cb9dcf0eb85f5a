package io.quorate.core;

import io.quorate.core.data.Key;
import io.quorate.core.data.Refusal;
import io.quorate.core.data.VersionRanges;
import io.quorate.core.kv.Change;
import io.quorate.core.kv.Condition;
import io.quorate.core.kv.Waiter;
import io.quorate.core.kv.WriteRequest;
import io.quorate.core.kv.WriteResult;
import io.quorate.core.leader.Leader;
import io.quorate.core.message.Reply;
import io.quorate.jmh.Expect;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;

/**
 * A write's path through the leader's core: the write is assigned a version, queued for each
 * follower, acknowledged by all of them, and confirmed by a majority. Counted per write, including
 * the creation of the followers' replies; without batches, bytes and HTTP. 64-byte values, 100
 * keys.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Fork(1)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 5, time = 1)
public class AcknowledgementBenchmark {

  private static final int BATCH = 16;
  private static final int KEYS = 100;

  /** How many followers the leader has. */
  @Param({"1", "3", "5", "9"})
  public int followers;

  private final List<Key> keys = new ArrayList<>();
  private final byte[] value = new byte[64];
  private final CountingWaiter waiter = new CountingWaiter();
  private LeaderFixture fixture;
  private Leader leader;
  private int required;

  /** Connects the followers, and checks that a majority confirms a write and fewer do not. */
  @Setup
  public void meet() {
    for (int i = 0; i < KEYS; i++) {
      keys.add(Key.of("key-" + i));
    }
    fixture = new LeaderFixture(followers, (follower, process, write) -> {});
    leader = fixture.leader();
    required = followers / 2 + 1;
    append();
    for (int follower = 0; follower < followers; follower++) {
      Expect.equal(follower < required ? 0L : 1L, waiter.confirmed);
      leader
          .replicator()
          .onAppendReply(
              follower, fixture.reply(follower, 1, new VersionRanges().add(1)), System.nanoTime());
    }
    Expect.equal(1L, waiter.confirmed);
  }

  /** Every write was confirmed, and nothing has piled up. */
  @TearDown
  public void expectAllConfirmed() {
    fixture.expectNothingPending();
    Expect.equal(leader.lastVersion(), waiter.confirmed);
  }

  /** Each write has its own reply. */
  @Benchmark
  public long oneByOne() {
    append();
    long version = leader.lastVersion();
    reply(version, new VersionRanges().add(version));
    return waiter.confirmed;
  }

  /** Batches of 16, in order, as they travel without an injected delay. */
  @Benchmark
  @OperationsPerInvocation(BATCH)
  public long batch() {
    long first = leader.lastVersion() + 1;
    for (int i = 0; i < BATCH; i++) {
      append();
    }
    reply(leader.lastVersion(), new VersionRanges().add(first, leader.lastVersion()));
    return waiter.confirmed;
  }

  /**
   * The last of 16 writes arrives first, and each has its own reply, as can happen with an injected
   * delay.
   */
  @Benchmark
  @OperationsPerInvocation(BATCH)
  public long overtaken() {
    long before = leader.lastVersion();
    for (int i = 0; i < BATCH; i++) {
      append();
    }
    for (int i = BATCH; i > 1; i--) {
      reply(before, new VersionRanges().add(before + i));
    }
    reply(before + BATCH, new VersionRanges().add(before + 1));
    return waiter.confirmed;
  }

  private void append() {
    long now = System.nanoTime();
    Key key = keys.get((int) (leader.lastVersion() % KEYS));
    leader
        .writes()
        .propose(
            new WriteRequest(
                List.of(new Change(key, value, Condition.NONE, 0)),
                null,
                required,
                required == 0,
                now + TimeUnit.MINUTES.toNanos(1),
                waiter,
                1,
                null),
            now);
  }

  private void reply(long appliedVersion, VersionRanges acknowledged) {
    for (int follower = 0; follower < followers; follower++) {
      Reply reply = fixture.reply(follower, appliedVersion, acknowledged);
      leader.replicator().onAppendReply(follower, reply, System.nanoTime());
    }
  }

  private static final class CountingWaiter implements Waiter {
    private long confirmed;

    @Override
    public void completed(WriteResult write, Outcome outcome) {
      Expect.equal(Outcome.CONFIRMED, outcome);
      confirmed++;
    }

    @Override
    public void refused(Refusal refusal) {
      throw new IllegalStateException(refusal.toString());
    }
  }
}
